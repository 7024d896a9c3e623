/** One call that checks a model, for a test or a program. */

import type { Model } from "../model/model.ts";
import type { Reduction } from "../verdict/run.ts";
import type { CheckResult } from "./check-result.ts";
import { requireOptions } from "./require-options.ts";

/** What to check, and how far; what is left out is as `muchado check` has it. */
export interface CheckOptions<B extends string = string> {
  /** Bounds of the model by name. */
  readonly bounds?: { readonly [K in B]?: number };
  /** How often each fault can happen. */
  readonly faults?: { readonly [name: string]: number };
  /** Names of the properties to check; those that the model has by default without it. */
  readonly properties?: readonly string[];
  /** What need not be told apart is not; without it, `"none"` for a model in hand. */
  readonly reduce?: "none" | Reduction | "symmetry,order";
  /** Whether to go on after a violation, until every property is decided. */
  readonly all?: boolean;
  /** Where to stop; a run that was stopped is inconclusive. */
  readonly maxStates?: number;
  readonly maxDepth?: number;
  readonly maxSeconds?: number;
  /** What states may take, in bytes. */
  readonly maxBytes?: number;
}

/** Likewise for a model that is named and not in hand: other processes search it. */
export interface CheckFileOptions extends CheckOptions {
  /** Threads; one for each core without it. */
  readonly workers?: number;
  /** Its abort ends the search: of a test, for instance. */
  readonly signal?: AbortSignal;
}

/**
 * Checks a model: every state that it can reach within its bounds. The thread that calls searches a model in hand, and does
 * nothing else until that is done. The URL of a model file, or what `muchado check` calls a model, is searched by all cores
 * meanwhile; where a file has several models, the URL says which as `#name`.
 * @throws BoundsError, RangeError or TypeError for options that the model cannot have; Error for a file that cannot be checked
 */
export async function check<const B extends string>(
  model: Model<B>,
  options?: CheckOptions<B>,
): Promise<CheckResult>;
export async function check(model: URL | string, options?: CheckFileOptions): Promise<CheckResult>;
export async function check(
  model: Model | URL | string,
  options: CheckFileOptions = {},
): Promise<CheckResult> {
  const isNamed = typeof model === "string" || model instanceof URL;
  requireOptions(options, isNamed);
  // Models import this file, and do without what carries checks out.
  const { checkResult } = await import("./check-result.ts");
  if (isNamed) {
    const { checkFile } = await import("./check-file.ts");
    return checkResult(await checkFile(model, options));
  }
  if (typeof Object(model).system !== "function")
    throw new TypeError("check takes a model, as model({ … }) makes it, or the URL of a model file");
  const { checkHere } = await import("./check-here.ts");
  return checkResult(checkHere(model, options));
}

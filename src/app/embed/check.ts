/**
 * `embed` lets a test or a program call Muchado: `check()` in this file, `prove()` and `sweep()`. Each validates its options
 * (`require-options.ts`) and calls {@link verifyModel}. That hands a model object to the runner on this thread, and a file or a name to the
 * runner in a child process. `check-result.ts` makes the run a result that prints itself, and `matchers.ts` has the assertions on it.
 *
 * A violation is a result, not an exception. The module decides no verdict itself: it takes the same way through the runner as the
 * commands do.
 */

import { fileURLToPath } from "node:url";
import type { Model } from "../../modelling/model/model.ts";
import { displayPath } from "../../modelling/model/stack.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import type { CheckFileOptions, CheckOptions, CheckRequest } from "../runner/plan/request.ts";
import type { CheckResult } from "./check-result.ts";
import { isModelPathOrUrl, validateApiOptions } from "./require-options.ts";

export type { CheckFileOptions, CheckOptions };

/**
 * Checks every state that a model can reach within its bounds. A model object is searched on the calling thread, in
 * slices of a tenth of a second. The URL of a model file, or a target of `muchado check`, is searched in the background
 * on all cores. If the file has several models, the URL selects one with `#name`.
 * @throws BoundsError, RangeError or TypeError for options that the model cannot have; Error for a file that cannot be
 * checked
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
  validateApiOptions("check", options, model);
  // Every model imports this file, so it loads the runner only when it is called.
  const { toCheckResult } = await import("./check-result.ts");
  return toCheckResult(await verifyModel(model, options));
}

/** Checks, proves or sweeps one model: on this thread if it is in hand, and otherwise in a child process. */
export async function verifyModel(
  model: Model | URL | string,
  { signal, ...options }: CheckFileOptions & Omit<CheckRequest, "target">,
): Promise<Run> {
  if (!isModelPathOrUrl(model))
    return (await import("../runner/check-on-this-thread.ts")).checkOnThisThread(model, options);
  const { checkInChild } = await import("../runner/check-in-child.ts");
  const target = typeof model === "string" ? model : targetOf(model);
  const reply = await checkInChild({ ...options, target }, { signal });
  if ("error" in reply) throw new Error(reply.error);
  const { runs } = reply.document;
  if (runs.length === 1) return runs[0]!;
  throw new Error(
    `${target} has several models: say which, as ${runs.map((run) => run.target).join(" or ")}`,
  );
}

/** A URL as the name of a target: `lease.ts`, or `models.ts:lease` for `models.ts#lease`. */
function targetOf(url: URL): string {
  const name = decodeURIComponent(url.hash.slice(1));
  const file = displayPath(fileURLToPath(new URL(url.pathname, url)));
  return name === "" ? file : `${file}:${name}`;
}

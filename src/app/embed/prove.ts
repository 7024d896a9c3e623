/** The `prove()` function, which proves a model for all sizes from a test or a program. */

import type { Model } from "../../modelling/model/model.ts";
import type { ProveOptions } from "../runner/plan/request.ts";
import { verifyModel } from "./check.ts";
import type { ProofResult } from "./check-result.ts";
import { validateApiOptions } from "./require-options.ts";

export type { ProveOptions };

/**
 * Proves a model by induction, as `muchado prove` does. It takes a model object, the URL of a model file, or a target. The
 * solver works in the background.
 * @throws as `check` does; Error if there is no solver
 */
export async function prove<const B extends string>(
  model: Model<B>,
  options?: Omit<ProveOptions<B>, "signal">,
): Promise<ProofResult>;
export async function prove(model: URL | string, options?: ProveOptions): Promise<ProofResult>;
export async function prove(model: Model | URL | string, options: ProveOptions = {}): Promise<ProofResult> {
  validateApiOptions("prove", options, model);
  const { solver, infer, seed, assumeInRange, fresh = false, ...rest } = options;
  const { toProofResult } = await import("./check-result.ts");
  return toProofResult(
    await verifyModel(model, { ...rest, proving: { solver, infer, seed, assumeInRange }, isFresh: fresh }),
  );
}

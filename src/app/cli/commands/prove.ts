/** `muchado prove`: has the runner prove the targets for all sizes, and prints the results. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { MAX_SEED } from "../../../search/simulate/shared.ts";
import { checkTargets } from "../../runner/check.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { checkOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { readWholeNumber } from "../options/option-values.ts";
import { printRuns } from "../output/print-runs.ts";

/** @returns the exit code.  @throws UsageError */
export async function proveCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const seed = readWholeNumber(typed, "seed", { min: 0, max: MAX_SEED });
  if (seed !== undefined && !typed.has("infer"))
    throw new UsageError("--seed is for inference: give --infer as well");
  const proving = {
    solver: typed.value("solver"),
    infer: typed.has("infer"),
    seed,
    assumeInRange: typed.has("assume-in-range"),
  };
  const options = { ...checkOptions(typed), proving, isFresh: typed.has("fresh"), isSequential: true };
  if (typed.has("watch")) return (await import("./watch.ts")).watchAndCheck(options, typed, loadCatalog);
  return printRuns(options, (listener) => checkTargets(options, loadCatalog, listener));
}

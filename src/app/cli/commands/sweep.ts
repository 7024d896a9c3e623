/** `muchado sweep`: has the runner check one choice of bounds after another, and prints the violation or what holds. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { MAX_SEED } from "../../../search/simulate/shared.ts";
import { checkTargets } from "../../runner/check.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { checkOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { openKnownViolationsFile } from "../options/known-options.ts";
import { readSweepRangesOption, readWholeNumber } from "../options/option-values.ts";
import { printRuns } from "../output/print-runs.ts";

/** @returns the exit code.  @throws UsageError */
export async function sweepCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  if (typed.targets.length === 0)
    throw new UsageError("sweep needs a target, as `check` takes them: try `muchado sweep paxos`");
  const { known, forgets } = await openKnownViolationsFile(typed);
  const sweeping = {
    bounds: readSweepRangesOption(typed, "bound"),
    faults: readSweepRangesOption(typed, "faults"),
    folder: typed.value("results"),
    seed: readWholeNumber(typed, "seed", { min: 0, max: MAX_SEED }),
    forgets,
  };
  const options = { ...checkOptions(typed, { bounds: {}, faults: {} }), known, sweeping, isSequential: true };
  const url = typed.value("queue");
  const settings = { ...options, ...(url !== undefined && { queue: { url } }) };
  return printRuns(options, (listener) => checkTargets(settings, loadCatalog, listener));
}

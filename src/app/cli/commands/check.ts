/** `muchado check`: reads its options, has the runner search every reachable state of the targets, and prints the results. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { MAX_SEED } from "../../../search/simulate/shared.ts";
import type { RedisQueueSettings } from "../../runner/check.ts";
import { checkTargets } from "../../runner/check.ts";
import { MAX_MACHINES } from "../../runner/plan/defaults.ts";
import { printRemark } from "../../runner/process/notices.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import { type CheckCommandOptions, checkOptions } from "../options/check-options.ts";
import type { RawArguments } from "../options/command-line.ts";
import { openKnownViolationsFile } from "../options/known-options.ts";
import { readWholeNumber } from "../options/option-values.ts";
import { printRuns } from "../output/print-runs.ts";

/** @returns the exit code.  @throws UsageError */
export async function checkCommand(typed: RawArguments, loadCatalog: LoadCatalog): Promise<number> {
  const options = { ...checkOptions(typed), known: (await openKnownViolationsFile(typed)).known };
  if (readWholeNumber(typed, "seed", { min: 0, max: MAX_SEED }) !== undefined)
    printRemark("--seed changes nothing: an exhaustive search makes no random choices");
  if (typed.has("watch")) return (await import("./watch.ts")).watchAndCheck(options, typed, loadCatalog);
  const url = typed.value("queue");
  const settings =
    url === undefined ? options : { ...options, isSequential: true, queue: queueOf(url, typed, options) };
  return printRuns(options, (listener) => checkTargets(settings, loadCatalog, listener));
}

/** @throws UsageError for options that do not go with `--queue` */
function queueOf(url: string, typed: RawArguments, options: CheckCommandOptions): RedisQueueSettings {
  const machines = readWholeNumber(typed, "machines", { min: 2, max: MAX_MACHINES });
  if (options.targets.length === 0)
    throw new UsageError("--queue needs a target; `muchado ci --shard` splits a suite");
  if (options.limits.disk !== undefined)
    throw new UsageError("--queue keeps the states in the memory of several machines: leave out --disk");
  const local = options.reductions.find((reduction) => reduction === "order" || reduction === "dead");
  if (local !== undefined)
    throw new UsageError(`--reduce ${local} needs all states on one machine: leave out --queue`);
  return { url, machines };
}

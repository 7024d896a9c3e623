/** `muchado check`: every state that the targets can reach within their bounds, and what is to be said of it. */

import type { LoadCatalog } from "../../model/catalog.ts";
import { type CheckOptions, checkOptions } from "../options/check-options.ts";
import type { Typed } from "../options/command-line.ts";
import { MACHINES, MOST_MACHINES } from "../options/defaults.ts";
import { wholeNumber } from "../options/option-values.ts";
import { MOST_SEED } from "../options/simulate-options.ts";
import { planRuns } from "../plan/plan.ts";
import { wholePlan } from "../plan/whole-plan.ts";
import { remark } from "../process/streams.ts";
import { UsageError } from "../process/usage-error.ts";
import { answer } from "../run/answer.ts";
import { planCheckpoints } from "../run/checkpoints.ts";
import { carryOut } from "../run/one-run.ts";

/** @returns the exit code.  @throws UsageError */
export async function check(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const options = checkOptions(typed);
  const seed = typed.value("seed");
  if (seed !== undefined) {
    wholeNumber("seed", seed, { min: 0, max: MOST_SEED });
    remark("--seed changes nothing: a search that visits every state draws nothing at random");
  }
  if (typed.has("watch")) {
    const other = ["json", "out", "html", "checkpoint", "resume", "queue"].find(
      (option) => typed.has(option) || typed.value(option) !== undefined,
    );
    if (other !== undefined)
      throw new UsageError(`--watch prints one answer after another: leave out --${other}`);
    const { watch } = await import("../run/watch.ts");
    return watch(options, loadCatalog);
  }
  if (typed.value("queue") !== undefined) return checkOnMachines(typed, options, loadCatalog);
  return answer(options, async () => {
    const plans = await planRuns(options, loadCatalog);
    const checkpoints = await planCheckpoints(plans, options);
    return plans.map((planned, i) => {
      const plan = (checkpoints[i]?.isWhole && wholePlan(planned)) || planned;
      return { plan, carryOut: (turn) => carryOut(plan, options, turn, checkpoints[i]) };
    });
  });
}

function checkOnMachines(typed: Typed, options: CheckOptions, loadCatalog: LoadCatalog): Promise<number> {
  const machines = wholeNumber("machines", typed.value("machines") ?? `${MACHINES}`, {
    min: 2,
    max: MOST_MACHINES,
  });
  if (options.targets.length === 0)
    throw new UsageError("--queue needs a target; `muchado ci --shard` splits a suite");
  if (options.limits.disk !== undefined)
    throw new UsageError("--queue keeps the states in the memory of several machines: leave out --disk");
  if (options.reductions.includes("order"))
    throw new UsageError("--reduce order needs all states on one machine: leave out --queue");
  return answer({ ...options, isSequential: true }, async () => {
    const plans = await planRuns(options, loadCatalog);
    const { planSharedSearches } = await import("../queue/lead-search.ts");
    const searches = await planSharedSearches(plans, options, typed.value("queue")!, machines);
    return plans.map((plan, i) => ({
      plan,
      carryOut: (turn) => carryOut(plan, { ...options, canBeBrief: false, shared: searches[i]! }, turn),
    }));
  });
}

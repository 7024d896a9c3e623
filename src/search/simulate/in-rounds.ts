/** Simulates black-box nodes. Random runs meet new local states without end, so each round of runs forgets the calls before it. */

import { canRunScenarios } from "../../modelling/model/generated-parts.ts";
import { type Instance, instantiate } from "../../modelling/model/instance.ts";
import { sumEventCounts, sumTransitionCounts } from "../explore/breadth-first/report.ts";
import { RUNS_PER_BATCH } from "./shared.ts";
import { type ParallelSimulationOptions, type SimulationResult, simulateParallel } from "./simulate.ts";
import type { StrategyName } from "./strategy.ts";

/** The calls of this many steps fit well into the dictionaries. */
const STEPS_OF_ROUND = 50_000;

/** Scenarios share most of their calls. */
export const runsPerUnitCost = (instance: Instance, strategy: StrategyName): number =>
  strategy === "scenarios" && canRunScenarios(instance) ? 8 : 1;

export async function simulateInRounds(
  instance: Instance,
  options: ParallelSimulationOptions,
): Promise<SimulationResult> {
  const { model, bounds, budgets } = instance;
  const steps = STEPS_OF_ROUND * runsPerUnitCost(instance, options.strategy);
  const runs = RUNS_PER_BATCH * Math.max(options.workers, Math.ceil(steps / options.steps / RUNS_PER_BATCH));
  let total: SimulationResult | undefined;
  for (let from = options.from; from < options.to && (total?.ending ?? "runs") === "runs"; from += runs) {
    const before = total?.runs ?? 0;
    const round = await simulateParallel(instantiate(model, bounds, budgets), {
      ...options,
      from,
      to: Math.min(options.to, from + runs),
      witnessed: total?.witnesses.map(({ property }) => property) ?? [],
      onProgress: (progress) => options.onProgress?.({ ...progress, runs: before + progress.runs }),
    });
    total = total === undefined ? round : sumOf(instance, total, round);
  }
  return total!;
}

function sumOf(instance: Instance, earlier: SimulationResult, later: SimulationResult): SimulationResult {
  return {
    ...later,
    runs: earlier.runs + later.runs,
    taken: earlier.taken + later.taken,
    longest: Math.max(earlier.longest, later.longest),
    fired: sumTransitionCounts(instance, [earlier.fired, later.fired]),
    events: sumEventCounts([earlier.events, later.events]),
    witnesses: [...earlier.witnesses, ...later.witnesses],
  };
}

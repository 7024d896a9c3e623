/** Makes the random runs of one plan, and judges them. */

import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { runUntilAborted } from "../../../search/explore/paths/interruptible.ts";
import { runsPerUnitCost, simulateInRounds } from "../../../search/simulate/in-rounds.ts";
import type { SimulationResult } from "../../../search/simulate/simulate.ts";
import { simulateParallel } from "../../../search/simulate/simulate.ts";
import { defaultStrategy } from "../../../search/simulate/strategy.ts";
import { runEndedByError } from "../../../verdicts/judge/broken-run.ts";
import { judgeSimulation } from "../../../verdicts/judge/judge-simulation.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { DEFAULT_BLACK_BOX_RUNS } from "../plan/defaults.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { CheckSettings, SimulationSettings } from "../plan/settings.ts";
import { delayAbort, startDeadlineTimer, startTraceBuildingTimer } from "./clock.ts";
import type { RunResources, RunSettings } from "./run-context.ts";

export interface DistributedSimulationResult {
  readonly result: SimulationResult;
  /** Threads that took part, of all processes. */
  readonly workers: number;
}

export interface DistributedSimulationOptions {
  readonly signal: AbortSignal;
  /** Called periodically with the total numbers of finished runs and of threads. */
  readonly onProgress: (runs: number, workers: number) => void;
}

/** Runs the distributed simulation of a plan. */
export type DistributedSimulationRunner = (
  sharing: DistributedSimulationOptions,
) => Promise<DistributedSimulationResult>;

type Settings = RunSettings &
  Omit<SimulationSettings, keyof CheckSettings | "queue"> & {
    /** Whether a trace is written out however long that takes after the time limit. */
    readonly awaitsTrace?: boolean;
    /** Whether to skip shrinking. */
    readonly isRaw?: boolean;
  };

/** Never throws: what breaks is the run's failure. */
export async function runSimulationPlan(
  plan: PlannedRun,
  settings: Settings,
  resources: RunResources,
  share?: DistributedSimulationRunner,
): Promise<Run> {
  const run = await simulateAndJudge(plan, settings, resources, share);
  return plan.skipped ? { ...run, skipped: plan.skipped } : run;
}

async function simulateAndJudge(
  plan: PlannedRun,
  settings: Settings,
  { signal, line }: RunResources,
  share?: DistributedSimulationRunner,
): Promise<Run> {
  const { limits, seed, strategy = defaultStrategy(plan.instance), steps, from, stepSeconds } = settings;
  let { workers } = settings;
  const { target, instance, reference, properties, repeat } = plan;
  const isBlackBox = blackBoxOf(instance) !== undefined;
  const isShortened = isBlackBox && settings.hasDefaultRuns && share === undefined;
  const runs = DEFAULT_BLACK_BOX_RUNS * runsPerUnitCost(instance, strategy);
  const { to, budget } = isShortened ? { to: runs, budget: `--runs ${runs}` } : settings;
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const simulation = { seed, strategy, maxSteps: steps };
  const circumstances = (how: string) => ({
    target,
    workers,
    properties,
    simulation,
    seconds: elapsed(),
    repeat: `${repeat} --strategy ${strategy} ${how}`,
  });
  const clock = startDeadlineTimer(limits);
  const ending = AbortSignal.any([signal, clock.signal]);
  try {
    const show = (runs: number, workers?: number): void => line.showCount(runs, "run", elapsed(), workers);
    let result: SimulationResult;
    if (share === undefined)
      result = await (isBlackBox ? simulateInRounds : simulateParallel)(instance, {
        properties,
        strategy,
        steps,
        seed,
        from,
        to,
        workers,
        reference,
        stepSeconds,
        isRaw: settings.isRaw === true,
        signal: ending,
        onProgress: ({ runs }) => show(runs),
      });
    else ({ result, workers } = await share({ signal: ending, onProgress: show }));
    const failing = result.violation ?? result.fault;
    const how = failing === undefined ? budget : `--path ${failing.run}`;
    const judging = judgeSimulation(instance, result, circumstances(how));
    if (settings.awaitsTrace) return await runUntilAborted(judging, delayAbort(signal));
    if (result.violation === undefined) return await runUntilAborted(judging, delayAbort(ending));
    const traceClock = startTraceBuildingTimer([ending, signal], limits);
    return await runUntilAborted(judging, traceClock.signal).finally(traceClock.stop);
  } catch (error) {
    const message = `the simulation broke off: ${error instanceof Error ? error.message : String(error)}`;
    return runEndedByError(instance, message, undefined, circumstances(budget));
  } finally {
    clock.stop();
  }
}

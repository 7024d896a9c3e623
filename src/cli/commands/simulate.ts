/** `muchado simulate`: random runs of the targets, beyond what can be searched whole. */

import { finishUnless } from "../../explore/paths/breakable.ts";
import type { LoadCatalog } from "../../model/catalog.ts";
import { ActionError } from "../../model/plain.ts";
import { printableLines } from "../../report/text/printable.ts";
import { Misread } from "../../schema/drafts/errors.ts";
import { type SimulationResult, simulateParallel } from "../../simulate/simulate.ts";
import { brokenRun } from "../../verdict/broken-run.ts";
import { FAULT } from "../../verdict/exit-codes.ts";
import { judgeSimulation } from "../../verdict/judge-simulation.ts";
import type { Run } from "../../verdict/run.ts";
import type { Typed } from "../options/command-line.ts";
import { type SimulateOptions, simulateOptions } from "../options/simulate-options.ts";
import { type PlannedRun, planRuns } from "../plan/plan.ts";
import { noAnswer } from "../process/no-answer.ts";
import type { Share } from "../queue/share-out.ts";
import { answer } from "../run/answer.ts";
import { startClock, withGrace } from "../run/clock.ts";
import type { Turn } from "../run/side-by-side.ts";

/** @returns the exit code.  @throws UsageError */
export async function simulate(typed: Typed, loadCatalog: LoadCatalog): Promise<number> {
  const options = simulateOptions(typed);
  const keep = typed.value("keep");
  if (keep !== undefined) {
    const { keepRuns } = await import("../run/keep-runs.ts");
    try {
      return await keepRuns(options, { keep, hasRuns: typed.value("runs") !== undefined }, loadCatalog);
    } catch (error) {
      if (!(error instanceof ActionError || error instanceof Misread)) throw error;
      return noAnswer(FAULT, `the model is at fault: ${printableLines(error.message).join("\n")}`);
    }
  }
  const { queue } = options;
  return answer(options, async () => {
    const plans = await planRuns(options, loadCatalog, "simulate");
    const shares = queue === undefined ? [] : await sharesOf(plans, options, queue);
    return plans.map((plan, i) => ({
      plan,
      carryOut: (turn) => simulateOne(plan, options, turn, shares[i]),
    }));
  });
}

/** What has the workers of a queue take part in each of some runs.  @throws UsageError if there is no server */
async function sharesOf(
  plans: readonly PlannedRun[],
  options: SimulateOptions,
  url: string,
): Promise<Share[]> {
  const { Server } = await import("../queue/server.ts");
  const { planToShare } = await import("../queue/share-out.ts");
  const server = await Server.connect("--queue", url);
  return Promise.all(plans.map((plan) => planToShare(plan, options, server)));
}

/** Never throws: what breaks is the run's failure. */
async function simulateOne(
  plan: PlannedRun,
  options: SimulateOptions,
  { signal, line }: Turn,
  share?: Share,
): Promise<Run> {
  const { limits, seed, strategy, steps, from, to, budget, stepSeconds } = options;
  let { workers } = options;
  const { target, instance, reference, properties, repeat } = plan;
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const simulation = { seed, strategy, maxSteps: steps };
  const circumstances = (how: string) => ({
    ...{ target, workers, properties, simulation },
    seconds: elapsed(),
    repeat: `${repeat} ${how}`,
  });
  const clock = startClock(limits);
  const ending = AbortSignal.any([signal, clock.signal]);
  try {
    const show = (runs: number, workers?: number): void => line.showCount(runs, "run", elapsed(), workers);
    let result: SimulationResult;
    if (share === undefined)
      result = await simulateParallel(instance, {
        ...{ properties, strategy, steps, seed, from, to, workers, reference, stepSeconds },
        signal: ending,
        onProgress: ({ runs }) => show(runs),
      });
    else ({ result, workers } = await share({ signal: ending, onProgress: show }));
    const failing = result.violation ?? result.fault;
    const how = failing === undefined ? budget : `--path ${failing.run}`;
    return await finishUnless(judgeSimulation(instance, result, circumstances(how)), withGrace(ending));
  } catch (error) {
    const message = `the simulation broke off: ${error instanceof Error ? error.message : String(error)}`;
    return brokenRun(instance, message, undefined, circumstances(budget));
  } finally {
    clock.stop();
  }
}

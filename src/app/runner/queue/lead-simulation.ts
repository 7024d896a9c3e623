/**
 * Coordinates a distributed simulation. This process and the workers take batches of runs from a queue. The first
 * failing run is repeated and shrunk here, so the result is the one that this process would find alone.
 */

import { randomUUID } from "node:crypto";
import { IdleSimulationThreads } from "../../../search/simulate/idle-threads.ts";
import { type SimulationResult, simulateParallel } from "../../../search/simulate/simulate.ts";
import { defaultStrategy } from "../../../search/simulate/strategy.ts";
import { type RunRange, RunRangeTally, type SimulationTotal } from "../../../search/simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { SimulationSettings } from "../plan/settings.ts";
import type {
  DistributedSimulationOptions,
  DistributedSimulationResult,
  DistributedSimulationRunner,
} from "../run/simulate-one.ts";
import { describeRunPortably, type SimulationAnnouncement } from "./announcement.ts";
import { JobQueue } from "./job-queue.ts";
import type { QueueServer } from "./server.ts";
import { simulationPool } from "./task-pools.ts";

/** Runs of one batch: a fraction of a second, for most models. */
const BATCH_RUNS = 256;
/** The most batches that are waiting or running at once. */
const MAX_BATCHES = 500;
const PROGRESS_MILLISECONDS = 1000;
/** The time for repeating runs after the time limit. Each is quick, but the machine may be busy. */
const LATE_MILLISECONDS = 10_000;

/** @throws UsageError for a model that others would not find */
export async function planDistributedSimulation(
  plan: PlannedRun,
  options: SimulationSettings,
  server: QueueServer,
): Promise<DistributedSimulationRunner> {
  const { seed, strategy = defaultStrategy(plan.instance), steps, stepSeconds } = options;
  const named = await describeRunPortably(plan, stepSeconds);
  const announcement = { ...named, id: randomUUID(), database: server.database, seed, strategy, steps };
  return (sharing) => shareOut(announcement, plan, options, server, sharing);
}

/** @throws where the server goes away, or a job cannot be done */
async function shareOut(
  announcement: SimulationAnnouncement,
  plan: PlannedRun,
  options: SimulationSettings,
  server: QueueServer,
  { signal, onProgress }: DistributedSimulationOptions,
): Promise<DistributedSimulationResult> {
  const tally = new RunRangeTally(options.from, plan.instance.transitions.length);
  const jobs = await JobQueue.open(server, announcement, simulationPool(plan, announcement, options.workers));
  const decided = new AbortController();
  const over = AbortSignal.any([signal, decided.signal]);
  const batches = batchesOf(options, () => over.aborted || tally.hasFailed);
  let workers = jobs.threads;
  const askInTurn = async (): Promise<void> => {
    for (const batch of batches) {
      const report = await jobs.ask(batch, over).catch((error: Error) => {
        server.lost.throwIfAborted();
        throw new Error(`the runs from ${batch.from} on cannot be done: ${error.message}`);
      });
      if (report !== undefined) tally.add(report);
      if (tally.isDecided) decided.abort();
      workers = Math.max(workers, jobs.threads);
    }
  };
  const progress = setInterval(() => onProgress(tally.runs, jobs.threads), PROGRESS_MILLISECONDS);
  try {
    await Promise.all(Array.from({ length: MAX_BATCHES }, askInTurn));
  } finally {
    clearInterval(progress);
    decided.abort();
    await jobs.close();
  }
  // A server that fell silent before the time was up has kept the workers' results back.
  if (signal.reason !== "interrupted") server.lost.throwIfAborted();
  const idleThreads = new IdleSimulationThreads();
  const again = runAgain(plan, announcement, idleThreads, signal);
  const result = await withPaths(tally.finish(), again, signal).finally(() => idleThreads.dismiss());
  return { result, workers };
}

function* batchesOf({ from, to }: RunRange, isEnough: () => boolean): Iterable<RunRange> {
  for (let next = from; next < to && !isEnough(); next += BATCH_RUNS)
    yield { from: next, to: Math.min(to, next + BATCH_RUNS) };
}

type Again = (run: number) => Promise<SimulationResult>;

/** Returns a function that repeats one run on this machine, and shrinks a violation while there is time. */
function runAgain(
  { instance, reference, properties }: PlannedRun,
  { seed, strategy, steps, stepSeconds }: SimulationAnnouncement,
  idleThreads: IdleSimulationThreads,
  signal: AbortSignal,
): Again {
  const options = { properties, seed, strategy, steps, stepSeconds, reference, idleThreads, workers: 1 };
  let late: AbortSignal | undefined;
  return async function again(run): Promise<SimulationResult> {
    const isLate = signal.aborted;
    // A violation is still reported if there is no time to shrink it.
    if (isLate) late ??= AbortSignal.timeout(LATE_MILLISECONDS);
    const result = await simulateParallel(instance, {
      ...options,
      from: run,
      to: run + 1,
      isRaw: isLate,
      signal: late ?? signal,
    });
    const isCut = !isLate && signal.aborted && result.runs === 0;
    return isCut ? again(run) : result;
  };
}

/** Completes the totals with the paths to the violation and the witnesses, by repeating their runs. */
async function withPaths(
  total: SimulationTotal,
  again: Again,
  signal: AbortSignal,
): Promise<SimulationResult> {
  const { runs, taken, longest, fired, events, failing, witnesses } = total;
  const failed = failing === null ? undefined : await again(failing.run);
  if (failing !== null && !failed?.violation && !failed?.fault)
    throw new Error(
      `run ${failing.run} failed on a worker (${failing.why}), and does not here: what it does depends on more than its seed`,
    );
  const ways = [];
  for (const run of new Set(witnesses.values())) {
    const found = run === failing?.run ? failed! : await again(run);
    ways.push(...found.witnesses.filter(({ property }) => witnesses.get(property) === run));
  }
  const { violation, fault } = failed ?? {};
  const limit = signal.reason === "time" ? "time" : "interrupted";
  return {
    runs,
    taken,
    longest,
    fired,
    events,
    violation,
    fault,
    witnesses: ways,
    ending: fault ? "fault" : violation ? "violation" : signal.aborted ? limit : "runs",
  };
}

/**
 * Coordinates a distributed simulation. This process and the workers take batches of runs from a queue. The first
 * failing run is repeated and shrunk here, so the result is the one that this process would find alone.
 */

import { randomUUID } from "node:crypto";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import { IdleSimulationThreads } from "../../../search/simulate/idle-threads.ts";
import { type SimulationResult, simulateParallel } from "../../../search/simulate/simulate.ts";
import { defaultStrategy } from "../../../search/simulate/strategy.ts";
import type { SimulationTotal } from "../../../search/simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { SimulationSettings } from "../plan/settings.ts";
import type {
  DistributedSimulationOptions,
  DistributedSimulationResult,
  DistributedSimulationRunner,
} from "../run/simulate-one.ts";
import { announceRunPeriodically, describeRunPortably, type SimulationAnnouncement } from "./announcement.ts";
import { SimulationBatchQueue } from "./batch-list.ts";
import { joinSimulation } from "./join-simulation.ts";
import type { QueueServer } from "./server.ts";
import { SimulationBatches } from "./simulation-batches.ts";

const POLL_MILLISECONDS = 1000;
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
  sharing: DistributedSimulationOptions,
): Promise<DistributedSimulationResult> {
  const idleThreads = new IdleSimulationThreads();
  try {
    const list = new SimulationBatchQueue(server, announcement.id);
    const jobs = new SimulationBatches(list, options, plan.instance.transitions.length);
    await gather(announcement, plan, { list, jobs, idleThreads, server, threads: options.workers }, sharing);
    const again = runAgain(plan, announcement, idleThreads, sharing.signal);
    return { result: await withPaths(jobs.tally.finish(), again, sharing.signal), workers: jobs.workers };
  } finally {
    await idleThreads.dismiss();
  }
}

interface Gathering {
  readonly list: SimulationBatchQueue;
  readonly jobs: SimulationBatches;
  readonly idleThreads: IdleSimulationThreads;
  readonly server: QueueServer;
  readonly threads: number;
}

/** Announces the simulation and works on its jobs, until the result is known or time is up. */
async function gather(
  announcement: SimulationAnnouncement,
  plan: PlannedRun,
  { list, jobs, idleThreads, server, threads }: Gathering,
  { signal, onProgress }: DistributedSimulationOptions,
): Promise<void> {
  const { id } = announcement;
  const over = new AbortController();
  await announceRunPeriodically(server, announcement, over.signal);
  const tell = setInterval(() => {
    void jobs.look();
    onProgress(jobs.tally.runs, jobs.workers);
  }, POLL_MILLISECONDS);
  const own = joinSimulation(server, announcement, plan, {
    by: { name: id, threads },
    idleThreads,
    signal: over.signal,
  });
  try {
    await Promise.race([jobs.run(), waitForAbort(AbortSignal.any([signal, server.lost]))]);
  } finally {
    clearInterval(tell);
    over.abort();
    await own;
    await Promise.race([list.remove(), waitForAbort(server.lost)]);
  }
  // A server that fell silent before the time was up has kept the workers' results back.
  if (signal.reason !== "interrupted") server.lost.throwIfAborted();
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

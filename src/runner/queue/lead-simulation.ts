/**
 * A simulation whose runs are shared out: they are put into a queue in stretches, and done by this process and all others that
 * take some. What fails first is run again here, and shrunk once, so the answer is the one that this process would find alone.
 */

import { randomUUID } from "node:crypto";
import { setTimeout as wait } from "node:timers/promises";
import { aborted } from "../../explore/paths/breakable.ts";
import { IdleThreads } from "../../simulate/idle-threads.ts";
import { type SimulationResult, simulateParallel } from "../../simulate/simulate.ts";
import type { Total } from "../../simulate/tally.ts";
import type { PlannedRun } from "../plan/plan.ts";
import type { SimulationSettings } from "../plan/settings.ts";
import { keepAnnouncing, nameRun, type SimulationAnnouncement } from "./announcement.ts";
import { Jobs } from "./jobs.ts";
import { takePart } from "./join-simulation.ts";
import type { Server } from "./server.ts";

const LOOK_MILLISECONDS = 1000;
/** How long what is left on the server may take to be cleared away. */
const CLEARING_MILLISECONDS = 2000;
/** How long runs may take that are done again when time is up; each takes a moment, but a machine may be busy. */
const LATE_MILLISECONDS = 10_000;

export interface SharedResult {
  readonly result: SimulationResult;
  /** Threads that took part, of all processes. */
  readonly workers: number;
}

export interface SharingOptions {
  readonly signal: AbortSignal;
  /** Called now and then, with the runs that all have done and the threads that took part. */
  readonly onProgress: (runs: number, workers: number) => void;
}

/** Shares out the runs of a plan when it is called. */
export type Share = (sharing: SharingOptions) => Promise<SharedResult>;

/** @throws UsageError for a model that others would not find */
export async function planToShare(
  plan: PlannedRun,
  options: SimulationSettings,
  server: Server,
): Promise<Share> {
  const { seed, strategy, steps, stepSeconds } = options;
  const announcement = { ...(await nameRun(plan, stepSeconds)), id: randomUUID(), seed, strategy, steps };
  return (sharing) => shareOut(announcement, plan, options, server, sharing);
}

/** @throws where the server goes away, or a job cannot be done */
async function shareOut(
  announcement: SimulationAnnouncement,
  plan: PlannedRun,
  options: SimulationSettings,
  server: Server,
  sharing: SharingOptions,
): Promise<SharedResult> {
  const idleThreads = new IdleThreads();
  try {
    const jobs = new Jobs(server, announcement.id, options, plan.instance.transitions.length);
    await gather(announcement, plan, { jobs, idleThreads, server, threads: options.workers }, sharing);
    const again = runAgain(plan, options, idleThreads, sharing.signal);
    return { result: await withWays(jobs.tally.finish(), again, sharing.signal), workers: jobs.workers };
  } finally {
    await idleThreads.dismiss();
  }
}

interface Gathering {
  readonly jobs: Jobs;
  readonly idleThreads: IdleThreads;
  readonly server: Server;
  readonly threads: number;
}

/** Has all who hear of it do the jobs, this process among them, until all is known or time is up. */
async function gather(
  announcement: SimulationAnnouncement,
  plan: PlannedRun,
  { jobs, idleThreads, server, threads }: Gathering,
  { signal, onProgress }: SharingOptions,
): Promise<void> {
  const { id } = announcement;
  const over = new AbortController();
  await keepAnnouncing(server, announcement, over.signal);
  const tell = setInterval(() => {
    jobs.look();
    onProgress(jobs.tally.runs, jobs.workers);
  }, LOOK_MILLISECONDS);
  const own = takePart(server, announcement, plan, {
    by: { name: id, threads },
    idleThreads,
    signal: over.signal,
  });
  try {
    await Promise.race([jobs.done, aborted(AbortSignal.any([signal, server.lost]))]);
    server.lost.throwIfAborted();
  } finally {
    clearInterval(tell);
    over.abort();
    await own;
    const removed = jobs.remove().catch(() => {});
    await Promise.race([removed, wait(CLEARING_MILLISECONDS, undefined, { ref: false })]);
  }
}

type Again = (run: number) => Promise<SimulationResult>;

/** Does one run on this machine; what it finds is shrunk as long as there is time. */
function runAgain(
  { instance, reference, properties }: PlannedRun,
  { seed, strategy, steps, stepSeconds }: SimulationSettings,
  idleThreads: IdleThreads,
  signal: AbortSignal,
): Again {
  const options = { properties, seed, strategy, steps, stepSeconds, reference, idleThreads, workers: 1 };
  let late: AbortSignal | undefined;
  return async function again(run): Promise<SimulationResult> {
    const isLate = signal.aborted;
    // What was found is told, though there is no time to shrink it.
    if (isLate) late ??= AbortSignal.timeout(LATE_MILLISECONDS);
    const result = await simulateParallel(instance, {
      ...options,
      ...{ from: run, to: run + 1, isRaw: isLate },
      signal: late ?? signal,
    });
    const isCut = !isLate && signal.aborted && result.runs === 0;
    return isCut ? again(run) : result;
  };
}

/** A total with the ways to what was found. */
async function withWays(total: Total, again: Again, signal: AbortSignal): Promise<SimulationResult> {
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
    ...{ runs, taken, longest, fired, events, violation, fault, witnesses: ways },
    ending: fault ? "fault" : violation ? "violation" : signal.aborted ? limit : "runs",
  };
}

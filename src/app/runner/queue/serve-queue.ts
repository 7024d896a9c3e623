/** A worker of a queue: joins the runs that are announced there, one after another. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { countWithNoun } from "../../../reports/text/figures.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { listDescribedMutants, localMutantBatchPool } from "../mutants/mutant-batches.ts";
import { planMutantGeneration } from "../mutants/plan-generation.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { printRemark } from "../process/notices.ts";
import type { TaskPool } from "../process/task-pool.ts";
import { UsageError } from "../process/usage-error.ts";
import { clearCodeCache } from "../targets/module-code.ts";
import {
  announcementKind,
  DATABASE_MISMATCH_MESSAGE,
  type DistributedRunAnnouncement,
  type JobsAnnouncement,
  type MutantsAnnouncement,
  planAnnouncedRun,
  requireAcceptable,
  type SearchAnnouncement,
  workerRefusalChannel,
} from "./announcement.ts";
import { AnnouncementFeed } from "./announcement-feed.ts";
import { type WorkerIdentity, workOnJobs } from "./job-worker.ts";
import { joinSearch } from "./join-search.ts";
import type { QueueServer } from "./server.ts";
import { scoutingPool, simulationPool } from "./task-pools.ts";

export interface QueueWorker {
  readonly server: QueueServer;
  readonly by: WorkerIdentity;
  readonly maxBytes: number;
  readonly ending: AbortSignal;
  /** Receives messages about what the worker does. */
  readonly tell: (text: string) => void;
}

/** Works until `ending` is aborted. */
export async function serveQueue(worker: QueueWorker, loadCatalog: LoadCatalog): Promise<void> {
  const { server, by, ending, tell } = worker;
  const feed = await AnnouncementFeed.of(server);
  tell(
    `waits for simulations, searches, sweeps and mutants at ${server.name} with ${countWithNoun(by.threads, "thread")}; Ctrl-C ends it`,
  );
  while (!ending.aborted) {
    const announcement = await feed.next(ending);
    if (announcement === undefined) break;
    try {
      if ("partitions" in announcement)
        await search(announcement, await planAnnouncedRun(announcement, loadCatalog), worker);
      else await takeJobs(announcement, loadCatalog, worker, feed.endOf(announcement.id));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refuse(announcement, error.message, server, by);
    }
  }
}

/** @throws UsageError if this machine cannot do the same jobs */
async function takeJobs(
  announcement: JobsAnnouncement,
  loadCatalog: LoadCatalog,
  worker: QueueWorker,
  over: AbortSignal,
): Promise<void> {
  const { server, by, ending, tell } = worker;
  const { target, database = server.database } = announcement;
  const pool = await poolFor(announcement, loadCatalog, worker);
  if (database !== server.database) throw new UsageError(DATABASE_MISMATCH_MESSAGE);
  const what = `the ${announcementKind(announcement)} of ${target}`;
  tell(`takes part in ${what}${"seed" in announcement ? ` with seed ${announcement.seed}` : ""}`);
  const signal = AbortSignal.any([ending, over]);
  const done = await workOnJobs(server, announcement, pool, { name: by.name, signal });
  tell(`did ${countWithNoun(done, "job")} of ${what}`);
}

async function poolFor(
  announcement: JobsAnnouncement,
  loadCatalog: LoadCatalog,
  { by: { threads }, maxBytes }: QueueWorker,
): Promise<TaskPool<unknown, unknown>> {
  if ("steppedFunctions" in announcement) {
    const { plans, mutants } = await planAnnouncedMutants(announcement, loadCatalog);
    return localMutantBatchPool(plans, mutants, { threads, maxBytes });
  }
  const plan = await planAnnouncedRun(announcement, loadCatalog);
  return "isSweep" in announcement
    ? scoutingPool(plan, { threads, maxBytes, stepSeconds: announcement.stepSeconds })
    : simulationPool(plan, announcement, threads);
}

async function planAnnouncedMutants(announcement: MutantsAnnouncement, loadCatalog: LoadCatalog) {
  requireAcceptable(announcement);
  const { target, bounds, faults, properties, stepSeconds } = announcement;
  const options = { bounds, faults, properties, reductions: [], limits: { typed: [] }, stepSeconds };
  const { plans } = await planMutantGeneration(target, options, loadCatalog);
  clearCodeCache();
  const mutants = await listDescribedMutants(plans, announcement);
  if (mutants !== undefined) return { plans, mutants };
  throw new UsageError(`the worker's ${target} has other mutants: bring both folders to the same state`);
}

async function search(
  announcement: SearchAnnouncement,
  plan: PlannedRun,
  { server, by, maxBytes, ending, tell }: QueueWorker,
): Promise<void> {
  const what = `the search of ${announcement.target}`;
  let hasPartition = false;
  await joinSearch(server, announcement, plan, {
    workers: by.threads,
    maxBytes,
    signal: ending,
    onPartition(partitionId) {
      hasPartition = partitionId !== undefined;
      tell(
        partitionId
          ? `keeps partition ${partitionId.index + 1} of ${partitionId.count} in ${what}`
          : `stands by for ${what}`,
      );
    },
  }).catch((error: Error) => {
    if (!server.lost.aborted) refuse(announcement, (server.explained(error) as Error).message, server, by);
  });
  if (hasPartition) tell(`has left ${what}`);
}

/** Tells the user and the coordinator why this machine stays out of a run. */
function refuse(
  announcement: DistributedRunAnnouncement,
  why: string,
  server: QueueServer,
  { name }: WorkerIdentity,
): void {
  printRemark(
    escapeUnprintable(
      `takes no part in the ${announcementKind(announcement)} of ${announcement.target}: ${why}`,
    ),
  );
  server.say(workerRefusalChannel(announcement.id), { worker: name, why });
}

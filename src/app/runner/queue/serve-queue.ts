/** A worker of a queue: joins the simulations, searches and sweeps that are announced there, one after another. */

import type { LoadCatalog } from "../../../modelling/model/catalog.ts";
import { countWithNoun } from "../../../reports/text/figures.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { IdleSimulationThreads } from "../../../search/simulate/idle-threads.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import type {
  DistributedRunAnnouncement,
  SearchAnnouncement,
  SimulationAnnouncement,
  SweepAnnouncement,
} from "./announcement.ts";
import {
  announcementKind,
  DATABASE_MISMATCH_MESSAGE,
  planAnnouncedRun,
  workerRefusalChannel,
} from "./announcement.ts";
import { AnnouncementFeed } from "./announcement-feed.ts";
import type { WorkerIdentity } from "./batch-list.ts";
import { joinSearch } from "./join-search.ts";
import { joinSimulation } from "./join-simulation.ts";
import { joinSweep } from "./join-sweep.ts";
import type { QueueServer } from "./server.ts";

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
    `waits for simulations, searches and sweeps at ${server.name} with ${countWithNoun(by.threads, "thread")}; Ctrl-C ends it`,
  );
  while (!ending.aborted) {
    const announcement = await feed.next(ending);
    if (announcement === undefined) break;
    const plan = await planOrRefuse(announcement, loadCatalog, server, by);
    if (plan === undefined) continue;
    const over = feed.endOf(announcement.id);
    if ("isSweep" in announcement) await sweep(announcement, plan, worker, over);
    else if ("partitions" in announcement) await search(announcement, plan, worker);
    else await simulate(announcement, plan, worker, over);
  }
}

async function sweep(
  announcement: SweepAnnouncement,
  plan: PlannedRun,
  { server, by, maxBytes, ending, tell }: QueueWorker,
  over: AbortSignal,
): Promise<void> {
  tell(`takes part in the sweep of ${announcement.target}`);
  const done = await joinSweep(server, announcement, plan, {
    by,
    maxBytes,
    signal: AbortSignal.any([ending, over]),
  });
  tell(`did ${countWithNoun(done, "turn")} of the sweep of ${announcement.target}`);
}

async function simulate(
  announcement: SimulationAnnouncement,
  plan: PlannedRun,
  { server, by, ending, tell }: QueueWorker,
  over: AbortSignal,
): Promise<void> {
  const { target, seed, database = server.database } = announcement;
  if (database !== server.database) return refuse(announcement, DATABASE_MISMATCH_MESSAGE, server, by);
  tell(`takes part in the simulation of ${target} with seed ${seed}`);
  const signal = AbortSignal.any([ending, over]);
  const idleThreads = new IdleSimulationThreads();
  let done = 0;
  const onDone = (runs: number): void => {
    done += runs;
  };
  await joinSimulation(server, announcement, plan, { by, idleThreads, signal, onDone });
  await idleThreads.dismiss();
  tell(`did ${countWithNoun(done, "run")} of ${target}`);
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

/** Plans an announced run. If this machine cannot run the same one, tells the user and the coordinator why. */
async function planOrRefuse(
  announcement: DistributedRunAnnouncement,
  loadCatalog: LoadCatalog,
  server: QueueServer,
  by: WorkerIdentity,
): Promise<PlannedRun | undefined> {
  try {
    return await planAnnouncedRun(announcement, loadCatalog);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    refuse(announcement, error.message, server, by);
    return undefined;
  }
}

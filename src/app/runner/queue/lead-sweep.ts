/** Shares the scouts' tasks of a sweep with the workers of a queue. Checks stay on this machine, so no verdict rests on a worker. */

import { randomUUID } from "node:crypto";
import type { PlannedRun } from "../plan/plan.ts";
import type { SweepScoutResult } from "../sweep/scout-worker.ts";
import type { SweepScoutPool } from "../sweep/scouts.ts";
import { describeRunPortably } from "./announcement.ts";
import { JobQueue } from "./job-queue.ts";
import type { QueueServer } from "./server.ts";
import type { PortableScoutTask } from "./task-pools.ts";

/** @returns what adds the workers' threads to those of a sweep  @throws UsageError for a model that others would not find */
export async function planDistributedSweep(
  plan: PlannedRun,
  stepSeconds: number,
  server: QueueServer,
): Promise<(local: SweepScoutPool) => Promise<SweepScoutPool>> {
  const named = await describeRunPortably(plan, stepSeconds);
  const announcement = { ...named, id: randomUUID(), database: server.database, isSweep: true } as const;
  return async (local) => joinPools(local, await JobQueue.open(server, announcement));
}

/**
 * Workers go first, since this machine also has the checks to make. A task whose job fails is done here, so the sweep outlasts its workers
 * and the server. It waits for a free thread outside of `local`, in which it would count as hung.
 */
function joinPools(
  local: SweepScoutPool,
  jobs: JobQueue<PortableScoutTask, SweepScoutResult>,
): SweepScoutPool {
  const atHome = new Set<Promise<unknown>>();
  const askAtHome: SweepScoutPool["ask"] = async (task, signal) => {
    while (atHome.size >= local.threads) await Promise.race(atHome);
    const asked = local.ask(task, signal).finally(() => atHome.delete(asked));
    atHome.add(asked);
    return asked;
  };
  return {
    get threads() {
      return local.threads + jobs.threads;
    },
    ask(task, signal) {
      if (!jobs.hasFreeThread) return askAtHome(task, signal);
      const { reference: _, ...portable } = task;
      return jobs.ask(portable, signal).catch(() => askAtHome(task, signal));
    },
    async close() {
      await Promise.all([jobs.close(), local.close()]);
    },
  };
}

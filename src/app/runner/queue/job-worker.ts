/** Works on the jobs of one run. BullMQ locks each job for its worker, and hands it to another if that lock is not renewed. */

import { type Job, Queue, WaitingError, Worker } from "bullmq";
import { waitForAbort } from "../../../search/explore/paths/interruptible.ts";
import type { TaskPool } from "../process/task-pool.ts";
import { announcementKind, type JobsAnnouncement } from "./announcement.ts";
import type { QueueServer } from "./server.ts";

export const PRESENCE_MILLISECONDS = 1000;

const WORKER_OPTIONS = {
  lockDuration: 10_000,
  lockRenewTime: 2000,
  stalledInterval: 1000,
  // After losing this many workers, the job itself is the likely cause.
  maxStalledCount: 10,
  runRetryDelay: 500,
};

export interface WorkerIdentity {
  readonly name: string;
  readonly threads: number;
}

/** The channel on which workers repeat their identity, so that a coordinator can count their threads. */
export const presenceChannel = (id: string): string => `workers:${id}`;

/** Each run has a queue of its own, since only workers with its model may take its jobs. */
export function openQueue(server: QueueServer, announcement: JobsAnnouncement): Queue {
  const name = `${announcementKind(announcement).replace(" ", "-")}-${announcement.id}`;
  const defaultJobOptions = { removeOnComplete: true, removeOnFail: true };
  const queue = new Queue(name, { ...server.bullOptions, defaultJobOptions, skipMetasUpdate: true });
  return queue.on("error", server.noteError);
}

/**
 * Gives the run's jobs to a pool until `signal` is aborted, and then hands back those that are unfinished. It closes the pool.
 * @returns how many jobs it has done
 */
export async function workOnJobs<Task, Result>(
  server: QueueServer,
  announcement: JobsAnnouncement,
  pool: TaskPool<Task, Result>,
  { name, signal }: { readonly name: string; readonly signal: AbortSignal },
): Promise<number> {
  const { threads } = pool;
  const queue = openQueue(server, announcement);
  const carryOut = async (job: Job<Task>, token?: string): Promise<Result | null> => {
    const result = signal.aborted ? undefined : await pool.ask(job.data, signal);
    if (!signal.aborted) return result ?? null;
    await job.moveToWait(token).catch(server.noteError);
    throw new WaitingError();
  };
  const options = { ...server.bullOptions, ...WORKER_OPTIONS, name: name.replaceAll(" ", "-") };
  const worker = new Worker(queue.name, carryOut, { ...options, concurrency: threads });
  let done = 0;
  worker.on("error", server.noteError).on("completed", () => done++);
  const sayPresent = () => server.say(presenceChannel(announcement.id), { name, threads });
  const presence = setInterval(sayPresent, PRESENCE_MILLISECONDS);
  void sayPresent();
  await waitForAbort(signal);
  clearInterval(presence);
  await server.waitFor(worker.close());
  const listeners = await server.say(presenceChannel(announcement.id), { name, threads: 0 });
  // If nobody listens, the coordinator is gone. It may not have removed the keys, or this worker may have made some anew.
  if (listeners === 0) await server.waitFor(queue.obliterate({ force: true }));
  await Promise.all([queue.close(), pool.close()]);
  return done;
}

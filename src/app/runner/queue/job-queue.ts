/**
 * Shares the tasks of a run among machines. Each task becomes a job of BullMQ, which any worker of the run may take. Simulations,
 * sweeps and mutation tests differ only in their tasks and results, which must be JSON. A job may run twice, but its result counts once.
 */

import { setMaxListeners } from "node:events";
import { type Queue, QueueEvents } from "bullmq";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import { printRemark } from "../process/notices.ts";
import type { TaskPool } from "../process/task-pool.ts";
import { announceRunPeriodically, type JobsAnnouncement } from "./announcement.ts";
import { KEY_LIFE_SECONDS } from "./expiring-keys.ts";
import {
  openQueue,
  PRESENCE_MILLISECONDS,
  presenceChannel,
  type WorkerIdentity,
  workOnJobs,
} from "./job-worker.ts";
import type { QueueServer } from "./server.ts";

const COORDINATOR = "coordinator";
const RENEWAL_MILLISECONDS = 5000;
/** A worker's threads no longer count after so many polls without a word. Elapsed time would mislead: this process may have been busy. */
const MAX_SILENT_POLLS = 5;

interface OpenJob<Task, Result> {
  readonly task: Task;
  /** It changes when the job is added again. */
  id: string;
  resolve(result: Result | undefined): void;
  reject(error: Error): void;
}

export class JobQueue<Task, Result> implements TaskPool<Task, Result> {
  readonly #server: QueueServer;
  readonly #queue: Queue;
  readonly #ownThreads: number;
  readonly #open = new Map<string, OpenJob<Task, Result>>();
  readonly #workers = new Map<string, { readonly threads: number; silentPolls: number }>();
  readonly #over = new AbortController();
  #ownWork: Promise<unknown> | undefined;
  #added = 0;
  #renewedAt = Date.now();

  private constructor(server: QueueServer, queue: Queue, ownThreads: number) {
    this.#server = server;
    this.#queue = queue;
    this.#ownThreads = ownThreads;
  }

  /**
   * Announces a run.  @throws ServiceError if the server is lost
   * @param own takes jobs like any worker, and is closed with the queue; without it, the open jobs fail when the last worker is gone
   */
  static async open<Task, Result>(
    server: QueueServer,
    announcement: JobsAnnouncement,
    own?: TaskPool<Task, Result>,
  ): Promise<JobQueue<Task, Result>> {
    const jobs = new JobQueue<Task, Result>(server, openQueue(server, announcement), own?.threads ?? 0);
    const { signal } = jobs.#over;
    const channel = presenceChannel(announcement.id);
    await server.listen(channel, (worker) => jobs.#noteWorker(Object(worker) as WorkerIdentity));
    signal.addEventListener("abort", () => server.leave(channel));
    await announceRunPeriodically(server, announcement, signal);
    jobs.#watch();
    jobs.#ownWork = own && workOnJobs(server, announcement, own, { name: COORDINATOR, signal });
    return jobs;
  }

  /** Those of this process, and of the workers that are there now. */
  get threads(): number {
    return [...this.#workers.values()].reduce((sum, { threads }) => sum + threads, this.#ownThreads);
  }

  get hasFreeThread(): boolean {
    return this.#open.size < this.threads;
  }

  /** @throws Error if the job fails or loses too many workers; ServiceError if the server is lost */
  async ask(task: Task, signal: AbortSignal): Promise<Result | undefined> {
    this.#server.lost.throwIfAborted();
    if (signal.aborted) return undefined;
    let job: OpenJob<Task, Result>;
    const abandon = (): void => job.resolve(undefined);
    // Hundreds of jobs may share a signal, which Node would warn of.
    setMaxListeners(0, signal);
    signal.addEventListener("abort", abandon);
    return new Promise<Result | undefined>((resolve, reject) => {
      job = { task, id: "", resolve, reject };
      this.#add(job);
    }).finally(() => {
      signal.removeEventListener("abort", abandon);
      this.#open.delete(job.id);
    });
  }

  async close(): Promise<void> {
    this.#over.abort();
    await this.#ownWork;
    await this.#server.waitFor(this.#queue.obliterate({ force: true }));
    await this.#queue.close();
  }

  #add(job: OpenJob<Task, Result>): void {
    this.#open.delete(job.id);
    job.id = `job-${this.#added++}`;
    this.#open.set(job.id, job);
    this.#queue.add("task", job.task, { jobId: job.id }).catch(this.#server.noteError);
  }

  /** Settles the open jobs, and keeps the queue alive, until it is closed. */
  #watch(): void {
    const { bullOptions, noteError, lost } = this.#server;
    const events = new QueueEvents(this.#queue.name, { ...bullOptions, lastEventId: "0" })
      .on("completed", ({ jobId, returnvalue }) => {
        this.#open.get(jobId)?.resolve((returnvalue as Result | null) ?? undefined);
      })
      .on("failed", ({ jobId, failedReason }) => this.#open.get(jobId)?.reject(new Error(failedReason)))
      .on("error", noteError);
    const failAll = (): void => this.#failOpenJobs(lost.reason);
    lost.addEventListener("abort", failAll);
    const renewal = setInterval(() => this.#renewKeys(), RENEWAL_MILLISECONDS);
    const poll = setInterval(() => this.#forgetSilentWorkers(), PRESENCE_MILLISECONDS);
    this.#over.signal.addEventListener("abort", () => {
      lost.removeEventListener("abort", failAll);
      clearInterval(renewal);
      clearInterval(poll);
      events.close().catch(noteError);
    });
  }

  /** Jobs are added again if the server has restarted without them, or if this process was suspended so long that some keys may have expired. */
  #renewKeys(): void {
    const wasSuspended = Date.now() - this.#renewedAt > 1000 * KEY_LIFE_SECONDS - RENEWAL_MILLISECONDS;
    this.#renewedAt = Date.now();
    const renew = (key: string) => this.#server.ask((redis) => redis.expire(key, KEY_LIFE_SECONDS));
    // BullMQ looks for the jobs of dead workers only when this key has expired.
    const { "stalled-check": _, ...lasting } = this.#queue.keys;
    for (const key of Object.values(lasting)) void renew(key);
    for (const [id, job] of this.#open)
      void renew(this.#queue.toKey(id)).then((found) => {
        if ((found === 0 || wasSuspended) && this.#open.has(id)) this.#add(job);
      });
  }

  #noteWorker({ name, threads }: WorkerIdentity): void {
    const isPresent = name !== COORDINATOR && threads > 0;
    if (isPresent && !this.#workers.has(name)) printRemark(escapeUnprintable(`${name} takes part`));
    if (isPresent) this.#workers.set(name, { threads, silentPolls: 0 });
    else this.#workers.delete(name);
  }

  #forgetSilentWorkers(): void {
    for (const [name, worker] of this.#workers) {
      if (++worker.silentPolls <= MAX_SILENT_POLLS) continue;
      this.#workers.delete(name);
      printRemark(escapeUnprintable(`${name} no longer answers: the others take over its jobs`));
    }
    if (this.threads === 0) this.#failOpenJobs(new Error("no worker is left"));
  }

  #failOpenJobs(error: Error): void {
    for (const job of this.#open.values()) job.reject(error);
  }
}

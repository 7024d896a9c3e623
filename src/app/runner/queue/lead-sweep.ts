/**
 * Shares the scouts' tasks of a sweep with the workers of a queue. Each worker says every second how many threads it has, and which tasks
 * it is working on. A task that its worker stops naming goes to another thread, so a worker that dies loses nothing. Checks stay on this
 * machine, so no verdict rests on a worker.
 */

import { randomUUID } from "node:crypto";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { printRemark } from "../process/notices.ts";
import type { SweepScoutResult, SweepScoutTask } from "../sweep/scout-worker.ts";
import type { SweepScoutPool } from "../sweep/scouts.ts";
import { announceRunPeriodically, describeRunPortably } from "./announcement.ts";
import type { QueueServer } from "./server.ts";
import {
  HEARTBEAT_MILLISECONDS,
  type SweepTaskMessage,
  type SweepWorkerReport,
  sweepReportChannel,
  sweepTaskChannel,
} from "./sweep-messages.ts";

/** A worker or a task counts as lost after so many beats without a word. Elapsed time would mislead: this process may have been busy. */
const MAX_SILENT_BEATS = 5;

interface Worker {
  readonly name: string;
  readonly threads: number;
  silentBeats: number;
  readonly tasks: Map<number, OpenTask>;
}

type Ending = SweepScoutResult | undefined | "lost";

interface OpenTask {
  silentBeats: number;
  end(ending: Ending): void;
}

/** @returns what adds the workers' threads to those of a sweep  @throws UsageError for a model that others would not find */
export async function planDistributedSweep(
  plan: PlannedRun,
  stepSeconds: number,
  server: QueueServer,
): Promise<(local: SweepScoutPool) => Promise<SweepScoutPool>> {
  const announcement = {
    ...(await describeRunPortably(plan, stepSeconds)),
    id: randomUUID(),
    isSweep: true,
  } as const;
  return async (local) => {
    const scouts = new SharedScouts(local, server, announcement.id);
    await server.listen(sweepReportChannel(announcement.id), (report) =>
      scouts.hear(Object(report) as SweepWorkerReport),
    );
    await announceRunPeriodically(server, announcement, scouts.over.signal);
    return scouts;
  };
}

class SharedScouts implements SweepScoutPool {
  readonly over = new AbortController();
  readonly #local: SweepScoutPool;
  readonly #server: QueueServer;
  readonly #id: string;
  readonly #workers = new Map<string, Worker>();
  readonly #beat = setInterval(() => this.#giveUpOnSilent(), HEARTBEAT_MILLISECONDS);
  readonly #atHome = new Set<Promise<unknown>>();
  #sent = 0;

  constructor(local: SweepScoutPool, server: QueueServer, id: string) {
    this.#local = local;
    this.#server = server;
    this.#id = id;
  }

  get threads(): number {
    return [...this.#workers.values()].reduce((sum, { threads }) => sum + threads, this.#local.threads);
  }

  /** Workers go first, since this machine also has the checks to make. */
  async ask(task: SweepScoutTask, signal: AbortSignal): Promise<SweepScoutResult | undefined> {
    while (!signal.aborted) {
      const worker = [...this.#workers.values()].find(({ tasks, threads }) => tasks.size < threads);
      if (worker !== undefined) {
        const answer = await this.#askWorker(worker, task, signal);
        if (answer !== "lost") return answer;
      } else if (this.#atHome.size < this.#local.threads) {
        const asked = this.#local.ask(task, signal).finally(() => this.#atHome.delete(asked));
        this.#atHome.add(asked);
        return asked;
      } else await Promise.race(this.#atHome);
    }
    return undefined;
  }

  async #askWorker(worker: Worker, { reference: _, ...task }: SweepScoutTask, signal: AbortSignal) {
    const number = this.#sent++;
    const abandon = (): void => worker.tasks.get(number)?.end(undefined);
    signal.addEventListener("abort", abandon);
    const ending = await new Promise<Ending>((end) => {
      worker.tasks.set(number, { silentBeats: 0, end });
      void this.#server.say(sweepTaskChannel(this.#id, worker.name), {
        number,
        task,
      } satisfies SweepTaskMessage);
    });
    signal.removeEventListener("abort", abandon);
    worker.tasks.delete(number);
    return ending;
  }

  hear(report: SweepWorkerReport): void {
    const { name } = report;
    if (report.kind === "done") this.#workers.get(name)?.tasks.get(report.number)?.end(report.answer);
    if (report.kind !== "here") return;
    const worker = this.#workers.get(name) ?? {
      name,
      threads: report.threads,
      silentBeats: 0,
      tasks: new Map(),
    };
    this.#workers.set(name, worker);
    for (const heard of [worker, ...report.working.flatMap((number) => worker.tasks.get(number) ?? [])])
      heard.silentBeats = 0;
  }

  #giveUpOnSilent(): void {
    for (const worker of this.#workers.values()) {
      const isGone = ++worker.silentBeats > MAX_SILENT_BEATS;
      if (isGone) {
        this.#workers.delete(worker.name);
        printRemark(escapeUnprintable(`${worker.name} no longer answers: the others take over its searches`));
      }
      for (const task of worker.tasks.values())
        if (isGone || ++task.silentBeats > MAX_SILENT_BEATS) task.end("lost");
    }
  }

  async close(): Promise<void> {
    clearInterval(this.#beat);
    this.over.abort();
    this.#server.leave(sweepReportChannel(this.#id));
    await this.#local.close();
  }
}

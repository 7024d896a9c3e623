/** Detects model code that never returns, and names the action or property and the state. */

import { setTimeout as wait } from "node:timers/promises";
import { blameAction, blameProperty, type FailureBlame } from "../../../modelling/model/blame.ts";
import { type Instance, packState } from "../../../modelling/model/instance.ts";
import { endlessCallText } from "../calls/call-text.ts";
import {
  INTERRUPT_GRACE_SECONDS,
  makeMemoryGrowthTest,
  secondsBeforeInspection,
} from "../calls/follow-call.ts";
import { findEndlessCallInThreads } from "../calls/watch-threads.ts";
import { type ModelError, stepLabelBetween } from "../steps/model-error.ts";
import type { WorkerActivity } from "../steps/worker-activity.ts";
import type { ModelRebuildRecipe } from "./model-task.ts";
import { Watchdog, type WorkerStatus } from "./watchdog.ts";
import { MAX_LOADING_MILLISECONDS, SEARCH_WORKER_URL } from "./worker-group.ts";
import { workerPool } from "./worker-pool.ts";

/** The task of a thread that tries the steps of one state, one by one. */
export interface HangDiagnosisTask extends ModelRebuildRecipe {
  /** A packed state; without one, the thread generates the initial states. */
  readonly state: Int32Array | undefined;
  /** The buffer of a {@link CurrentStepPublisher}. */
  readonly attempt: SharedArrayBuffer;
}

/** Something that a thread is about to try. */
interface Attempt {
  /** The index of the action, or −1 for `init`. */
  readonly action: number;
  /** The label of a step; `null` while the action's parameters are being chosen. */
  readonly step: string | null;
}

const COUNT = 0;
const ACTION = 1;
const LENGTH = 2;
const HEAD = 3;
/** Characters of a label; what is longer is cut. */
const LONGEST = 4096;

/** Publishes a thread's current attempt in shared memory, since a thread that is stuck sends no messages. */
export class CurrentStepPublisher {
  readonly buffer: SharedArrayBuffer;
  readonly #head: Int32Array;
  readonly #label: Uint16Array;

  constructor(buffer = new SharedArrayBuffer(4 * HEAD + 2 * LONGEST)) {
    this.buffer = buffer;
    this.#head = new Int32Array(buffer, 0, HEAD);
    this.#label = new Uint16Array(buffer, 4 * HEAD);
  }

  /** Call this before each attempt. */
  note({ action, step }: Attempt): void {
    const label = step ?? "";
    const length = Math.min(label.length, LONGEST);
    for (let i = 0; i < length; i++) this.#label[i] = label.charCodeAt(i);
    this.#head[LENGTH] = length;
    this.#head[ACTION] = action;
    Atomics.add(this.#head, COUNT, 1);
  }

  /** Attempts noted so far. */
  get count(): number {
    return Atomics.load(this.#head, COUNT);
  }

  get last(): Attempt {
    const label = String.fromCharCode(...this.#label.subarray(0, this.#head[LENGTH]!));
    return { action: this.#head[ACTION]!, step: label || null };
  }
}

/** A worker, and the model code in which it is stuck. */
export interface HungModelCode {
  readonly worker: number;
  readonly fault: ModelError;
}

export interface HangWatchOptions {
  /** How long a step or a property may take, and how often {@link ModelHangWatch.look} is called in that time. */
  readonly seconds: number;
  readonly looks: number;
  readonly activities: readonly WorkerActivity[];
  /** Another counter that changes when a worker makes progress. */
  readonly countOf?: (worker: number) => number;
  /** Its abort stops the workers, as soon as none of them is in model code. */
  readonly signal: AbortSignal | undefined;
}

/** How often a trial is polled. */
const LOOK_MILLISECONDS = 50;

/** The label of the threads that work on a task. */
export function threadLabelOf({ reference, bounds, budgets }: ModelRebuildRecipe): string {
  return JSON.stringify([reference, bounds, budgets]);
}

/**
 * Watches workers for model code that does not end within some seconds. A worker that stays in one state may just have
 * very many choices there, so another thread tries them one by one and names the endless step. Meanwhile a debugger
 * follows the workers themselves, and finds what such a trial does not reproduce. Workers that should stop but take too
 * long are abandoned.
 */
export class ModelHangWatch {
  /**
   * Resolves when endless code is found or the workers are abandoned. Rejects with the code's location if its state is
   * unknown.
   */
  readonly outcome: Promise<HungModelCode | "given up">;
  readonly #instance: Instance;
  readonly #task: ModelRebuildRecipe;
  readonly #options: HangWatchOptions;
  readonly #watchdog: Watchdog;
  readonly #ended = new AbortController();
  /** For each worker, the mark at which its steps were tried last. */
  readonly #tried: string[] = [];
  #looksSinceAbort = 0;
  #tell: (outcome: HungModelCode | "given up") => void = () => {};
  #fail: (error: unknown) => void = () => {};
  #trial: Promise<void> | undefined;
  /** Ends the debugger's watch, while there is one. */
  #following: AbortController | undefined;
  #hasFoundCall = false;
  /** Watches the memory while some worker stays in one call. */
  #hasGrown: (() => boolean) | undefined;

  constructor(instance: Instance, task: ModelRebuildRecipe, options: HangWatchOptions) {
    this.#instance = instance;
    this.#task = task;
    this.#options = options;
    this.#watchdog = new Watchdog(options.activities, options.countOf);
    this.outcome = new Promise((resolve, reject) => {
      this.#tell = resolve;
      this.#fail = reject;
    });
  }

  /** Call this at regular intervals. */
  look(): void {
    const { signal, seconds } = this.#options;
    const workers = this.#watchdog.look();
    const quiet = workers.filter(({ looks }) => looks >= this.#looksIn(secondsBeforeInspection(seconds)));
    const stuck = quiet.filter(({ running }) => running !== undefined);
    for (const worker of stuck) this.#examine(worker);
    // A debugger slows a thread down, so it is not attached while the workers make progress.
    const isAtOneThing = workers.some(({ running, looks }) => running !== undefined && looks > 0);
    this.#hasGrown = isAtOneThing ? (this.#hasGrown ?? makeMemoryGrowthTest()) : undefined;
    if (stuck.length > 0 || quiet.length === workers.length || this.#hasGrown?.())
      this.#following ??= this.#follow();
    else {
      this.#following?.abort();
      this.#following = undefined;
    }
    if (!signal?.aborted) return;
    // At a time limit, code that was already stuck gets the time to be named.
    const patience = this.#isInterrupted && stuck.length > 0 ? this.#callSeconds() : 1.5 * seconds;
    const isNaming = this.#hasFoundCall && !this.#isInterrupted;
    if (++this.#looksSinceAbort > this.#looksIn(patience) && !isNaming) this.#tell("given up");
  }

  /** Stops watching. */
  async end(): Promise<void> {
    this.#ended.abort();
    this.#following?.abort();
    await this.#trial;
  }

  get #isInterrupted(): boolean {
    const { signal } = this.#options;
    return signal?.aborted === true && signal.reason !== "time";
  }

  #callSeconds(): number {
    return Math.min(this.#options.seconds, this.#isInterrupted ? INTERRUPT_GRACE_SECONDS : Infinity);
  }

  #looksIn(seconds: number): number {
    return (seconds * this.#options.looks) / this.#options.seconds;
  }

  #examine({ worker, running, mark, looks }: WorkerStatus): void {
    if (running?.kind === "property") {
      if (looks < this.#options.looks) return;
      const { property, before, after } = running;
      const step = after === undefined ? null : stepLabelBetween(this.#instance, before, after);
      const [name] = this.#instance.properties[property]!;
      this.#tell({
        worker,
        fault: this.#fault(`property ${name}`, blameProperty("endless", name), step, before),
      });
    } else if (this.#trial === undefined && this.#tried[worker] !== mark && !this.#hasFoundCall) {
      this.#tried[worker] = mark;
      this.#trial = this.#try(worker, running?.kind === "steps" ? running.state : undefined);
    }
  }

  #follow(): AbortController {
    const following = new AbortController();
    const options = { seconds: () => this.#callSeconds(), signal: following.signal };
    findEndlessCallInThreads(threadLabelOf(this.#task), options)
      .then(async (call) => {
        if (call === undefined) return;
        if (this.#isInterrupted) return this.#tell("given up");
        this.#hasFoundCall = true;
        // A trial knows the step and the state, but it began later: its thread had to load the model.
        if (call.excess !== "memory")
          await Promise.race([this.#trial, wait(MAX_LOADING_MILLISECONDS, null, { ref: false })]);
        throw new Error(endlessCallText(call));
      })
      .catch(this.#fail);
    return following;
  }

  /** Tries the steps of a state; without one, the generation of the initial states. */
  async #try(worker: number, state: Int32Array | undefined): Promise<void> {
    const attempt = await this.#findEndless(state);
    this.#trial = undefined;
    if (attempt === undefined) return;
    const { action, step } = attempt;
    const { name } = this.#instance.transitions[action] ?? this.#instance.init;
    const what = step ?? `the choice of the parameters of ${name}`;
    const from = state ?? packState(this.#instance, this.#instance.root.initial);
    this.#tell({ worker, fault: this.#fault(what, blameAction("endless", name), step, from) });
  }

  #fault(what: string, blame: FailureBlame, step: string | null, state: Int32Array): ModelError {
    const message = `${what} did not end within ${this.#options.seconds} s`;
    return { message, blame, step, state, depth: -1 };
  }

  /** The attempt that does not end; `undefined` if each one does. */
  async #findEndless(state: Int32Array | undefined): Promise<Attempt | undefined> {
    const current = new CurrentStepPublisher();
    const task: HangDiagnosisTask = { ...this.#task, state, attempt: current.buffer };
    const pool = await workerPool({ module: SEARCH_WORKER_URL, threads: 1 });
    let isOver = false;
    const over = (): void => {
      isOver = true;
    };
    pool.run(task, { name: "tryAll" }).then(over, over);
    const begun = performance.now();
    let count = 0;
    let since = begun;
    try {
      for (;;) {
        const now = performance.now();
        if (current.count !== count) [count, since] = [current.count, now];
        if (isOver) return undefined;
        if (count > 0 && now - since > this.#options.seconds * 1000) return current.last;
        // Node 20 cannot end a thread that loads modules without ending the process.
        const hasLoaded = count > 0 || now - begun > MAX_LOADING_MILLISECONDS;
        if (this.#ended.signal.aborted && hasLoaded) return undefined;
        await wait(LOOK_MILLISECONDS);
      }
    } finally {
      await pool.destroy();
    }
  }
}

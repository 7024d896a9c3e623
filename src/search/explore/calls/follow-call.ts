/**
 * Uses a debugger to tell an endless call of model code from long work of the engine. The inspected thread need not
 * cooperate.
 *
 * It pauses the thread, takes the outermost frame of model code, and sets a breakpoint where the engine made that call.
 * While the frames below stay the same and the breakpoint is not hit, the thread is still in the same call. Stepping
 * out would tell the same, but V8 would then interpret the model's code, and a slow step would look endless.
 *
 * The supervisor loads this file before the engine, so the file imports nothing of it.
 */

import type { Debugger, Runtime } from "node:inspector";
import { sep } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { fileURLToPath } from "node:url";

/** The inspector of one thread. */
export interface ThreadInspector {
  /** Resolves to `undefined` if the thread refuses the request. A thread that runs no JavaScript may never answer. */
  post(method: string, params?: object): Promise<unknown>;
  /** Replaces the listener for notifications. */
  listen(listener: (method: string, params: unknown) => void): void;
}

/** A call of model code that does not return. */
export interface EndlessCall {
  /** The function that the engine called; empty if it has no name. */
  readonly name: string;
  /** The limit that the call has exceeded: a number of seconds, or memory. */
  readonly excess: number | "memory";
  /** A place in the innermost function of the model that never returned. Lines and columns count from 0. */
  readonly url: string;
  readonly line: number;
  readonly column: number;
}

export interface CallTimeoutOptions {
  /** How long a call may take. The answer may shrink meanwhile. */
  readonly seconds: () => number;
  readonly signal: AbortSignal;
}

const LOOK_MILLISECONDS = 100;
/** A pause takes many milliseconds, because V8 describes every scope. */
const LOOKS_BETWEEN_PAUSES = 10;
/** How much one call may add to the heap. V8 ends the whole process when an array takes about twice as much. */
const MAX_GROWTH_BYTES = 2 ** 29;

/**
 * Follows the call of model code that a thread is in. Resolves to `undefined` if there is none, if it returns, or on
 * abort.
 */
export async function detectEndlessCall(
  inspector: ThreadInspector,
  options: CallTimeoutOptions,
): Promise<EndlessCall | undefined> {
  const { signal } = options;
  if (signal.aborted) return undefined;
  const over = new AbortController();
  const abandoned = new Promise<undefined>((resolve) =>
    signal.addEventListener("abort", () => resolve(undefined), { signal: over.signal }),
  );
  try {
    return await Promise.race([follow(inspector, { ...options, signal: over.signal }), abandoned]);
  } finally {
    over.abort();
    // This also removes the breakpoint and resumes the thread.
    void inspector.post("Debugger.disable");
  }
}

async function follow(
  inspector: ThreadInspector,
  { seconds, signal }: CallTimeoutOptions,
): Promise<EndlessCall | undefined> {
  const thread = new Thread(inspector, signal);
  await thread.post("Debugger.enable");
  const first = await thread.pause();
  const called = first.frames.findIndex(({ url }) => isModelCode(url));
  if (called < 1) return undefined;
  await postPausingRequest(thread, "Debugger.setBreakpoint", {
    location: first.frames[called - 1]!.location,
  });
  const heapBytes = await thread.heapBytes();
  /** How many frames, from the outermost, were at the same place in every pause. */
  let unmoved = first.frames.length;
  let looks = 0;
  let isGreedy = false;
  const isLate = (): boolean => looks * LOOK_MILLISECONDS >= 1000 * seconds();
  for (;;) {
    // Time is counted in polls, so it stands still while the thread is paused or the process is suspended.
    const { frames, isOutOfMemory } = await thread.runUntil(async () => {
      isGreedy = (await thread.heapBytes()) - heapBytes > MAX_GROWTH_BYTES;
      return ++looks % LOOKS_BETWEEN_PAUSES === 0 || isGreedy || isLate();
    });
    const moved = first.frames.findIndex(({ location }, i) => !isSame(location, frames[i]?.location));
    if (moved >= 0) unmoved = Math.min(unmoved, moved);
    if (unmoved < called || frames.length <= called) return undefined;
    isGreedy ||= isOutOfMemory;
    if (!isGreedy && !isLate()) continue;
    const { url, location } = frames.slice(0, unmoved + 1).findLast(({ url }) => isModelCode(url))!;
    const place = { url, line: location.lineNumber, column: location.columnNumber ?? 0 };
    return { name: frames[called]!.name, excess: isGreedy ? "memory" : seconds(), ...place };
  }
}

function isSame(a: Debugger.Location, b: Debugger.Location | undefined): boolean {
  return a.scriptId === b?.scriptId && a.lineNumber === b.lineNumber && a.columnNumber === b.columnNumber;
}

const ENGINE_FOLDERS = ["bin/", "dist/src/", "lib/src/"].map((folder) =>
  fileURLToPath(new URL(`../../../../../${folder}`, import.meta.url)),
);

/** Installed packages do not count, because the engine runs inside some of them: a pool of threads, for instance. */
function isModelCode(url: string): boolean {
  if (url.startsWith("wasm:")) return true;
  if (!url.startsWith("file:")) return false;
  const file = fileURLToPath(url);
  return !file.includes(`${sep}node_modules${sep}`) && !ENGINE_FOLDERS.some((own) => file.startsWith(own));
}

interface Pause {
  /** The outermost comes first. */
  readonly frames: readonly { name: string; url: string; location: Debugger.Location }[];
  readonly isOutOfMemory: boolean;
}

/** A thread under the debugger. After the abort of `signal` it sends nothing more, so nobody leaves the thread paused. */
class Thread {
  readonly #inspector: ThreadInspector;
  readonly #signal: AbortSignal;
  #onPause: (pause: Pause) => void = () => {};
  #paused = this.#nextPause();

  constructor(inspector: ThreadInspector, signal: AbortSignal) {
    this.#inspector = inspector;
    this.#signal = signal;
    const urls = new Map<string, string>();
    inspector.listen((method, params) => {
      if (method === "Debugger.scriptParsed") {
        const { scriptId, url } = params as Debugger.ScriptParsedEventDataType;
        urls.set(scriptId, url);
      } else if (method === "Debugger.paused") {
        const { callFrames, reason } = params as Debugger.PausedEventDataType;
        const frames = callFrames.toReversed().map(({ functionName: name, location }) => {
          return { name, location, url: urls.get(location.scriptId) ?? "" };
        });
        this.#onPause({ frames, isOutOfMemory: reason === "OOM" });
      }
    });
  }

  async post(method: string, params?: object): Promise<unknown> {
    this.#signal.throwIfAborted();
    return this.#inspector.post(method, params);
  }

  async pause(): Promise<Pause> {
    await postPausingRequest(this, "Debugger.pause");
    return this.#paused;
  }

  /** Resumes the thread until it pauses by itself, or until `isDue` is true at one of the regular polls. */
  async runUntil(isDue: () => Promise<boolean>): Promise<Pause> {
    this.#paused = this.#nextPause();
    await this.post("Debugger.resume");
    for (;;) {
      const pause = await Promise.race([this.#paused, wait(LOOK_MILLISECONDS)]);
      if (pause !== undefined) return pause;
      if (await isDue()) return this.pause();
    }
  }

  async heapBytes(): Promise<number> {
    const usage = (await this.post("Runtime.getHeapUsage")) as { usedSize: number } | undefined;
    return usage?.usedSize ?? 0;
  }

  #nextPause(): Promise<Pause> {
    return new Promise((resolve) => {
      this.#onPause = resolve;
    });
  }
}

/**
 * Evaluates an expression in a thread. No debugger may pause it there: the caller would wait for the answer, and V8 would wait
 * for the caller to resume the thread.
 */
export async function evaluateInThread(
  inspector: Pick<ThreadInspector, "post">,
  expression: string,
): Promise<Runtime.RemoteObject | undefined> {
  const answer = await inspector.post("Runtime.evaluate", { expression, disableBreaks: true });
  return (answer as Runtime.EvaluateReturnType | undefined)?.result;
}

/**
 * Posts a request that pauses a thread or sets a breakpoint. V8 aborts the process if either affects a function that a background
 * job is inlining. It waits for all such jobs after each new breakpoint, so a function that nobody calls gets one just before.
 */
export async function postPausingRequest(
  inspector: Pick<ThreadInspector, "post">,
  method: string,
  params?: object,
): Promise<void> {
  const objectId = (await evaluateInThread(inspector, "(function () {})"))?.objectId;
  // A running thread would start new jobs while the first answer is on its way.
  await Promise.all([
    inspector.post("Debugger.setBreakpointOnFunctionCall", { objectId }),
    inspector.post(method, params),
  ]);
}

/** How long a thread may show no progress before a debugger inspects it, if a call may take `seconds`. */
export function secondsBeforeInspection(seconds: number): number {
  return Math.min(seconds / 4, 3);
}

const SUSPICIOUS_BYTES = 2 ** 27;

/** Returns a test for whether the process has grown so much since this call that a debugger must inspect it at once. */
export function makeMemoryGrowthTest(): () => boolean {
  const bytes = process.memoryUsage.rss();
  return () => process.memoryUsage.rss() - bytes > SUSPICIOUS_BYTES;
}

/** How long a call may go on after an interrupt. */
export const INTERRUPT_GRACE_SECONDS = 3;

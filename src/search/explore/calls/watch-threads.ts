/** Finds endless calls of model code in worker threads, whatever the engine called the code for. */

import type { Session } from "node:inspector";
import { setTimeout as wait } from "node:timers/promises";
import { isMainThread } from "node:worker_threads";
import {
  type CallTimeoutOptions,
  detectEndlessCall,
  type EndlessCall,
  evaluateInThread,
  makeMemoryGrowthTest,
  secondsBeforeInspection,
  type ThreadInspector,
} from "./follow-call.ts";

/** Under `--inspect`, a long pause may be the user's own breakpoint. */
export const canInspect =
  process.features.inspector && !/--inspect/.test([...process.execArgv, process.env.NODE_OPTIONS].join(" "));

const REST_MILLISECONDS = 100;
const LABEL = "muchado:thread";

/** Names the work of this thread for {@link findEndlessCallInThreads}. */
export function labelThread(label: string): void {
  Object.assign(globalThis, { [Symbol.for(LABEL)]: label });
}

/** Resolves to the first endless call in a thread that has `label`, or to `undefined` on abort. */
export async function findEndlessCallInThreads(
  label: string,
  options: CallTimeoutOptions,
): Promise<EndlessCall | undefined> {
  if (!canInspect) return undefined;
  const session = new (await import("node:inspector")).Session();
  const over = new AbortController();
  const signal = AbortSignal.any([options.signal, over.signal]);
  if (signal.aborted) return undefined;
  return new Promise<EndlessCall | undefined>((resolve) => {
    const detach = attachToWorkers(session, (inspector) => {
      // Only the abort rejects.
      watchThread(inspector, label, { ...options, signal }).then(resolve, () => {});
    });
    const leave = (): void => {
      process.off("exit", leave);
      detach();
      resolve(undefined);
    };
    // A thread that stays paused cannot be ended, and neither can its process.
    process.on("exit", leave);
    signal.addEventListener("abort", leave);
  }).finally(() => over.abort());
}

async function watchThread(
  inspector: ThreadInspector,
  label: string,
  options: CallTimeoutOptions,
): Promise<EndlessCall> {
  for (;;) {
    const call = (await hasLabel(inspector, label)) ? await detectEndlessCall(inspector, options) : undefined;
    if (call !== undefined) return call;
    await waitForNextInspection(options);
  }
}

async function hasLabel(inspector: ThreadInspector, label: string): Promise<boolean> {
  return (await evaluateInThread(inspector, `globalThis[Symbol.for("${LABEL}")]`))?.value === label;
}

/** Makes the thread that has `label` evaluate `expression`, even in the middle of other code. */
export async function interruptThread(label: string, expression: string): Promise<void> {
  const session = new (await import("node:inspector")).Session();
  return new Promise((resolve) => {
    const detach = attachToWorkers(session, async (inspector) => {
      if (!(await hasLabel(inspector, label))) return;
      await evaluateInThread(inspector, expression);
      detach();
      resolve();
    });
  });
}

/** Waits until the next inspection is due.  @throws on abort */
export async function waitForNextInspection({ seconds, signal }: CallTimeoutOptions): Promise<void> {
  const hasGrown = makeMemoryGrowthTest();
  for (
    let waited = 0;
    waited < 1000 * secondsBeforeInspection(seconds()) && !hasGrown();
    waited += REST_MILLISECONDS
  )
    await wait(REST_MILLISECONDS, undefined, { signal });
}

/** An answer, which has the `id` of its request, or a notification. */
interface Message {
  readonly id?: number;
  readonly result?: unknown;
  readonly method: string;
  readonly params?: unknown;
}

/**
 * Calls `onWorker` for every worker thread, including those that start later.
 * @returns a function that detaches from them all
 */
function attachToWorkers(session: Session, onWorker: (inspector: ThreadInspector) => void): () => void {
  // Only the inspector of the main thread knows the workers.
  if (isMainThread) session.connect();
  else session.connectToMainThread();
  const receivers = new Map<string, (message: Message) => void>();
  session.on("NodeWorker.receivedMessageFromWorker", ({ params }) =>
    receivers.get(params.sessionId)?.(JSON.parse(params.message)),
  );
  session.on("NodeWorker.attachedToWorker", ({ params: { sessionId } }) => {
    const awaited = new Map<number, (result: unknown) => void>();
    let listener: Parameters<ThreadInspector["listen"]>[0] = () => {};
    let requests = 0;
    receivers.set(sessionId, ({ id, result, method, params }) => {
      if (id === undefined) return listener(method, params);
      awaited.get(id)?.(result);
      awaited.delete(id);
    });
    const inspector: ThreadInspector = {
      post: (method, params) =>
        new Promise((resolve) => {
          const id = ++requests;
          awaited.set(id, resolve);
          const message = JSON.stringify({ id, method, params });
          try {
            session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
          } catch {
            // The session has ended, so no request will be answered.
            resolve(undefined);
          }
        }),
      listen(next) {
        listener = next;
      },
    };
    // Node can send messages to the thread only after it has announced it.
    setImmediate(() => onWorker(inspector));
  });
  session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  return () => {
    // The sessions with the workers would outlive this one.
    const message = JSON.stringify({ id: 0, method: "Debugger.disable" });
    for (const sessionId of receivers.keys()) {
      session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
      session.post("NodeWorker.detach", { sessionId });
    }
    session.post("NodeWorker.disable");
    session.disconnect();
  };
}

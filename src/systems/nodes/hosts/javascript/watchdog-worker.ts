/** The thread that notices a call of a node that does not return, and finds its place with a debugger. */

import { type Debugger, Session } from "node:inspector";
import { setTimeout as wait } from "node:timers/promises";
import { workerData } from "node:worker_threads";
import { postPausingRequest, type ThreadInspector } from "../../../../search/explore/calls/follow-call.ts";
import type { ScriptPosition } from "./source-locator.ts";

export interface WatchdogState {
  /** It grows when a call begins and when it ends, so it is odd during a call. */
  readonly calls: Int32Array;
  /** Processor time, so that a busy machine does not make a call endless. */
  readonly callSeconds: number;
  /** What the main thread is to emit on `process`, with the functions on its stack, the innermost first. */
  readonly event: string;
}

const POLL_MILLISECONDS = 100;
/** A function that does not return in this time is the endless one. */
const RETURN_MILLISECONDS = 300;
const MAX_STEPS = 30;

const { calls, callSeconds, event } = workerData as WatchdogState;

function usedSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

async function untilEndless(): Promise<void> {
  let call = 0;
  let since = 0;
  while (call % 2 === 0 || usedSeconds() - since < callSeconds) {
    await wait(POLL_MILLISECONDS);
    if (Atomics.load(calls, 0) !== call) [call, since] = [Atomics.load(calls, 0), usedSeconds()];
  }
}

/** Steps out of functions until one does not return. It leaves the main thread paused. */
async function findEndless(session: Session, post: ThreadInspector["post"]): Promise<ScriptPosition[]> {
  const urls = new Map<string, string>();
  session.on("Debugger.scriptParsed", ({ params }) => urls.set(params.scriptId, params.url));
  const nextPause = (): Promise<ScriptPosition[]> =>
    new Promise((resolve) =>
      session.once("Debugger.paused", ({ params }) => resolve(params.callFrames.map(positionOf))),
    );
  const positionOf = ({ functionLocation, location }: Debugger.CallFrame): ScriptPosition => {
    const { scriptId, lineNumber, columnNumber = 0 } = functionLocation ?? location;
    return { url: urls.get(scriptId) ?? "", line: lineNumber, column: columnNumber };
  };
  await post("Debugger.enable");
  let paused = nextPause();
  await postPausingRequest({ post }, "Debugger.pause");
  const outermost: ScriptPosition[] = [];
  for (let steps = 0; steps < MAX_STEPS; steps++) {
    const stack = await paused;
    outermost.push(...stack.filter(({ url }) => url.startsWith("file:")).slice(-1));
    paused = nextPause();
    await post("Debugger.stepOut");
    if ((await Promise.race([paused, wait(RETURN_MILLISECONDS)])) !== undefined) continue;
    await postPausingRequest({ post }, "Debugger.pause");
    await paused;
    return stack;
  }
  await paused;
  // All functions return, so promises or ticks follow one another. The order makes the answer the same each time.
  return outermost.sort((a, b) => a.url.localeCompare(b.url, "en") || a.line - b.line);
}

async function watch(): Promise<void> {
  await untilEndless();
  const session = new Session();
  session.connectToMainThread();
  // A thread ends when it has only the inspector to wait for.
  setInterval(() => {}, POLL_MILLISECONDS);
  const post: ThreadInspector["post"] = (method, params) =>
    new Promise((resolve) => session.post(method, params, (_, result) => resolve(result)));
  const positions = await findEndless(session, post);
  await post("Runtime.evaluate", {
    expression: `process.emit(${JSON.stringify(event)}, ${JSON.stringify(positions)})`,
  });
}

void watch();

/** What a process needs that runs users' JavaScript for a host: the lines of the protocol, a watchdog, and traps for failures. */

import { readSync, writeSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { HostError } from "../host.ts";
import type { ScriptPosition, SourceLocator } from "./source-locator.ts";
import type { WatchdogState } from "./watchdog-worker.ts";
import { replaceProperties } from "./world/world.ts";

/** The real functions are saved here, because the host later replaces them. */
const write = writeSync;
const exit = process.exit.bind(process);

/** Runs `serve` and exits. The host gets its error as a reply. */
export function runChildProcess(serve: () => Promise<void>): void {
  serve().then(
    () => exit(),
    (error: unknown) => {
      writeReplyLine({ error: error instanceof HostError ? error.message : String((error as Error).stack) });
      exit(1);
    },
  );
}

export function* readInputLines(): Generator<string> {
  const buffer = Buffer.alloc(2 ** 16);
  const decoder = new TextDecoder();
  for (let [rest, size] = ["", readSync(0, buffer)]; size > 0; size = readSync(0, buffer)) {
    const parts = (rest + decoder.decode(buffer.subarray(0, size), { stream: true })).split("\n");
    rest = parts.pop()!;
    yield* parts;
  }
}

export function writeReplyLine(outcome: object): void {
  const bytes = Buffer.from(`${JSON.stringify(outcome)}\n`);
  for (let done = 0; done < bytes.length;) done += write(1, bytes, done);
}

/** Reports uncaught exceptions, unhandled rejections and calls of `process.exit`, none of which then ends the process. */
export function catchProcessFailures(onFailure: (thrown: unknown, isRejection: boolean) => void): void {
  process.on("uncaughtException", (thrown) => onFailure(thrown, false));
  process.on("unhandledRejection", (thrown) => onFailure(thrown, true));
  const exitNode = (code = 0): never => {
    const error = new Error(`process.exit(${code}) was called`);
    onFailure(error, false);
    throw error;
  };
  // Nodes cannot add listeners to the process, since those would keep every node from being collected.
  const ignore = (): unknown => process;
  replaceProperties(process, { exit: exitNode, on: ignore, once: ignore, addListener: ignore });
}

/** Starts the thread that detects endless calls.  @returns a counter to increment when a call begins and when it ends */
export function startWatchdog(callSeconds: number, places: SourceLocator): Int32Array {
  const calls = new Int32Array(new SharedArrayBuffer(4));
  const workerData: WatchdogState = { calls, callSeconds, event: "muchado:endless" };
  process.on(workerData.event, (positions: readonly ScriptPosition[]) => {
    const place = positions.map((position) => places.of(position)).find((found) => found !== undefined);
    const what = place === undefined ? "a call" : `the function at ${place}`;
    writeReplyLine({ failure: `${what} did not return within ${callSeconds} s`, exits: true });
  });
  new Worker(new URL("./watchdog-worker.js", import.meta.url), {
    workerData,
    stdout: true,
    stderr: true,
  }).unref();
  return calls;
}

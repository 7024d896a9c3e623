/** The process that runs the nodes of a harness. It speaks the protocol of `docs/reference/harness-programs.md`. */

import { readSync, writeSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { HostError, type Input, type Outcome } from "../host.ts";
import { ExceptionBlamer } from "./exception-blamer.ts";
import { NodeStateDumper } from "./graph/dumps.ts";
import { ModuleMutationDetector } from "./graph/module-objects.ts";
import { PerNodeModuleState } from "./graph/module-state.ts";
import { loadHarness } from "./load-harness.ts";
import type { StartInput } from "./node-env.ts";
import { type NodeProblem, type ProcessContext, RunningNode } from "./running-node.ts";
import type { DescribeRequest, ProcessSetup } from "./setup.ts";
import { type ScriptPosition, SourceLocator } from "./source-locator.ts";
import type { WatchdogState } from "./watchdog-worker.ts";
import { WireCodec } from "./wire.ts";
import { watchOtherIo } from "./world/refuse-io.ts";
import { replaceProperties } from "./world/world.ts";

/** The real functions are saved here, because the host later replaces them for the nodes. */
const write = writeSync;
const exit = process.exit.bind(process);
/** The number of replays in which all asynchronous work is watched for real I/O, which nearly always shows in the first ones. */
const WATCHED_REPLAYS = 50;

const setup = JSON.parse(process.argv[2]!) as ProcessSetup;
const places = new SourceLocator(setup);

async function serve(): Promise<void> {
  const calls = startWatchdog();
  const { harness, modules: files } = await loadHarness(setup, refuseIo);
  const modules = new PerNodeModuleState(["node", harness]);
  const shared = {
    harness,
    places,
    blame: new ExceptionBlamer(setup, places, files.length > 0),
    wire: new WireCodec(harness.classes),
    dumps: new NodeStateDumper(modules.origins),
    modules,
    moduleObjects: new ModuleMutationDetector(["node", harness]),
  };
  catchFailures();
  const endWatch = watchOtherIo(noteIo);
  let replays = 0;
  let last = "";
  for (const line of lines()) {
    Atomics.add(calls, 0, 1);
    // Random runs often ask for the previous inputs and one more, and the latest node can then continue.
    const outcome = await replay(line, line.startsWith(`${last.slice(0, -2)},`) ? last : undefined, shared);
    Atomics.add(calls, 0, 1);
    reply(outcome);
    last = shared.dumps.hasLeftHandler ? "" : line;
    if (++replays === WATCHED_REPLAYS) endWatch();
  }
}

/** @param done the line of the inputs that the latest node has taken, if `line` begins with them */
async function replay(
  line: string,
  done: string | undefined,
  shared: ProcessContext,
): Promise<Outcome | NodeProblem> {
  const inputs: (Input | DescribeRequest)[] =
    done === undefined ? JSON.parse(line).inputs : JSON.parse(`[${line.slice(done.length - 1, -1)}`);
  const node = done === undefined ? new RunningNode(inputs[0] as StartInput, shared) : RunningNode.latest!;
  for (const input of inputs) {
    if (node.trouble !== undefined) break;
    if (input.kind === "describe") return { effects: [], observed: {}, dump: node.describe(input.part) };
    await node.take(input);
  }
  return node.outcome();
}

function* lines(): Generator<string> {
  const buffer = Buffer.alloc(2 ** 16);
  const decoder = new TextDecoder();
  for (let [rest, size] = ["", readSync(0, buffer)]; size > 0; size = readSync(0, buffer)) {
    const parts = (rest + decoder.decode(buffer.subarray(0, size), { stream: true })).split("\n");
    rest = parts.pop()!;
    yield* parts;
  }
}

function reply(outcome: object): void {
  const bytes = Buffer.from(`${JSON.stringify(outcome)}\n`);
  for (let done = 0; done < bytes.length; ) done += write(1, bytes, done);
}

function refuseIo(attempt: Error): void {
  const advice = "Give it a transport and a storage that use env.send and env.store. It calls";
  RunningNode.latest?.refuse(`the node does real I/O. ${advice} ${attempt.message}`, attempt);
}

/** Notes I/O that has begun already. It must not throw, since an exception in an asynchronous hook would end the process. */
function noteIo(attempt: Error): void {
  try {
    refuseIo(attempt);
  } catch {
    // The node has recorded the refusal before throwing it.
  }
}

function catchFailures(): void {
  for (const event of ["uncaughtException", "unhandledRejection"])
    process.on(event, (thrown) => RunningNode.latest?.fail(thrown));
  const exitNode = (code = 0): never => {
    const error = new Error(`process.exit(${code}) was called`);
    RunningNode.latest?.fail(error);
    throw error;
  };
  // Nodes cannot add listeners to the process, since those would keep every node from being collected.
  const ignore = (): unknown => process;
  replaceProperties(process, { exit: exitNode, on: ignore, once: ignore, addListener: ignore });
}

/** Starts the thread that detects endless calls.  @returns a counter to increment when a call begins and when it ends */
function startWatchdog(): Int32Array {
  const calls = new Int32Array(new SharedArrayBuffer(4));
  const workerData: WatchdogState = { calls, callSeconds: setup.callSeconds, event: "muchado:endless" };
  process.on(workerData.event, (positions: readonly ScriptPosition[]) => {
    const place = positions.map((position) => places.of(position)).find((found) => found !== undefined);
    const what = place === undefined ? "a call" : `the function at ${place}`;
    reply({ failure: `${what} did not return within ${setup.callSeconds} s`, exits: true });
  });
  new Worker(new URL("./watchdog-worker.js", import.meta.url), {
    workerData,
    stdout: true,
    stderr: true,
  }).unref();
  return calls;
}

serve().then(
  () => exit(),
  (error: unknown) => {
    reply({ error: error instanceof HostError ? error.message : String((error as Error).stack) });
    exit(1);
  },
);

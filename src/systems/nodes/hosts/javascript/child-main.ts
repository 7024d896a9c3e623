/** The process that runs the nodes of a harness. It speaks the protocol of `docs/reference/harness-programs.md`. */

import type { Input, Outcome } from "../host.ts";
import {
  catchProcessFailures,
  readInputLines,
  runChildProcess,
  startWatchdog,
  writeReplyLine,
} from "./child-process.ts";
import { ExceptionBlamer } from "./exception-blamer.ts";
import { NodeStateDumper } from "./graph/dumps.ts";
import { ModuleMutationDetector } from "./graph/module-objects.ts";
import { PerNodeModuleState } from "./graph/module-state.ts";
import { loadHarness } from "./load-harness.ts";
import type { NodeStartInput } from "./node-env.ts";
import { type HarnessProcessContext, type NodeFailureOrHarnessError, RunningNode } from "./running-node.ts";
import type { HarnessProcessSetup, NodeDescriptionRequest } from "./setup.ts";
import { SourceLocator } from "./source-locator.ts";
import { WireCodec } from "./wire.ts";
import { watchUnguardedIo } from "./world/refuse-io.ts";

/** The number of replays in which all asynchronous work is watched for real I/O, which nearly always shows in the first ones. */
const WATCHED_REPLAYS = 50;

const setup = JSON.parse(process.argv[2]!) as HarnessProcessSetup;
const places = new SourceLocator(setup);

async function serve(): Promise<void> {
  const calls = startWatchdog(setup.callSeconds, places);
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
  catchProcessFailures((thrown) => RunningNode.latest?.fail(thrown));
  const endWatch = watchUnguardedIo(noteIo);
  let replays = 0;
  let last = "";
  for (const line of readInputLines()) {
    Atomics.add(calls, 0, 1);
    // Random runs often ask for the previous inputs and one more, and the latest node can then continue.
    const outcome = await replay(line, line.startsWith(`${last.slice(0, -2)},`) ? last : undefined, shared);
    Atomics.add(calls, 0, 1);
    writeReplyLine(outcome);
    last = shared.dumps.hasLeftHandler ? "" : line;
    if (++replays === WATCHED_REPLAYS) endWatch();
  }
}

/** @param done the line of the inputs that the latest node has taken, if `line` begins with them */
async function replay(
  line: string,
  done: string | undefined,
  shared: HarnessProcessContext,
): Promise<Outcome | NodeFailureOrHarnessError> {
  const inputs: (Input | NodeDescriptionRequest)[] =
    done === undefined ? JSON.parse(line).inputs : JSON.parse(`[${line.slice(done.length - 1, -1)}`);
  const node =
    done === undefined ? new RunningNode(inputs[0] as NodeStartInput, shared) : RunningNode.latest!;
  for (const input of inputs) {
    if (node.trouble !== undefined) break;
    if (input.kind === "describe") return { effects: [], observed: {}, dump: node.describe(input.part) };
    await node.take(input);
  }
  return node.outcome();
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

runChildProcess(serve);

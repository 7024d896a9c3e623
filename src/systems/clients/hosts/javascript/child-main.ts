/** The process that runs JavaScript clients. It speaks the protocol of `../client-host.ts`. */

import { promises as files, readFileSync } from "node:fs";
import { createRequire, isBuiltin, syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { join } from "node:path";
import timers from "node:timers/promises";
import { runInThisContext } from "node:vm";
import {
  catchProcessFailures,
  readInputLines,
  runChildProcess,
  startWatchdog,
  writeReplyLine,
} from "../../../nodes/hosts/javascript/child-process.ts";
import {
  drainMicrotasks,
  installIntrospection,
} from "../../../nodes/hosts/javascript/graph/introspection.ts";
import { trackBoundFunctions } from "../../../nodes/hosts/javascript/graph/notes.ts";
import { harnessBundlePath } from "../../../nodes/hosts/javascript/setup.ts";
import { SourceLocator } from "../../../nodes/hosts/javascript/source-locator.ts";
import {
  guardIo,
  silenceProcessOutput,
  watchUnguardedIo,
} from "../../../nodes/hosts/javascript/world/refuse-io.ts";
import { replaceRandomness } from "../../../nodes/hosts/javascript/world/replace-randomness.ts";
import { installVirtualTime } from "../../../nodes/hosts/javascript/world/replace-time.ts";
import { replaceProperties } from "../../../nodes/hosts/javascript/world/world.ts";
import type { ClientInput, ClientReplay, ClientStart } from "../client-host.ts";
import { clientEnvironment } from "../environment.ts";
import { adaptGlobalsToClients } from "./client-world.ts";
import { CodePlaceTracker } from "./code-places.ts";
import { replaceFetch } from "./fetch-transport.ts";
import { GlobalVariableSwitch } from "./global-changes.ts";
import { replaceGrpcChannels } from "./grpc-transport.ts";
import { replaceHttpSockets } from "./http-transport.ts";
import { noteSharedModule, statelessObjects } from "./loops/reachable-state.ts";
import { type ClientProcessContext, RunningClient } from "./running-client.ts";
import { type ClientProcessSetup, SHARED_FILES_NAME } from "./setup.ts";
import type { SendRequest } from "./transport.ts";

/** How many clients are kept, so that a history with one more input need not be replayed. */
const MAX_KEPT_CLIENTS = 400;

const setup: ClientProcessSetup = JSON.parse(readFileSync(process.argv[2]!, "utf8"));
const locator = new SourceLocator({ harness: setup.code, folder: setup.folder });
const require = createRequire(setup.code);
const send: SendRequest = (...given) => RunningClient.current!.send(...given);

async function serve(): Promise<void> {
  const calls = startWatchdog(setup.callSeconds, locator);
  replaceWorld();
  const context = await loadCode();
  catchProcessFailures((thrown, isRejection) => RunningClient.current?.fail(thrown, isRejection));
  watchUnguardedIo(noteIo, ["HTTPCLIENTREQUEST"]);
  /** By the JSON of their inputs, the oldest first. */
  const kept = new Map<string, RunningClient>();
  for (const line of readInputLines()) {
    Atomics.add(calls, 0, 1);
    const inputs: [ClientStart, ...ClientInput[]] = JSON.parse(line).inputs;
    const reply = await replay(inputs, kept, context);
    Atomics.add(calls, 0, 1);
    writeReplyLine(reply);
  }
}

async function replay(
  [start, ...inputs]: [ClientStart, ...ClientInput[]],
  kept: Map<string, RunningClient>,
  context: ClientProcessContext,
): Promise<object> {
  const keyOf = (some: readonly ClientInput[]): string => JSON.stringify([start, some]);
  const before = keyOf(inputs.slice(0, -1));
  const client = kept.get(before) ?? new RunningClient(start, context);
  kept.delete(before);
  client.enter();
  if (start.findsPlaces) context.tracker.hook.enable();
  for (const input of inputs.slice(client.outcomes.length)) if (!client.hasStopped) await client.take(input);
  context.tracker.hook.disable();
  if (client.mistake !== undefined) return { error: client.mistake };
  const { outcomes, places } = client;
  if (!client.hasStopped && inputs.length > 0) {
    // Later replays leave out the time of an input that has not read it.
    const { now: _now, ...timeless } = inputs.at(-1)!;
    kept.set(keyOf(outcomes.at(-1)!.readsClock ? inputs : inputs.with(-1, timeless)), client);
  }
  if (kept.size > MAX_KEPT_CLIENTS) kept.delete(kept.keys().next().value!);
  return { effects: [], observed: { outcomes, ...(start.findsPlaces && { places }) } satisfies ClientReplay };
}

/** From here on, nothing in this process can reach a network or the user's environment. */
function replaceWorld(): void {
  process.env = clientEnvironment(setup.folder, setup.env);
  replaceProperties(os, { homedir: () => setup.folder });
  silenceProcessOutput();
  installVirtualTime();
  replaceRandomness(undefined);
  adaptGlobalsToClients();
  guardIo((attempt) => {
    noteIo(attempt);
    throw attempt;
  });
  // The SDK reads its configuration this way.
  replaceProperties(files, {
    readFile: async (...given: Parameters<typeof readFileSync>) => readFileSync(...given),
  });
  replaceHttpSockets(send);
  replaceFetch(send);
  syncBuiltinESMExports();
  installIntrospection();
  trackBoundFunctions();
}

/** The refusal stays noted if the client catches its error. */
function noteIo(attempt: Error): void {
  const client = RunningClient.current;
  const advice = "Only requests by `http`, `https`, `fetch` and `@grpc/grpc-js` reach the model's services";
  if (client)
    client.mistake ??= `the client does real I/O: it calls ${attempt.message}${locator.at(attempt)}. ${advice}`;
}

function refuse(problem: string): void {
  RunningClient.current!.mistake ??= problem;
}

/** Shared packages load before any client exists, so that the first client sees the same as all others. */
async function loadCode(): Promise<ClientProcessContext> {
  const load = (name: string): unknown => noteSharedModule(require(name), { isPackage: !isBuiltin(name) });
  for (const builtIn of [globalThis, timers]) noteSharedModule(builtIn, { isPackage: false });
  const shared: string[] = JSON.parse(readFileSync(join(setup.folder, SHARED_FILES_NAME), "utf8"));
  replaceGrpcChannels(shared, { send, refuse });
  for (const file of shared) load(file);
  await drainMicrotasks();
  const filename = harnessBundlePath(setup);
  const code = readFileSync(filename, "utf8");
  const bundle = runInThisContext(`"use strict";${code}`, { filename });
  return {
    setup,
    locator,
    load,
    countsAttempts:
      /\bretryStrategy\b/.test(code) || (code.includes("$metadata") && /\battempts\b/.test(code)),
    tracker: new CodePlaceTracker(setup),
    globals: new GlobalVariableSwitch(),
    evaluate(host) {
      statelessObjects.add(host).add(require);
      return bundle(host, require);
    },
  };
}

runChildProcess(serve);

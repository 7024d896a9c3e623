/** A module as a node: a function from a state and an input to the next state and the effects. */

import { createHash } from "node:crypto";
import { assumptionText, assumptionTextsAbout } from "../../../../base/explanations/assumptions.ts";
import type { Observation } from "../../../../specifications/refine/observation.ts";
import { Halt } from "../../../compiled/trap.ts";
import { INSTRUMENTATION_EXPORTS } from "../../../compiled/wasm/instrument.ts";
import { HostError, type Input } from "../host.ts";
import { dumpAsPathValueLines } from "../process/dump-lines.ts";
import { WasmCall, type WasmHostSideState, type WasmImportTable } from "./call.ts";
import { HARNESS_IMPORTS } from "./harness-imports.ts";
import { type HeapWatcher, type SandboxSnapshot, type WasmFunction, WasmSandbox } from "./sandbox.ts";
import { StalePointers } from "./stale-pointers.ts";
import { wasiImportNamed } from "./system-imports.ts";
import { TypedWasmMemoryView } from "./typed-memory.ts";
import type { ValueHandles } from "./value-handles.ts";

export interface WasmState extends WasmHostSideState {
  readonly snapshot: SandboxSnapshot;
  /** The addresses of words that still point to where a block was freed. They are sought only if something is omitted. */
  readonly stale: readonly number[];
  /** SHA-256 of all the rest. */
  readonly digest: string;
}

const CONSTRUCTORS = "__wasm_call_ctors";
const FINGERPRINT = "muchado_on_fingerprint";
/** The handlers that are not named after their inputs. */
const HANDLERS: { readonly [kind: string]: string } = { job: "work", sendFailed: "send_failed" };
/** A call into the host takes far longer than a round of a loop, so these calls have a limit of their own. */
const ROUNDS_PER_HOST_CALL = 100;

/** What a module may import besides WASI. */
const OTHER_IMPORTS = new Map<string, WasmImportTable[string]>([
  ...Object.entries(HARNESS_IMPORTS).map(([name, code]) => [`muchado.${name}`, code] as const),
  // The one thread never ends, so the destructor of a `thread_local` never runs.
  ["env.__cxa_thread_atexit", () => 0],
  // AssemblyScript fails in this way.
  ["env.abort", abort],
]);

function abort(): never {
  throw new Halt("a call of abort");
}

export class WasmNode {
  /** What the values of its calls have lost so far. */
  readonly lost = new Set<string>();
  readonly #sandbox: WasmSandbox;
  readonly #rounds: number;
  readonly #omit: readonly string[];
  readonly #stale = new StalePointers();
  #typed: TypedWasmMemoryView | undefined;
  #call!: WasmCall;

  /**
   * @param rounds how often the loops of one call may go round
   * @param omit the names of what a dump leaves out
   * @throws HostError if the module cannot be run, or an omission matches nothing
   */
  constructor(module: Uint8Array, rounds: number, omit: readonly string[]) {
    this.#rounds = rounds;
    this.#omit = omit;
    try {
      this.#sandbox = new WasmSandbox(module, (from, name) => this.#link(from, name), this.#watcher());
    } catch (error) {
      throw new HostError((error as Error).message);
    }
    this.#require("start");
    if (omit.length === 0) return;
    if (this.#sandbox.exports(FINGERPRINT))
      throw new HostError(`omit has no effect on ${FINGERPRINT}: use one of the two`);
    this.#typed = new TypedWasmMemoryView(this.#sandbox.debugInfo(), omit);
  }

  /** What a snapshot holds. */
  get assumptionOfState(): string {
    const { bottom, top } = this.#sandbox.stack;
    return top > bottom
      ? assumptionText("wasm-state-and-stack", { bottom, top })
      : assumptionText("wasm-state");
  }

  get assumptions(): string[] {
    const sandbox = this.#sandbox;
    return [
      sandbox.exports(FINGERPRINT) && assumptionText("wasm-fingerprint"),
      sandbox.exports(FINGERPRINT) &&
        sandbox.imports("advance_clock") &&
        assumptionText("wasm-fingerprint-clock"),
      ...assumptionTextsAbout("wasm-omitted", this.#omit),
      this.#omit.length > 0 && assumptionText("wasm-omitted-names"),
      this.#omit.length > 0 && assumptionText("wasm-omitted-pointers"),
      this.#omit.some((name) => name.includes("[]")) && assumptionText("wasm-omitted-arrays"),
      sandbox.imports("clock_time_get") && assumptionText("wasm-clock"),
      sandbox.imports("clock_time_get") &&
        sandbox.imports("advance_clock") &&
        assumptionText("wasm-clock-restart"),
      assumptionText("wasm-chance"),
      sandbox.isStackGuessed && assumptionText("wasm-stack-pointer"),
      sandbox.exports("_start") && assumptionText("wasm-main"),
      this.#mayMissConstructors && assumptionText("wasm-constructors"),
    ].filter((assumption) => assumption !== false);
  }

  /**
   * @param before absent for the input `start`
   * @throws Trap if the node fails
   */
  step(
    before: WasmState | undefined,
    input: Input,
  ): { after: WasmState } & Pick<WasmCall, "effects" | "points"> {
    const handler = this.#require(input.kind);
    const from = input.kind === "start" ? this.#unstarted(input.node) : before;
    if (from === undefined) throw new HostError("the first input of a node must be start");
    const call = this.#begin(from, input);
    if (input.kind === "start") this.#initialize();
    this.#handle(handler, ...argumentsOf(input, call.values));
    this.#sandbox.call("muchado_after_input");
    const { node, elapsedMilliseconds, effects, points } = call;
    const snapshot = this.#sandbox.snapshot();
    const after = { node, elapsedMilliseconds, snapshot, stale: this.#stale.among(snapshot.changes) };
    return { after: { ...after, digest: digestOf(after) }, effects, points };
  }

  /** @throws Trap if the node fails */
  observe(state: WasmState): Observation {
    const { fields, log } = this.#begin(state);
    this.#handle("muchado_on_observe");
    // An empty log differs from an unknown one. A harness that can report entries knows its log.
    return (this.#sandbox.imports("entry") ? { log, ...fields } : fields) as Observation;
  }

  /** @throws Trap if the node fails */
  dump(state: WasmState): string {
    if (this.#omit.length > 0) {
      this.#begin(state);
      const stale = this.#typed!.clearOmitted(this.#sandbox.memory, state.stale);
      return digestOf({ ...state, stale, snapshot: this.#sandbox.snapshot() });
    }
    if (!this.#sandbox.exports(FINGERPRINT)) return state.digest;
    const { values } = this.#begin(state);
    return JSON.stringify([state.node, values.get(this.#handle(FINGERPRINT) as number)]);
  }

  /** What the dump covers, or all of the node, as lines of `path = value`.  @throws Trap if the node fails */
  describe(state: WasmState, part: "dump" | "node"): string | undefined {
    if (part === "dump" && this.#sandbox.exports(FINGERPRINT)) return dumpAsPathValueLines(this.dump(state));
    this.#typed ??= new TypedWasmMemoryView(this.#sandbox.debugInfo(), []);
    this.#begin(state);
    const lines = this.#typed.describe(this.#sandbox.memory, state.snapshot.changes, state.stale, {
      showsOmitted: part === "node",
    });
    return [`(clock) = ${state.elapsedMilliseconds}`, ...lines].join("\n");
  }

  #handle(handler: string, ...given: number[]): number | void {
    const result = this.#sandbox.call(handler, ...given);
    this.#call.values.requireNoLostItem();
    return result;
  }

  /** `_initialize` runs the constructors. Without it, a module that exports them leaves that to its host. */
  #initialize(): void {
    this.#sandbox.call(INSTRUMENTATION_EXPORTS.start);
    this.#sandbox.call(this.#sandbox.exports("_initialize") ? "_initialize" : CONSTRUCTORS);
  }

  /** If the module does not export its constructors, the linker runs them in each export. */
  get #mayMissConstructors(): boolean {
    const sandbox = this.#sandbox;
    return (
      !sandbox.exports("_initialize") && !sandbox.exports(CONSTRUCTORS) && sandbox.mayDefine(CONSTRUCTORS)
    );
  }

  #unstarted(node: number): Omit<WasmState, "digest"> {
    return { node, elapsedMilliseconds: 0, snapshot: this.#sandbox.first, stale: [] };
  }

  #require(kind: Input["kind"]): string {
    const handler = `muchado_on_${HANDLERS[kind] ?? kind}`;
    if (!this.#sandbox.exports(handler)) throw new HostError(`the harness does not define ${handler}`);
    return handler;
  }

  #begin(state: Omit<WasmState, "digest">, input?: Input): WasmCall {
    this.#sandbox.restore(state.snapshot, this.#rounds);
    this.#stale.begin(this.#sandbox.memory, state.stale);
    this.#call = new WasmCall({ memory: () => this.#sandbox.memory, lost: this.lost }, state, input);
    return this.#call;
  }

  #watcher(): HeapWatcher | undefined {
    if (this.#omit.length === 0) return undefined;
    return {
      freeing: (block) => {
        const { memory } = this.#sandbox;
        this.#stale.freeing(memory, block, this.#typed!.sizeOfBlock(memory, block));
      },
      storing: (address, size) => this.#stale.storing(address, size),
    };
  }

  /** A missing function is an error only when it is called: libraries have code for sockets and files that a harness avoids. */
  #link(from: string, name: string): WasmFunction {
    const isSystem = from === "wasi_snapshot_preview1";
    const provided = isSystem ? wasiImportNamed(name) : OTHER_IMPORTS.get(`${from}.${name}`);
    const advice = isSystem
      ? "a node has no files or sockets, and cannot sleep"
      : "add the file that defines it, or define it in the harness";
    return (...values) => {
      if (provided === undefined) throw new HostError(`the code calls ${name}: ${advice}`);
      if (++this.#call.hostCalls > this.#rounds / ROUNDS_PER_HOST_CALL) throw new Halt("a loop without end");
      return provided(this.#call, ...values);
    };
  }
}

const withSign = (value: unknown): string => (Object.is(value, -0) ? "-0" : String(value));

const digestOf = ({ node, elapsedMilliseconds, snapshot, stale }: Omit<WasmState, "digest">): string =>
  createHash("sha256")
    .update(
      `${[node, elapsedMilliseconds, snapshot.pages, ...snapshot.globals.map(withSign)]}${stale.map((one) => ` ${one}`).join("")};`,
    )
    .update(snapshot.changes)
    .digest("base64");

function argumentsOf(input: Input, values: ValueHandles): number[] {
  switch (input.kind) {
    case "start":
      return [input.node, input.nodes];
    case "message":
      return [input.from, values.add(input.message)];
    case "timer":
      return [values.add(input.name)];
    case "request":
      return [input.id, values.add(input.request)];
    case "job":
      return [values.add(input.queue), values.add(input.job)];
    case "sendFailed":
      return [input.peer, values.add(input.message)];
  }
}

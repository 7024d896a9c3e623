/**
 * Compiled code as a function: a handler is given the state of a node and its input, and what it leaves is the state after,
 * what it stored and what it sent. Whatever else it leaves changed in its memory is a fault of the code.
 */

import type { CStruct } from "./debug/c-type.ts";
import { codeStart, type DebugInfo, debugInfoOf } from "./debug/debug-info.ts";
import { toldStructs } from "./struct-layouts.ts";
import { FailedAssertion, Trap, trapOf } from "./trap.ts";
import { boundLoops, ROUNDS } from "./wasm/bounded-loops.ts";

/** Rounds that all loops of one call may go together. */
const MOST_ROUNDS = 10_000_000;
const PAGE = 65536;
/** How much of the stack is filled before each of the two runs of a call, and what with. */
const FILLED = 16384;
const FILLINGS = [0x00, 0xa5];

/** Code that is no function of the state of a node and its input. The message names the variable. */
export class ImpureCode extends Error {
  override readonly name = "ImpureCode";
}

/** What the host does for the code, by the name of the function that it calls. */
export interface Host {
  readonly [name: string]: (...values: number[]) => number | void;
}

type Handler = (...values: number[]) => unknown;

export class Machine {
  readonly debug: DebugInfo | undefined;
  /** Where the state of the node in hand stands: at the end of the memory, so that what runs over it traps. */
  readonly self: number;
  /** Where the input of a call is to be written. */
  readonly input: number;
  /** Where the state before the last call stands. */
  readonly before: number;
  readonly #exports: { readonly [name: string]: unknown };
  readonly #memory: WebAssembly.Memory;
  readonly #rounds: WebAssembly.Global;
  readonly #selfSize: number;
  readonly #image: Uint8Array;
  readonly #stack: readonly [number, number];
  readonly #place: (place: number) => number;
  #view: DataView;
  #bytes: Uint8Array;

  /** @param layout finds the struct of a node, and the size of the largest message */
  constructor(
    module: Uint8Array,
    layout: (debug: DebugInfo | undefined) => { struct: CStruct; inputSize: number },
    host: Host,
  ) {
    const bounded = boundLoops(module);
    const start = codeStart(module);
    this.#place = (place) => bounded.originalPlace(place) - start;
    const compiled = new WebAssembly.Module(bounded.module);
    const instance = new WebAssembly.Instance(compiled, importsOf(compiled, host, this));
    this.#exports = instance.exports;
    this.#memory = instance.exports.memory as WebAssembly.Memory;
    this.#rounds = instance.exports[ROUNDS] as WebAssembly.Global;
    this.#rounds.value = MOST_ROUNDS;
    (instance.exports._initialize as Handler | undefined)?.();
    this.debug =
      debugInfoOf(module) ??
      toldStructs(instance.exports, (place) => textAt(new DataView(this.#memory.buffer), place));
    const stack = (instance.exports.__stack_pointer as WebAssembly.Global | undefined)?.value as
      | number
      | undefined;
    const used = this.#memory.buffer.byteLength;
    this.#stack = [0, stack ?? 0];
    const { struct, inputSize } = layout(this.debug);
    this.#selfSize = struct.size;
    this.input = used;
    this.before = used + roundUp(inputSize, 16);
    this.#memory.grow(Math.ceil((roundUp(inputSize, 16) + 2 * roundUp(this.#selfSize, 16)) / PAGE));
    this.#view = new DataView(this.#memory.buffer);
    this.#bytes = new Uint8Array(this.#memory.buffer);
    this.self = this.#bytes.length - roundUp(this.#selfSize, 8);
    this.#image = this.#bytes.slice(0, used);
  }

  get memory(): DataView {
    return this.#view;
  }

  /** The size of the struct of a node, in whole words. */
  get stateSize(): number {
    return roundUp(this.#selfSize, 4);
  }

  /** The state before the last call and behind it the one after, if they differ. */
  change(): DataView | undefined {
    const size = this.stateSize;
    for (let i = 0; i < size; i += 4) {
      if (this.#view.getInt32(this.self + i, true) === this.#view.getInt32(this.before + i, true)) continue;
      const change = new Uint8Array(2 * size);
      change.set(this.#bytes.subarray(this.before, this.before + size));
      change.set(this.#bytes.subarray(this.self, this.self + size), size);
      return new DataView(change.buffer);
    }
    return undefined;
  }

  /**
   * Looks for the exported function of that name. Its first argument is the state of the node; `given` are the others that it is
   * called with, the last `optional` ones of which it need not take.
   * @throws TypeError where there is none, or it takes others: what it is not given would be 0
   */
  requireHandler(name: string, given: readonly string[] = [], optional = 0): void {
    const handler = this.#exports[name];
    if (typeof handler === "function") {
      const taken = handler.length - 1;
      if (taken <= given.length && taken >= given.length - optional) return;
      const all = ["the state of the node", ...given];
      throw new TypeError(
        `${name} takes ${handler.length} argument${handler.length === 1 ? "" : "s"} in the code, and the model gives it ${all.length}: ${all.join(", ")}`,
      );
    }
    const known = Object.entries(this.#exports).flatMap(([name, value]) =>
      typeof value === "function" ? [name] : [],
    );
    throw new TypeError(
      `the code exports no function ${name}; it exports ${known.filter((name) => !name.startsWith("_")).join(", ")}`,
    );
  }

  /** The value of an exported constant, if there is one. */
  constant(name: string): unknown {
    const found = this.#exports[name];
    return found instanceof WebAssembly.Global ? found.value : undefined;
  }

  /**
   * Calls a handler for the state at {@link self}, which it may change.
   * @param onRepeat told between the two runs that each call has
   * @throws Trap where the code does what it must not; ImpureCode where it is no function of its state and input
   */
  call(handler: string, values: readonly number[], onRepeat: () => void): void {
    this.#bytes.copyWithin(this.before, this.self, this.self + this.#selfSize);
    this.#callTwice(handler, values, onRepeat);
  }

  #run(handler: string, values: readonly number[]): void {
    this.#rounds.value = MOST_ROUNDS;
    try {
      (this.#exports[handler] as Handler)(this.self, ...values);
    } catch (error) {
      this.#restoreStack();
      throw trapOf(error, { debug: this.debug, placeOf: this.#place, rounds: this.#rounds.value as number });
    } finally {
      if (this.#view.byteLength === 0) {
        this.#view = new DataView(this.#memory.buffer);
        this.#bytes = new Uint8Array(this.#memory.buffer);
      }
    }
  }

  /** The stack is filled with something else each time: what depends on that was never set. */
  #callTwice(handler: string, values: readonly number[], onRepeat: () => void): void {
    const outcome = (filling: number): { state: Uint8Array; trap: Trap | undefined } => {
      const [, end] = this.#stack;
      this.#bytes.fill(filling, Math.max(0, end - FILLED), end);
      let trap: Trap | undefined;
      try {
        this.#run(handler, values);
      } catch (error) {
        if (!(error instanceof Trap)) throw error;
        trap = error;
      }
      const changed = this.#difference();
      if (changed !== undefined) {
        this.#bytes.set(this.#image);
        // Code that traps had no chance to put things back.
        if (trap === undefined) throw new ImpureCode(`${handler} ${this.#describe(changed)}`);
      }
      return { state: this.#bytes.slice(this.self, this.self + this.#selfSize), trap };
    };
    const first = outcome(FILLINGS[0]!);
    this.#bytes.copyWithin(this.self, this.before, this.before + this.#selfSize);
    onRepeat();
    const second = outcome(FILLINGS[1]!);
    const isSame =
      first.trap?.message === second.trap?.message && Buffer.compare(first.state, second.state) === 0;
    if (!isSame)
      throw new ImpureCode(
        `${handler} does not do the same twice: it reads a local variable that was never set, or keeps one outside of the state`,
      );
    if (second.trap) throw second.trap;
  }

  /** A trap leaves the pointer of the stack where it was. */
  #restoreStack(): void {
    const pointer = this.#exports.__stack_pointer as WebAssembly.Global | undefined;
    if (pointer) pointer.value = this.#stack[1];
  }

  /** The first place at which the memory is not what it was at first. */
  #difference(): number | undefined {
    const [, from] = this.#stack;
    const now = this.#bytes.subarray(from, this.#image.length);
    if (Buffer.compare(now, this.#image.subarray(from)) === 0) return undefined;
    return from + now.findIndex((byte, i) => byte !== this.#image[from + i]);
  }

  #describe(address: number): string {
    const variable = this.debug?.variables.find(
      (one) => address >= one.address && address < one.address + one.size,
    );
    const heap = this.constant("__heap_base");
    const what = variable
      ? `the variable ${variable.name}`
      : typeof heap === "number" && address >= heap
        ? "memory that it allocated"
        : "a variable of a library (as `malloc` and `printf` do)";
    return `changes ${what}, which is not in the state of a node: keep it there`;
  }
}

/** The state of a node takes whole words, and ends where the memory does. */
const roundUp = (size: number, to: number): number => Math.ceil(size / to) * to;

/** What the code imports: the host's functions, and of the system only what changes nothing that code can see. */
function importsOf(module: WebAssembly.Module, host: Host, machine: Machine): WebAssembly.Imports {
  const imports: { [module: string]: { [name: string]: (...values: number[]) => number | void } } = {};
  for (const { module: from, name, kind } of WebAssembly.Module.imports(module)) {
    if (kind !== "function")
      throw new TypeError(`the code imports the ${kind} ${name}, and can import functions only`);
    imports[from] ??= {};
    const known = from === "wasi_snapshot_preview1" ? systemCall(name, machine) : host[name];
    if (from === "muchado") {
      imports[from][name] = (text) => {
        throw new FailedAssertion(textAt(machine.memory, text!));
      };
    } else if (known === undefined) {
      throw new TypeError(`the code calls ${name}, which nobody provides: say what it does, under \`host\``);
    } else imports[from][name] = known;
  }
  return imports;
}

/** `printf` may print, to nowhere; clocks, randomness and files are no part of a state. */
function systemCall(name: string, machine: Machine): Host[string] {
  if (name === "fd_write")
    return (_file, parts, count, written) => {
      let size = 0;
      for (let i = 0; i < count!; i++) size += machine.memory.getUint32(parts! + 8 * i + 4, true);
      machine.memory.setUint32(written!, size, true);
      return 0;
    };
  const badFile = 8;
  if (name.startsWith("fd_")) return () => badFile;
  return () => {
    throw new ImpureCode(`the code calls ${name}: it may depend on its state and input alone`);
  };
}

function textAt(memory: DataView, at: number): string {
  const bytes = new Uint8Array(memory.buffer, at);
  return new TextDecoder().decode(bytes.slice(0, bytes.indexOf(0)));
}

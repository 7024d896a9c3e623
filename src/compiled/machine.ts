/**
 * Compiled code as a function: a handler is given the state of a node and its input, and what it leaves is the state after,
 * what it stored and what it sent. Whatever else it leaves changed in its memory is a fault of the code.
 */

import { markBits } from "./bit-fields.ts";
import type { CStruct } from "./debug/c-type.ts";
import { codeStart, type DebugInfo, debugInfoOf } from "./debug/debug-info.ts";
import { type Host, importsOf, textAt } from "./host.ts";
import { allocatorOf, Heap, NeedsRoom, PAGE } from "./memory/heap.ts";
import { HiddenState } from "./memory/hidden-state.ts";
import { toldStructs } from "./struct-layouts.ts";
import { ImpureCode, TRACED_FRAMES, Trap, trapOf } from "./trap.ts";
import { EXPORTED, installHook, instrument } from "./wasm/instrument.ts";
import { outlineOf } from "./wasm/outline.ts";

/** Rounds that all loops of one call may go together. */
const MOST_ROUNDS = 10_000_000;
/** What unset memory holds in each of the two runs of a call. */
const FILLINGS = [0x00, 0xa5];

type Handler = (...values: number[]) => unknown;

/** A call of a handler. It gets the state, then the input if there is one, and then the values. */
export interface MachineCall {
  readonly handler: string;
  readonly hasInput: boolean;
  readonly values: readonly number[];
}

export class Machine {
  readonly debug: DebugInfo | undefined;
  readonly #exports: { readonly [name: string]: unknown };
  readonly #memory: WebAssembly.Memory;
  readonly #rounds: WebAssembly.Global;
  readonly #heap: Heap;
  readonly #hidden: HiddenState;
  /** The bits of the struct of a node that are no padding. */
  readonly #significant: Uint8Array;
  /** The bytes at the end of the memory that hold the input, the state before the call, and the state. */
  readonly #frameSize: number;
  readonly #inputSize: number;
  readonly #place: (place: number) => number;
  #view!: DataView;
  #bytes!: Uint8Array;

  /** @param layout finds the struct of a node, and the size of the largest message */
  constructor(
    module: Uint8Array,
    layout: (debug: DebugInfo | undefined) => { struct: CStruct; inputSize: number },
    host: Host,
  ) {
    const outline = outlineOf(module);
    const instrumented = instrument(module, outline, allocatorOf(outline.functionNames));
    const start = codeStart(module);
    this.#place = (place) => instrumented.originalPlace(place) - start;
    const compiled = new WebAssembly.Module(instrumented.module);
    const view = (): DataView => new DataView(this.#memory.buffer);
    const { exports } = new WebAssembly.Instance(compiled, importsOf(compiled, host, view));
    if (!(exports.memory instanceof WebAssembly.Memory))
      throw new TypeError("the module does not export its memory: export it under the name `memory`");
    this.#exports = exports;
    this.#memory = exports.memory;
    this.#heap = new Heap(this.#memory);
    installHook(exports, (first, second, event) => this.#heap.notice(event, first, second));
    this.#rounds = exports[EXPORTED.rounds] as WebAssembly.Global;
    this.#rounds.value = MOST_ROUNDS;
    for (const name of [EXPORTED.start, "_initialize"]) (exports[name] as Handler | undefined)?.();
    this.debug = debugInfoOf(module) ?? toldStructs(exports, (place) => textAt(view(), place));
    this.#hidden = new HiddenState({ exports, outline, debug: this.debug, heap: this.#heap });
    this.#heap.seal();
    const { struct, inputSize } = layout(this.debug);
    this.#significant = markBits(new Uint8Array(struct.size), 0, struct);
    this.#inputSize = roundUp(inputSize, 16);
    this.#frameSize = roundUp(this.#inputSize + 2 * roundUp(struct.size, 16), PAGE);
    this.#grow(this.#frameSize / PAGE);
  }

  /** Where the state of the node in hand stands: at the end of the memory, so that what runs over it traps. A call can move it. */
  get self(): number {
    return this.#bytes.length - roundUp(this.#selfSize, 8);
  }

  /** Where the input of a call is to be written. */
  get input(): number {
    return this.#bytes.length - this.#frameSize;
  }

  /** Where the state before the last call stands. */
  get #before(): number {
    return this.input + this.#inputSize;
  }

  get #selfSize(): number {
    return this.#significant.length;
  }

  /** The bytes of the state in hand, in whole words. */
  get state(): Uint8Array {
    return this.#bytes.subarray(this.self, this.self + this.stateSize);
  }

  /** A copy of part of the state. Code may leave anything in its padding, so that is cleared. */
  withoutPadding(offset: number, size: number): Uint8Array {
    const bytes = this.#bytes.slice(this.self + offset, this.self + offset + size);
    for (let i = 0; i < size; i++) bytes[i]! &= this.#significant[offset + i] ?? 0;
    return bytes;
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
    const before = this.#bytes.subarray(this.#before, this.#before + size);
    if (Buffer.compare(before, this.state) === 0) return undefined;
    const change = new Uint8Array(2 * size);
    change.set(before);
    change.set(this.state, size);
    return new DataView(change.buffer);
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
      `the code exports no function ${name}; it exports ${known.filter((name) => !/^(_|muchado_)/.test(name)).join(", ")}`,
    );
  }

  /**
   * Calls a handler for the state at {@link self}, which it may change.
   * @param onRepeat told before each further run of the call; the last two runs count
   * @throws Trap where the code does what it must not; ImpureCode where it is no function of its state and input
   */
  call(call: MachineCall, onRepeat: () => void): void {
    this.#bytes.copyWithin(this.#before, this.self, this.self + this.#selfSize);
    const input = this.#bytes.slice(this.input, call.hasInput ? this.#before : this.input);
    const again = (): void => {
      this.#bytes.set(input, this.input);
      this.#bytes.copyWithin(this.self, this.#before, this.#before + this.#selfSize);
      onRepeat();
    };
    for (;;) {
      try {
        this.#callTwice(call, again);
        return;
      } catch (error) {
        if (!(error instanceof NeedsRoom)) throw error;
        const before = this.#before;
        this.#grow(this.#heap.widen(error));
        this.#bytes.copyWithin(this.#before, before, before + this.#selfSize);
        again();
      }
    }
  }

  #grow(pages: number): void {
    this.#memory.grow(pages);
    this.#view = new DataView(this.#memory.buffer);
    this.#bytes = new Uint8Array(this.#memory.buffer);
  }

  /** Unset memory holds something else each time: what depends on that was never set. */
  #callTwice(call: MachineCall, again: () => void): void {
    const firstTrap = this.#run(call, FILLINGS[0]!);
    const first = this.withoutPadding(0, this.#selfSize);
    again();
    const secondTrap = this.#run(call, FILLINGS[1]!);
    const second = this.withoutPadding(0, this.#selfSize);
    if (firstTrap?.message !== secondTrap?.message || Buffer.compare(first, second) !== 0)
      throw new ImpureCode(
        `${call.handler} does not do the same twice: it reads ${this.#heap.isUsed ? "allocated memory or " : ""}a local variable that was never set, or keeps one outside of the state`,
      );
    if (secondTrap) throw secondTrap;
    // A change to the padding alone is no step, so the padding gets what it held before.
    const [bytes, self, before] = [this.#bytes, this.self, this.#before];
    for (let i = 0; i < second.length; i++)
      bytes[self + i] = second[i]! | (bytes[before + i]! & ~this.#significant[i]!);
  }

  /** Runs a handler once, and puts back whatever it changed outside of the state. */
  #run({ handler, hasInput, values }: MachineCall, filling: number): Trap | undefined {
    this.#rounds.value = MOST_ROUNDS;
    this.#hidden.prepare(this.#bytes, filling);
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = TRACED_FRAMES;
    try {
      (this.#exports[handler] as Handler)(this.self, ...(hasInput ? [this.input] : []), ...values);
    } catch (error) {
      // Code that traps had no chance to put things back.
      this.#hidden.restore(this.#bytes);
      const trap = trapOf(error, {
        debug: this.debug,
        placeOf: this.#place,
        rounds: this.#rounds.value as number,
      });
      if (trap instanceof Trap) return trap;
      throw trap;
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
    const left = this.#hidden.settle(this.#bytes);
    if (left !== undefined) throw new ImpureCode(`${handler} ${left}`);
    return undefined;
  }
}

/** The state of a node takes whole words, and ends where the memory does. */
const roundUp = (size: number, to: number): number => Math.ceil(size / to) * to;

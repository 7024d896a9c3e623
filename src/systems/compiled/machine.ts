/**
 * Runs compiled code as a pure function. A handler gets a node's state and an input. Its results are the new state, the bytes
 * it stored and the messages it sent. Any other lasting change to its memory is an error in the code.
 */

import type { CStruct } from "./debug/c-type.ts";
import { codeSectionOffset, type DebugInfo, debugInfoOf } from "./debug/debug-info.ts";
import { buildWasmImports, type HostFunctions, readCString } from "./host.ts";
import {
  findAllocatorFunctions,
  MemoryGrowthRequest,
  WASM_PAGE_BYTES,
  WasmHeapTracker,
} from "./memory/heap.ts";
import { HiddenStateDetector } from "./memory/hidden-state.ts";
import { EMPTY_STACK_RANGE, haltOnNullAccess, type StackRange, stackRangeOf } from "./memory/stack.ts";
import { markNonPaddingBits } from "./structs/bit-fields.ts";
import { exportedStructLayouts } from "./structs/struct-layouts.ts";
import { convertErrorToTrap, ImpureCode, TRAP_STACK_TRACE_LIMIT, Trap } from "./trap.ts";
import {
  INSTRUMENTATION_EVENT,
  INSTRUMENTATION_EXPORTS,
  installInstrumentationHook,
  instrumentWasm,
} from "./wasm/instrument.ts";
import { readWasmModuleOutline } from "./wasm/outline.ts";

/** How many iterations all loops of one call may take together. */
const MAX_ROUNDS = 10_000_000;
/** The bytes that fill uninitialized memory in the two runs of a call. */
const FILLINGS = [0x00, 0xa5];

type Handler = (...values: number[]) => unknown;

/** A call of a handler. It gets the state, then the input if there is one, and then the values. */
export interface WasmHandlerCall {
  readonly handler: string;
  readonly hasInput: boolean;
  readonly values: readonly number[];
}

export class WasmMachine {
  readonly debug: DebugInfo | undefined;
  readonly #exports: { readonly [name: string]: unknown };
  readonly #memory: WebAssembly.Memory;
  readonly #rounds: WebAssembly.Global;
  readonly #heap: WasmHeapTracker;
  readonly #hidden: HiddenStateDetector;
  readonly #stack: StackRange = EMPTY_STACK_RANGE;
  /** A mask of the bits of the node's struct that are not padding. */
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
    host: HostFunctions,
  ) {
    const outline = readWasmModuleOutline(module);
    const instrumented = instrumentWasm(module, outline, findAllocatorFunctions(outline.functionNames));
    const start = codeSectionOffset(module);
    this.#place = (place) => instrumented.originalPlace(place) - start;
    const compiled = new WebAssembly.Module(instrumented.module);
    const view = (): DataView => new DataView(this.#memory.buffer);
    const { exports } = new WebAssembly.Instance(compiled, buildWasmImports(compiled, host, view));
    if (!(exports.memory instanceof WebAssembly.Memory))
      throw new TypeError("the module does not export its memory: export it under the name `memory`");
    this.#exports = exports;
    this.#memory = exports.memory;
    this.#heap = new WasmHeapTracker(this.#memory);
    installInstrumentationHook(exports, (first, second, event) => {
      if (event !== INSTRUMENTATION_EVENT.nearNull) return this.#heap.notice(event, first, second);
      haltOnNullAccess(this.#stack);
      return first;
    });
    this.#rounds = exports[INSTRUMENTATION_EXPORTS.rounds] as WebAssembly.Global;
    this.#rounds.value = MAX_ROUNDS;
    // A module without `_initialize` may export its constructors, and leave them to its host.
    const constructors = "_initialize" in exports ? "_initialize" : "__wasm_call_ctors";
    for (const name of [INSTRUMENTATION_EXPORTS.start, constructors])
      (exports[name] as Handler | undefined)?.();
    this.debug = debugInfoOf(module) ?? exportedStructLayouts(exports, (place) => readCString(view(), place));
    const loaded = { exports, outline, debug: this.debug };
    this.#stack = stackRangeOf(loaded);
    this.#hidden = new HiddenStateDetector({ ...loaded, heap: this.#heap, stack: this.#stack });
    this.#heap.seal();
    const { struct, inputSize } = layout(this.debug);
    this.#significant = markNonPaddingBits(new Uint8Array(struct.size), 0, struct);
    this.#inputSize = roundUp(inputSize, 16);
    this.#frameSize = roundUp(this.#inputSize + 2 * roundUp(struct.size, 16), WASM_PAGE_BYTES);
    this.#grow(this.#frameSize / WASM_PAGE_BYTES);
  }

  /** The address of the node's state. It is at the end of the memory, so that an overrun traps. A call can move it. */
  get self(): number {
    return this.#bytes.length - roundUp(this.#selfSize, 8);
  }

  /** The address at which the caller writes the input of a call. */
  get input(): number {
    return this.#bytes.length - this.#frameSize;
  }

  /** The address of the copy of the state before the last call. */
  get #before(): number {
    return this.input + this.#inputSize;
  }

  get #selfSize(): number {
    return this.#significant.length;
  }

  /** The bytes of the node's state, rounded up to whole words. */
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

  /** The state before the last call, followed by the state after it; `undefined` if they are equal. */
  change(): DataView | undefined {
    const size = this.stateSize;
    const before = this.#bytes.subarray(this.#before, this.#before + size);
    if (Buffer.compare(before, this.state) === 0) return undefined;
    const change = new Uint8Array(2 * size);
    change.set(before);
    change.set(this.state, size);
    return new DataView(change.buffer);
  }

  defines(name: string): boolean {
    return typeof this.#exports[name] === "function";
  }

  /**
   * Checks that the module exports this handler. Its first argument is the node's state. `given` names the further arguments,
   * of which it may omit the last `optional` ones.
   * @throws TypeError if it is missing or takes another number of arguments; WebAssembly would pass 0 for a missing one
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
   * Calls a handler on the state at {@link self}, which it may change.
   * @param onRepeat called before each repetition of the call; only the last two runs count
   * @throws Trap if the code traps; ImpureCode if it depends on more than its state and input
   */
  call(call: WasmHandlerCall, onRepeat: () => void): void {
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
        if (!(error instanceof MemoryGrowthRequest)) throw error;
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

  /** Runs a call twice, with different bytes in uninitialized memory. Different results show that it reads such memory. */
  #callTwice(call: WasmHandlerCall, again: () => void): void {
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
    // Restore the padding, so that a change to it alone does not count as a step.
    const bytes = this.#bytes;
    const self = this.self;
    const before = this.#before;
    for (let i = 0; i < second.length; i++)
      bytes[self + i] = second[i]! | (bytes[before + i]! & ~this.#significant[i]!);
  }

  /** Runs a handler once, and undoes its changes outside the state. */
  #run({ handler, hasInput, values }: WasmHandlerCall, filling: number): Trap | undefined {
    this.#rounds.value = MAX_ROUNDS;
    this.#hidden.prepare(this.#bytes, filling);
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = TRAP_STACK_TRACE_LIMIT;
    try {
      (this.#exports[handler] as Handler)(this.self, ...(hasInput ? [this.input] : []), ...values);
    } catch (error) {
      // Code that traps cannot clean up after itself.
      this.#hidden.restore(this.#bytes);
      const trap = convertErrorToTrap(error, {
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

/** Rounds a size up to a multiple of `to`. */
const roundUp = (size: number, to: number): number => Math.ceil(size / to) * to;

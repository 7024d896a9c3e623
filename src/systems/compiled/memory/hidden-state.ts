/** Detects state that a handler leaves outside its node's struct: in variables, in the module's globals, or on the heap. */

import type { DebugInfo } from "../debug/debug-info.ts";
import { INSTRUMENTATION_EXPORTS } from "../wasm/instrument.ts";
import type { WasmHeapTracker } from "./heap.ts";
import { type LoadedModule, type StackRange, wasmGlobalValue } from "./stack.ts";

/** How much of the stack is filled before a run. */
const FILLED = 16384;
/** AssemblyScript sets it before each call that reads it. */
const SCRATCH_GLOBAL = "~argumentsLength";
const KEEP = "which is not in the state of a node: keep it there";

interface WatchedGlobal {
  readonly name: string;
  readonly global: WebAssembly.Global;
  readonly first: unknown;
}

export class HiddenStateDetector {
  /** The memory before the first call. */
  readonly #image: Uint8Array;
  readonly #stack: StackRange;
  /** The address ranges of that memory, without the stack. */
  readonly #watched: readonly (readonly [from: number, to: number])[];
  readonly #globals: readonly WatchedGlobal[];
  readonly #heap: WasmHeapTracker;
  readonly #heapBase: number | undefined;
  readonly #debug: DebugInfo | undefined;

  constructor(module: LoadedModule & { readonly heap: WasmHeapTracker; readonly stack: StackRange }) {
    const { exports, outline, debug, heap, stack } = module;
    this.#image = new Uint8Array((exports.memory as WebAssembly.Memory).buffer).slice();
    this.#stack = stack;
    this.#watched = [
      [0, this.#stack.bottom],
      [this.#stack.top, this.#image.length],
    ];
    this.#globals = outline.mutableGlobals
      .filter(({ name }) => name !== SCRATCH_GLOBAL)
      .map(({ index, name = `in global ${index}` }) => {
        const global = exports[INSTRUMENTATION_EXPORTS.global(index)] as WebAssembly.Global;
        return { name, global, first: global.value };
      });
    this.#heap = heap;
    this.#heapBase = wasmGlobalValue(exports.__heap_base);
    this.#debug = debug;
  }

  /** Starts a run, in which unset memory holds `filling`. */
  prepare(memory: Uint8Array, filling: number): void {
    const { bottom, top } = this.#stack;
    memory.fill(filling, Math.max(bottom, top - FILLED), top);
    this.#heap.begin(filling);
  }

  /** Ends a run and restores the memory. Returns a message if the handler left state behind. */
  settle(memory: Uint8Array): string | undefined {
    if (this.#heap.isUsed && !this.#heap.isOccupied) this.#resetAllocator(memory);
    const left = this.#whatIsLeft(memory);
    if (left !== undefined) this.restore(memory);
    return left;
  }

  restore(memory: Uint8Array): void {
    for (const [from, to] of this.#watched) memory.set(this.#image.subarray(from, to), from);
    for (const { global, first } of this.#globals) global.value = first;
  }

  /** Resetting is safe: a later call could reach the heap only through a variable, and changes to variables are detected. */
  #resetAllocator(memory: Uint8Array): void {
    const { start, bookkeeping } = this.#heap;
    const image = this.#image;
    if (start < image.length) memory.set(image.subarray(start), start);
    for (const address of bookkeeping) if (address < image.length) memory[address] = image[address]!;
  }

  #whatIsLeft(memory: Uint8Array): string | undefined {
    const { blockCount, hasGrownDirectly, isOccupied, isUsed } = this.#heap;
    const address = this.#difference(memory);
    const variable =
      address === undefined
        ? undefined
        : this.#debug?.variables.find((one) => address >= one.address && address < one.address + one.size);
    if (variable) return `changes the variable ${variable.name}, ${KEEP}`;
    if (blockCount > 0)
      return "leaves memory allocated, which is not in the state of a node: free it before the call returns, and keep what lasts in the struct";
    if (blockCount < 0)
      return "frees memory that it did not allocate, or frees it twice: free each block once, in the call that allocated it";
    if (hasGrownDirectly)
      return "grows the memory (`memory.grow`), which outlives the call: allocate with the standard allocator, and do not strip the names of its functions";
    const global = this.#globals.find(({ global, first }) => !Object.is(global.value, first));
    if (global) return `changes the variable ${global.name}, ${KEEP}`;
    if (address === undefined) return undefined;
    if (isOccupied && isUsed)
      return "allocates on a heap that holds blocks from the start of the module: keep those in static memory or in the struct";
    const isOnHeap = address >= Math.min(this.#heapBase ?? Number.POSITIVE_INFINITY, this.#heap.start);
    return `changes ${isOnHeap ? "memory that it allocated" : "a variable of a library (as `printf`, `rand` and Rust's `HashMap` do)"}, ${KEEP}`;
  }

  /** The first address at which the memory differs from its initial image. */
  #difference(memory: Uint8Array): number | undefined {
    for (const [from, to] of this.#watched) {
      const now = memory.subarray(from, to);
      if (Buffer.compare(now, this.#image.subarray(from, to)) !== 0)
        return from + now.findIndex((byte, i) => byte !== this.#image[from + i]);
    }
    return undefined;
  }
}

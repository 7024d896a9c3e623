/** Runs the functions of a module from any snapshot of its memory. */

import { UnsupportedDwarf } from "../../../compiled/debug/debug-entries.ts";
import { codeSectionOffset, type DebugInfo, debugInfoOf } from "../../../compiled/debug/debug-info.ts";
import { WASM_PAGE_BYTES } from "../../../compiled/memory/heap.ts";
import {
  EMPTY_STACK_RANGE,
  haltOnNullAccess,
  hasNamedStackPointer,
  hasStackFramePrologue,
  type StackRange,
  stackRangeOf,
} from "../../../compiled/memory/stack.ts";
import {
  addSanitizerCheckLines,
  convertErrorToTrap,
  TRAP_STACK_TRACE_LIMIT,
} from "../../../compiled/trap.ts";
import {
  INSTRUMENTATION_EVENT,
  INSTRUMENTATION_EXPORTS,
  type InstrumentedCode,
  installInstrumentationHook,
  instrumentWasm,
} from "../../../compiled/wasm/instrument.ts";
import { readWasmModuleOutline, type WasmModuleOutline } from "../../../compiled/wasm/outline.ts";
import { isCRuntimeFile } from "./load-code.ts";
import { MemoryImage } from "./memory-image.ts";
import { allocatorRolesForWatching } from "./stale-pointers.ts";

/** The state of a module between two calls. */
export interface SandboxSnapshot {
  readonly pages: number;
  readonly globals: readonly (number | bigint)[];
  readonly changes: Int32Array;
}

export type WasmFunction = (...values: number[]) => number | void;

/** Finds the function that a module imports. */
export type WasmImportResolver = (module: string, name: string) => WasmFunction;

/** Learns what the code is about to do. That makes each store a call of the host. */
export interface HeapWatcher {
  freeing(block: number): void;
  storing(address: number, size: number): void;
}

interface Instance {
  readonly exports: WebAssembly.Exports;
  readonly memory: WebAssembly.Memory;
  readonly globals: readonly WebAssembly.Global[];
  readonly rounds: WebAssembly.Global;
}

/** Beyond 256 MB, `memory.grow` fails. */
const MAX_PAGES = 4096;
const MAX_INSTANCES = 8;

export class WasmSandbox {
  /** The module before any of its code has run. */
  readonly first: SandboxSnapshot;
  /** What snapshots leave out. */
  readonly stack: StackRange = EMPTY_STACK_RANGE;
  readonly #original: Uint8Array;
  readonly #outline: WasmModuleOutline;
  readonly #instrumented: InstrumentedCode;
  readonly #module: WebAssembly.Module;
  readonly #imports: { [module: string]: { [name: string]: WasmFunction } } = {};
  readonly #image: MemoryImage;
  readonly #watcher: HeapWatcher | undefined;
  /** A memory cannot shrink, and an access behind its end must trap. So a snapshot needs an instance of its own size. */
  #instances: Instance[] = [];
  #current: Instance;
  #debug: { readonly info: DebugInfo | undefined } | undefined;

  /** @throws TypeError or WebAssembly.CompileError if the module cannot be run */
  constructor(module: Uint8Array, link: WasmImportResolver, watcher?: HeapWatcher) {
    this.#original = module;
    this.#outline = readWasmModuleOutline(module);
    this.#watcher = watcher;
    const allocator = watcher ? allocatorRolesForWatching(this.#outline.functionNames) : new Map();
    this.#instrumented = instrumentWasm(module, this.#outline, allocator);
    this.#module = new WebAssembly.Module(this.#instrumented.module);
    for (const { module: from, name } of WebAssembly.Module.imports(this.#module))
      this.#imports[from] = { ...this.#imports[from], [name]: link(from, name) };
    this.#current = this.#instantiate();
    this.stack = this.#certainStack();
    this.#image = new MemoryImage(this.memory, this.stack);
    this.first = this.snapshot();
  }

  /** Empty if the module does not tell where its stack ends. Variables that begin as zeros may lie right below it, unnamed. */
  #certainStack(): StackRange {
    const { exports } = this.#current;
    const outline = this.#outline;
    if (!this.#namesStack && !hasStackFramePrologue(this.#original, outline)) return EMPTY_STACK_RANGE;
    // Asyncify suspends functions between inputs, and their frames stay on the stack.
    if ("asyncify_start_unwind" in exports) return EMPTY_STACK_RANGE;
    if ("__data_end" in exports) {
      const stack = stackRangeOf({ exports, outline, debug: undefined });
      // The export can be that of another module, which was merged with this one. And a stack can be empty.
      return outline.dataEnds.some((end) => end > stack.bottom && end <= stack.top)
        ? EMPTY_STACK_RANGE
        : stack;
    }
    const stack = stackRangeOf({ exports, outline, debug: this.debugInfo() });
    // A module that was initialised in advance has data on both sides.
    const isFirst = outline.dataEnds.length > 0 && outline.dataEnds.every((end) => end > stack.top);
    return isFirst ? stack : EMPTY_STACK_RANGE;
  }

  /** Whether it has a stack, which is known only by how its code uses the first global. */
  get isStackGuessed(): boolean {
    return this.stack.top > 0 && !this.#namesStack;
  }

  get #namesStack(): boolean {
    return hasNamedStackPointer({ exports: this.#current.exports, outline: this.#outline });
  }

  /** It is detached when the memory grows. */
  get memory(): ArrayBuffer {
    return this.#current.memory.buffer;
  }

  exports(name: string): boolean {
    return typeof this.#current.exports[name] === "function";
  }

  /** Whether it has a function of that name, or its names were stripped. */
  mayDefine(name: string): boolean {
    const names = [...this.#outline.functionNames.values()];
    return names.length === 0 || names.includes(name);
  }

  imports(name: string): boolean {
    return Object.values(this.#imports).some((functions) => name in functions);
  }

  snapshot(): SandboxSnapshot {
    return {
      pages: this.memory.byteLength / WASM_PAGE_BYTES,
      globals: this.#current.globals.map(({ value }) => value as number | bigint),
      changes: this.#image.changesIn(this.memory),
    };
  }

  /** @param rounds how often all loops together may go round from now on */
  restore({ pages, globals, changes }: SandboxSnapshot, rounds: number): void {
    const fitting = this.#instances.find(
      ({ memory }) => memory.buffer.byteLength === pages * WASM_PAGE_BYTES,
    );
    this.#current = fitting ?? this.#instantiate();
    if (!fitting) this.#current.memory.grow(pages - this.memory.byteLength / WASM_PAGE_BYTES);
    this.#image.restore(this.memory, changes);
    for (const [i, global] of this.#current.globals.entries()) global.value = globals[i];
    this.#current.rounds.value = rounds;
  }

  /**
   * Calls the exported function of that name, if there is one.
   * @throws Trap if the code fails; the memory must then be restored
   */
  call(name: string, ...values: number[]): number | void {
    const { exports, rounds } = this.#current;
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = TRAP_STACK_TRACE_LIMIT;
    try {
      return (exports[name] as WasmFunction | undefined)?.(...values);
    } catch (error) {
      const placeOf = (place: number): number => this.#blamedPlace(place);
      throw convertErrorToTrap(error, { debug: this.debugInfo(), placeOf, rounds: rounds.value as number });
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  }

  /** The place in the original code section; -1 within Muchado's runtime, so that its caller gets the blame. */
  #blamedPlace(place: number): number {
    const original = this.#instrumented.originalPlace(place) - codeSectionOffset(this.#original);
    const line = this.debugInfo()?.lines.findLast(({ address }) => address <= original);
    return line && isCRuntimeFile(line.file) ? -1 : original;
  }

  debugInfo(): DebugInfo | undefined {
    this.#debug ??= { info: readableDebugInfo(this.#original) };
    return this.#debug.info;
  }

  #instantiate(): Instance {
    const { exports } = new WebAssembly.Instance(this.#module, this.#imports);
    const { memory } = exports;
    if (!(memory instanceof WebAssembly.Memory))
      throw new TypeError("the module does not export its memory: export it under the name `memory`");
    installInstrumentationHook(exports, (first, offset, event) => {
      if (event === INSTRUMENTATION_EVENT.size) return memory.buffer.byteLength / WASM_PAGE_BYTES;
      if (event === INSTRUMENTATION_EVENT.grow) return tryToGrow(memory, first >>> 0);
      if (event === INSTRUMENTATION_EVENT.freeing) this.#watcher!.freeing(first);
      else if (event > INSTRUMENTATION_EVENT.storing)
        this.#watcher!.storing(first + offset, event - INSTRUMENTATION_EVENT.storing);
      else haltOnNullAccess(this.stack);
      return first;
    });
    const global = (name: string) => exports[name] as WebAssembly.Global;
    const globals = this.#outline.mutableGlobals.map(({ index }) =>
      global(INSTRUMENTATION_EXPORTS.global(index)),
    );
    const instance = { exports, memory, globals, rounds: global(INSTRUMENTATION_EXPORTS.rounds) };
    this.#instances = [instance, ...this.#instances].slice(0, MAX_INSTANCES);
    return instance;
  }
}

/** Does what the instruction `memory.grow` does: returns the pages before, or -1. */
function tryToGrow(memory: WebAssembly.Memory, more: number): number {
  try {
    return memory.buffer.byteLength / WASM_PAGE_BYTES + more > MAX_PAGES ? -1 : memory.grow(more);
  } catch {
    return -1;
  }
}

/** A module whose debug information is not DWARF 4 runs like one that has none. */
function readableDebugInfo(module: Uint8Array): DebugInfo | undefined {
  try {
    const info = debugInfoOf(module);
    return info && addSanitizerCheckLines(info);
  } catch (error) {
    if (error instanceof UnsupportedDwarf) return undefined;
    throw error;
  }
}

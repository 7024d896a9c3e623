/** Finds the stack on which compiled code keeps its local variables. */

import type { DebugInfo } from "../debug/debug-info.ts";
import { Halt } from "../trap.ts";
import { ByteReader } from "../wasm/byte-reader.ts";
import { WASM_OPCODE } from "../wasm/instructions.ts";
import { INSTRUMENTATION_EXPORTS, NULL_GUARD_BYTES } from "../wasm/instrument.ts";
import type { WasmModuleOutline } from "../wasm/outline.ts";
import { WASM_SECTION_ID } from "../wasm/wasm-sections.ts";

/** The addresses of the stack, which grows down from `top`. */
export interface StackRange {
  readonly bottom: number;
  readonly top: number;
}

export interface LoadedModule {
  readonly exports: WebAssembly.Exports;
  readonly outline: WasmModuleOutline;
  readonly debug: DebugInfo | undefined;
}

const POINTER = "__stack_pointer";
/** The linker's default stack size. */
const USUAL_SIZE = 65536;

/** The module's stack; empty if it has none. The linker puts it either before all variables or after them. */
export function stackRangeOf(module: LoadedModule): StackRange {
  const { exports, outline, debug } = module;
  const top = pointerOf(module) ?? 0;
  const told = wasmGlobalValue(exports.__data_end);
  // In a module without variables, `__data_end` is the top of the stack.
  if (told !== undefined) return { bottom: told < top ? told : 0, top };
  const ends = [...outline.dataEnds, ...(debug?.variables ?? []).map(({ address, size }) => address + size)];
  // The linker gives removed variables an address of 2^31 or more.
  const hasDataAbove = ends.some((end) => end > top && end < 2 ** 31);
  if (hasDataAbove && outline.dataEnds.every((end) => end > top)) return { bottom: 0, top };
  return {
    bottom: ends.reduce(
      (most, end) => (end <= top ? Math.max(most, end) : most),
      Math.max(0, top - USUAL_SIZE),
    ),
    top,
  };
}

/** Answers the event `nearNull`.  @throws Halt if no variable lies where a null pointer leads, since the stack ends there */
export function haltOnNullAccess({ bottom, top }: StackRange): void {
  if (bottom === 0 && top > NULL_GUARD_BYTES)
    throw new Halt("an access through a null pointer, or a full stack,");
}

export const EMPTY_STACK_RANGE: StackRange = { bottom: 0, top: 0 };

export const hasNamedStackPointer = ({ exports, outline }: Omit<LoadedModule, "debug">): boolean =>
  POINTER in exports || outline.mutableGlobals.some(({ name }) => name === POINTER);

/** Whether some code begins a frame as LLVM does: it subtracts a multiple of 16 from the first global, and keeps the result. */
export function hasStackFramePrologue(module: Uint8Array, { sections }: WasmModuleOutline): boolean {
  const code = sections.find(({ id }) => id === WASM_SECTION_ID.code);
  for (let at = code?.start ?? 0; at < (code?.end ?? 0); at++) {
    if (module[at] !== WASM_OPCODE.globalGet) continue;
    const reader = new ByteReader(module, at + 1, code!.end);
    const isFrame =
      reader.unsigned() === 0 &&
      reader.u8() === WASM_OPCODE.i32Const &&
      reader.signed() % 16 === 0 &&
      reader.u8() === WASM_OPCODE.i32Subtract &&
      reader.u8() === WASM_OPCODE.localTee;
    if (isFrame) return true;
  }
  return false;
}

function pointerOf({ exports, outline, debug }: LoadedModule): number | undefined {
  if (POINTER in exports) return wasmGlobalValue(exports[POINTER]);
  // Where names were stripped, the linker of LLVM has made it the first global.
  const isLinked = debug?.lines.length || "__data_end" in exports;
  const found = outline.mutableGlobals.find(({ index, name }) =>
    name ? name === POINTER : isLinked && index === 0,
  );
  return found && wasmGlobalValue(exports[INSTRUMENTATION_EXPORTS.global(found.index)]);
}

export const wasmGlobalValue = (exported: unknown): number | undefined =>
  exported instanceof WebAssembly.Global && typeof exported.value === "number" ? exported.value : undefined;

/**
 * Rewrites a module so that the host can watch it. No thread can interrupt a call into WebAssembly, so all loops decrement one
 * counter, and the code traps when it reaches 0. The module also exports its globals, and reports its use of the heap to a
 * hook.
 */

import { ByteReader } from "./byte-reader.ts";
import {
  appendToWasmVector,
  ByteWriter,
  encodeSignedLeb128,
  encodeUnsignedLeb128,
  encodeWasmName,
} from "./byte-writer.ts";
import { skipOperands, WASM_OPCODE, WASM_TYPE_CODE } from "./instructions.ts";
import type { WasmModuleOutline } from "./outline.ts";
import { WASM_SECTION_ID, type WasmSection } from "./wasm-sections.ts";

/** The exports that are added. */
export const INSTRUMENTATION_EXPORTS = {
  /** The remaining loop iterations. The caller sets it before each call. */
  rounds: "muchado_rounds",
  /** The start function, if there is one. The host calls it, once the hook is installed. */
  start: "muchado_start",
  hooks: "muchado_hooks",
  global: (index: number): string => `muchado_global_${index}`,
} as const;

/**
 * The events that the hook receives, with the meaning of its arguments. It returns the first, unless it replaces an
 * instruction.
 */
export const INSTRUMENTATION_EVENT = {
  /** Replaces `memory.size`. */
  size: 0,
  /** Replaces `memory.grow`. The argument is the number of pages. */
  grow: 1,
  allocating: 2,
  /** The argument is the new block's address, or 0. */
  allocated: 3,
  /** The argument is the block's address, or 0 if there is nothing to free. */
  freeing: 4,
  /** The code is about to load, or to store an integer, within {@link NULL_GUARD_BYTES}. */
  nearNull: 5,
  /** The allocator stores at an address plus an offset. The size of the store is added to this event. */
  storing: 8,
} as const;

/** How far a null pointer is taken to reach. Address 0 is memory like any other, so an access there does not trap. */
export const NULL_GUARD_BYTES = 1024;

export type InstrumentationHook = (first: number, second: number, event: number) => number;

/** The role of a function in the allocator. */
export type AllocatorRole = "allocates" | "frees" | "helps";

export interface InstrumentedCode {
  readonly module: Uint8Array<ArrayBuffer>;
  /** Maps an offset in the new module to the instruction's offset in the original one. */
  originalPlace(place: number): number;
}

/** Replaces the bytes from `from` up to but excluding `to`. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly bytes: readonly number[];
}

interface Shift {
  /** The offset in the new module at which the code after an edit starts. */
  readonly at: number;
  /** How many bytes the code there has moved. */
  readonly moved: number;
  /** The offset of the next edit in the original module, which stands for all bytes of that edit. */
  readonly edited: number;
}

const HOOK_TYPE = [
  WASM_TYPE_CODE.function,
  3,
  WASM_TYPE_CODE.i32,
  WASM_TYPE_CODE.i32,
  WASM_TYPE_CODE.i32,
  1,
  WASM_TYPE_CODE.i32,
];
const EXPORT = { function: 0, table: 1, global: 3 };
/** The sections in the order that a module must have. */
const ORDER = [1, 2, 3, 4, 5, 13, 6, 7, 8, 9, 12, 10, 11];
/** By instruction, the size of a store of an integer, and whether it takes an `i64`. */
const STORES = new Map([
  [0x36, { size: 4, isWide: false }],
  [0x37, { size: 8, isWide: true }],
  [0x3a, { size: 1, isWide: false }],
  [0x3b, { size: 2, isWide: false }],
  [0x3c, { size: 1, isWide: true }],
  [0x3d, { size: 2, isWide: true }],
  [0x3e, { size: 4, isWide: true }],
]);

/** @param allocator the roles of the allocator's functions, by function index */
export function instrumentWasm(
  original: Uint8Array,
  outline: WasmModuleOutline,
  allocator: ReadonlyMap<number, AllocatorRole>,
): InstrumentedCode {
  const out = new ByteWriter();
  out.write(original.subarray(0, 8));
  const contentsOf = ({ start, end }: WasmSection): Uint8Array => original.subarray(start, end);
  const sectionWith = (id: number) => outline.sections.find((section) => section.id === id);
  const start = sectionWith(WASM_SECTION_ID.start);
  const additions = additionsTo(outline, start && contentsOf(start));
  let shifts: Shift[] = [];
  for (const id of ORDER) {
    const section = sectionWith(id);
    const added = additions.get(id);
    if (added) out.section(id, appendToWasmVector(section ? contentsOf(section) : Uint8Array.of(0), added));
    else if (section === undefined || id === WASM_SECTION_ID.start) continue;
    else if (id !== WASM_SECTION_ID.code) out.section(id, contentsOf(section));
    else {
      const edit = (body: ByteReader, i: number) =>
        editsOf(body, outline, allocator.get(outline.importCount + i));
      shifts = writeCode(out, new ByteReader(original, section.start, section.end), edit);
    }
  }
  const names = outline.sections.find(({ name }) => name === "name");
  if (names) out.section(WASM_SECTION_ID.custom, [...encodeWasmName("name"), ...contentsOf(names)]);
  return {
    module: out.bytes,
    originalPlace(place) {
      const shift = shifts.findLast(({ at }) => at <= place);
      return shift ? Math.min(place - shift.moved, shift.edited) : place;
    },
  };
}

/** A table holds only functions of WebAssembly, so the hook goes through a module that exports what it imports. */
export function installInstrumentationHook(exports: WebAssembly.Exports, hook: InstrumentationHook): void {
  const out = new ByteWriter();
  out.write([0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);
  out.section(WASM_SECTION_ID.type, [1, ...HOOK_TYPE]);
  out.section(WASM_SECTION_ID.import, [
    1,
    ...encodeWasmName("host"),
    ...encodeWasmName("hook"),
    EXPORT.function,
    0,
  ]);
  out.section(WASM_SECTION_ID.export, [1, ...encodeWasmName("hook"), EXPORT.function, 0]);
  const relay = new WebAssembly.Instance(new WebAssembly.Module(out.bytes), { host: { hook } });
  (exports[INSTRUMENTATION_EXPORTS.hooks] as WebAssembly.Table).set(0, relay.exports.hook);
}

/** The new items of each section. The globals are the counter of loops, room for the value of a store of either width, and for an address. */
function additionsTo(outline: WasmModuleOutline, start: Uint8Array | undefined): Map<number, number[][]> {
  const narrow = [WASM_TYPE_CODE.i32, 1, WASM_OPCODE.i32Const, 0, WASM_OPCODE.end];
  const exports = [
    [
      ...encodeWasmName(INSTRUMENTATION_EXPORTS.rounds),
      EXPORT.global,
      ...encodeUnsignedLeb128(outline.globalCount),
    ],
    [
      ...encodeWasmName(INSTRUMENTATION_EXPORTS.hooks),
      EXPORT.table,
      ...encodeUnsignedLeb128(outline.tableCount),
    ],
    ...outline.mutableGlobals.map(({ index }) => [
      ...encodeWasmName(INSTRUMENTATION_EXPORTS.global(index)),
      EXPORT.global,
      ...encodeUnsignedLeb128(index),
    ]),
    ...(start ? [[...encodeWasmName(INSTRUMENTATION_EXPORTS.start), EXPORT.function, ...start]] : []),
  ];
  return new Map([
    [WASM_SECTION_ID.type, [HOOK_TYPE]],
    [WASM_SECTION_ID.table, [[WASM_TYPE_CODE.funcref, 0, 1]]],
    [
      WASM_SECTION_ID.global,
      [narrow, narrow, [WASM_TYPE_CODE.i64, 1, WASM_OPCODE.i64Const, 0, WASM_OPCODE.end], narrow],
    ],
    [WASM_SECTION_ID.export, exports],
  ]);
}

/** The edits to the body of a function, in order. */
function editsOf(body: ByteReader, outline: WasmModuleOutline, role: AllocatorRole | undefined): Edit[] {
  const { typeCount, tableCount, globalCount } = outline;
  const number = (value: number): number[] => [WASM_OPCODE.i32Const, ...encodeSignedLeb128(value)];
  const call = [
    ...number(0),
    WASM_OPCODE.callIndirect,
    ...encodeUnsignedLeb128(typeCount),
    ...encodeUnsignedLeb128(tableCount),
  ];
  // The first argument of the hook is on the stack already.
  const tell = (event: number, second = 0): number[] => [...number(second), ...number(event), ...call];
  // The address is on the stack, and stays there.
  const testForNull = (offset: number): number[] => {
    const address = encodeUnsignedLeb128(globalCount + 3);
    const get = [WASM_OPCODE.globalGet, ...address];
    const isNear = [...get, ...number(NULL_GUARD_BYTES - offset), WASM_OPCODE.i32IsBelow];
    const report = [...get, ...tell(INSTRUMENTATION_EVENT.nearNull), WASM_OPCODE.drop];
    return [
      WASM_OPCODE.globalSet,
      ...address,
      ...get,
      ...isNear,
      WASM_OPCODE.if,
      WASM_TYPE_CODE.none,
      ...report,
      WASM_OPCODE.end,
    ];
  };
  const edits: Edit[] = [];
  const insert = (at: number, bytes: number[]) => edits.push({ from: at, to: at, bytes });
  const watchAccess = (at: number): void => {
    const instruction = new ByteReader(body.bytes, at);
    const store = STORES.get(instruction.u8());
    instruction.unsigned(); // the alignment
    const offset = instruction.unsigned();
    const told = [
      ...(offset < NULL_GUARD_BYTES ? testForNull(offset) : []),
      ...(role && store ? tell(INSTRUMENTATION_EVENT.storing + store.size, offset) : []),
    ];
    const value = encodeUnsignedLeb128(globalCount + (store?.isWide ? 2 : 1));
    if (told.length > 0)
      insert(at, store ? [WASM_OPCODE.globalSet, ...value, ...told, WASM_OPCODE.globalGet, ...value] : told);
  };
  for (let groups = body.unsigned(); groups > 0; groups--) {
    body.unsigned();
    body.u8();
  }
  if (role === "allocates")
    insert(body.at, [...number(0), ...tell(INSTRUMENTATION_EVENT.allocating), WASM_OPCODE.drop]);
  if (role === "frees")
    insert(body.at, [WASM_OPCODE.localGet, 0, ...tell(INSTRUMENTATION_EVENT.freeing), WASM_OPCODE.drop]);
  while (!body.isAtEnd) {
    const from = body.at;
    const code = body.u8();
    skipOperands(body, code);
    if (code === WASM_OPCODE.loop) insert(body.at, roundOf(globalCount));
    else if (code === WASM_OPCODE.memoryGrow)
      edits.push({ from, to: body.at, bytes: tell(INSTRUMENTATION_EVENT.grow) });
    else if (code === WASM_OPCODE.memorySize)
      edits.push({ from, to: body.at, bytes: [...number(0), ...tell(INSTRUMENTATION_EVENT.size)] });
    else if (role === "allocates" && (code === WASM_OPCODE.return || body.isAtEnd))
      insert(from, tell(INSTRUMENTATION_EVENT.allocated));
    else if (STORES.has(code) || (code >= WASM_OPCODE.firstLoad && code <= WASM_OPCODE.lastLoad))
      watchAccess(from);
  }
  return edits;
}

/** Traps if the counter is 0, and takes 1 off it. */
function roundOf(counter: number): number[] {
  const get = [WASM_OPCODE.globalGet, ...encodeUnsignedLeb128(counter)];
  const trapAtZero = [
    ...get,
    WASM_OPCODE.i32IsZero,
    WASM_OPCODE.if,
    WASM_TYPE_CODE.none,
    WASM_OPCODE.unreachable,
    WASM_OPCODE.end,
  ];
  return [
    ...trapAtZero,
    ...get,
    WASM_OPCODE.i32Const,
    1,
    WASM_OPCODE.i32Subtract,
    WASM_OPCODE.globalSet,
    ...encodeUnsignedLeb128(counter),
  ];
}

function writeCode(
  out: ByteWriter,
  code: ByteReader,
  edit: (body: ByteReader, i: number) => Edit[],
): Shift[] {
  const bodies = Array.from({ length: code.unsigned() }, (_, i) => {
    const length = code.unsigned();
    const [start, end] = [code.at, code.at + length];
    code.skip(length);
    const edits = edit(new ByteReader(code.bytes, start, end), i);
    const size = edits.reduce((sum, { from, to, bytes }) => sum + bytes.length - (to - from), length);
    return { start, end, edits, size };
  });
  const total = bodies.reduce(
    (sum, { size }) => sum + encodeUnsignedLeb128(size).length + size,
    encodeUnsignedLeb128(bodies.length).length,
  );
  out.write([WASM_SECTION_ID.code, ...encodeUnsignedLeb128(total), ...encodeUnsignedLeb128(bodies.length)]);
  const shifts: Shift[] = [];
  for (const { start, end, edits, size } of bodies) {
    out.write(encodeUnsignedLeb128(size));
    let copied = start;
    for (const { from, to, bytes } of [...edits, { from: end, to: end, bytes: [] }]) {
      shifts.push({ at: out.length, moved: out.length - copied, edited: from });
      out.write(code.bytes.subarray(copied, from));
      out.write(bytes);
      copied = to;
    }
  }
  return shifts;
}

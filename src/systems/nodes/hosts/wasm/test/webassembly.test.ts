import { describe, expect, test } from "vitest";
import { built } from "../../../../compiled/test/fixtures/cases/cases.ts";
import { type Host, HostError, type Input } from "../../host.ts";
import { WasmStateCache } from "../known-states.ts";
import { MemoryImage } from "../memory-image.ts";
import type { WasmState } from "../wasm-node.ts";
import { webassembly } from "../webassembly.ts";

test.for([
  ["a missing module", "missing.wasm", "missing.wasm cannot be read"],
  ["a missing source", { files: ["missing.c"] }, "missing.c cannot be read"],
  ["bytes that are no module", Uint8Array.of(1, 2, 3), "no WebAssembly module"],
  ["a module that is no harness", built("election-bare"), "does not define muchado_on_start"],
] as const)("%s is refused when the host is prepared", ([, code, message]) => {
  const { prepare } = webassembly({ code });
  expect(prepare).toThrow(HostError);
  expect(prepare).toThrow(message);
});

const sized = (bytes: Iterable<number>): number[] => [[...bytes].length, ...bytes];
const section = (id: number, ...items: number[][]): number[] => [
  id,
  ...sized([items.length, ...items.flat()]),
];
const named = (name: string, kind: number, index: number): number[] => [
  ...sized(Buffer.from(name)),
  kind,
  index,
];
const body = (...code: number[]): number[] => sized([1, 1, 0x7f, ...code, 0x0b]);
const ONE = [0x41, 1];
const AT_512 = [0x41, 0x80, 0x04];
const VARIABLE = [0x41, 0x80, 0x08];
const TOP = [0x41, 0x80, 0xc0, 0x00];
const LOAD = [0x28, 2, 0];
const STORE = [0x36, 2, 0];
const TRAP_IF_SET = [0x04, 0x40, 0x00, 0x0b];

/** A module whose first global is 8192, and its second 512. Its constructor sets a variable between these, and its timer traps if that is set. */
function smallModule(exported: number[][], { isInitialised = false, start = [] as number[] } = {}): Host {
  const functions = ["__wasm_call_ctors", "muchado_on_start", "muchado_on_timer"];
  const code = Uint8Array.from([
    ...Buffer.from("\0asm\x01\0\0\0"),
    ...section(1, [0x60, 0, 0]),
    ...section(3, [0], [0], [0]),
    ...section(5, [0, 1]),
    ...section(6, [0x7f, 1, ...TOP, 0x0b], [0x7f, 0, ...AT_512, 0x0b]),
    ...section(7, named("memory", 2, 0), ...exported, ...functions.map((name, i) => named(name, 0, i))),
    ...section(
      10,
      body(...VARIABLE, ...ONE, ...STORE),
      body(...start),
      body(...VARIABLE, ...LOAD, ...TRAP_IF_SET),
    ),
    ...section(11, ...(isInitialised ? [VARIABLE, TOP] : []).map((at) => [0, ...at, 0x0b, ...sized([0])])),
  ]);
  return webassembly({ code });
}

const TICK: Input[] = [
  { kind: "start", node: 0, nodes: 1, stored: {}, settings: {} },
  { kind: "timer", name: "tick" },
];

test.for([false, true])(
  "a module's constructors run, and variables below a small stack are kept (data above it: %s)",
  (isInitialised) => {
    expect(smallModule([named("__stack_pointer", 3, 0)], { isInitialised }).run(TICK)).toHaveProperty(
      "failure",
    );
  },
);

test("an unnamed first global counts as the stack pointer only if the code allocates frames with it", () => {
  const frame = [0x23, 0, 0x41, 16, 0x6b, 0x22, 0, 0x1a];
  const [plain, framing] = [[], frame].map((start) => smallModule([named("__data_end", 3, 1)], { start }));
  expect(plain!.run(TICK)).toHaveProperty("failure");
  expect(plain!.prepare!().assumptions.join()).not.toContain("first global");
  expect(framing!.prepare!().assumptions.join()).toContain("first global");
});

test.for([
  ["Asyncify may have left frames on it", [named("asyncify_start_unwind", 0, 1)], false],
  ["data lies within it", [], true],
] as const)("memory that seems to be the stack counts as state if %s", ([, more, isInitialised]) => {
  const bounds = [named("__stack_pointer", 3, 0), named("__data_end", 3, 1)];
  expect(smallModule(bounds).prepare!().assumptions.join()).toContain("from 512 up to 8192");
  expect(smallModule([...bounds, ...more], { isInitialised }).run(TICK)).toHaveProperty("failure");
});

test("a module with objects of the garbage collector is refused", () => {
  const newStruct = [0xfb, 1, 0, 0x1a];
  expect(smallModule([], { start: newStruct }).prepare).toThrow("garbage collector");
});

test("a module with a second memory is refused, since no snapshot would hold it", () => {
  const code = Uint8Array.from([...Buffer.from("\0asm\x01\0\0\0"), ...section(5, [0, 1], [0, 1])]);
  expect(webassembly({ code }).prepare).toThrow("several memories");
});

test("a module that exports `_start` gets the assumption that `_start` need not run", () => {
  expect(smallModule([named("_start", 0, 0)]).prepare!().assumptions.join()).toContain("`_start`");
});

describe("an image of memory", () => {
  const image = new MemoryImage(new Uint8Array(8192).fill(1).buffer, { bottom: 6, top: 64 });

  test("restores every byte outside the stack, also in memory that has grown", () => {
    for (const at of [0, 5, 64, 4095, 4096, 8191, 8192, 16383]) {
      const memory = new Uint8Array(16384).fill(1, 0, 8192).fill(9, at, at + 1);
      const restored = new Uint8Array(16384).fill(7);
      image.restore(restored.buffer, image.changesIn(memory.buffer));
      expect(Buffer.compare(restored, memory)).toBe(0);
    }
  });

  test("leaves out the stack", () => {
    expect(image.changesIn(new Uint8Array(8192).fill(1).fill(9, 8, 64).buffer)).toHaveLength(0);
  });
});

describe("the states that the host has cached", () => {
  const timer = (name: string): Input => ({ kind: "timer", name });
  const snapshot = { pages: 1, globals: [], changes: new Int32Array(1000) };
  const state: WasmState = { node: 0, elapsedMilliseconds: 0, snapshot, stale: [], digest: "same" };

  test("are shared by the histories that reach them", () => {
    const known = new WasmStateCache(Infinity);
    const place = known.add(known.begin(), timer("a"), state);
    known.add(known.begin(), timer("b"), { ...state });
    expect(known.after(known.begin(), timer("b"))).toBe(place);
  });

  test("are forgotten beyond their limit", () => {
    const known = new WasmStateCache(snapshot.changes.byteLength);
    known.add(known.begin(), timer("a"), state);
    expect(known.after(known.begin(), timer("a"))).toBeUndefined();
  });
});

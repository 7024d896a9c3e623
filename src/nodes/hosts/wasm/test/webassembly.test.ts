import { describe, expect, test } from "vitest";
import { built } from "../../../../compiled/test/fixtures/cases/cases.ts";
import { HostError, type Input } from "../../host.ts";
import { KnownStates } from "../known-states.ts";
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

describe("known states", () => {
  const timer = (name: string): Input => ({ kind: "timer", name });
  const snapshot = { pages: 1, globals: [], changes: new Int32Array(1000) };
  const state: WasmState = { node: 0, elapsedMilliseconds: 0, snapshot, digest: "same" };

  test("are shared by the histories that reach them", () => {
    const known = new KnownStates(Infinity);
    const place = known.add(known.begin(), timer("a"), state);
    known.add(known.begin(), timer("b"), { ...state });
    expect(known.after(known.begin(), timer("b"))).toBe(place);
  });

  test("are forgotten beyond their limit", () => {
    const known = new KnownStates(snapshot.changes.byteLength);
    known.add(known.begin(), timer("a"), state);
    expect(known.after(known.begin(), timer("a"))).toBeUndefined();
  });
});

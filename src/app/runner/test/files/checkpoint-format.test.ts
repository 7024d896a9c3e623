import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { SearchSnapshot } from "../../../../search/explore/checkpoints/snapshot.ts";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { folder } from "../../../cli/test/fixtures/command.ts";
import { CheckpointReader, type SearchIdentity, writeCheckpoint } from "../../files/checkpoint-format.ts";
import { UsageError } from "../../process/usage-error.ts";

const identity: SearchIdentity = {
  version: "1.2.3",
  model: "made up",
  code: "c0de",
  layout: "1a",
  bounds: { nodes: 3 },
  faults: {},
  properties: ["safe"],
  interchangeable: [],
};

const shared = new Int32Array(new SharedArrayBuffer(4 * 2 ** 21));
for (const i of shared.keys()) shared[i] = Math.imul(i, 0x9e3779b1);

const snapshot: SearchSnapshot = {
  header: {
    words: 1,
    blocks: 2,
    states: 70,
    depth: 1,
    levelEnd: 1,
    unsettled: [0],
    fired: [3, 0],
    events: { PullOk: 1 },
    violations: [],
    witnesses: [],
    dictionaries: [[1, 5]],
  },
  parts: [Int32Array.of(64, 6), shared, Uint16Array.of(1, 2, 3, 4, 5)],
};

const emptyParts = (): SearchSnapshot["parts"] => [
  new Int32Array(2),
  new Int32Array(shared.length),
  new Uint16Array(5),
];

describe("a checkpoint", () => {
  test("is read back from its file unchanged", async () => {
    const path = join(folder(), "here");
    await writeCheckpoint(path, identity, snapshot);
    const reader = new CheckpointReader(path);
    expect([reader.identity, reader.snapshot]).toEqual([identity, snapshot.header]);
    const parts = emptyParts();
    reader.fill(parts);
    expect(
      parts.map((part) =>
        Buffer.from(Uint8Array.from(new Uint8Array(part.slice().buffer))).toString("base64"),
      ),
    ).toEqual(
      snapshot.parts.map((part) =>
        Buffer.from(Uint8Array.from(new Uint8Array(part.slice().buffer))).toString("base64"),
      ),
    );
  });

  test("stays intact if the next checkpoint cannot be written", async () => {
    const cwd = folder();
    const path = join(cwd, "here");
    await writeCheckpoint(path, identity, snapshot);
    const before = readFileSync(path);
    const broken = { ...snapshot, parts: [null as never] };
    await expect(writeCheckpoint(path, identity, broken)).rejects.toThrow();
    expect(readdirSync(cwd)).toEqual(["here"]);
    expect(readFileSync(path).equals(before)).toBe(true);
    await expect(writeCheckpoint(join(cwd, "no/such/folder"), identity, snapshot)).rejects.toThrow("ENOENT");
    expect(existsSync(join(cwd, "no"))).toBe(false);
  });

  test("that is cut short, damaged or too long is refused", async () => {
    const path = join(folder(), "here");
    await writeCheckpoint(path, identity, { ...snapshot, parts: [Int32Array.of(64, 6)] });
    const written = readFileSync(path);
    const isRefused = fc.property(
      fc.nat(),
      fc.integer({ min: 0, max: 7 }),
      fc.constantFrom("cut", "flip", "add"),
      (place, bit, how) => {
        const whole = Buffer.from(written);
        const at = place % whole.length;
        if (how === "flip") whole[at]! ^= 1 << bit;
        const bytes = {
          cut: whole.subarray(0, at),
          flip: whole,
          add: Buffer.concat([whole, Buffer.alloc(bit + 1)]),
        };
        writeFileSync(path, bytes[how]);
        expect(() => new CheckpointReader(path).fill([new Int32Array(2)])).toThrow(UsageError);
      },
    );
    await fc.assert(isRefused, { numRuns: scaled(50) });
  });
});

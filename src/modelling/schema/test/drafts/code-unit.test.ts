import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { range, record } from "../../schema.ts";
import { outcome } from "../fixtures/operations.ts";
import { Packed } from "../fixtures/packed.ts";
import { kindsOfStates, states } from "../fixtures/states.ts";
import { expectNoted, scenesOf } from "../fixtures/views.ts";

const scenes = scenesOf(states);

describe("a recording view", () => {
  test("returns the same values as the draft that an action gets", async () => {
    const property = fc.property(scenes, ([{ type }, value, _, operations]) => {
      const packed = new Packed(type);
      packed.value = value;
      const body = packed.draft();
      const view = packed.draft(new Int32Array(packed.words.length));
      for (const question of operations.filter(({ writes }) => !writes)) {
        expect(outcome(question, view)).toEqual(outcome(question, body));
      }
    });
    await fc.assert(property);
  });

  test.each(kindsOfStates)("marks every bit that its reads depend on, in states %s", async (_, states) => {
    await expectNoted(states, 5);
  });

  test("refuses to be written to", async () => {
    const property = fc.property(scenes, ([{ type }, value, _, operations]) => {
      const packed = new Packed(type);
      packed.value = value;
      const before = packed.words.slice();
      const view = packed.draft(new Int32Array(before.length));
      for (const operation of operations.filter(({ writes }) => writes)) {
        expect(() => operation.run(view)).toThrow("a property only looks");
      }
      expect(packed.words).toEqual(before);
    });
    await fc.assert(property);
  });

  test("marks only the bits of the field that was read", () => {
    const type = record({ x: range(0, 3), y: range(0, 3) });
    const packed = new Packed(type);
    const touched = new Int32Array(1);
    const view = packed.draft(touched) as { y: number };
    expect(touched).toEqual(Int32Array.of(0));
    expect(view.y).toBe(0);
    expect(touched).toEqual(Int32Array.of(0b1100));
  });
});

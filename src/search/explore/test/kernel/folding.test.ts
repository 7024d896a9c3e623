import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compressState, decompressState, reserveTreeCompression } from "../../kernel/folding.ts";
import { countTuples, growTupleSlots, type TupleDictionary } from "../../kernel/tuple-dictionary.ts";

const never = (): boolean => false;

/** Has dictionaries grow as a search does. */
const growing = (tuples: readonly TupleDictionary[]) => (): boolean =>
  tuples.every((store) => growTupleSlots(store, Infinity));

/** States of one length that have much in common. */
const alike = fc.integer({ min: 1, max: 70 }).chain((words) => {
  const word = fc.oneof(fc.constantFrom(0, 1, -1, 2 ** 31 - 1, -(2 ** 31)), fc.integer());
  const changes = fc.array(fc.tuple(fc.nat(words - 1), word), { maxLength: 3 });
  return fc.array(changes, { minLength: 2, maxLength: 60 }).map((steps) => {
    const states = [new Int32Array(words)];
    for (const step of steps) {
      const next = states.at(-1)!.slice();
      for (const [at, value] of step) next[at] = value;
      states.push(next);
    }
    return states;
  });
});

describe("folding states into numbers", () => {
  test("gives equal numbers only to equal states, and can be undone", async () => {
    const property = fc.property(alike, (states) => {
      const tuples = reserveTreeCompression(states[0]!.length, 2 ** 16);
      const folded = states.map((state) => compressState(tuples, state, never)!);
      const distinct = (all: readonly object[]): number => new Set(all.map((each) => String(each))).size;
      expect(distinct(folded)).toBe(distinct(states));
      for (const [i, state] of states.entries()) {
        const found = new Int32Array(state.length).fill(7);
        decompressState(tuples, folded[i]!, found);
        expect(found).toEqual(state);
      }
    });
    await fc.assert(property, { numRuns: scaled(25) });
  });

  test("keeps all numbers while the dictionaries grow, and ends where there is no room", () => {
    const tuples = reserveTreeCompression(20, 2 ** 19);
    const stateAt = (i: number): Int32Array => new Int32Array(20).fill(i, i % 19);
    const folded: (readonly [number, number])[] = [];
    for (;;) {
      const numbers = compressState(tuples, stateAt(folded.length), growing(tuples));
      if (numbers === undefined) break;
      folded.push(numbers);
    }
    expect(folded.length).toBeGreaterThan(2000);
    for (const [i, numbers] of folded.entries())
      expect(compressState(tuples, stateAt(i), never)).toEqual(numbers);
    expect(countTuples(tuples[0]!)).toBeGreaterThan(folded.length);
  });
});

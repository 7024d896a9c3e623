/** For tests: what a recording view notes. */

import fc from "fast-check";
import { expect } from "vitest";
import { outcome } from "./test-operations.ts";
import { Packed } from "./test-packed.ts";
import type { RecordSample } from "./test-states.ts";

/** A state, two values of it, and what is done to its draft. */
export const scenesOf = (states: fc.Arbitrary<RecordSample>) =>
  states.chain((state) => {
    const operations = fc.array(state.operation, { minLength: 1, maxLength: 8 });
    return fc.tuple(fc.constant(state), state.value, state.value, operations);
  });

/** Expects a view to note every bit that matters, in so many states: the rest may be anything. */
export function expectNoted(states: fc.Arbitrary<RecordSample>, numRuns: number): void {
  const property = fc.property(scenesOf(states), ([{ type }, value, other, operations]) => {
    const packed = new Packed(type);
    const touched = new Int32Array(packed.words.length);
    const view = packed.draft(touched);
    packed.value = other;
    const foreign = packed.words.slice();
    packed.value = value;
    const questions = operations.filter(({ writes }) => !writes);
    const answers = questions.map((question) => outcome(question, view));
    for (const [i, mask] of touched.entries()) {
      packed.words[i] = (packed.words[i]! & mask) | (foreign[i]! & ~mask);
    }
    expect(questions.map((question) => outcome(question, view))).toEqual(answers);
  });
  fc.assert(property, { numRuns });
}

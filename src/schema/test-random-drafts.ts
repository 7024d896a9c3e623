/** For tests: drafts of random states, compared with plain data. */

import { isDeepStrictEqual } from "node:util";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { outcome } from "./test-operations.ts";
import { Packed, Plain } from "./test-packed.ts";
import { kindsOfStates } from "./test-states.ts";

/** Tests that do the same to packed drafts and to plain ones, so many times for each kind of state. */
export function describeRandomDrafts(numRuns: number): void {
  describe("a packed draft", () => {
    test.each(kindsOfStates)(
      "%s does what the plain one does, to the bit, or throws the same",
      (_, states) => {
        const stateAndOperations = states.chain((state) =>
          fc.tuple(fc.constant(state), fc.array(state.operation, { minLength: 1, maxLength: 20 })),
        );
        const property = fc.property(stateAndOperations, ([{ type }, operations]) => {
          const [packed, stored, plain] = [new Packed(type), new Packed(type), new Plain(type)];
          const draft = packed.draft();
          for (const operation of operations) {
            const before = packed.words.slice();
            const result = outcome(operation, draft);
            expect(result).toEqual(outcome(operation, plain.draft));
            if (!isDeepStrictEqual(packed.value, plain.value)) expect(packed.value).toEqual(plain.value);
            stored.value = plain.value;
            expect(packed.words).toEqual(stored.words);
            if ("error" in result) expect(packed.words).toEqual(before);
          }
        });
        fc.assert(property, { numRuns });
      },
    );
  });

  describe("a draft with open arrays", () => {
    test.each(kindsOfStates)(
      "%s does what the plain one does in whole bodies, or throws the same",
      (_, states) => {
        const stateAndBodies = states.chain((state) => {
          const body = fc.array(state.operation, { minLength: 1, maxLength: 5 });
          return fc.tuple(fc.constant(state), fc.array(body, { minLength: 1, maxLength: 6 }));
        });
        const property = fc.property(stateAndBodies, ([{ type }, bodies]) => {
          const [packed, plain] = [new Packed(type), new Plain(type)];
          const { draft, close } = packed.openDraft();
          for (const operations of bodies) {
            const results = operations.map((operation) => outcome(operation, draft));
            const closed = outcome({ text: "", writes: false, run: close }, draft);
            const expected = operations.map((operation) => outcome(operation, plain.draft));
            if ("error" in closed) expect(expected).toContainEqual(closed);
            // What does not fit where it is put by index is refused when the body is over, unless it was replaced by then.
            const late = operations.filter((_, i) => "error" in expected[i]! && !("error" in results[i]!));
            for (const { text } of late) expect(text).toMatch(/\[\d+\] = /);
            if (late.length > 0) return;
            expect(results).toEqual(expected);
            expect(packed.value).toEqual(plain.value);
          }
        });
        fc.assert(property, { numRuns, seed: 3 });
      },
    );
  });
}

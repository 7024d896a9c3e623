import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { equal } from "../../equal.ts";
import { hasSameJsonText, isSameJsonValue } from "../../plain/same.ts";

const values = fc.oneof(
  fc.anything({ maxDepth: 3, maxKeys: 2, withDate: true, withMap: true }),
  fc.constantFrom([undefined], [null], { a: undefined }, {}, [], -0, 0, Number.NaN, new Date(0), new Date(1)),
);

describe("isSame", () => {
  testForAll([values, values])("takes two values for the same exactly if their JSON is the same", (a, b) => {
    expect(hasSameJsonText(a, b)).toBe(JSON.stringify([a]) === JSON.stringify([b]));
    expect(hasSameJsonText(a, structuredClone(a))).toBe(true);
  });
});

test("Values are the same data if they have the same JSON text once their fields are sorted", async () => {
  const small = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom(null, 0, "0"),
      fc.array(tie("value"), { maxLength: 1 }),
      fc.dictionary(fc.constantFrom("a", "b"), fc.option(tie("value"), { nil: undefined })),
    ),
  })).value;
  const textOf = (value: unknown): string => JSON.stringify(value, ["b", "a"]);
  const property = fc.property(small, small, (a, b) => {
    expect(isSameJsonValue(a, b)).toBe(textOf(a) === textOf(b));
    expect(isSameJsonValue(a, JSON.parse(textOf(a)))).toBe(true);
    expect(isSameJsonValue({ toJSON: () => a }, JSON.parse(textOf(a)))).toBe(true);
  });
  await fc.assert(property, { numRuns: 500 });
});

test.for([isSameJsonValue, equal])(
  "a comparison does not take a non-enumerable field for an ordinary one (%#)",
  (compare) => {
    const state = Object.defineProperty({ up: true, x: 0 }, "spent", { value: 1 });
    expect(compare({ up: true, spent: 1 }, state)).toBe(false);
    expect(compare({ x: 0, up: true }, state)).toBe(true);
  },
);

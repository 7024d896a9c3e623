import fc from "fast-check";
import { describe, expect } from "vitest";
import { testForAll } from "../../../test/fixtures/for-all.ts";
import { isSame } from "../../plain/same.ts";

const values = fc.oneof(
  fc.anything({ maxDepth: 3, maxKeys: 2, withDate: true, withMap: true }),
  fc.constantFrom([undefined], [null], { a: undefined }, {}, [], -0, 0, Number.NaN, new Date(0), new Date(1)),
);

describe("two values are the same", () => {
  testForAll([values, values])("if their JSON is", (a, b) => {
    expect(isSame(a, b)).toBe(JSON.stringify([a]) === JSON.stringify([b]));
    expect(isSame(a, structuredClone(a))).toBe(true);
  });
});

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { applyPatch, jsonPatchBetween } from "../../plain/json-patch.ts";

const name = fc.constantFrom("a", "b", "a/b", "~1", "__proto__", "0");
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { depthSize: "small" },
    fc.integer({ min: 0, max: 3 }),
    fc.constantFrom(null, true, "x"),
    fc.array(tie("value"), { maxLength: 5 }),
    fc.dictionary(name, tie("value"), { maxKeys: 3, noNullPrototype: true }),
  ),
}));

describe("a JSON patch", () => {
  testForAll([value, value])(
    "turns one value into another, and leaves the original as it was",
    (before, after) => {
      const text = JSON.stringify(before);
      expect(JSON.stringify(applyPatch(before, jsonPatchBetween(before, after)))).toBe(JSON.stringify(after));
      expect(JSON.stringify(before)).toBe(text);
    },
  );

  test("is as small as what changed", () => {
    const before = { sent: [1, 2, 4], at: { n1: "idle", n2: "idle" } };
    const after = { sent: [1, 2, 3, 4], at: { n1: "idle", n2: "busy" } };
    expect(jsonPatchBetween(before, after)).toEqual([
      { op: "add", path: "/sent/2", value: 3 },
      { op: "replace", path: "/at/n2", value: "busy" },
    ]);
  });

  test.each(["/b", "/a/7", "/a/x", "/a/0/b"])(
    "is refused if it has a path that does not exist: %s",
    (path) => {
      expect(() => applyPatch({ a: [1] }, [{ op: "replace", path, value: 0 }])).toThrow(
        `there is no ${path}`,
      );
    },
  );
});

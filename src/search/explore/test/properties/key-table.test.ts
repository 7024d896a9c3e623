import * as fc from "fast-check";
import { expect, test } from "vitest";
import { makeKeyTable } from "../../steps/key-table.ts";

test.each([0, 1, 3, 8, 9])("a table with keys of %i words answers as a Map does", async (width) => {
  const key = fc.array(fc.constantFrom(0, 1, -1, 2 ** 31 - 1, 77), { minLength: width, maxLength: width });
  const entries = fc.array(fc.tuple(key, fc.nat(5)), { maxLength: 300, size: "max" });
  const property = fc.property(entries, (all) => {
    const table = makeKeyTable(width);
    const expected = new Map<string, number>();
    for (const [words, value] of [...all, ...all]) {
      const known = expected.get(words.join());
      expect(table.get(Int32Array.from(words))).toBe(known ?? -1);
      if (known !== undefined) continue;
      table.add(Int32Array.from(words), value);
      expected.set(words.join(), value);
    }
  });
  await fc.assert(property, { numRuns: 20 });
});

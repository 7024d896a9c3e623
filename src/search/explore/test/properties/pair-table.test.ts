import * as fc from "fast-check";
import { expect, test } from "vitest";
import { PairTable } from "../../properties/pair-table.ts";

test("a table of pairs answers as a Map does, while its rows grow and move", async () => {
  const first = fc.oneof(fc.nat(2), fc.nat(1000));
  const entries = fc.array(fc.tuple(first, fc.nat(100), fc.nat(5)), { maxLength: 400, size: "max" });
  const property = fc.property(entries, (all) => {
    const table = new PairTable();
    const expected = new Map<string, number>();
    for (const [one, other, value] of [...all, ...all]) {
      const known = expected.get(`${one} ${other}`);
      expect(table.get(one, other)).toBe(known ?? -1);
      if (known !== undefined) continue;
      table.add(one, other, value);
      expected.set(`${one} ${other}`, value);
    }
  });
  await fc.assert(property, { numRuns: 30 });
});

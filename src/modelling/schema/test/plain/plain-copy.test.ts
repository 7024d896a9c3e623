import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { SharingJsonCopier } from "../../plain/plain-copy.ts";

describe("a plain copy", () => {
  testForAll([
    fc.anything({ maxDepth: 4, maxKeys: 3, withDate: true, withMap: true, withBoxedValues: true }),
  ])("is what JSON makes of a value", (value) => {
    expect(new SharingJsonCopier().of([value])).toEqual(JSON.parse(JSON.stringify([value])));
  });

  test("keeps the sharing between the parts of the original value", () => {
    const part = { a: [1] };
    const copy = new SharingJsonCopier().of([part, { part }]) as [object, { part: object }];
    expect(copy[0]).not.toBe(part);
    expect(copy[1].part).toBe(copy[0]);
  });
});

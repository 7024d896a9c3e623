import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { SharedListFactory, sharedListBacking, sharedPrefixLength } from "../../plain/shared-list.ts";

/** Makes a list of one that was there before, in ways that models have. */
const changes: readonly ((list: readonly number[], item: number) => readonly number[])[] = [
  (list, item) => list.concat(item),
  (list, item) => list.concat([item, item + 1]),
  (list, item) => [...list, item],
  (list, item) => [item, ...list],
  (list) => list.slice(0, -1),
  (list, item) => list.filter((other) => other !== item),
  (list, item) => (list.length > 0 ? list.with(0, item) : list),
];

describe("a list that shares its items", () => {
  const steps = fc.array(fc.tuple(fc.nat(), fc.nat(changes.length - 1), fc.nat(3)), { maxLength: 30 });
  testForAll([steps])("behaves like an array, whatever happens to the lists that it shares with", (steps) => {
    const lists = new SharedListFactory<number>((item) => item);
    const versions: [shared: readonly number[], plain: readonly number[]][] = [[lists.of([]), []]];
    for (const [which, change, item] of steps) {
      const [shared, plain] = versions[which % versions.length]!;
      versions.push([lists.of(changes[change]!(shared, item)), changes[change]!(plain, item)]);
    }
    for (const [shared, plain] of versions) {
      expect(Array.isArray(shared)).toBe(true);
      expect([...shared]).toEqual(plain);
      expect(JSON.stringify(shared)).toBe(JSON.stringify(plain));
      expect(Object.entries(shared)).toEqual(Object.entries(plain));
      expect([shared.length, shared.at(-1), shared[0], shared[plain.length]]).toEqual([
        ...[plain.length, plain.at(-1), plain[0], undefined],
      ]);
      expect(shared.indexOf(2)).toBe(plain.indexOf(2));
    }
  });

  test("takes memory only for the items that it adds to another list", () => {
    const lists = new SharedListFactory<string>((item) => item);
    const versions = [lists.of(["a"])];
    for (let i = 0; i < 100; i++) versions.push(lists.of(versions.at(-1)!.concat(`m${i}`)));
    expect(new Set(versions.map((list) => sharedListBacking(list)!.trunk)).size).toBe(1);
    expect(sharedPrefixLength(versions[50]!, versions[80]!)).toBe(51);
    expect(sharedListBacking(lists.of([...versions[50]!, "m50"]))!.trunk).toBe(
      sharedListBacking(versions[50]!)!.trunk,
    );
  });

  test("shares its prefix with a list that continues differently", () => {
    const lists = new SharedListFactory<number>((item) => item);
    const long = lists.of(Array.from({ length: 1000 }, (_, i) => i));
    const other = lists.of(long.slice(0, 700)).concat(-1);
    expect([other.length, other.at(-1), long[700]]).toEqual([701, -1, 700]);
    expect(sharedPrefixLength(long, other)).toBe(512);
    expect([...other.concat(long[701]!)]).toEqual([...[...long].slice(0, 700), -1, 701]);
  });

  test("cannot be changed", () => {
    const list = new SharedListFactory<number>((item) => item).of([1, 2]) as number[];
    expect(() => list.push(3)).toThrow(TypeError);
    expect(() => {
      list[0] = 3;
    }).toThrow(TypeError);
    expect([...list]).toEqual([1, 2]);
  });
});

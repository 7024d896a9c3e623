import * as fc from "fast-check";
import { expect } from "vitest";
import { testForAll } from "../../test/fixtures/for-all.ts";
import { type ChunkedList, spliceList } from "../long-list.ts";

const sorted = Array.from({ length: 2500 }, (_, i) => 2 * i);

testForAll([fc.array(fc.tuple(fc.nat(4999), fc.boolean()), { maxLength: 40 })])(
  "a long sorted list has the elements that an array would, and finds where others belong",
  (changes) => {
    let long: readonly number[] = sorted;
    let plain: readonly number[] = sorted;
    for (const [value, isGone] of changes) {
      const at = plain.findIndex((other) => other >= value);
      const where = at < 0 ? plain.length : at;
      const [gone, come] = isGone ? [Math.min(1, plain.length - where), []] : [0, [value]];
      long = spliceList(long, where, gone, ...come);
      plain = plain.toSpliced(where, gone, ...come);
      const list = long as unknown as ChunkedList<number>;
      expect(list.count((other) => other < value)).toBe(where);
      expect([list.length, list.at(where)]).toEqual([plain.length, plain[where]]);
    }
    expect([...long]).toEqual([...plain]);
  },
);

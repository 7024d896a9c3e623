import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { withBoundlessTypes } from "../../drafts/boundless.ts";
import type { DraftOf, Scalar } from "../../drafts/type.ts";
import { bags, channels, node, option, range, record, sequence, set, subset } from "../../schema.ts";
import type { MutableListType } from "../../types/list.ts";
import { asScalar } from "../../types/values.ts";
import { unwrapInternedWideType } from "../../types/wide.ts";
import { Packed, Plain } from "../fixtures/packed.ts";

const LARGEST = Number.MAX_SAFE_INTEGER - 1;
const upTo = (high: number) => range(0, high);
const pair = (high: number) => asScalar(record({ a: upTo(high), b: upTo(high) }));

function variants(high: number, length: number): Scalar<unknown> {
  const links = channels(1, 1, { z: { log: sequence(upTo(high), length) }, y: {}, x: { a: upTo(high) } }, 1);
  const { row } = links.row as unknown as { row: MutableListType<unknown, unknown> };
  return unwrapInternedWideType(row.item) as Scalar<unknown>;
}

/** Each makes a type of any size. The values of its smallest form belong to all others, and must keep their order. */
const families: [string, (high: number, length: number) => Scalar<unknown>][] = [
  ["records", pair],
  ["options", (high) => option(pair(high))],
  ["sequences", (high, length) => sequence(upTo(high), length)],
  ["subsets", (high) => subset(upTo(high), { atMost: 2 })],
  ["subsets of records", (high) => subset(record({ a: upTo(1), b: pair(high) }), { atMost: 2 })],
  ["variants", variants],
];
const sizes = [
  ["beyond 2^31", 99_999, 3],
  ["beyond 2^53", LARGEST, 3],
  ["infinite as numbers", LARGEST, 40],
] as const;

describe.each(families)("%s", (_, make) => {
  const small = make(17, 2);
  const some = fc.array(
    fc.nat({ max: small.size - 1 }).map((code) => small.decode(code)),
    { maxLength: 6 },
  );

  test.each(sizes)(
    "values are compared as their codes are, in a domain that is %s",
    async (_, high, length) => {
      const types = [make(high, length), withBoundlessTypes(() => make(high, length))];
      const property = fc.property(some, (values) => {
        for (const type of types)
          for (const a of values)
            for (const b of values)
              expect(Math.sign(type.compareValues(a, b))).toBe(Math.sign(small.compareValues(a, b)));
      });
      await fc.assert(property, { numRuns: scaled(25) });
    },
  );

  test.each(sizes)("values come out of a set in order, in a domain that is %s", async (_, high, length) => {
    const type = set(make(high, length), { capacity: 6 });
    const property = fc.property(some, (values) => {
      const expected = [...new Set(values)].sort((a, b) => small.compareValues(a, b));
      const [packed, plain] = [new Packed(type), new Plain(type)];
      for (const draft of [packed.draft(), plain.draft] as DraftOf<typeof type>[]) {
        for (const value of values) draft.add(value as never);
        const met: unknown[] = [];
        draft.some((value) => met.push(value) < 0);
        draft.every((value) => met.push(value) > 0);
        draft.count((value) => met.push(value) > 0);
        expect(met).toEqual([...expected, ...expected, ...expected]);
        expect([draft.values(), [...draft]]).toEqual([expected, expected]);
        expect(draft.find(() => true)).toEqual(expected[0]);
      }
      expect([packed.value, plain.value, type.from(values, "")]).toEqual([expected, expected, expected]);
    });
    await fc.assert(property, { numRuns: scaled(13) });
  });
});

test("A bag of wide values returns its least matching message, and supports nested queries", () => {
  const mail = bags({ put: { to: node(2), value: upTo(LARGEST) } }, 4);
  for (const draft of [new Packed(mail).draft(), new Plain(mail).draft] as DraftOf<typeof mail>[]) {
    for (const value of [LARGEST, LARGEST - 1, LARGEST]) draft.put.send({ to: 1, value });
    draft.put.send({ to: 0, value: 7 });
    expect(draft.put.match({ to: 1 })?.value).toBe(LARGEST - 1);
    expect(draft.put.find((one) => draft.put.count((other) => other === one) === 2)?.value).toBe(LARGEST);
  }
});

test("A subset keeps elements apart whose codes are the same number", () => {
  const type = record({ two: subset(pair(LARGEST), { atLeast: 2, atMost: 2 }) });
  const two = [0, 1].map((b) => ({ a: LARGEST, b }));
  for (const draft of [new Packed(type).draft(), new Plain(type).draft] as DraftOf<typeof type>[]) {
    draft.two = two.toReversed();
    expect(draft.two).toEqual(two);
  }
});

test("A subset of 100 nodes keeps 60 given elements when types have no size limit", () => {
  const nodes = Array.from({ length: 60 }, (_, i) => i + 40);
  expect(withBoundlessTypes(() => subset(node(100))).taken(nodes.toReversed(), "")).toEqual(nodes);
});

test("Subsets are counted exactly where the count is a safe integer", () => {
  expect(subset(node(100), { atLeast: 98 }).size).toBe(4950 + 100 + 1);
  expect(subset(node(56), { atLeast: 28, atMost: 28 }).size).toBe(7_648_690_600_760_440);
});

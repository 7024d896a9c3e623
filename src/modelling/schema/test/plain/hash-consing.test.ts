import { expect, test } from "vitest";
import { unifyDeclarationOrders } from "../../common-order.ts";
import { evictHashConsedIfFull, hashCons } from "../../plain/hash-consing.ts";
import { flag, option, range, record, sequence } from "../../schema.ts";

test("the initial value of a large type keeps its identity after an eviction from the cache", () => {
  const log = sequence(range(0, 3), 12);
  const empty = log.initial;
  const other = log.decode(log.size - 1);
  hashCons(Object.freeze(["x".repeat(2 ** 24)]), false);
  evictHashConsedIfFull();
  expect([log.decode(0) === empty, log.decode(log.size - 1) === other]).toEqual([true, false]);
});

test("the listed values of a large type keep their identity after an eviction from the cache", () => {
  const pair = option(record({ term: range(1, 1024), index: range(1, 1024) }));
  const last = pair.values().at(-1);
  hashCons(Object.freeze(["y".repeat(2 ** 24)]), false);
  evictHashConsedIfFull();
  expect(pair.decode(pair.size - 1)).toBe(last);
});

const twoOrders = () =>
  [option(record({ a: flag(), b: flag() })), option(record({ b: flag(), a: flag() }))] as const;

test("two types that differ in field order both reuse value objects listed before they were unified", () => {
  const types = twoOrders();
  const early = types[1].values();
  unifyDeclarationOrders(types);
  expect(types.every((type) => type.values().every((value) => early.includes(value)))).toBe(true);
});

test("unifying the field order of two types fails once both have listed their values", () => {
  const types = twoOrders();
  for (const type of types) type.values();
  expect(() => unifyDeclarationOrders(types)).toThrow("declare both in one order");
});

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  array,
  channels,
  flag,
  node,
  oneOf,
  option,
  range,
  record,
  sequence,
  set,
  subset,
} from "../../schema.ts";
import { asScalar } from "../../types/values.ts";
import { scalars, valuesOf } from "../fixtures/scalars.ts";

describe("the codes of a type's values", () => {
  test("decoding a code and encoding the value gives the same code", async () => {
    const typeAndCode = scalars().chain(({ type }) => fc.tuple(fc.constant(type), fc.nat(type.size - 1)));
    const property = fc.property(typeAndCode, ([type, code]) => {
      expect(type.encode(type.decode(code), "")).toBe(code);
    });
    await fc.assert(property);
  });

  test("encoding a value and decoding the code gives the same value", async () => {
    const typeAndValue = scalars().chain(({ type }) => fc.tuple(fc.constant(type), valuesOf(type)));
    const property = fc.property(typeAndValue, ([type, value]) => {
      expect(type.decode(type.encode(structuredClone(value), ""))).toEqual(value);
    });
    await fc.assert(property);
  });

  test("the codes enumerate the values without repetition", async () => {
    const small = scalars().filter(({ type }) => type.size <= 300);
    const property = fc.property(small, ({ type }) => {
      const values = type.values().map((value) => JSON.stringify(value));
      expect(new Set(values).size).toBe(type.size);
    });
    await fc.assert(property);
  });

  test("a type has as many codes as its parts have combinations", () => {
    expect(option(range(1, 5)).size).toBe(6);
    expect(sequence(range(0, 2), 3).size).toBe(1 + 3 + 9 + 27);
    expect(subset(node(4), { atLeast: 1, atMost: 2 }).size).toBe(4 + 6);
    expect(asScalar(record({ a: range(0, 2), b: oneOf("x", "y") })).size).toBe(6);
  });
});

describe("a type that makes no sense is refused", () => {
  test.each([
    ["a range upside down", () => range(3, 1), /two integers, the lower first: 3\.\.1/],
    ["a range of fractions", () => range(0, 1.5), /two integers/],
    ["a name twice", () => oneOf("x", "x"), /different names/],
    ["no name at all", () => oneOf(), /one or more/],
    ["an option of an option", () => option(option(flag())), /null could be either/],
    [
      "a value that holds a set",
      () => option(record({ a: set(flag()) })),
      /cannot be a value inside another/,
    ],
    ["rows below zero", () => array(range(-1, 1), set(flag())), /begin at 0 or above/],
    ["a large set without a capacity", () => set(range(0, 5000)), /needs a capacity/],
    ["channels of no elements", () => channels(0, node(2), {}, 1), /two integers/],
    ["subsets larger than the domain", () => subset(node(2), { atLeast: 3 }), /no value/],
  ])("%s", (_, make, message) => {
    expect(make).toThrow(RangeError);
    expect(make).toThrow(message);
  });
});

test("Subsets of a large domain are stored as those of a small one are", () => {
  for (const size of [5, 16, 17, 25, 60]) {
    const type = subset(node(size), { atLeast: 2, atMost: 4 });
    expect(type.initial).toEqual([0, 1]);
    for (const value of [
      [0, 1],
      [1, 4],
      [0, 2, 3, 4],
      [size - 2, size - 1],
    ]) {
      const code = type.encode(value, "");
      expect(code).toBeGreaterThanOrEqual(0);
      expect(code).toBeLessThan(type.size);
      expect(type.decode(code)).toEqual(value);
    }
    expect(() => type.encode([1], "s")).toThrow("s: [1] is not in subsets of");
  }
});

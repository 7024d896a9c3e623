/**
 * Lets Node's deep comparisons and `structuredClone` see a state as plain data. The former compare prototypes, and that of a
 * packed record is a trap for unknown names. The latter cannot copy the proxies of an audit.
 */

import { iterableToArray } from "../../../schema/drafts/collection.ts";
import { isHashConsed } from "../../../schema/plain/hash-consing.ts";
import { type AnyFunction, builtInGuardSwitch, type FunctionPatch, nodeModuleIfLoaded } from "./patch.ts";

/** `value`, with the parts of a state in it as plain objects and arrays. */
function plain(value: unknown, opensCollections: boolean, seen = new Map<object, unknown>()): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  const isPart = "$path" in value;
  const isList = Array.isArray(value) || (isPart && Symbol.iterator in value);
  if (isList && !Array.isArray(value) && !opensCollections) return value;
  if (!isPart && Object.getPrototypeOf(value) !== (isList ? Array : Object).prototype) return value;
  const copy = isList ? [] : {};
  // Equal values are one object, but each occurrence needs its own copy, which code may change.
  if (!isPart && !isHashConsed(value)) seen.set(value, copy);
  const entries = isList ? iterableToArray(value as Iterable<unknown>).entries() : Object.entries(value);
  for (const [name, part] of entries) Object.assign(copy, { [name]: plain(part, opensCollections, seen) });
  return copy;
}

const comparingPlainly = (compare: AnyFunction): AnyFunction =>
  function (a: unknown, b: unknown, ...others: unknown[]) {
    const pair = builtInGuardSwitch.isOn ? [plain(a, true), plain(b, true)] : [a, b];
    return compare.call(this, ...pair, ...others);
  };

export const structuredClonePatches = (): FunctionPatch[] => [
  [
    globalThis,
    "structuredClone",
    // A collection refuses to be cloned, with a message of its own.
    (clone) => (value, options) => clone(builtInGuardSwitch.isOn ? plain(value, false) : value, options),
  ],
];

export function deepEqualPatches(): FunctionPatch[] {
  const assert = nodeModuleIfLoaded("assert") as typeof import("node:assert") | undefined;
  const strict = ["deepStrictEqual", "notDeepStrictEqual"];
  const of = (owner: object | undefined, names: readonly string[]): FunctionPatch[] =>
    owner === undefined ? [] : names.map((name) => [owner, name, comparingPlainly]);
  return [
    ...of(nodeModuleIfLoaded("util"), ["isDeepStrictEqual"]),
    ...of(assert, strict),
    ...of(assert?.strict, [...strict, "deepEqual", "notDeepEqual"]),
  ];
}

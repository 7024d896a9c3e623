/** The sequential specification of a set, and the canonical form of set values. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import { withSequentialObjectTraits } from "../operations/traits.ts";
import { canonicalText, isList, type Value } from "../operations/value.ts";
import { type InternedMap, InternedMaps, ValueNumbering } from "./interned-maps.ts";

/** A set of values: add, remove, contains, and read, which answers all of them as `canonicalSet` has them. */
export function sequentialSetObject(initial: Value = []): SequentialObject<InternedMap> {
  const members = loggedSetMembers(initial);
  if (members === undefined) throw new RangeError("a set begins with a list of its members");
  const sets = new InternedMaps();
  const numbers = new ValueNumbering();
  const read = (set: InternedMap): Value =>
    canonicalSet(sets.entries(set).map(([number]) => numbers.valueOf(number)));
  const object: SequentialObject<InternedMap> = {
    initial: members.reduce<InternedMap>(
      (set, member) => sets.with(set, numbers.numberOf(member), 1),
      InternedMaps.empty,
    ),
    apply(set, method, [member = null]) {
      if (method === "read") return [set, read(set)];
      const number = numbers.numberOf(member);
      if (method === "add") return [sets.with(set, number, 1), null];
      if (method === "remove") return [sets.with(set, number, 0), null];
      if (method === "contains") return [set, sets.get(set, number) === 1];
      throw new RangeError(
        `a set has no ${method}; it has add(value), remove(value), contains(value) and read()`,
      );
    },
    key: (set) => set,
    describe: (set) => canonicalText(read(set)),
    isReadOnly: ({ method }) => method === "read" || method === "contains",
  };
  return withSequentialObjectTraits(object, { collection: { kind: "set", initial: members } });
}

/** A set as a value: its members in one order, and as often as they are given. */
export function canonicalSet(members: readonly Value[]): Value {
  const texts = members.map((member) => [canonicalText(member), member] as const);
  return { "#set": texts.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)).map(([, member]) => member) };
}

/** The members of a logged set: a list, a set of EDN, or null for an empty one. */
export function loggedSetMembers(value: Value): readonly Value[] | undefined {
  if (value === null) return [];
  if (isList(value)) return value;
  const members = typeof value === "object" ? value["#set"] : undefined;
  return members !== undefined && isList(members) ? members : undefined;
}

/** The sequential specification of Elle's list-append and register transactions. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isList, type Value } from "../operations/value.ts";
import { type InternedMap, InternedMaps, ValueNumbering } from "./interned-maps.ts";

/** A part of a transaction: reads of a key have as value what they answer. */
type MicroOperation = readonly [f: "r" | "w" | "append", key: Value, value: Value];

/** Lists and registers by key, which transactions read, write and append to as a whole, as Elle has them. A key that is not there
 *  reads as null, as does an empty list. */
export function sequentialListAppendObject(initial: Value = {}): SequentialObject<InternedMap> {
  if (typeof initial !== "object" || initial === null || isList(initial))
    throw new RangeError('the lists begin with an object of them, such as {"x": [1]}');
  const maps = new InternedMaps();
  const keys = new ValueNumbering();
  const values = new ValueNumbering();
  const read = (state: InternedMap, key: Value): Value => {
    const number = maps.get(state, keys.numberOf(key));
    return number === 0 ? null : values.valueOf(number);
  };
  const write = (state: InternedMap, key: Value, value: Value): InternedMap =>
    maps.with(state, keys.numberOf(key), value === null ? 0 : values.numberOf(value));
  return {
    initial: Object.entries(initial).reduce(
      (state, [key, value]) => write(state, key, withoutEmpty(value)),
      InternedMaps.empty,
    ),
    apply(state, _method, parts) {
      let after = state;
      const answers = (parts as readonly MicroOperation[]).map(([f, key, value]): Value => {
        if (f === "r") return [f, key, read(after, key)];
        const old = f === "w" ? undefined : read(after, key);
        const next =
          old === undefined ? withoutEmpty(value) : old === null ? [value] : [...listOf(old), value];
        after = write(after, key, next);
        return [f, key, value];
      });
      return [after, answers];
    },
    key: (state) => state,
    describe: (state) =>
      `{${maps
        .entries(state)
        .map(([key, value]) => `${canonicalText(keys.valueOf(key))}:${canonicalText(values.valueOf(value))}`)
        .join()}}`,
    isReadOnly: ({ args }) => args.every((part) => isList(part) && part[0] === "r"),
  };
}

const withoutEmpty = (value: Value): Value => (isList(value) && value.length === 0 ? null : value);
const listOf = (value: Value): readonly Value[] => (isList(value) ? value : [value]);

const NAMES: ReadonlyMap<Value, MicroOperation[0]> = new Map(
  Object.entries({ r: "r", read: "r", w: "w", write: "w", append: "append" }),
);

/** The parts of a transaction in the one way that the object has them; `undefined` if some are none. */
export function microOperationsOf(value: Value): readonly MicroOperation[] | undefined {
  if (!isList(value)) return undefined;
  const parts = value.map((part): MicroOperation | undefined => {
    if (!isList(part) || part.length < 2 || part.length > 3) return undefined;
    const [f, key, given = null] = part;
    const name = NAMES.get(typeof f === "string" ? f.replace(/^:+/, "") : null);
    return name && [name, key!, name === "r" ? withoutEmpty(given) : given];
  });
  return parts.every((part) => part !== undefined) ? parts : undefined;
}

/** The parts as they are called, when nothing is read yet. */
export function withoutReadResults(parts: readonly MicroOperation[]): readonly MicroOperation[] {
  return parts.map((part) => (part[0] === "r" ? [part[0], part[1], null] : part));
}

/** The sequential specification of a key-value store. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import { type ValueOriginTrait, withSequentialObjectTraits } from "../operations/traits.ts";
import { canonicalText, isList, isSameValue, type Value, valueIdentityKey } from "../operations/value.ts";

/** The keys, as canonical text and sorted, with values other than the absent one. */
type Entries = readonly (readonly [key: string, value: Value])[];

const ARITIES = new Map(Object.entries({ get: 1, put: 2, append: 2, delete: 1, cas: 3 }));

/** A store of values by key: get, put, append, delete, and compare-and-set, which says whether it wrote. A
 *  key that is not there has the value `absent`. */
export function keyValueStore(absent: Value = null): SequentialObject<Entries> {
  /** Calls name the same keys again and again. */
  const names = new Map<string, string>();
  const nameOf = (key: Value = null): string => {
    if (typeof key !== "string") return canonicalText(key);
    const known = names.get(key);
    if (known !== undefined) return known;
    const name = canonicalText(key);
    names.set(key, name);
    return name;
  };
  const apply = (entries: Entries, method: string, args: readonly Value[]): readonly [Entries, Value] => {
    const name = nameOf(args[0]);
    const entry = entries[0]?.[0] === name ? entries[0] : entries.find((candidate) => candidate[0] === name);
    const old = entry === undefined ? absent : entry[1];
    switch (ARITIES.get(method) === args.length && method) {
      case "get":
        return [entries, old];
      case "put":
        return [withValue(entries, name, args[1]!, absent), null];
      case "append":
        return [
          withValue(entries, name, appendValue(entry === undefined ? null : old, args[1]!), absent),
          null,
        ];
      case "delete":
        return [withValue(entries, name, absent, absent), null];
      case "cas":
        return isSameValue(old, args[1]!)
          ? [withValue(entries, name, args[2]!, absent), true]
          : [entries, false];
      default:
        throw new RangeError(
          `a key-value store has no ${method} of ${args.length} arguments; it has get(key), put(key, value), ` +
            "append(key, value), delete(key) and cas(key, old, new)",
        );
    }
  };
  const object: SequentialObject<Entries> = {
    initial: [],
    apply,
    key: (entries) => textOf(entries, valueIdentityKey),
    describe: (entries) => textOf(entries, canonicalText),
    partition: (operation) => nameOf(operation.args[0]),
    isReadOnly: (operation) =>
      operation.method === "get" ||
      (operation.method === "cas" && operation.kind === "complete" && operation.result === false),
    growth: {
      isAddition: ({ method }) => method === "append",
      canLeadTo(entries, { result }) {
        const value = entries[0]?.[1];
        return (
          typeof value !== "string" || typeof result !== "string" || result.slice(0, value.length) === value
        );
      },
    },
  };
  const origins: ValueOriginTrait = {
    initial: [absent],
    brings({ method, args }) {
      if (method === "append") return undefined;
      return method === "get" ? [] : [method === "delete" ? absent : args.at(-1)!];
    },
    shows: ({ method, args, result }) =>
      method === "get" ? [result] : method === "cas" && result === true ? [args[1]!] : [],
  };
  return withSequentialObjectTraits(object, { origins });
}

function textOf(entries: Entries, textOfValue: (value: Value) => string): string {
  // Parts of a history mostly have one key.
  if (entries.length === 1) return `{${entries[0]![0]}:${textOfValue(entries[0]![1])}}`;
  return `{${entries.map(([key, value]) => `${key}:${textOfValue(value)}`).join()}}`;
}

function withValue(entries: Entries, key: string, value: Value, absent: Value): Entries {
  if (entries.length === 0 || (entries.length === 1 && entries[0]![0] === key))
    return isSameValue(value, absent) ? [] : [[key, value]];
  const others = entries.filter((entry) => entry[0] !== key);
  if (isSameValue(value, absent)) return others;
  return [...others, [key, value] as const].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Text continues text, a list gets one more item; without an old value, text stands by itself and
 *  anything else starts a list, of which any other old value becomes the first item. */
function appendValue(old: Value, value: Value): Value {
  if (typeof value === "string" && (old === null || typeof old === "string")) return (old ?? "") + value;
  if (old === null) return [value];
  return isList(old) ? [...old, value] : [old, value];
}

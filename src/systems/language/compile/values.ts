/** The language's runtime values and the basic operations on them. */

/** A value of the language: plain, immutable, and canonical, so that equal values have equal JSON. Numbers, truth values
 *  and strings are themselves; `None` is null; a tuple is an array, and the empty one is the answer of what answers
 *  nothing; an object is its number. `unset` fills a local that has no value. */
export type Value = number | boolean | string | null | readonly Value[] | Tagged;

type Tagged =
  | { readonly kind: "some"; readonly value: Value }
  | MapValue
  | RecordOfValues
  | { readonly kind: "member"; readonly name: string }
  | { readonly kind: "fail"; readonly isAborted?: true }
  | { readonly kind: "unset" };

/** Entries in the order of their keys, each key once. */
export interface MapValue {
  readonly kind: "map";
  readonly entries: readonly (readonly [Value, Value])[];
}

/** Fields in the order of their declaration. */
export interface RecordOfValues {
  readonly kind: "record";
  readonly name: string;
  readonly fields: Readonly<Record<string, Value>>;
}

export const failValue: Value = Object.freeze({ kind: "fail" });
/** The FAIL that ends a call at `abort;`. It is only ever the answer of a whole call, so no variable holds it. */
export const abortedValue: Value = Object.freeze({ kind: "fail", isAborted: true });
export const unsetValue: Value = Object.freeze({ kind: "unset" });
export const unitValue: Value = Object.freeze([]);
export const emptyMap: Value = Object.freeze({ kind: "map", entries: [] });

export function isFail(value: Value): boolean {
  return isValueOfKind(value, "fail");
}

export function isAborted(value: Value): boolean {
  return isValueOfKind(value, "fail") && value.isAborted === true;
}

/** Whether `value` is of the tagged kind. */
export function isValueOfKind<K extends Tagged["kind"]>(
  value: Value,
  kind: K,
): value is Extract<Tagged, { kind: K }> {
  return typeof value === "object" && value !== null && "kind" in value && value.kind === kind;
}

export function sameValue(a: Value, b: Value): boolean {
  return compareValues(a, b) === 0;
}

/** A total order on values: by kind, then by what they hold. Maps keep their entries in the order of their keys. */
export function compareValues(a: Value, b: Value): number {
  const byKind = rankOf(a) - rankOf(b);
  if (byKind !== 0) return byKind;
  if (typeof a === "number") return a - (b as number);
  if (typeof a === "boolean") return Number(a) - Number(b);
  if (typeof a === "string") return a < (b as string) ? -1 : a === b ? 0 : 1;
  if (a === null) return 0;
  return compareLists(partsOf(a), partsOf(b as typeof a));
}

function compareLists(a: readonly Value[], b: readonly Value[]): number {
  for (let i = 0; i < Math.min(a.length, b.length); i++) {
    const order = compareValues(a[i]!, b[i]!);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

const kinds = ["fail", "unset", "some", "member", "record", "map"];

function rankOf(value: Value): number {
  if (value === null) return 0;
  if (typeof value !== "object") return ["boolean", "number", "string"].indexOf(typeof value) + 1;
  return "kind" in value ? kinds.indexOf(value.kind) + 5 : 4;
}

function partsOf(value: Exclude<Value, number | boolean | string | null>): readonly Value[] {
  if (!("kind" in value)) return value;
  switch (value.kind) {
    case "some":
      return [value.value];
    case "member":
      return [value.name];
    case "record":
      return [value.name, ...Object.values(value.fields)];
    case "map":
      return value.entries.flat();
    default:
      return [];
  }
}

/** The position of the first entry whose key is not less than `key`. */
function positionOf({ entries }: MapValue, key: Value): number {
  let low = 0;
  for (let high = entries.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (compareValues(entries[middle]![0], key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The value under `key`, if one was written. */
export function lookUpMapEntry(map: MapValue, key: Value): Value | undefined {
  const entry = map.entries[positionOf(map, key)];
  return entry !== undefined && sameValue(entry[0], key) ? entry[1] : undefined;
}

/** The map with `value` under `key`. */
export function mapValueWithEntry(map: MapValue, key: Value, value: Value): Value {
  const at = positionOf(map, key);
  const isWritten = at < map.entries.length && sameValue(map.entries[at]![0], key);
  return { kind: "map", entries: map.entries.toSpliced(at, isWritten ? 1 : 0, [key, value]) };
}

/** The list `[a, b, …]`: a map from 0, 1, …. */
export function listValueOf(elements: readonly Value[]): Value {
  return { kind: "map", entries: elements.map((element, i) => [i, element] as const) };
}

/** A number made of the value alone: an int is its own hash, a string of one character that character's code. */
export function hashOf(value: Value): number {
  if (typeof value === "number") return value;
  const text = typeof value === "string" ? value : JSON.stringify(value);
  let hash = 0;
  for (const character of text) hash = (hash * 257 + character.codePointAt(0)!) % 2147483647;
  return hash;
}

/** The value as a user writes it. */
export const printValue = (value: Value): string => printValueWithRecordFormat(value, recordLiteral);

const recordLiteral: PrintRecord = (name, fields) =>
  `${name} { ${fields.map((field) => field.join(": ")).join(", ")} }`;

type PrintRecord = (name: string, fields: readonly (readonly [name: string, text: string])[]) => string;

/** {@link printValue} with another form for records. */
export function printValueWithRecordFormat(value: Value, printRecord: PrintRecord): string {
  const print = (part: Value): string => printValueWithRecordFormat(part, printRecord);
  if (value === null) return "None";
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object") return String(value);
  if (!("kind" in value)) return `(${value.map(print).join(", ")})`;
  switch (value.kind) {
    case "some":
      return `Some(${print(value.value)})`;
    case "map":
      return `[${value.entries.map(([key, entry]) => `${print(key)}: ${print(entry)}`).join(", ")}]`;
    case "record":
      return printRecord(
        value.name,
        Object.entries(value.fields).map(([name, field]) => [name, print(field)]),
      );
    case "member":
      return value.name;
    case "fail":
      return "FAIL";
    case "unset":
      return "unset";
  }
}

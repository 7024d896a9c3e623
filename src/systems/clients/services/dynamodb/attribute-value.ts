/** Values as DynamoDB's protocol writes them. Those that are read here are canonical: equal values have the same JSON. */

import { compareNumbers, normalizeNumber } from "./decimal.ts";
import { isRecord, mapRecord, type Named } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";

/** The types that have an order, and that keys and members of sets have. Binary values are in Base64. */
export type Scalar = { readonly S: string } | { readonly N: string } | { readonly B: string };
export type ScalarType = "S" | "N" | "B";

type SetValue =
  | { readonly SS: readonly string[] }
  | { readonly NS: readonly string[] }
  | { readonly BS: readonly string[] };

export type AttributeValue =
  | Scalar
  | SetValue
  | { readonly BOOL: boolean }
  | { readonly NULL: true }
  | { readonly L: readonly AttributeValue[] }
  | { readonly M: Item };

export interface Item {
  readonly [attribute: string]: AttributeValue;
}

export const TYPE_NAMES: readonly string[] = ["S", "N", "B", "SS", "NS", "BS", "BOOL", "NULL", "L", "M"];

/** How deeply lists and maps may be nested. */
export const MAX_DEPTH = 32;

/** @throws Refusal if DynamoDB would not accept one of the values */
export function readItem(json: Named<unknown>, depth = 1): Item {
  return mapRecord(json, (value) => readValue(value, depth));
}

function readValue(json: unknown, depth: number): AttributeValue {
  if (depth > MAX_DEPTH) rejectAsInvalid(`A value is nested more than ${MAX_DEPTH} levels deep`);
  const entries = isRecord(json) ? Object.entries(json).filter(([, content]) => content !== null) : [];
  if (entries.length !== 1) rejectAsInvalid("An attribute value must have exactly one type");
  const [type, content] = entries[0]!;
  if (type === "S" || type === "N" || type === "B") return readScalar(type, content);
  if (type === "BOOL" && typeof content === "boolean") return { BOOL: content };
  if (type === "NULL" && content === true) return { NULL: true };
  if (type === "M" && isRecord(content)) return { M: readItem(content, depth + 1) };
  if (type === "L" && Array.isArray(content)) return { L: content.map((one) => readValue(one, depth + 1)) };
  if (/^[SNB]S$/.test(type) && Array.isArray(content)) {
    const set = setOf(content.map((member) => readScalar(type[0] as ScalarType, member)));
    if (set === undefined) rejectAsInvalid("A set may not be empty");
    if (membersOf(set)!.length < content.length) rejectAsInvalid("A set contains duplicates");
    return set;
  }
  return rejectAsInvalid(`An attribute value of the type ${type} is malformed`);
}

function readScalar(type: ScalarType, content: unknown): Scalar {
  if (typeof content !== "string") rejectAsInvalid(`A value of the type ${type} must be sent as a string`);
  if (type === "S") return { S: content };
  if (type === "N") return { N: normalizeNumber(content) };
  return { B: Buffer.from(content, "base64").toString("base64") };
}

/** One of {@link TYPE_NAMES}. */
export const typeOf = (value: AttributeValue): string => Object.keys(value)[0]!;

export const isScalar = (value: AttributeValue): value is Scalar =>
  "S" in value || "N" in value || "B" in value;

const contentOf = (scalar: Scalar): string => Object.values(scalar)[0]!;

/** The set of `members`, which have one type and may repeat; `undefined` if there are none, since no set is empty. */
export function setOf(members: readonly Scalar[]): AttributeValue | undefined {
  if (members[0] === undefined) return undefined;
  const contents = [...new Set(members.toSorted(compareScalars).map(contentOf))];
  if ("S" in members[0]) return { SS: contents };
  return "N" in members[0] ? { NS: contents } : { BS: contents };
}

/** The members of a set; `undefined` for any other value. */
export function membersOf(value: AttributeValue): Scalar[] | undefined {
  if ("SS" in value) return value.SS.map((S) => ({ S }));
  if ("NS" in value) return value.NS.map((N) => ({ N }));
  return "BS" in value ? value.BS.map((B) => ({ B })) : undefined;
}

/** The bytes of a binary value, or of a string in UTF-8; `undefined` for any other value. */
export function bytesOf(value: AttributeValue): Buffer | undefined {
  if ("S" in value) return Buffer.from(value.S);
  return "B" in value ? Buffer.from(value.B, "base64") : undefined;
}

/** An absent attribute equals nothing, not even another absent one. */
export function areEqual(a: AttributeValue | undefined, b: AttributeValue | undefined): boolean {
  return a !== undefined && JSON.stringify(a) === JSON.stringify(b);
}

/** Orders numbers by their value, and strings and binary values by their bytes. For any other pair it is `NaN`, so every comparison fails. */
export function compareScalars(a: AttributeValue | undefined, b: AttributeValue | undefined): number {
  if (a === undefined || b === undefined || !isScalar(a) || typeOf(a) !== typeOf(b)) return Number.NaN;
  return "N" in a && "N" in b ? compareNumbers(a.N, b.N) : Buffer.compare(bytesOf(a)!, bytesOf(b)!);
}

/** The size that counts towards DynamoDB's limit, by the approximation that AWS gives. */
export function itemSizeBytes(item: Item): number {
  return sum(Object.entries(item).map(([name, value]) => Buffer.byteLength(name) + valueSizeBytes(value)));
}

function valueSizeBytes(value: AttributeValue): number {
  if ("M" in value) return 3 + Object.keys(value.M).length + itemSizeBytes(value.M);
  if ("L" in value) return 3 + value.L.length + sum(value.L.map(valueSizeBytes));
  if ("N" in value) return 1 + Math.ceil(value.N.replace(/^[-0.]+|\.|0+$/g, "").length / 2);
  return bytesOf(value)?.length ?? sum(membersOf(value)?.map(valueSizeBytes) ?? [1]);
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

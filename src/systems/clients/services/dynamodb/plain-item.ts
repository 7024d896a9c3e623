/** Converts between DynamoDB's values and those of JavaScript, as the SDK's document client does. */

import { type AttributeValue, type Item, MAX_DEPTH, membersOf, readItem } from "./attribute-value.ts";
import { isRecord, mapRecord, type Named } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";

type PlainScalar = string | number | bigint | Uint8Array;

/** A value as the SDK's document client takes and returns it. */
export type PlainValue =
  PlainScalar | boolean | null | ReadonlySet<PlainScalar> | readonly PlainValue[] | PlainItem;

/** An item of a table as the SDK's document client takes and returns it. An attribute that is `undefined` is absent. */
export interface PlainItem {
  readonly [attribute: string]: PlainValue | undefined;
}

export function toPlainItem(item: Item): PlainItem {
  return mapRecord(item, toPlainValue);
}

function toPlainValue(value: AttributeValue): PlainValue {
  if ("S" in value) return value.S;
  if ("N" in value) return toPlainNumber(value.N);
  if ("B" in value) return new Uint8Array(Buffer.from(value.B, "base64"));
  if ("BOOL" in value) return value.BOOL;
  if ("NULL" in value) return null;
  if ("L" in value) return value.L.map(toPlainValue);
  if ("M" in value) return toPlainItem(value.M);
  return new Set(membersOf(value)!.map((member) => toPlainValue(member) as PlainScalar));
}

function toPlainNumber(text: string): number | bigint {
  return text.includes(".") || Number.isSafeInteger(Number(text)) ? Number(text) : BigInt(text);
}

/** @throws Refusal if DynamoDB could not store one of the values */
export function fromPlainItem(item: Named<unknown>): Item {
  return readItem(encodeAttributes(item, 1));
}

function encodeAttributes(item: Named<unknown>, depth: number): Named<unknown> {
  return mapRecord(item, (value) => (value === undefined ? undefined : encodeValue(value, depth)));
}

function encodeValue(value: unknown, depth: number): Named<unknown> {
  if (depth > MAX_DEPTH) rejectAsInvalid(`A value is nested more than ${MAX_DEPTH} levels deep`);
  if (typeof value === "string") return { S: value };
  if (typeof value === "number" || typeof value === "bigint") return { N: String(value) };
  if (typeof value === "boolean") return { BOOL: value };
  if (value === null) return { NULL: true };
  if (value instanceof Uint8Array) return { B: Buffer.from(value).toString("base64") };
  if (Array.isArray(value)) return { L: Array.from(value, (element) => encodeValue(element, depth + 1)) };
  if (value instanceof Set) return encodeSet([...value].map((member) => encodeValue(member, depth + 1)));
  const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
  if (isRecord(value) && kind === "Object") return { M: encodeAttributes(value, depth + 1) };
  return rejectAsInvalid(`DynamoDB has no type for a value of the kind ${kind}`);
}

function encodeSet(members: readonly Named<unknown>[]): Named<unknown> {
  const type = ["S", "N", "B"].find((name) => members.every((member) => name in member));
  if (type === undefined) rejectAsInvalid("A set must hold only strings, only numbers or only binary values");
  return { [`${type}S`]: members.map((member) => member[type]) };
}

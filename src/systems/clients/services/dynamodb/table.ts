/** The state of the service: tables, and the rules for their keys. */

import { UnsupportedRequestError } from "../service.ts";
import {
  type AttributeValue,
  areEqual,
  bytesOf,
  compareScalars,
  type Item,
  isScalar,
  itemSizeBytes,
  readItem,
  typeOf,
} from "./attribute-value.ts";
import type { RequestParameters } from "./parameters.ts";
import { mapRecord, type Named, ownValue } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";

export interface DynamoDbState {
  tables: Named<Table>;
  /** A digest of each committed transaction, by its ClientRequestToken. */
  tokens: Named<string>;
}

/** The name of the partition key, and that of the sort key if there is one. */
export type KeyNames = readonly string[];

export interface Table {
  readonly key: KeyNames;
  readonly indexes: Named<Index>;
  /** The types of the key attributes of the table and its indexes, as far as initial items or CreateTable have told them. */
  readonly types: Named<string>;
  /** In the order of their keys. */
  items: readonly Item[];
}

export interface Index {
  readonly key: KeyNames;
  /** A global index allows no consistent reads. */
  readonly isGlobal: boolean;
}

const MAX_ITEM_BYTES = 400 * 1024;
/** For the partition key and the sort key. */
const MAX_KEY_BYTES = [2048, 1024];

export function tableNameIn(parameters: RequestParameters): string {
  return parameters.text("TableName") ?? parameters.missing("TableName");
}

/** @throws UnsupportedRequestError if there is none, so that a wrong name does not pass as a run in which every request fails */
export function tableNamed(state: DynamoDbState, name: string): Table {
  const table = ownValue(state.tables, name);
  if (table !== undefined) return table;
  const declared = Object.keys(state.tables).join(", ") || "none";
  throw new UnsupportedRequestError(
    `a client uses the DynamoDB table ${JSON.stringify(name)}: add it to \`tables\`, which has ${declared}`,
  );
}

export function findItem(table: Table, key: Item): Item | undefined {
  return table.items.find((item) => table.key.every((name) => areEqual(item[name], key[name])));
}

/** Replaces, adds or removes the item that has this key. */
export function storeItem(table: Table, key: Item, item: Item | undefined): void {
  const old = findItem(table, key);
  const others = table.items.filter((other) => other !== old);
  table.items = item === undefined ? others : [...others, item].sort(compareBy(table.key));
}

/** Orders items that have all these attributes, by the first one in which they differ. */
export function compareBy(names: readonly string[]): (a: Item, b: Item) => number {
  return (a, b) => names.reduce((order, name) => order || compareScalars(a[name], b[name]), 0);
}

export function pickAttributes(item: Item, names: readonly string[]): Item {
  return mapRecord(item, (value, name) => (names.includes(name) ? value : undefined));
}

/** The attributes that are part of the key of the table or of an index. */
export function keyAttributesOf({ key, indexes }: Pick<Table, "key" | "indexes">): string[] {
  return [...new Set([...key, ...Object.values(indexes).flatMap((index) => index.key)])];
}

/** The type of a key attribute. If nothing has declared it, the stored items tell it; without those it is `undefined`. */
export function keyTypeOf(table: Table, name: string): string | undefined {
  const declared = ownValue(table.types, name);
  if (declared !== undefined) return declared;
  const example = table.items.find((item) => Object.hasOwn(item, name));
  return example && typeOf(example[name]!);
}

/** Returns `key`.  @throws Refusal unless it has exactly the attributes `names`, with values that fit */
export function requireKey(table: Table, key: Item, names: readonly string[] = table.key): Item {
  if (Object.keys(key).length !== names.length || !names.every((name) => Object.hasOwn(key, name))) {
    rejectAsInvalid(`The key does not match the schema, which has ${names.join(" and ")}`);
  }
  for (const name of names) requireKeyValue(table, name, key[name]!);
  return key;
}

/** @throws Refusal unless the key attribute `name` may have this value */
export function requireKeyValue(table: Table, name: string, value: AttributeValue): void {
  const type = keyTypeOf(table, name);
  if (!isScalar(value) || (type !== undefined && type !== typeOf(value))) {
    rejectAsInvalid(
      `The key attribute ${name} must have the type ${type ?? "S, N or B"}, not ${typeOf(value)}`,
    );
  }
  const length = bytesOf(value)?.length;
  if (length === 0) rejectAsInvalid(`The key attribute ${name} may not be empty`);
  const most = MAX_KEY_BYTES[table.key.indexOf(name)];
  if (length && most && length > most)
    rejectAsInvalid(`The key attribute ${name} has more than ${most} bytes`);
}

/** Returns `item`.  @throws Refusal if it lacks the key, has a value that does not fit a key, or is too large or too deep */
export function requireStorable(table: Table, item: Item): Item {
  for (const name of keyAttributesOf(table)) {
    const value = ownValue(item, name);
    if (value !== undefined) requireKeyValue(table, name, value);
    else if (table.key.includes(name)) rejectAsInvalid(`The item lacks the key attribute ${name}`);
  }
  if (Object.hasOwn(item, "")) rejectAsInvalid("The name of an attribute may not be empty");
  if (itemSizeBytes(item) > MAX_ITEM_BYTES) rejectAsInvalid("The item is larger than 400 KB");
  // An update can put a deep value at a deep path, and reading the item again finds that.
  return readItem(item);
}

/** @throws Refusal if two of the `targets` of a batch or a transaction are the same item */
export function requireDistinctItems(
  targets: readonly { readonly table: Table; readonly key: Item }[],
): void {
  const hasDuplicate = targets.some(({ table, key }, index) =>
    targets.slice(0, index).some((other) => other.table === table && areEqual({ M: key }, { M: other.key })),
  );
  if (hasDuplicate) rejectAsInvalid("A request cannot include multiple operations on one item");
}

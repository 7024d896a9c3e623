/** The options of the service, from which its first state is made. */

import { requireEntriesAsProperties, requireOptions } from "../../../../modelling/schema/arguments.ts";
import { fromPlainItem, type PlainItem } from "./plain-item.ts";
import { isRecord, mapRecord, type Named, sortedRecord } from "./records.ts";
import { Refusal, rejectAsInvalid } from "./refusal.ts";
import {
  findItem,
  type KeyNames,
  keyAttributesOf,
  keyTypeOf,
  requireStorable,
  storeItem,
  type Table,
} from "./table.ts";
import { canBeLocal } from "./table-operations.ts";

/** The name of the partition key, or the names of the partition key and the sort key. */
export type DynamoDbKey = string | readonly [partition: string, sort: string];

export interface DynamoDbTableOptions {
  readonly key: DynamoDbKey;
  /** The items that the table has at the start. */
  readonly items?: readonly PlainItem[];
  /** Secondary indexes, which project all attributes. One that could be local counts as local, and allows consistent reads. */
  readonly indexes?: { readonly [name: string]: { readonly key: DynamoDbKey } };
}

export interface DynamoDbOptions<TableName extends string = string> {
  /** The tables that exist at the start, by the names that clients use. */
  readonly tables: { readonly [name in TableName]: DynamoDbTableOptions };
}

/** @throws TypeError if the options are malformed, or DynamoDB could not store one of the items */
export function declaredTables(options: DynamoDbOptions): Named<Table> {
  requireDeclaration("dynamodb", options, ["tables"], '{ tables: { records: { key: "id" } } }');
  requireNamed("the tables of dynamodb", options.tables);
  return mapRecord(options.tables, (table, name) => declaredTable(`the table ${name}`, table));
}

function declaredTable(what: string, options: DynamoDbTableOptions): Table {
  requireDeclaration(what, options, ["key", "items", "indexes"], '{ key: "id" }');
  const { items = [], indexes: indexOptions = {} } = options;
  const key = keyNamesOf(what, options.key);
  requireNamed(`the indexes of ${what}`, indexOptions);
  const indexes = mapRecord(indexOptions, (index, name) => {
    requireDeclaration(`the index ${name} of ${what}`, index, ["key"], '{ key: "owner" }');
    const indexKey = keyNamesOf(`the index ${name} of ${what}`, index.key);
    return { key: indexKey, isGlobal: !canBeLocal(indexKey, key) };
  });
  const table: Table = { key, indexes, types: {}, items: [] };
  if (!Array.isArray(items))
    throw new TypeError(`the items of ${what} are no array: write [{ ${key[0]}: … }]`);
  for (const [position, item] of items.entries())
    addInitialItem(`items[${position}] of ${what}`, table, item);
  return {
    ...table,
    types: sortedRecord(keyAttributesOf(table).map((name) => [name, keyTypeOf(table, name)])),
  };
}

function addInitialItem(what: string, table: Table, plain: unknown): void {
  if (!isRecord(plain)) throw new TypeError(`${what} is no object: write { ${table.key[0]}: … }`);
  try {
    const item = requireStorable(table, fromPlainItem(plain));
    if (findItem(table, item) !== undefined) rejectAsInvalid("An earlier item has the same key");
    storeItem(table, item, item);
  } catch (error) {
    throw error instanceof Refusal ? new TypeError(`${what} cannot be stored. ${error.message}`) : error;
  }
}

function keyNamesOf(what: string, key: unknown): KeyNames {
  const isName = (name: unknown): name is string => typeof name === "string" && name !== "";
  if (isName(key)) return [key];
  if (Array.isArray(key) && key.length === 2 && key.every(isName) && key[0] !== key[1]) return [...key];
  throw new TypeError(
    `the key of ${what} must name one attribute or two: write "id" or ["partition", "sort"]`,
  );
}

function requireDeclaration(what: string, options: unknown, known: readonly string[], example: string): void {
  if (!isRecord(options)) throw new TypeError(`${what} needs an object of options: write ${example}`);
  requireOptions(what, options, known);
}

function requireNamed(what: string, named: unknown): void {
  if (!isRecord(named)) throw new TypeError(`${what} must be given by name: write { name: { key: "id" } }`);
  requireEntriesAsProperties(what, named);
}

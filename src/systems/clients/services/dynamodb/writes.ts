/** The operations that write items. Each reads and checks all its writes before it stores any, so a refusal changes nothing. */

import { createHash } from "node:crypto";
import type { Item } from "./attribute-value.ts";
import { type Condition, meetsCondition, parseCondition } from "./condition.ts";
import { type Path, project } from "./document-path.ts";
import { Expressions } from "./expression-reader.ts";
import { RequestParameters } from "./parameters.ts";
import { isRecord, ownValue, sortedRecord } from "./records.ts";
import { Refusal, rejectAsInvalid } from "./refusal.ts";
import {
  type DynamoDbState,
  findItem,
  pickAttributes,
  requireDistinctItems,
  requireKey,
  requireStorable,
  storeItem,
  type Table,
  tableNamed,
  tableNameIn,
} from "./table.ts";
import { applyUpdate, parseUpdate, type UpdateAction } from "./update.ts";

const WRITE_KINDS = ["Put", "Update", "Delete", "ConditionCheck"] as const;
type WriteKind = (typeof WRITE_KINDS)[number];

const SHARED_PARAMETERS = [
  "TableName",
  "ConditionExpression",
  "ExpressionAttributeNames",
  "ExpressionAttributeValues",
  "ReturnValuesOnConditionCheckFailure",
];
const PARAMETERS: { readonly [kind in WriteKind]: readonly string[] } = {
  Put: [...SHARED_PARAMETERS, "Item"],
  Update: [...SHARED_PARAMETERS, "Key", "UpdateExpression"],
  Delete: [...SHARED_PARAMETERS, "Key"],
  ConditionCheck: [...SHARED_PARAMETERS, "Key"],
};

const MAX_BATCH_WRITES = 25;
export const MAX_TRANSACTION_ITEMS = 100;
const MAX_TOKEN_LENGTH = 36;

/** A write of one item that is well formed, whatever the item is now. */
interface Write {
  readonly table: Table;
  readonly key: Item;
  readonly condition: Condition | undefined;
  readonly returnsOldOnFailure: boolean;
  readonly updatedPaths: readonly Path[];
  /** The item afterwards.  @throws Refusal if an update does not fit the old item */
  readonly replace: (old: Item | undefined) => Item | undefined;
}

/** Serves PutItem, UpdateItem or DeleteItem. */
export function writeItem(state: DynamoDbState, kind: "Put" | "Update" | "Delete", json: unknown): object {
  const parameters = new RequestParameters(`${kind}Item`, json, [...PARAMETERS[kind], "ReturnValues"]);
  const write = readWrite(tableNamed(state, tableNameIn(parameters)), kind, parameters);
  const ofUpdate = kind === "Update" ? (["ALL_NEW", "UPDATED_OLD", "UPDATED_NEW"] as const) : [];
  const wanted = parameters.choice("ReturnValues", ["NONE", "ALL_OLD", ...ofUpdate]) ?? "NONE";
  const old = findItem(write.table, write.key);
  const item = outcomeOf(write);
  storeItem(write.table, write.key, item);
  const source = wanted.endsWith("OLD") ? old : item;
  if (wanted === "NONE" || source === undefined) return {};
  const Attributes = wanted.startsWith("ALL") ? source : project(source, write.updatedPaths);
  return Object.keys(Attributes).length > 0 ? { Attributes } : {};
}

export function batchWriteItem(state: DynamoDbState, json: unknown): object {
  const parameters = new RequestParameters("BatchWriteItem", json, ["RequestItems"]);
  const names = Object.keys(parameters.record("RequestItems") ?? {});
  const byTable = parameters.nested("RequestItems", names);
  const writes = names.flatMap((name) =>
    byTable.list(name, MAX_BATCH_WRITES).map((part) => readBatchedWrite(tableNamed(state, name), part)),
  );
  if (writes.length === 0 || writes.length > MAX_BATCH_WRITES) {
    rejectAsInvalid(`BatchWriteItem takes 1 to ${MAX_BATCH_WRITES} writes`);
  }
  requireDistinctItems(writes);
  storeAll(writes, writes.map(outcomeOf));
  return { UnprocessedItems: {} };
}

function readBatchedWrite(table: Table, json: unknown): Write {
  const kinds = ["PutRequest", "DeleteRequest"];
  const part = new RequestParameters("BatchWriteItem", json, kinds);
  return part.oneOf(kinds) === "PutRequest"
    ? readWrite(table, "Put", part.nested("PutRequest", ["Item"]))
    : readWrite(table, "Delete", part.nested("DeleteRequest", ["Key"]));
}

export function transactWriteItems(state: DynamoDbState, json: unknown): object {
  const parameters = new RequestParameters("TransactWriteItems", json, [
    "TransactItems",
    "ClientRequestToken",
  ]);
  const parts = parameters.list("TransactItems", MAX_TRANSACTION_ITEMS);
  const writes = parts.map((part) => readTransactedWrite(state, part));
  requireDistinctItems(writes);
  const token = parameters.text("ClientRequestToken");
  const digest = digestOf(parts);
  if (token !== undefined && isRepeated(state, token, digest)) return {};

  const outcomes = writes.map(outcomeOrRefusalOf);
  if (!outcomes.every((outcome): outcome is Item | undefined => !(outcome instanceof Refusal))) {
    throw cancellation(outcomes.map(reasonOf));
  }
  storeAll(writes, outcomes);
  if (token !== undefined) state.tokens = sortedRecord([...Object.entries(state.tokens), [token, digest]]);
  return {};
}

function readTransactedWrite(state: DynamoDbState, json: unknown): Write {
  const part = new RequestParameters("TransactWriteItems", json, WRITE_KINDS);
  const kind = part.oneOf(WRITE_KINDS);
  const parameters = part.nested(kind, PARAMETERS[kind]);
  if (kind === "Update" && !parameters.has("UpdateExpression")) parameters.missing("UpdateExpression");
  if (kind === "ConditionCheck" && !parameters.has("ConditionExpression"))
    parameters.missing("ConditionExpression");
  return readWrite(tableNamed(state, tableNameIn(parameters)), kind, parameters);
}

/** Whether this transaction has committed before.  @throws Refusal if another one has, with the same token */
function isRepeated(state: DynamoDbState, token: string, digest: string): boolean {
  if (token === "" || token.length > MAX_TOKEN_LENGTH) {
    rejectAsInvalid(`ClientRequestToken must have 1 to ${MAX_TOKEN_LENGTH} characters`);
  }
  const committed = ownValue(state.tokens, token);
  if (committed === undefined || committed === digest) return committed === digest;
  throw new Refusal("IdempotentParameterMismatchException", "The token was used for a different transaction");
}

function digestOf(parts: readonly unknown[]): string {
  const text = JSON.stringify(parts, (_, value) =>
    isRecord(value) ? sortedRecord(Object.entries(value)) : value,
  );
  return createHash("sha256").update(text).digest("base64").slice(0, 22);
}

interface CancellationReason {
  readonly Code: string;
  readonly Message?: string;
}

/** The refusal of a transaction, with a reason for each of its parts. Some libraries read the codes from the message. */
export function cancellation(reasons: readonly CancellationReason[]): Refusal {
  const codes = reasons.map(({ Code }) => Code).join(", ");
  const message = `Transaction cancelled, please refer cancellation reasons for specific reasons [${codes}]`;
  return new Refusal("TransactionCanceledException", message, { CancellationReasons: reasons });
}

function reasonOf(outcome: Item | Refusal | undefined): CancellationReason {
  if (!(outcome instanceof Refusal)) return { Code: "None" };
  const Code = outcome.name === "ValidationException" ? "ValidationError" : "ConditionalCheckFailed";
  return { Code, Message: outcome.message, ...outcome.details };
}

function readWrite(table: Table, kind: WriteKind, parameters: RequestParameters): Write {
  const expressions = new Expressions(parameters);
  const actions = expressions.parse("UpdateExpression", parseUpdate) ?? [];
  const condition = expressions.parse("ConditionExpression", parseCondition);
  expressions.requireAllPlaceholdersUsed();
  const updatedPaths = actions.map(({ path }) => path);
  const updatedKey = table.key.find((name) => updatedPaths.some((path) => path[0] === name));
  if (updatedKey !== undefined) rejectAsInvalid(`Cannot update ${updatedKey}, which is part of the key`);
  const onFailure = parameters.choice("ReturnValuesOnConditionCheckFailure", ["NONE", "ALL_OLD"]);
  const shared = { table, condition, updatedPaths, returnsOldOnFailure: onFailure === "ALL_OLD" };
  if (kind === "Put") {
    const item = requireStorable(table, parameters.item("Item") ?? parameters.missing("Item"));
    return { ...shared, key: pickAttributes(item, table.key), replace: () => item };
  }
  const key = requireKey(table, parameters.item("Key") ?? parameters.missing("Key"));
  switch (kind) {
    case "Update":
      return { ...shared, key, replace: (old) => updatedItem(table, key, old, actions) };
    case "Delete":
      return { ...shared, key, replace: () => undefined };
    case "ConditionCheck":
      return { ...shared, key, replace: (old) => old };
  }
}

/** An update creates an absent item, unless all that it does is to take something away. */
function updatedItem(
  table: Table,
  key: Item,
  old: Item | undefined,
  actions: readonly UpdateAction[],
): Item | undefined {
  const item = requireStorable(table, applyUpdate(old ?? key, actions));
  const onlyRemoves =
    actions.length > 0 && actions.every(({ kind }) => kind === "REMOVE" || kind === "DELETE");
  return old === undefined && onlyRemoves ? undefined : item;
}

/** The item that a write would leave.  @throws Refusal if its condition fails, or its update does not fit */
function outcomeOf(write: Write): Item | undefined {
  const old = findItem(write.table, write.key);
  if (meetsCondition(old, write.condition)) return write.replace(old);
  const details = write.returnsOldOnFailure ? { Item: old } : {};
  throw new Refusal("ConditionalCheckFailedException", "The conditional request failed", details);
}

function outcomeOrRefusalOf(write: Write): Item | Refusal | undefined {
  try {
    return outcomeOf(write);
  } catch (error) {
    if (error instanceof Refusal) return error;
    throw error;
  }
}

function storeAll(writes: readonly Write[], items: readonly (Item | undefined)[]): void {
  // Where a table does not know the types of its keys yet, the items may disagree. A trial on copies finds that before anything is stored.
  const copies = new Map(writes.map(({ table }) => [table, { ...table }]));
  writes.forEach(({ table, key }, index) => {
    const copy = copies.get(table)!;
    storeItem(copy, key, items[index] && requireStorable(copy, items[index]));
  });
  for (const [table, copy] of copies) table.items = copy.items;
}

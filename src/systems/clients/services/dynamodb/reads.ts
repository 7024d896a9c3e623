/** The operations that read items by their keys. */

import { UnsupportedRequestError } from "../service.ts";
import { type Item, readItem } from "./attribute-value.ts";
import { type Path, project, requireDisjointPaths } from "./document-path.ts";
import { Expressions, parseProjection } from "./expression-reader.ts";
import { RequestParameters } from "./parameters.ts";
import { isRecord } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";
import {
  type DynamoDbState,
  findItem,
  requireDistinctItems,
  requireKey,
  type Table,
  tableNamed,
  tableNameIn,
} from "./table.ts";
import { MAX_TRANSACTION_ITEMS } from "./writes.ts";

const PROJECTION_PARAMETERS = ["ProjectionExpression", "ExpressionAttributeNames"];
const GET_PARAMETERS = ["TableName", "Key", ...PROJECTION_PARAMETERS];
const MAX_BATCH_READS = 100;

interface Read {
  readonly table: Table;
  readonly key: Item;
  readonly projection: readonly Path[] | undefined;
}

export function getItem(state: DynamoDbState, json: unknown): object {
  const parameters = new RequestParameters("GetItem", json, [
    ...GET_PARAMETERS,
    "ConsistentRead",
    "AttributesToGet",
  ]);
  return { Item: resultOf(readGet(state, parameters)) };
}

export function transactGetItems(state: DynamoDbState, json: unknown): object {
  const parameters = new RequestParameters("TransactGetItems", json, ["TransactItems"]);
  const reads = parameters
    .list("TransactItems", MAX_TRANSACTION_ITEMS)
    .map((part) => new RequestParameters("TransactGetItems", part, ["Get"]))
    .map((part) => readGet(state, part.nested("Get", GET_PARAMETERS)));
  requireDistinctItems(reads);
  return { Responses: reads.map((read) => ({ Item: resultOf(read) })) };
}

export function batchGetItem(state: DynamoDbState, json: unknown): object {
  const parameters = new RequestParameters("BatchGetItem", json, ["RequestItems"]);
  const batches = Object.entries(parameters.record("RequestItems") ?? {}).map(([name, part]) => ({
    name,
    ...readBatch(tableNamed(state, name), part),
  }));
  if (new Set(batches.map(({ isConsistent }) => isConsistent)).size > 1) {
    // A whole reply comes from one state, which would make the one table too fresh or the other too stale.
    throw new UnsupportedRequestError(
      "the model of DynamoDB does not support a BatchGetItem with ConsistentRead for only some of its tables",
    );
  }
  const reads = batches.flatMap((batch) => batch.reads);
  if (reads.length === 0 || reads.length > MAX_BATCH_READS) {
    rejectAsInvalid(`BatchGetItem takes 1 to ${MAX_BATCH_READS} keys`);
  }
  requireDistinctItems(reads);
  const found = batches.map((batch) => [batch.name, batch.reads.map(resultOf).filter(Boolean)]);
  return { Responses: Object.fromEntries(found), UnprocessedKeys: {} };
}

function readBatch(table: Table, json: unknown): { reads: Read[]; isConsistent: boolean } {
  const parameters = new RequestParameters("BatchGetItem", json, [
    "Keys",
    "ConsistentRead",
    ...PROJECTION_PARAMETERS,
  ]);
  const projection = readProjection(parameters);
  const reads = parameters.list("Keys", MAX_BATCH_READS).map((key) => {
    if (!isRecord(key)) rejectAsInvalid("A key must be an object");
    return { table, key: requireKey(table, readItem(key)), projection };
  });
  return { reads, isConsistent: parameters.flag("ConsistentRead") ?? false };
}

function readGet(state: DynamoDbState, parameters: RequestParameters): Read {
  const table = tableNamed(state, tableNameIn(parameters));
  const key = requireKey(table, parameters.item("Key") ?? parameters.missing("Key"));
  return { table, key, projection: readProjection(parameters) };
}

function readProjection(parameters: RequestParameters): Path[] | undefined {
  const expressions = new Expressions(parameters);
  const projection = expressions.parse("ProjectionExpression", parseProjection);
  expressions.requireAllPlaceholdersUsed();
  if (!parameters.has("AttributesToGet")) return projection;
  if (projection !== undefined)
    rejectAsInvalid("AttributesToGet and ProjectionExpression exclude each other");
  return readAttributesToGet(parameters);
}

/** The older form of a projection. It lists whole attributes, so a dot is part of a name. */
function readAttributesToGet(parameters: RequestParameters): Path[] {
  const paths = parameters
    .list("AttributesToGet", Infinity)
    .map((name) => (typeof name === "string" ? [name] : rejectAsInvalid("AttributesToGet must list names")));
  requireDisjointPaths(paths);
  return paths;
}

function resultOf({ table, key, projection }: Read): Item | undefined {
  const item = findItem(table, key);
  return item && project(item, projection);
}

/**
 * DynamoDB as a service, at the level of its JSON protocol, so that it serves the SDK of any language.
 *
 * This file decodes a request and hands it to its operation in `reads`, `queries`, `writes` or `table-operations`. Those check the
 * `parameters`, parse the expressions (`condition`, `update`) and work on a `table`. What DynamoDB would refuse is thrown as a `Refusal`
 * before anything is stored, and becomes a reply here. Every stored value is canonical, so states with the same items have the same JSON.
 */

import { type HttpReply, type HttpRequest, type HttpService, UnsupportedRequestError } from "../service.ts";
import { type DynamoDbOptions, declaredTables } from "./declared-tables.ts";
import { type PlainItem, toPlainItem } from "./plain-item.ts";
import { readPage } from "./queries.ts";
import { batchGetItem, getItem, transactGetItems } from "./reads.ts";
import { isRecord, mapRecord, type Named, ownValue } from "./records.ts";
import { Refusal } from "./refusal.ts";
import type { DynamoDbState } from "./table.ts";
import { createTable, describeTable, describeTimeToLive, updateTimeToLive } from "./table-operations.ts";
import { itemTexts, replyText, requestText } from "./texts.ts";
import { batchWriteItem, cancellation, transactWriteItems, writeItem } from "./writes.ts";

/** The items of each table, in the order of their keys. */
export type DynamoDbView<TableName extends string = string> = { readonly [name in TableName]: PlainItem[] };

const TARGET_PREFIX = "DynamoDB_20120810.";

const OPERATIONS: Named<(state: DynamoDbState, json: unknown) => object> = {
  GetItem: getItem,
  PutItem: (state, json) => writeItem(state, "Put", json),
  UpdateItem: (state, json) => writeItem(state, "Update", json),
  DeleteItem: (state, json) => writeItem(state, "Delete", json),
  Query: (state, json) => readPage(state, "Query", json),
  Scan: (state, json) => readPage(state, "Scan", json),
  BatchGetItem: batchGetItem,
  BatchWriteItem: batchWriteItem,
  TransactGetItems: transactGetItems,
  TransactWriteItems: transactWriteItems,
  DescribeTable: describeTable,
  CreateTable: createTable,
  DescribeTimeToLive: describeTimeToLive,
  UpdateTimeToLive: updateTimeToLive,
};

/**
 * A model of DynamoDB with these tables. It takes every request of a DynamoDB client, whatever its endpoint and region.
 * @throws TypeError if the options are malformed, or DynamoDB could not store one of the items
 */
export function dynamodb<TableName extends string>(
  options: DynamoDbOptions<TableName>,
): HttpService<DynamoDbState, DynamoDbView<TableName>> {
  const tables = declaredTables(options);
  return {
    initial: { tables, tokens: {} },
    accepts: (request) => request.kind === "http" && targetOf(request).startsWith("DynamoDB_"),
    serve,
    errorReply: () => refusalReply(new Refusal("InternalServerError", "Internal server error"), 500),
    conflictReply,
    isReadOnly: (request) => /Get|^(Query|Scan|Describe)/.test(operationOf(request)),
    mayBeStale,
    view: (state) =>
      mapRecord(state.tables, ({ items }) => items.map(toPlainItem)) as DynamoDbView<TableName>,
    requestText: (request) => requestText(operationOf(request), decodeBody(request) ?? {}, tables),
    replyText: (request, reply) => replyText(operationOf(request), decodeBody(reply) ?? {}),
    parts: (state) => itemTexts(state.tables),
  };
}

function serve(state: DynamoDbState, request: HttpRequest): HttpReply {
  const name = operationOf(request);
  const operation = ownValue(OPERATIONS, name);
  if (operation === undefined) {
    throw new UnsupportedRequestError(
      `the model of DynamoDB does not support the operation ${name}; docs/reference/dynamodb.md lists what it does`,
    );
  }
  const json = decodeBody(request);
  if (json === undefined) {
    throw new UnsupportedRequestError(
      `the model of DynamoDB supports only JSON objects as the body of ${name}`,
    );
  }
  try {
    return jsonReply(200, operation(state, json));
  } catch (error) {
    if (error instanceof Refusal) return refusalReply(error);
    throw error;
  }
}

/** The cancellation of a transaction whose first item is in use by another one. */
function conflictReply(request: HttpRequest): HttpReply | undefined {
  if (!["TransactWriteItems", "TransactGetItems"].includes(operationOf(request))) return undefined;
  const parts = decodeBody(request)?.TransactItems;
  if (!Array.isArray(parts) || parts.length === 0) return undefined;
  const conflict = { Code: "TransactionConflict", Message: "Transaction is ongoing for the item" };
  return refusalReply(
    cancellation(parts.map((_, position) => (position === 0 ? conflict : { Code: "None" }))),
  );
}

function mayBeStale(request: HttpRequest): boolean {
  const operation = operationOf(request);
  const isEventual = (read: unknown): boolean => isRecord(read) && read.ConsistentRead !== true;
  if (["GetItem", "Query", "Scan"].includes(operation)) return isEventual(decodeBody(request));
  const batches = operation === "BatchGetItem" && decodeBody(request)?.RequestItems;
  return isRecord(batches) && Object.values(batches).every(isEventual);
}

const targetOf = (request: HttpRequest): string => request.headers["x-amz-target"] ?? "";

/** The name of the operation. In another version of the protocol it keeps its prefix, so that it is unknown. */
function operationOf(request: HttpRequest): string {
  return targetOf(request).replace(TARGET_PREFIX, "");
}

function decodeBody({ body }: HttpRequest | HttpReply): Named<unknown> | undefined {
  try {
    const json: unknown = JSON.parse(Buffer.from(body, "latin1").toString());
    return isRecord(json) ? json : undefined;
  } catch {
    return undefined;
  }
}

function refusalReply({ name, message, details }: Refusal, status = 400): HttpReply {
  const namespace =
    name === "ValidationException" ? "com.amazon.coral.validate" : "com.amazonaws.dynamodb.v20120810";
  // The API spells the field with a capital in these two errors.
  const field = /^(?:TransactionCanceled|IdempotentParameterMismatch)/.test(name) ? "Message" : "message";
  return jsonReply(status, { __type: `${namespace}#${name}`, [field]: message, ...details });
}

function jsonReply(status: number, json: object): HttpReply {
  const body = Buffer.from(JSON.stringify(json)).toString("latin1");
  return { status, headers: { "content-type": "application/x-amz-json-1.0" }, body };
}

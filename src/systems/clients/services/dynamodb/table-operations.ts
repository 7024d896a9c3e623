/** The operations on tables that some libraries send when they start. A table is active at once. */

import { UnsupportedRequestError } from "../service.ts";
import { RequestParameters } from "./parameters.ts";
import { ownValue, sortedRecord } from "./records.ts";
import { Refusal, rejectAsInvalid } from "./refusal.ts";
import {
  type DynamoDbState,
  type Index,
  type KeyNames,
  keyAttributesOf,
  keyTypeOf,
  type Table,
  tableNameIn,
} from "./table.ts";

const INDEX_LISTS = [
  { list: "GlobalSecondaryIndexes", isGlobal: true, most: 20 },
  { list: "LocalSecondaryIndexes", isGlobal: false, most: 5 },
];
const MAX_KEY_ATTRIBUTES = 100;

/** Settings of cost, speed and administration, which no supported request can observe. */
const CAPACITY_SETTINGS = ["ProvisionedThroughput", "OnDemandThroughput", "WarmThroughput"];
const TABLE_SETTINGS = [
  ...CAPACITY_SETTINGS,
  "BillingMode",
  "DeletionProtectionEnabled",
  "SSESpecification",
  "StreamSpecification",
  "TableClass",
  "Tags",
];

export function describeTable(state: DynamoDbState, json: unknown): object {
  const name = tableNameIn(new RequestParameters("DescribeTable", json, ["TableName"]));
  const table = ownValue(state.tables, name);
  if (table === undefined)
    throw new Refusal("ResourceNotFoundException", `Requested resource not found: ${name}`);
  return { Table: descriptionOf(name, table) };
}

/** No item ever expires here, so the time to live is always off. */
export function describeTimeToLive(state: DynamoDbState, json: unknown): object {
  describeTable(state, json);
  return { TimeToLiveDescription: { TimeToLiveStatus: "DISABLED" } };
}

/** AWS may take days to delete an item that has expired, so a request to do so changes nothing here. */
export function updateTimeToLive(state: DynamoDbState, json: unknown): object {
  const parameters = new RequestParameters("UpdateTimeToLive", json, [
    "TableName",
    "TimeToLiveSpecification",
  ]);
  describeTable(state, { TableName: tableNameIn(parameters) });
  return {
    TimeToLiveSpecification: (json as { readonly TimeToLiveSpecification?: unknown }).TimeToLiveSpecification,
  };
}

export function createTable(state: DynamoDbState, json: unknown): object {
  const known = ["TableName", "KeySchema", "AttributeDefinitions", ...INDEX_LISTS.map(({ list }) => list)];
  const parameters = new RequestParameters("CreateTable", json, [...known, ...TABLE_SETTINGS]);
  const name = tableNameIn(parameters);
  if (Object.hasOwn(state.tables, name))
    throw new Refusal("ResourceInUseException", `Table already exists: ${name}`);
  const indexes = INDEX_LISTS.filter(({ list }) => parameters.has(list)).flatMap(({ list, isGlobal, most }) =>
    parameters.list(list, most).map((index) => readIndex(index, isGlobal)),
  );
  const types = parameters.list("AttributeDefinitions", MAX_KEY_ATTRIBUTES).map(readAttributeDefinition);
  const table = {
    key: readKeySchema(parameters),
    indexes: sortedRecord(indexes),
    types: sortedRecord(types),
    items: [],
  };
  const attributes = keyAttributesOf(table);
  if (attributes.length !== types.length || !attributes.every((one) => Object.hasOwn(table.types, one))) {
    rejectAsInvalid(`AttributeDefinitions must define exactly the key attributes: ${attributes.join(", ")}`);
  }
  if (Object.keys(table.indexes).length < indexes.length) rejectAsInvalid("Two indexes have the same name");
  if (indexes.some(([, index]) => !index.isGlobal && !canBeLocal(index.key, table.key))) {
    rejectAsInvalid("A local index needs the partition key of its table, and both need a sort key");
  }
  state.tables = sortedRecord<Table>([...Object.entries(state.tables), [name, table]]);
  return { TableDescription: descriptionOf(name, table) };
}

export function canBeLocal(indexKey: KeyNames, tableKey: KeyNames): boolean {
  return indexKey[0] === tableKey[0] && indexKey.length === 2 && tableKey.length === 2;
}

function readAttributeDefinition(json: unknown): [name: string, type: string] {
  const definition = new RequestParameters("AttributeDefinitions", json, ["AttributeName", "AttributeType"]);
  return [
    definition.text("AttributeName") ?? definition.missing("AttributeName"),
    definition.choice("AttributeType", ["S", "N", "B"]) ?? definition.missing("AttributeType"),
  ];
}

function readIndex(json: unknown, isGlobal: boolean): [name: string, index: Index] {
  const index = new RequestParameters("an index", json, [
    "IndexName",
    "KeySchema",
    "Projection",
    ...CAPACITY_SETTINGS,
  ]);
  const name = index.text("IndexName") ?? index.missing("IndexName");
  if (index.nested("Projection", ["ProjectionType", "NonKeyAttributes"]).text("ProjectionType") !== "ALL") {
    throw new UnsupportedRequestError(
      `the model of DynamoDB does not support the index ${name}, whose ProjectionType is not ALL`,
    );
  }
  if (isGlobal && index.list("KeySchema", MAX_KEY_ATTRIBUTES).length > 2) {
    throw new UnsupportedRequestError(
      `the model of DynamoDB does not support the index ${name}, whose key has more than two attributes`,
    );
  }
  return [name, { key: readKeySchema(index), isGlobal }];
}

function readKeySchema(parameters: RequestParameters): KeyNames {
  const names = parameters.list("KeySchema", 2).map((json, position) => {
    const element = new RequestParameters("KeySchema", json, ["AttributeName", "KeyType"]);
    if (element.choice("KeyType", [keyRoleAt(position)]) === undefined) element.missing("KeyType");
    return element.text("AttributeName") ?? element.missing("AttributeName");
  });
  return names[0] === names[1] ? rejectAsInvalid("The two attributes of a key must differ") : names;
}

const keyRoleAt = (position: number): string => (position === 0 ? "HASH" : "RANGE");

function descriptionOf(name: string, table: Table): object {
  const schemaOf = (key: KeyNames): object[] =>
    key.map((AttributeName, position) => ({ AttributeName, KeyType: keyRoleAt(position) }));
  const indexLists = INDEX_LISTS.map(({ list, isGlobal }) => {
    const indexes = Object.entries(table.indexes)
      .filter(([, index]) => index.isGlobal === isGlobal)
      .map(([IndexName, index]) => ({
        IndexName,
        KeySchema: schemaOf(index.key),
        Projection: { ProjectionType: "ALL" },
        IndexStatus: isGlobal ? "ACTIVE" : undefined,
      }));
    return [list, indexes.length > 0 ? indexes : undefined];
  });
  return {
    TableName: name,
    TableArn: `arn:aws:dynamodb:us-east-1:000000000000:table/${name}`,
    TableStatus: "ACTIVE",
    KeySchema: schemaOf(table.key),
    AttributeDefinitions: keyAttributesOf(table).map((AttributeName) => ({
      AttributeName,
      AttributeType: keyTypeOf(table, AttributeName) ?? "S",
    })),
    BillingModeSummary: { BillingMode: "PAY_PER_REQUEST" },
    ProvisionedThroughput: { NumberOfDecreasesToday: 0, ReadCapacityUnits: 0, WriteCapacityUnits: 0 },
    ItemCount: table.items.length,
    ...Object.fromEntries(indexLists),
  };
}

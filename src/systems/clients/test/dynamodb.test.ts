import { describe, expect, test } from "vitest";
import type { DynamoDbOptions } from "../services/dynamodb/declared-tables.ts";
import { dynamodb } from "../services/dynamodb/dynamodb.ts";
import { fromPlainItem as typed } from "../services/dynamodb/plain-item.ts";
import { UnsupportedRequestError } from "../services/service.ts";
import { DynamoDbSession, decodeReply, dynamoDbRequest, valuesUsedIn } from "./fixtures/dynamodb-session.ts";

const start = (): DynamoDbSession =>
  new DynamoDbSession({
    records: { key: "id", items: [{ id: "1", n: 1 }] },
    events: {
      key: ["stream", "at"],
      indexes: { byOwner: { key: "who" } },
      items: [
        { stream: "s", at: 10, who: "w" },
        { stream: "s", at: 9 },
        { stream: "r", at: 1, who: "w" },
      ],
    },
  });
const record = (id: string) => ({ TableName: "records", Key: typed({ id }) });
const put = (id: string) => ({ TableName: "records", Item: typed({ id }) });
const INCREMENT = {
  ...record("1"),
  UpdateExpression: "ADD n :one",
  ExpressionAttributeValues: typed({ ":one": 1 }),
};
const IF_ABSENT = { ConditionExpression: "attribute_not_exists(id)" };

describe("the options", () => {
  test("give items that the view shows as they were, in the order of their keys", () => {
    const item = {
      id: 10,
      big: 2n ** 70n,
      bytes: Uint8Array.of(255),
      set: new Set([1, 2]),
      nested: [{ é: null }, true],
    };
    expect(new DynamoDbSession({ t: { key: "id", items: [item, { id: 9 }] } }).itemsOf("t")).toEqual([
      { id: 9 },
      item,
    ]);
  });

  test.for<[unknown, string]>([
    [undefined, "dynamodb needs an object of options"],
    [{ table: {} }, "table is no option of dynamodb"],
    [{ tables: ["t"] }, "the tables of dynamodb must be given by name"],
    [{ tables: { t: "id" } }, "the table t needs an object of options"],
    [{ tables: { t: { key: ["a", "a"] } } }, "the key of the table t must name one attribute or two"],
    [{ tables: { t: { key: "id", indexes: { i: {} } } } }, "the key of the index i of the table t"],
    [{ tables: { t: { key: "id", items: {} } } }, "the items of the table t are no array"],
    [
      { tables: { t: { key: "id", items: [{}] } } },
      "items[0] of the table t cannot be stored. The item lacks the key attribute id",
    ],
    [{ tables: { t: { key: "id", items: [{ id: 1 }, { id: 1 }] } } }, "An earlier item has the same key"],
    [
      { tables: { t: { key: "id", items: [{ id: 1, at: new Date(0) }] } } },
      "no type for a value of the kind Date",
    ],
    [{ tables: { t: { key: "id", items: [{ id: 1, set: new Set() }] } } }, "A set may not be empty"],
  ])("%j are refused with %j", ([options, message]) => {
    expect(() => dynamodb(options as DynamoDbOptions)).toThrow(message);
  });
});

describe("the state", () => {
  test("has the same JSON however the same items were written", () => {
    const stateAfter = (...items: object[]): string => {
      const session = start();
      for (const Item of items) expect(session.send("PutItem", { TableName: "records", Item })).toEqual({});
      return JSON.stringify(session.state);
    };
    expect(stateAfter({ id: { S: "b" }, x: { NS: ["10", "2.0"] } }, { id: { S: "a" } })).toBe(
      stateAfter({ id: { S: "a" } }, { x: { NS: ["2", "1e1"] }, id: { S: "b" } }),
    );
  });

  test("takes __proto__ as the name of a table, a key, an attribute and a token", () => {
    const name = "__proto__";
    const session = new DynamoDbSession({ [name]: { key: name } });
    const Update = {
      TableName: name,
      Key: typed({ [name]: "é" }),
      UpdateExpression: "SET m = :m",
      ExpressionAttributeValues: typed({ ":m": { [name]: 1 } }),
    };
    session.send("TransactWriteItems", { ClientRequestToken: name, TransactItems: [{ Update }] });
    expect(JSON.stringify(session.itemsOf(name))).toBe('[{"__proto__":"é","m":{"__proto__":1}}]');
    expect(Object.keys(session.state.tokens)).toEqual([name]);
  });
});

describe("a write", () => {
  test.for<[string, string, object]>([
    ["a key of another type", "PutItem", { TableName: "records", Item: typed({ id: 2 }) }],
    ["an empty key", "UpdateItem", record("")],
    ["a key with a further attribute", "DeleteItem", { TableName: "records", Key: typed({ id: "1", n: 1 }) }],
    [
      "null as the key of an index",
      "PutItem",
      { TableName: "events", Item: typed({ stream: "s", at: 1, who: null }) },
    ],
    [
      "an item over 400 KB",
      "PutItem",
      { TableName: "records", Item: typed({ id: "2", s: "x".repeat(409_600) }) },
    ],
    ["ReturnValues that only updates have", "PutItem", { ...put("2"), ReturnValues: "ALL_NEW" }],
    [
      "two operations on one item",
      "TransactWriteItems",
      { TransactItems: [{ Put: put("1") }, { Update: INCREMENT }] },
    ],
    [
      "an empty set in its last part",
      "BatchWriteItem",
      {
        RequestItems: {
          records: [
            { PutRequest: { Item: typed({ id: "2" }) } },
            { PutRequest: { Item: { id: { S: "3" }, set: { SS: [] } } } },
          ],
        },
      },
    ],
  ])("with %s is refused as invalid and changes nothing", ([, operation, json]) => {
    const session = start();
    expect(session.send(operation, json).error).toBe("ValidationException");
    expect(session.state).toEqual(start().state);
  });

  test("of keys of two types into an empty table is refused whole", () => {
    const session = new DynamoDbSession({ t: { key: "id" } });
    const t = [1, "1"].map((id) => ({ PutRequest: { Item: typed({ id }) } }));
    expect(session.send("BatchWriteItem", { RequestItems: { t } }).error).toBe("ValidationException");
    expect(session.itemsOf("t")).toEqual([]);
  });

  test("by UpdateItem creates an absent item, unless it only removes", () => {
    const session = start();
    session.send("UpdateItem", { ...INCREMENT, ...record("2") });
    expect(session.send("UpdateItem", { ...record("3"), UpdateExpression: "REMOVE n" })).toEqual({});
    expect(session.itemsOf("records")).toEqual([
      { id: "1", n: 1 },
      { id: "2", n: 1 },
    ]);
  });
});

describe("a transaction", () => {
  test("that is cancelled gives a reason for each part, writes nothing and leaves its token unused", () => {
    const session = start();
    const TransactItems = [
      { Put: put("2") },
      { Put: { ...put("1"), ...IF_ABSENT, ReturnValuesOnConditionCheckFailure: "ALL_OLD" } },
      { Update: { ...record("3"), UpdateExpression: "SET n = gone" } },
    ];
    expect(session.send("TransactWriteItems", { TransactItems, ClientRequestToken: "t" })).toMatchObject({
      error: "TransactionCanceledException",
      Message: expect.stringContaining("[None, ConditionalCheckFailed, ValidationError]"),
      CancellationReasons: [
        { Code: "None" },
        { Code: "ConditionalCheckFailed", Item: typed({ id: "1", n: 1 }) },
        { Code: "ValidationError" },
      ],
    });
    expect(session.state).toEqual(start().state);
  });

  test("takes effect once for each token, and another transaction with that token is refused", () => {
    const session = start();
    const send = (ClientRequestToken: string, part: object): unknown =>
      session.send("TransactWriteItems", { ClientRequestToken, TransactItems: [part] }).error;
    for (const token of ["a", "b", "a"]) expect(send(token, { Update: INCREMENT })).toBeUndefined();
    expect(send("a", { Put: put("2") })).toBe("IdempotentParameterMismatchException");
    expect(session.itemsOf("records")).toEqual([{ id: "1", n: 3 }]);
  });

  test("may be refused by a conflict, unlike a single write", () => {
    const { service } = start();
    const request = dynamoDbRequest("TransactWriteItems", {
      TransactItems: [{ Put: put("1") }, { Put: put("2") }],
    });
    expect(decodeReply(service.conflictReply!(request)!).CancellationReasons).toMatchObject([
      { Code: "TransactionConflict" },
      { Code: "None" },
    ]);
    expect(service.conflictReply!(dynamoDbRequest("PutItem", put("1")))).toBeUndefined();
  });

  test("of reads projects each item, and refuses to read one twice", () => {
    const send = (...gets: object[]) =>
      start().send("TransactGetItems", { TransactItems: gets.map((Get) => ({ Get })) });
    expect(send({ ...record("1"), ProjectionExpression: "n" }, record("2"))).toEqual({
      Responses: [{ Item: typed({ n: 1 }) }, {}],
    });
    expect(send(record("1"), record("1")).error).toBe("ValidationException");
  });
});

test("GetItem takes AttributesToGet in place of a projection, but not beside one", () => {
  const get = (more: object) => start().send("GetItem", { ...record("1"), ...more });
  expect(get({ AttributesToGet: ["n", "gone"] })).toEqual({ Item: typed({ n: 1 }) });
  expect(get({ AttributesToGet: ["n"], ProjectionExpression: "n" }).error).toBe("ValidationException");
});

describe("a query", () => {
  const query = (KeyConditionExpression: string, more: object = {}) =>
    start().send("Query", {
      TableName: "events",
      KeyConditionExpression,
      ...valuesUsedIn(KeyConditionExpression, { s: "s", w: "w", nine: 9 }),
      ...more,
    });

  test("has a last key on every full page, even if the filter or the end leaves nothing more", () => {
    const first = query("stream = :s", { Limit: 1, FilterExpression: "attribute_exists(who)" });
    expect(first).toEqual({
      Items: [],
      Count: 0,
      ScannedCount: 1,
      LastEvaluatedKey: typed({ stream: "s", at: 9 }),
    });
    const second = query("stream = :s", {
      Limit: 1,
      Select: "COUNT",
      ExclusiveStartKey: first.LastEvaluatedKey,
    });
    expect(second).toEqual({ Count: 1, ScannedCount: 1, LastEvaluatedKey: typed({ stream: "s", at: 10 }) });
  });

  test("of an index pages through the items that share its key", () => {
    const page = { IndexName: "byOwner", ScanIndexForward: false, ProjectionExpression: "at" };
    const first = query("who = :w", { ...page, Limit: 1 });
    const second = query("who = :w", { ...page, ExclusiveStartKey: first.LastEvaluatedKey });
    expect([first.Items, second.Items]).toEqual([[typed({ at: 10 })], [typed({ at: 1 })]]);
  });

  test.for<[string, object?]>([
    ["at = :nine"],
    ["stream > :s"],
    ["stream = :nine"],
    ["stream = :s OR at = :nine"],
    ["stream = :s AND at <> :nine"],
    ["stream = :s AND who = :w"],
    ["stream = :s AND at >= :nine AND at <= :nine"],
    ["stream = :s", { FilterExpression: "attribute_exists(at)" }],
    ["stream = :s", { ExclusiveStartKey: typed({ stream: "r", at: 1 }) }],
    ["who = :w", { IndexName: "byOwner", ConsistentRead: true }],
  ])("where %s with %j is refused as invalid", ([condition, more]) => {
    expect(query(condition, more).error).toBe("ValidationException");
  });
});

test("a table that a client creates is described, takes items, and cannot be created again", () => {
  const session = new DynamoDbSession({});
  const schema = {
    TableName: "records",
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  };
  expect(session.send("DescribeTable", { TableName: "records" }).error).toBe("ResourceNotFoundException");
  session.send("CreateTable", schema);
  expect(session.send("DescribeTable", { TableName: "records" }).Table).toMatchObject({
    ...schema,
    TableStatus: "ACTIVE",
  });
  session.send("PutItem", put("1"));
  expect(session.send("CreateTable", schema).error).toBe("ResourceInUseException");
  expect(session.itemsOf("records")).toEqual([{ id: "1" }]);
});

test.for<[string, string, unknown]>([
  [
    'table "record": add it to `tables`, which has events, records',
    "GetItem",
    { ...record("1"), TableName: "record" },
  ],
  ["add it to the table's `indexes`", "Scan", { TableName: "records", IndexName: "byOwner" }],
  ["the operation ExecuteStatement", "ExecuteStatement", {}],
  ["the parameter Expected of PutItem: use ConditionExpression", "PutItem", { ...put("1"), Expected: {} }],
  ["the parameter Segment of Scan", "Scan", { TableName: "records", Segment: 0, TotalSegments: 2 }],
  ["only JSON objects", "GetItem", null],
  [
    "ConsistentRead for only some",
    "BatchGetItem",
    {
      RequestItems: {
        records: { Keys: [typed({ id: "1" })], ConsistentRead: true },
        events: { Keys: [typed({ stream: "s", at: 1 })] },
      },
    },
  ],
])("an unsupported request has a text, and ends the check with %j", ([message, operation, json]) => {
  const session = start();
  expect(session.service.requestText(dynamoDbRequest(operation, json))).toContain(operation);
  expect(() => session.send(operation, json)).toThrow(UnsupportedRequestError);
  expect(() => session.send(operation, json)).toThrow(message);
});

test("the service accepts only requests for DynamoDB", () => {
  const request = dynamoDbRequest("GetItem", {});
  const others = [{}, { "x-amz-target": "DynamoDBStreams_20120810.GetRecords" }].map((headers) => ({
    ...request,
    headers,
  }));
  expect([request, ...others].map((one) => start().service.accepts(one, "db"))).toEqual([true, false, false]);
});

test.for<[string, object, boolean]>([
  ["GetItem", {}, true],
  ["Query", { ConsistentRead: false }, true],
  ["Scan", { ConsistentRead: true }, false],
  ["BatchGetItem", { RequestItems: { records: {} } }, true],
  ["BatchGetItem", { RequestItems: { records: { ConsistentRead: true } } }, false],
  ["TransactGetItems", {}, false],
  ["PutItem", {}, false],
])("whether %s with %j may be stale is %s", ([operation, json, isStale]) => {
  expect(start().service.mayBeStale!(dynamoDbRequest(operation, json))).toBe(isStale);
});

describe("a trace", () => {
  test.for<[string, string, object]>([
    ["PutItem records 1 if absent", "ConditionalCheckFailed", { ...put("1"), ...IF_ABSENT }],
    [
      "UpdateItem records 1 if n = 1",
      "ok",
      { ...INCREMENT, ConditionExpression: "#n = :one", ExpressionAttributeNames: { "#n": "n" } },
    ],
    ["GetItem records 1", '{id: "1", n: 1}', record("1")],
    ['GetItem records "a b"', "no item", record("a b")],
    [
      "Scan events by byOwner where absent(at)",
      "no items",
      { TableName: "events", IndexName: "byOwner", FilterExpression: "attribute_not_exists(at)" },
    ],
    [
      "BatchWriteItem Delete records 1",
      "ok",
      { RequestItems: { records: [{ DeleteRequest: { Key: typed({ id: "1" }) } }] } },
    ],
    [
      "TransactWriteItems Put records 2, Put records 1 if absent",
      "TransactionCanceled [None, ConditionalCheckFailed]",
      { TransactItems: [{ Put: put("2") }, { Put: { ...put("1"), ...IF_ABSENT } }] },
    ],
  ])("shows a request as %j and its reply as %j", ([requestText, replyText, json]) => {
    const session = start();
    const request = dynamoDbRequest(requestText.split(" ")[0]!, json);
    expect(session.service.requestText(request)).toBe(requestText);
    expect(session.service.replyText(request, session.serve(request))).toBe(replyText);
  });

  test("shows the status 500 as InternalServerError", () => {
    const { service } = start();
    const request = dynamoDbRequest("PutItem", put("1"));
    const reply = service.errorReply(request);
    expect([reply.status, service.replyText(request, reply)]).toEqual([500, "InternalServerError"]);
  });

  test("has a part for each item, in which long values are short and still differ", () => {
    const items = ["a", "b"].map((id) => ({ id, s: "x".repeat(100) + id }));
    const service = dynamodb({
      tables: { t: { key: "id", items: [...items, { id: "c", status: "DONE", n: 2 }] } },
    });
    const parts = service.parts(service.initial);
    expect(parts["t c"]).toBe('{n: 2, status: "DONE"}');
    expect(parts["t a"]).toMatch(/^\{s: "x{31}…#\w{6}\}$/);
    expect(parts["t a"]).not.toBe(parts["t b"]);
  });
});

import { describe, expect, test } from "vitest";
import { Random } from "../../../base/random.ts";
import { calculate, normalizeNumber } from "../services/dynamodb/decimal.ts";
import { fromPlainItem, type PlainItem } from "../services/dynamodb/plain-item.ts";
import { DynamoDbSession, valuesUsedIn } from "./fixtures/dynamodb-session.ts";

const ITEM = {
  id: "1",
  n: 2,
  s: "abc",
  wide: "\u{1F600}",
  z: null,
  l: [1, 2, 3],
  m: { a: 1, b: [{ c: 1 }] },
  ss: new Set(["a", "b"]),
};
const VALUES = {
  one: 1,
  two: 2,
  ten: 10,
  a: "a",
  bc: "bc",
  high: "\uFFFD",
  nil: null,
  list: [9],
  type: "SS",
  sa: new Set(["a"]),
  sab: new Set(["b", "a"]),
  ns: new Set([1]),
};
const TARGET = { TableName: "t", Key: { id: { S: "1" } } };

function send(operation: string, parameter: string, expression: string, more: object = {}) {
  const session = new DynamoDbSession({ t: { key: "id", items: [ITEM] } });
  const reply = session.send(operation, {
    ...TARGET,
    [parameter]: expression,
    ...valuesUsedIn(expression, VALUES),
    ...more,
  });
  return { reply, item: session.itemsOf("t")[0] };
}

describe("a condition", () => {
  const errorOf = (condition: string): unknown =>
    send("DeleteItem", "ConditionExpression", condition).reply.error;

  test.for([
    "n < :ten",
    "wide > :high",
    "gone <> :one",
    "gone <> lost",
    "n <> :a",
    "z = :nil",
    "ss = :sab",
    "m.b[0].c = l[0]",
    "n between :one and :two",
    "n IN (:a, :two)",
    "(n) = (:two)",
    "n = :two OR n = :one AND n = :ten",
    "NOT n = :two OR n = :two",
    "contains(s, :bc) AND contains(l, :two) AND contains(ss, :a)",
    "begins_with(s, :a) AND attribute_type(ss, :type)",
    "size(m) = :two AND size(l) = size(s)",
    "attribute_not_exists(constructor) AND attribute_not_exists(m.toString)",
  ])("%s lets the write happen", (condition) => expect(errorOf(condition)).toBeUndefined());

  test.for([
    "gone = :nil",
    "gone = lost",
    "gone < :one",
    "n >= :a",
    "size(gone) < :ten",
    "size(n) < :ten",
    "contains(n, :two)",
    "begins_with(s, :bc)",
    "attribute_exists(l[3])",
  ])("%s stops the write", (condition) => expect(errorOf(condition)).toBe("ConditionalCheckFailedException"));

  test.for([
    "",
    "n",
    "n = ",
    "n == :one",
    "n = 1",
    "n = :undefined",
    "#undefined = :one",
    "((n = :two))",
    "n = n",
    "n < :list",
    "n BETWEEN :two AND :one",
    "n BETWEEN :one AND :a",
    "begins_with(s, :one)",
    "attribute_type(n, :a)",
    "attribute_exists(:a)",
    "attribute_exists(n, s)",
    "ATTRIBUTE_EXISTS(n)",
    "size(s)",
    "in = :one",
  ])("%j is refused as invalid", (condition) => expect(errorOf(condition)).toBe("ValidationException"));

  test.for([
    { ExpressionAttributeNames: { "#x": "x" } },
    { ExpressionAttributeValues: { ":x": { N: "1" } } },
    { ExpressionAttributeValues: {} },
  ])("with the needless placeholders %j is refused as invalid", (more) =>
    expect(send("DeleteItem", "ConditionExpression", "attribute_exists(n)", more).reply.error).toBe(
      "ValidationException",
    ),
  );
});

describe("an update", () => {
  test.for<[string, PlainItem]>([
    ["SET n = s, s = n", { n: "abc", s: 2 }],
    ["set n = (n - :ten), k = if_not_exists(k, :one) + :one", { n: -8, k: 2 }],
    ["SET l = list_append(:list, if_not_exists(l, :list))", { l: [9, 1, 2, 3] }],
    ["SET l[9] = :ten, l[7] = :a", { l: [1, 2, 3, "a", 10] }],
    ["REMOVE l[0], l[2], l[3] SET l[1] = :ten, l[8] = :a", { l: [10, "a"] }],
    ["SET m.b[0].d = :one REMOVE m.a, m.gone, z", { m: { b: [{ c: 1, d: 1 }] }, z: undefined }],
    ["ADD n :one, k :two, ss :sa, ns :ns", { n: 3, k: 2, ns: new Set([1]) }],
    ["DELETE ss :sa, gone :sa", { ss: new Set(["b"]) }],
    ["DELETE ss :sab", { ss: undefined }],
  ])("%s changes what it names, from the old values", ([update, changes]) => {
    expect(send("UpdateItem", "UpdateExpression", update).item).toEqual({ ...ITEM, ...changes });
  });

  test.for([
    "SET id = :a",
    "REMOVE id",
    "SET n = :one SET s = :a",
    "SET m = :one REMOVE m.a",
    "SET l[0] = :one, l.a = :one",
    "SET n = n + :one + :two",
    "SET n = gone + :one",
    "SET n = s + :one",
    "SET n = :one, gone.a = :one",
    "REMOVE gone.a",
    "SET n[0] = :one",
    "SET l = list_append(:list, gone)",
    "SET n = size(s)",
    "ADD s :one",
    "ADD l :list",
    "ADD ss :ns",
    "DELETE n :one",
  ])("%s is refused as invalid and changes nothing", (update) => {
    const { reply, item } = send("UpdateItem", "UpdateExpression", update);
    expect([reply.error, item]).toEqual(["ValidationException", ITEM]);
  });

  test("with an undefined #name is refused as invalid, even if its condition fails", () => {
    const failing = { ConditionExpression: "attribute_not_exists(id)" };
    const errorOf = (update: string) => send("UpdateItem", "UpdateExpression", update, failing).reply.error;
    expect(errorOf("REMOVE n")).toBe("ConditionalCheckFailedException");
    expect(errorOf("REMOVE #undefined")).toBe("ValidationException");
  });

  test.for<[string, PlainItem]>([
    ["UPDATED_OLD", { n: 2, m: { a: 1 }, s: "abc" }],
    ["UPDATED_NEW", { n: 2, m: { a: 10 }, k: 1 }],
  ])("returns the paths that it names for %s, changed or not", ([ReturnValues, returned]) => {
    const update = "SET n = :two, m.a = :ten, k = :one REMOVE s";
    const { reply } = send("UpdateItem", "UpdateExpression", update, { ReturnValues });
    expect(reply).toEqual({ Attributes: fromPlainItem(returned) });
  });
});

test("a projection keeps the order of a list and leaves out what is absent", () => {
  const { reply } = send("GetItem", "ProjectionExpression", "#l[2], l[0], m.b[0].c, m.b[1], s.x, gone", {
    ExpressionAttributeNames: { "#l": "l" },
  });
  expect(reply).toEqual({ Item: fromPlainItem({ l: [1, 3], m: { b: [{ c: 1 }] } }) });
});

describe("a number", () => {
  test.for([
    ["+01.50", "1.5"],
    ["-0.0", "0"],
    ["1E3", "1000"],
    ["-.5e-2", "-0.005"],
    ["0e999999999", "0"],
  ] as const)("written as %s is stored as %s", ([text, stored]) =>
    expect(normalizeNumber(text)).toBe(stored),
  );

  test.for(["", ".", "NaN", "0x1", "1e126", "1e-131", "1e999999999", "1".repeat(39)])(
    "written as %j is refused",
    (text) => {
      expect(() => normalizeNumber(text)).toThrow(/number/);
    },
  );

  test("is added exactly, and refused if the sum needs more than 38 digits", () => {
    expect(calculate("0.1", "+", "0.2")).toBe("0.3");
    expect(calculate("9".repeat(38), "-", "1")).toBe(`${"9".repeat(37)}8`);
    expect(() => calculate("9".repeat(38), "+", "0.1")).toThrow("38 significant digits");
  });
});

describe.for([
  {
    operation: "DeleteItem",
    parameter: "ConditionExpression",
    valid: "NOT ( n BETWEEN :one AND :two OR size ( m . b [ 0 ] ) IN ( :one , n ) ) AND contains ( s , :a )",
  },
  {
    operation: "UpdateItem",
    parameter: "UpdateExpression",
    valid:
      "SET n = if_not_exists ( m . a , :one ) + n , l = list_append ( l , :list ) REMOVE m . b [ 0 ] ADD ss :sa",
  },
  { operation: "GetItem", parameter: "ProjectionExpression", valid: "n , m . b [ 0 ] . c , l [ 1 ]" },
  { operation: "Query", parameter: "KeyConditionExpression", valid: "( id = :a )" },
])("the parser of a $parameter", ({ operation, parameter, valid }) => {
  const NOISE = [
    "",
    "(",
    ")",
    "#x",
    ":",
    "=",
    "<=",
    "-",
    "é",
    "\0",
    "__proto__",
    "9".repeat(30),
    "DELETE",
    "AND",
    "begins_with",
    ":nil",
    "gone",
  ];
  const errorOf = (text: string): unknown => {
    const more = {
      ...(operation === "Query" && { Key: null }),
      ...(operation === "GetItem" && { ExpressionAttributeValues: null }),
    };
    return send(operation, parameter, text, more).reply.error;
  };

  test("gives a result or a ValidationException for any mutated text", () => {
    const random = new Random(1);
    const words = valid.split(" ");
    const mutate = (word: string): string => {
      if (!random.oneIn(words.length)) return word;
      return `${random.pick([...words, ...NOISE])} ${random.pick(["", word])}`;
    };
    const errors = Array.from({ length: 1000 }, () => errorOf(words.map(mutate).join(" ")));
    const outcomes = errors.map((error) => (error === "ConditionalCheckFailedException" ? undefined : error));
    expect(new Set(outcomes)).toEqual(new Set([undefined, "ValidationException"]));
  });

  test.for(["(", "NOT ", "NOT(", "a.", "SET a=(", "list_append("])(
    "refuses %j repeated to any length",
    (piece) => {
      for (const length of [4000, 100_000])
        expect(errorOf(piece.repeat(length / piece.length))).toBe("ValidationException");
    },
  );
});

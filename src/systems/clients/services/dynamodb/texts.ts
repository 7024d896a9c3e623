/** The words for requests, replies and items in a trace. A request may be malformed, and still gets a text. */

import { createHash } from "node:crypto";
import { isRecord, type Named, ownValue } from "./records.ts";
import type { Table } from "./table.ts";

const MAX_VALUE_LENGTH = 40;
const MAX_KEY_LENGTH = 20;
const MAX_CONDITION_LENGTH = 32;
/** How many parts of a batch or a transaction, or items of a reply, a text names. */
const MAX_LISTED = 3;

export function requestText(operation: string, request: Named<unknown>, tables: Named<Table>): string {
  const { TransactItems, RequestItems } = request;
  const transacted = listIn(TransactItems)
    .flatMap((part) => Object.entries(recordIn(part)))
    .map(([kind, part]) => `${kind} ${targetText(recordIn(part), tables)}`);
  const batched = Object.entries(recordIn(RequestItems)).flatMap(([TableName, batch]) => [
    ...listIn(recordIn(batch).Keys).map((Key) => targetText({ TableName, Key }, tables)),
    ...listIn(batch)
      .flatMap((part) => Object.entries(recordIn(part)))
      .map(
        ([kind, part]) =>
          `${kind.replace("Request", "")} ${targetText({ TableName, ...recordIn(part) }, tables)}`,
      ),
  ]);
  return `${operation} ${listText([...transacted, ...batched]) || targetText(request, tables)}`.trim();
}

/** The table, the key and the conditions of a request or of a part of it. */
function targetText(request: Named<unknown>, tables: Named<Table>): string {
  const { TableName, IndexName, Key, Item } = request;
  // The key of a table that a client has created is unknown here, so an item that is put there is shown whole.
  const names = typeof TableName === "string" ? ownValue(tables, TableName)?.key : undefined;
  const key = names ?? Object.keys(recordIn(Key));
  const subject = recordIn(Key ?? Item);
  const condition = expressionText(request, "ConditionExpression");
  const where = ["KeyConditionExpression", "FilterExpression"].map((name) => expressionText(request, name));
  const words = [
    TableName,
    typeof IndexName === "string" && `by ${IndexName}`,
    ...key.map((name) => Object.hasOwn(subject, name) && keyValueText(subject[name])),
    names === undefined && isRecord(Item) && itemText(Item),
    condition && `if ${existenceText(condition, key) ?? abridged(condition)}`,
    where.some(Boolean) && `where ${abridged(where.filter(Boolean).join(" and "))}`,
  ];
  return words.filter((word) => typeof word === "string" && word !== "").join(" ");
}

/** An expression with names and values in place of its placeholders. */
function expressionText(request: Named<unknown>, parameter: string): string | undefined {
  const expression = request[parameter];
  if (typeof expression !== "string") return undefined;
  const text = expression.replace(/\s+/g, " ").replace(/[#:]\w+/g, (placeholder) => {
    const name = ownValue(recordIn(request.ExpressionAttributeNames), placeholder);
    const value = ownValue(recordIn(request.ExpressionAttributeValues), placeholder);
    if (typeof name === "string") return name;
    return value === undefined ? placeholder : shorten(valueText(value));
  });
  return text
    .trim()
    .replace(/attribute_not_exists ?\(/g, "absent(")
    .replace(/attribute_exists ?\(/g, "present(");
}

/** The beginning of a long condition is enough to know it by, and its line in the code is beside it. */
function abridged(condition: string): string {
  if (condition.length <= MAX_CONDITION_LENGTH) return condition;
  return `${condition.slice(0, MAX_CONDITION_LENGTH).replace(/ \S*$/, "")} …`;
}

/** `absent` or `present`, if the condition only asks whether the item exists. */
function existenceText(condition: string, key: readonly string[]): string | undefined {
  const tests = condition.split(/ AND /i).map((test) => test.replace(/[() ]/g, ""));
  return ["absent", "present"].find((word) =>
    tests.every((test) => key.some((name) => test === word + name)),
  );
}

export function replyText(operation: string, reply: Named<unknown>): string {
  const { __type: error, Item, Items, Attributes, Responses, Count } = reply;
  if (typeof error === "string") return errorText(error.replace(/^.*#|Exception$/g, ""), reply);
  if (operation === "GetItem") return foundText(Item);
  if (Array.isArray(Responses))
    return listText(Responses.map((response) => foundText(recordIn(response).Item)));
  if (Items !== undefined || Responses !== undefined) {
    const items = [...listIn(Items), ...Object.values(recordIn(Responses)).flatMap(listIn)];
    return listText(items.map(foundText)) || "no items";
  }
  if (Count !== undefined) return `count ${Count}`;
  return isRecord(Attributes) ? `ok ${itemText(Attributes)}` : "ok";
}

function errorText(name: string, { CancellationReasons, message }: Named<unknown>): string {
  if (name === "Validation") return `ValidationException: ${message}`;
  const codes = listIn(CancellationReasons).map((reason) => recordIn(reason).Code);
  return codes.length > 0 ? `${name} [${codes.join(", ")}]` : name;
}

const foundText = (item: unknown): string => (isRecord(item) ? itemText(item) : "no item");

/** The attributes of each item apart from its key, by the name of its table and its key. */
export function itemTexts(tables: Named<Table>): Named<string> {
  const entries = Object.entries(tables).flatMap(([name, { key, items }]) =>
    items.map((item) => [
      [name, ...key.map((attribute) => keyValueText(item[attribute]))].join(" "),
      itemText(Object.fromEntries(Object.entries(item).filter(([attribute]) => !key.includes(attribute)))),
    ]),
  );
  return Object.fromEntries(entries);
}

function itemText(item: Named<unknown>): string {
  return `{${Object.entries(item)
    .map(([name, value]) => `${quoteUnlessPlain(name)}: ${shorten(valueText(value))}`)
    .join(", ")}}`;
}

function valueText(value: unknown): string {
  const [type, content] = Object.entries(recordIn(value))[0] ?? ["NULL"];
  if (type === "NULL") return "null";
  if (type === "M") return itemText(recordIn(content));
  if (type === "L") return `[${listIn(content).map(valueText).join(", ")}]`;
  if (Array.isArray(content)) {
    return `{${content.map((member) => valueText({ [type.slice(0, 1)]: member })).join(", ")}}`;
  }
  if (typeof content !== "string" || type === "S") return JSON.stringify(content);
  return type === "B" ? `0x${Buffer.from(content, "base64").toString("hex")}` : content;
}

function keyValueText(value: unknown): string {
  const { S } = recordIn(value);
  return shorten(typeof S === "string" ? quoteUnlessPlain(S) : valueText(value), MAX_KEY_LENGTH);
}

const quoteUnlessPlain = (text: string): string =>
  /^[^\s"\p{C}]+$/u.test(text) ? text : JSON.stringify(text);

/** A long text ends in a digest of the whole, so that a trace still shows when it changes. */
function shorten(text: string, most = MAX_VALUE_LENGTH): string {
  const characters = [...text];
  if (characters.length <= most) return text;
  const digest = createHash("sha256").update(text).digest("hex").slice(0, 6);
  return `${characters.slice(0, most - digest.length - 2).join("")}…#${digest}`;
}

function listText(texts: readonly string[]): string {
  const listed = texts.slice(0, MAX_LISTED).join(", ");
  return texts.length > MAX_LISTED ? `${listed} and ${texts.length - MAX_LISTED} more` : listed;
}

const recordIn = (json: unknown): Named<unknown> => (isRecord(json) ? json : {});
const listIn = (json: unknown): readonly unknown[] => (Array.isArray(json) ? json : []);

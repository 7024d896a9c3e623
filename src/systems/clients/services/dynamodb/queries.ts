/** Query and Scan, of a table or of one of its indexes. */

import { UnsupportedRequestError } from "../service.ts";
import { attributesIn, type Condition, meetsCondition, parseCondition, type Test } from "./condition.ts";
import { project } from "./document-path.ts";
import { Expressions, parseProjection } from "./expression-reader.ts";
import { RequestParameters } from "./parameters.ts";
import { ownValue } from "./records.ts";
import { rejectAsInvalid } from "./refusal.ts";
import {
  compareBy,
  type DynamoDbState,
  type KeyNames,
  pickAttributes,
  requireKey,
  requireKeyValue,
  type Table,
  tableNamed,
  tableNameIn,
} from "./table.ts";

const SCAN_PARAMETERS = [
  "TableName",
  "IndexName",
  "ConsistentRead",
  "ExclusiveStartKey",
  "ExpressionAttributeNames",
  "ExpressionAttributeValues",
  "FilterExpression",
  "Limit",
  "ProjectionExpression",
  "Select",
];
const PARAMETERS = {
  Scan: SCAN_PARAMETERS,
  Query: [...SCAN_PARAMETERS, "KeyConditionExpression", "ScanIndexForward"],
};
const SORT_KEY_OPERATORS = ["=", "<", "<=", ">", ">=", "BETWEEN", "begins_with"];

/** Serves a Query or a Scan. A scan goes in the order of the keys. */
export function readPage(state: DynamoDbState, operation: "Query" | "Scan", json: unknown): object {
  const parameters = new RequestParameters(operation, json, PARAMETERS[operation]);
  const table = tableNamed(state, tableNameIn(parameters));
  const key = chosenKey(table, parameters);
  const expressions = new Expressions(parameters);
  const keyCondition = expressions.parse("KeyConditionExpression", parseCondition);
  const filter = expressions.parse("FilterExpression", parseCondition);
  const projection = expressions.parse("ProjectionExpression", parseProjection);
  expressions.requireAllPlaceholdersUsed();
  if (operation === "Query") {
    requireKeyCondition(table, key, keyCondition ?? parameters.missing("KeyConditionExpression"));
    const filtered = filter && attributesIn(filter).find((name) => key.includes(name));
    if (filtered !== undefined)
      rejectAsInvalid(`The filter of a query may not use the key attribute ${filtered}`);
  }
  const isCountOnly = readSelect(parameters) === "COUNT";
  const limit = parameters.count("Limit");

  // The key of an index need not be unique, so a position also has the key of the table.
  const position = [...new Set([...key, ...table.key])];
  const direction = parameters.flag("ScanIndexForward") === false ? -1 : 1;
  const compare = compareBy(position);
  const start = parameters.item("ExclusiveStartKey");
  if (start !== undefined && !meetsCondition(requireKey(table, start, position), keyCondition)) {
    rejectAsInvalid("The starting key does not meet the key condition");
  }
  const scanned = table.items
    .filter((item) => key.every((name) => Object.hasOwn(item, name)) && meetsCondition(item, keyCondition))
    .filter((item) => start === undefined || direction * compare(item, start) > 0)
    .sort((a, b) => direction * compare(a, b))
    .slice(0, limit);
  const found = scanned.filter((item) => meetsCondition(item, filter));
  return {
    Items: isCountOnly ? undefined : found.map((item) => project(item, projection)),
    Count: found.length,
    ScannedCount: scanned.length,
    // DynamoDB stops at the limit without looking further, so a full page has a last key even if nothing follows.
    LastEvaluatedKey: scanned.length === limit ? pickAttributes(scanned.at(-1)!, position) : undefined,
  };
}

/** The key of the index that the request names, or else that of the table. */
function chosenKey(table: Table, parameters: RequestParameters): KeyNames {
  const name = parameters.text("IndexName");
  if (name === undefined) return table.key;
  const index = ownValue(table.indexes, name);
  if (index === undefined) {
    throw new UnsupportedRequestError(
      `a client uses the index ${JSON.stringify(name)} of the DynamoDB table ${tableNameIn(parameters)}: add it to the table's \`indexes\``,
    );
  }
  if (index.isGlobal && parameters.flag("ConsistentRead"))
    rejectAsInvalid("A global index has no consistent reads");
  return index.key;
}

function readSelect(parameters: RequestParameters): string | undefined {
  const ofIndex = parameters.has("IndexName") ? ["ALL_PROJECTED_ATTRIBUTES"] : [];
  const hasProjection = parameters.has("ProjectionExpression");
  return parameters.choice(
    "Select",
    hasProjection ? ["SPECIFIC_ATTRIBUTES"] : ["ALL_ATTRIBUTES", "COUNT", ...ofIndex],
  );
}

/** @throws Refusal unless the condition fixes the partition key, and has at most one further test, of the sort key */
function requireKeyCondition(table: Table, key: KeyNames, condition: Condition): void {
  const tested = conjunctsOf(condition).map(({ operator, operands }) => {
    const paths = operands.filter((operand) => operand.kind !== "value");
    const subject = paths[0];
    // A comparison may have the attribute on either side.
    const isInPlace = subject === operands[0] || /^[<=>]/.test(operator);
    if (paths.length !== 1 || subject?.kind !== "path" || subject.path.length > 1 || !isInPlace) {
      rejectAsInvalid("A key condition must compare key attributes with values");
    }
    const name = String(subject.path[0]);
    if (!key.includes(name))
      rejectAsInvalid(`A key condition may not use ${name}, which is not part of the key`);
    if (!(name === key[0] ? ["="] : SORT_KEY_OPERATORS).includes(operator)) {
      rejectAsInvalid(`A key condition may not test ${name} with ${operator}`);
    }
    for (const operand of operands) if (operand.kind === "value") requireKeyValue(table, name, operand.value);
    return name;
  });
  if (!tested.includes(key[0]!)) rejectAsInvalid(`The key condition lacks the partition key ${key[0]}`);
  if (new Set(tested).size < tested.length)
    rejectAsInvalid("A key condition may test each attribute only once");
}

function conjunctsOf(condition: Condition): Test[] {
  if (condition.kind === "test") return [condition];
  if (condition.kind === "and") return condition.parts.flatMap(conjunctsOf);
  return rejectAsInvalid(`A key condition may not use ${condition.kind.toUpperCase()}`);
}

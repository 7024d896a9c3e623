/** Condition expressions, which also serve as filters and key conditions. */

import {
  type AttributeValue,
  areEqual,
  bytesOf,
  compareScalars,
  type Item,
  isScalar,
  membersOf,
  TYPE_NAMES,
  typeOf,
} from "./attribute-value.ts";
import { type Path, valueAt } from "./document-path.ts";
import type { ExpressionReader } from "./expression-reader.ts";

export type Condition =
  | { readonly kind: "and" | "or"; readonly parts: readonly Condition[] }
  | { readonly kind: "not"; readonly negated: Condition }
  | Test;

/** A comparison, or a call of a function. */
export interface Test {
  readonly kind: "test";
  readonly operator: Operator;
  readonly operands: readonly Operand[];
}

type Operand =
  | { readonly kind: "value"; readonly value: AttributeValue }
  | { readonly kind: "path" | "size"; readonly path: Path };

const COMPARATORS = ["=", "<>", "<", "<=", ">", ">=", "BETWEEN", "IN"] as const;
const FUNCTIONS = [
  "attribute_exists",
  "attribute_not_exists",
  "attribute_type",
  "begins_with",
  "contains",
] as const;
type Operator = (typeof COMPARATORS)[number] | (typeof FUNCTIONS)[number];

const MAX_ALTERNATIVES_OF_IN = 100;

/** The value of an operand, which is `undefined` for an absent attribute. */
type Found = AttributeValue | undefined;

const MEANINGS: { readonly [operator in Operator]: (...operands: Found[]) => boolean } = {
  "=": areEqual,
  "<>": (a, b) => !areEqual(a, b),
  "<": (a, b) => compareScalars(a, b) < 0,
  "<=": (a, b) => compareScalars(a, b) <= 0,
  ">": (a, b) => compareScalars(a, b) > 0,
  ">=": (a, b) => compareScalars(a, b) >= 0,
  BETWEEN: (value, low, high) => compareScalars(low, value) <= 0 && compareScalars(value, high) <= 0,
  IN: (value, ...alternatives) => alternatives.some((alternative) => areEqual(value, alternative)),
  attribute_exists: (value) => value !== undefined,
  attribute_not_exists: (value) => value === undefined,
  attribute_type: (value, type) => value !== undefined && areEqual({ S: typeOf(value) }, type),
  begins_with: (whole, part) => byteOffsetOf(whole, part) === 0,
  contains: (whole, part) =>
    byteOffsetOf(whole, part) >= 0 || elementsOf(whole).some((one) => areEqual(one, part)),
};

/** Whether an item, which may be absent, meets a condition. Where there is no condition, every item does. */
export function meetsCondition(item: Item | undefined, condition: Condition | undefined): boolean {
  switch (condition?.kind) {
    case undefined:
      return true;
    case "and":
      return condition.parts.every((part) => meetsCondition(item, part));
    case "or":
      return condition.parts.some((part) => meetsCondition(item, part));
    case "not":
      return !meetsCondition(item, condition.negated);
    case "test":
      return MEANINGS[condition.operator](...condition.operands.map((operand) => evaluate(operand, item)));
  }
}

/** The names of the attributes that a condition reads. */
export function attributesIn(condition: Condition): string[] {
  if (condition.kind === "not") return attributesIn(condition.negated);
  if (condition.kind !== "test") return condition.parts.flatMap(attributesIn);
  return condition.operands.flatMap((operand) => (operand.kind === "value" ? [] : String(operand.path[0])));
}

function evaluate(operand: Operand, item: Item | undefined): Found {
  if (operand.kind === "value") return operand.value;
  const value = valueAt(item, operand.path);
  if (operand.kind === "path" || value === undefined) return value;
  const size = sizeOf(value);
  return size === undefined ? undefined : { N: String(size) };
}

function sizeOf(value: AttributeValue): number | undefined {
  if ("S" in value) return value.S.length;
  if ("M" in value) return Object.keys(value.M).length;
  return "L" in value ? value.L.length : (bytesOf(value) ?? membersOf(value))?.length;
}

/** Where a string first occurs in a string, or a binary value in a binary value; otherwise -1. */
function byteOffsetOf(whole: Found, part: Found): number {
  if (whole === undefined || part === undefined || typeOf(whole) !== typeOf(part)) return -1;
  return bytesOf(whole)?.indexOf(bytesOf(part)!) ?? -1;
}

function elementsOf(value: Found): readonly AttributeValue[] {
  if (value === undefined) return [];
  return "L" in value ? value.L : (membersOf(value) ?? []);
}

export function parseCondition(reader: ExpressionReader): Condition {
  const parseChain = (kind: "and" | "or", parsePart: () => Condition): Condition => {
    const parts = [parsePart()];
    while (reader.take(kind.toUpperCase())) parts.push(parsePart());
    return parts.length === 1 ? parts[0]! : { kind, parts };
  };
  return parseChain("or", () => parseChain("and", () => parseFactor(reader)));
}

function parseFactor(reader: ExpressionReader): Condition {
  if (reader.take("NOT")) return { kind: "not", negated: parseFactor(reader) };
  if (reader.peek() === "(") {
    // A comparator after the closing parenthesis shows that it encloses an operand, as in `(a) = :b`.
    const following = reader.peek(reader.closingOf(0) + 1)?.toUpperCase();
    const isOperand = COMPARATORS.some((comparator) => comparator === following);
    if (!isOperand) return reader.parenthesized(() => parseCondition(reader));
  }
  const test = parseTest(reader);
  const problem = problemOf(test);
  return problem === undefined ? test : reader.reject(`${test.operator} ${problem}`);
}

function parseTest(reader: ExpressionReader): Test {
  const parseList = (): Operand[] =>
    reader.parenthesized(() => reader.commaSeparated(() => parseOperand(reader)));
  const name = reader.takeFunction(...FUNCTIONS);
  if (name !== undefined) return { kind: "test", operator: name, operands: parseList() };
  const operands = [parseOperand(reader)];
  const operator = reader.expect(...COMPARATORS);
  operands.push(...(operator === "IN" ? parseList() : [parseOperand(reader)]));
  if (operator === "BETWEEN") {
    reader.expect("AND");
    operands.push(parseOperand(reader));
  }
  return { kind: "test", operator, operands };
}

function parseOperand(reader: ExpressionReader): Operand {
  if (reader.peek() === "(") return reader.parenthesized(() => parseOperand(reader));
  if (reader.takeFunction("size")) return { kind: "size", path: reader.parenthesized(() => reader.path()) };
  const value = reader.takeValue();
  return value === undefined ? { kind: "path", path: reader.path() } : { kind: "value", value };
}

/** Why DynamoDB refuses a test whatever the item is, as the rest of a sentence about its operator. */
function problemOf({ operator, operands }: Test): string | undefined {
  const [first, ...others] = operands;
  if (first?.kind === "path" && others.some((other) => JSON.stringify(other) === JSON.stringify(first))) {
    return "needs a first operand that differs from the others";
  }
  if (FUNCTIONS.some((name) => name === operator)) {
    const arity = operator.endsWith("_exists") ? 1 : 2;
    if (operands.length !== arity) return `takes ${arity === 1 ? "one operand" : "two operands"}`;
    if (operator.startsWith("attribute_") && first?.kind !== "path") return "needs a path";
  }
  if (others.length > MAX_ALTERNATIVES_OF_IN) return `takes at most ${MAX_ALTERNATIVES_OF_IN} values`;
  const values = operands.flatMap((operand) => (operand.kind === "value" ? operand.value : []));
  const unfit = values.find((value) => !acceptsValue(operator, value));
  if (unfit !== undefined) return `cannot take this value of the type ${typeOf(unfit)}`;
  const [low, high] = others;
  if (operator !== "BETWEEN" || low?.kind !== "value" || high?.kind !== "value") return undefined;
  return compareScalars(low.value, high.value) <= 0
    ? undefined
    : "needs bounds of one type, the lower one first";
}

function acceptsValue(operator: Operator, value: AttributeValue): boolean {
  if (operator === "attribute_type") return "S" in value && TYPE_NAMES.includes(value.S);
  if (operator === "begins_with") return bytesOf(value) !== undefined;
  return ["=", "<>", "IN", "contains"].includes(operator) || isScalar(value);
}

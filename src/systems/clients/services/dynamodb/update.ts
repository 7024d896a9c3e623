/** Update expressions. All their actions read the item as it was before the update. */

import { type AttributeValue, areEqual, type Item, membersOf, setOf, typeOf } from "./attribute-value.ts";
import { calculate } from "./decimal.ts";
import { applyChanges, type Path, requireDisjointPaths, valueAt } from "./document-path.ts";
import type { ExpressionReader } from "./expression-reader.ts";
import { rejectAsInvalid } from "./refusal.ts";

export type UpdateAction =
  | { readonly kind: "SET"; readonly path: Path; readonly term: Term }
  | { readonly kind: "REMOVE"; readonly path: Path }
  | { readonly kind: "ADD" | "DELETE"; readonly path: Path; readonly value: AttributeValue };

/** The right side of an assignment. */
type Term =
  | { readonly kind: "value"; readonly value: AttributeValue }
  | { readonly kind: "path"; readonly path: Path }
  | { readonly kind: "if_not_exists"; readonly path: Path; readonly fallback: Term }
  | { readonly kind: Combinator; readonly left: Term; readonly right: Term };

type Combinator = "+" | "-" | "list_append";

const WRONG_TYPE = "An operand in the update expression has an incorrect data type";
const ABSENT_OPERAND = "The provided expression refers to an attribute that does not exist in the item";

/** @throws Refusal if the actions do not fit the item, as when they add to a string */
export function applyUpdate(item: Item, actions: readonly UpdateAction[]): Item {
  const changes = actions.map((action) => ({ path: action.path, value: resultOf(action, item) }));
  return applyChanges(item, changes);
}

function resultOf(action: UpdateAction, item: Item): AttributeValue | undefined {
  if (action.kind === "SET") return evaluate(action.term, item);
  if (action.kind === "REMOVE") return undefined;
  const old = valueAt(item, action.path);
  if (old === undefined) return action.kind === "ADD" ? action.value : undefined;
  if (typeOf(old) !== typeOf(action.value)) rejectAsInvalid(WRONG_TYPE);
  const [members, given] = [membersOf(old), membersOf(action.value)];
  if (members === undefined || given === undefined) return combine(old, "+", action.value);
  if (action.kind === "ADD") return setOf([...members, ...given]);
  return setOf(members.filter((member) => !given.some((one) => areEqual(one, member))));
}

function evaluate(term: Term, item: Item): AttributeValue {
  switch (term.kind) {
    case "value":
      return term.value;
    case "path":
      return valueAt(item, term.path) ?? rejectAsInvalid(ABSENT_OPERAND);
    case "if_not_exists":
      return valueAt(item, term.path) ?? evaluate(term.fallback, item);
    case "+":
    case "-":
    case "list_append":
      return combine(evaluate(term.left, item), term.kind, evaluate(term.right, item));
  }
}

function combine(left: AttributeValue, combinator: Combinator, right: AttributeValue): AttributeValue {
  if (combinator === "list_append") {
    return "L" in left && "L" in right ? { L: [...left.L, ...right.L] } : rejectAsInvalid(WRONG_TYPE);
  }
  return "N" in left && "N" in right
    ? { N: calculate(left.N, combinator, right.N) }
    : rejectAsInvalid(WRONG_TYPE);
}

export function parseUpdate(reader: ExpressionReader): UpdateAction[] {
  const actions: UpdateAction[] = [];
  do {
    const kind = reader.expect("SET", "REMOVE", "ADD", "DELETE");
    if (actions.some((action) => action.kind === kind)) reader.reject(`it has two ${kind} sections`);
    actions.push(...reader.commaSeparated(() => parseAction(reader, kind)));
  } while (reader.peek() !== undefined);
  requireDisjointPaths(actions.map(({ path }) => path));
  return actions;
}

function parseAction(reader: ExpressionReader, kind: UpdateAction["kind"]): UpdateAction {
  const path = reader.path();
  if (kind === "REMOVE") return { kind, path };
  if (kind === "SET") {
    reader.expect("=");
    return { kind, path, term: parseSum(reader) };
  }
  const value = reader.takeValue() ?? reader.rejectToken();
  const isFit = membersOf(value) !== undefined || (kind === "ADD" && "N" in value);
  return isFit
    ? { kind, path, value }
    : reader.reject(`${kind} cannot take a value of the type ${typeOf(value)}`);
}

/** A sum has at most two operands: DynamoDB refuses `a + b + c`. */
function parseSum(reader: ExpressionReader): Term {
  const left = parseOperand(reader);
  const sign = reader.take("+", "-");
  return sign === undefined ? left : parseRightOperand(reader, left, sign);
}

function parseOperand(reader: ExpressionReader): Term {
  if (reader.peek() === "(") return reader.parenthesized(() => parseSum(reader));
  if (reader.takeFunction("if_not_exists")) {
    return reader.parenthesized(() => {
      const path = reader.path();
      reader.expect(",");
      return { kind: "if_not_exists", path, fallback: parseOperand(reader) };
    });
  }
  if (reader.takeFunction("list_append")) {
    return reader.parenthesized(() => {
      const left = parseOperand(reader);
      reader.expect(",");
      return parseRightOperand(reader, left, "list_append");
    });
  }
  const value = reader.takeValue();
  return value === undefined ? { kind: "path", path: reader.path() } : { kind: "value", value };
}

function parseRightOperand(reader: ExpressionReader, left: Term, kind: Combinator): Term {
  const right = parseOperand(reader);
  for (const operand of [left, right]) {
    if (operand.kind !== "value" || typeOf(operand.value) === (kind === "list_append" ? "L" : "N")) continue;
    reader.reject(`${kind} cannot take a value of the type ${typeOf(operand.value)}`);
  }
  return { kind, left, right };
}

/** Builds the expressions of guesses, and prints them for a person. */

import type {
  AbstractProgram,
  AdoObjectOrFamily,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import {
  type Term as Expression,
  type GhostTermKind,
  termAndSubterms,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import { printValue, type Value } from "../../../../systems/language/compile/values.ts";
import type { BinaryOperator } from "../../../../systems/language/syntax/ast.ts";

const span = { start: 0, end: 0, line: 1, column: 1 };

export const literalExpression = (value: Value): Expression => ({ kind: "literal", value, span });

export const slotExpression = (slot: number, name: string): Expression => ({
  kind: "slot",
  slot,
  name,
  span,
});

export const SELF_CLIENT_EXPRESSION: Expression = { kind: "me", span };

export const binaryExpression = (
  left: Expression,
  operator: BinaryOperator,
  right: Expression,
): Expression => ({
  kind: "binary",
  operator,
  left,
  right,
  span,
});

export const ghostExpression = (name: GhostTermKind, ...operands: Expression[]): Expression => ({
  kind: "ghost",
  name,
  operands,
  span,
});

export const builtInCallExpression = (name: "len" | "the", argument: Expression): Expression => ({
  kind: "apply",
  builtIn: name,
  argument,
  span,
});

export const componentExpression = (of: Expression, index: number): Expression => ({
  kind: "component",
  of,
  index,
  span,
});

export const fieldExpression = (of: Expression, name: string): Expression => ({
  kind: "field",
  of,
  name,
  span,
});

export const mapEntryExpression = (of: Expression, key: Expression, absent: Value): Expression => ({
  kind: "entry",
  of,
  key,
  absent,
  span,
});

export const tupleExpression = (...elements: Expression[]): Expression => ({ kind: "tuple", elements, span });

export const objectFieldExpression = (object: Expression, ado: string, index: number): Expression => ({
  kind: "object-field",
  object,
  ado,
  index,
  span,
});

export const objectReferenceExpression = ({ name, first }: AdoObjectOrFamily): Expression => ({
  kind: "literal",
  value: first,
  origin: { kind: "object", name, member: 1 },
  span,
});

export const specificationFieldExpression = (label: string, index: number): Expression =>
  componentExpression({ kind: "ghost", name: "specification", label, operands: [], span }, index);

/** No frame is so long. */
const KEY_SLOT = 1000;

/** `forall key in int: body(key)` */
export function forallKeysExpression(
  kind: "int" | "string",
  body: (key: Expression) => Expression,
): Expression {
  return {
    kind: "quantifier",
    quantifier: "forall",
    slot: KEY_SLOT,
    domain: { kind },
    body: body(slotExpression(KEY_SLOT, "key")),
    span,
  };
}

/** `forall p in pending(method): body(part)`, where `part("by")` is `p.by`. */
export function forallPendingExpression(
  method: string,
  body: (part: (label: string) => Expression) => Expression,
): Expression {
  const operands = [slotExpression(KEY_SLOT, "p")];
  return {
    kind: "quantifier",
    quantifier: "forall",
    slot: KEY_SLOT,
    domain: { kind: "pending", method },
    body: body((label) => ({ kind: "ghost", name: "invocation", label, operands, span })),
    span,
  };
}

const OPPOSITES: { readonly [operator: string]: BinaryOperator } = {
  "==": "!=",
  "!=": "==",
  "<": ">=",
  ">=": "<",
  ">": "<=",
  "<=": ">",
};

export function negationOf(test: Expression): Expression {
  if (test.kind === "unary" && test.operator === "!") return test.operand;
  const opposite = test.kind === "binary" ? OPPOSITES[test.operator] : undefined;
  return opposite && test.kind === "binary"
    ? { ...test, operator: opposite }
    : { kind: "unary", operator: "!", operand: test, span };
}

/** Equal for expressions that differ only in where they stand. */
export const expressionKey = (expression: Expression): string =>
  JSON.stringify(expression, (name, value) => (name === "span" ? undefined : value));

export const distinctExpressions = (expressions: readonly Expression[]): Expression[] => [
  ...new Map(expressions.map((one) => [expressionKey(one), one])).values(),
];

/** It may name what no invariant can: the compiler's own locals, which begin with `#`, and the ghosts that only guesses read. */
export function expressionText(expression: Expression, program: AbstractProgram): string {
  const text = (part: Expression): string => expressionText(part, program);
  const operand = (part: Expression): string =>
    part.kind === "binary" || part.kind === "quantifier" ? `(${text(part)})` : text(part);
  const list = (parts: readonly Expression[]): string => parts.map(text).join(", ");
  switch (expression.kind) {
    case "literal": {
      const { origin, value } = expression;
      if (origin?.kind === "object") return program.application.objects[value as number]!.name;
      if (origin?.kind === "size") return program.groups.find(({ name }) => name === origin.family)!.count!;
      return origin?.name ?? printValue(value);
    }
    case "slot":
      return expression.name;
    case "me":
    case "request":
      return expression.kind;
    case "some":
      return `Some(${text(expression.value)})`;
    case "tuple":
      return `(${list(expression.elements)})`;
    case "list":
      return expression.family ? `[${expression.family}_1, ...]` : `[${list(expression.elements)}]`;
    case "record":
      return `${expression.name} { ${expression.fields.map(([name, field]) => `${name}: ${text(field)}`).join(", ")} }`;
    case "field":
      return `${operand(expression.of)}.${expression.name}`;
    case "component": {
      const { of, index } = expression;
      return of.kind === "ghost" && of.name === "specification"
        ? `${of.label}.${program.specification!.fields[index]}`
        : `${operand(of)}[${index}]`;
    }
    case "entry":
      return `${operand(expression.of)}[${text(expression.key)}]`;
    case "nth":
      return `${operand(expression.of)}[${text(expression.position)}]`;
    case "unary":
      return `${expression.operator}${operand(expression.operand)}`;
    case "binary": {
      const { operator, left, right } = expression;
      const side = (part: Expression): string =>
        operator === "==>" && part.kind === "binary" && part.operator !== operator
          ? text(part)
          : operand(part);
      return `${side(left)} ${operator} ${side(right)}`;
    }
    case "apply":
      return `${expression.builtIn}(${text(expression.argument)})`;
    case "object-field": {
      const { type } = program.groups.find(
        (group) => (expression.ado ?? group.type.name) === group.type.name,
      )!;
      return `${text(expression.object)}.${type.fields[expression.index]}`;
    }
    case "ghost":
      if (expression.name === "invocation") return `${list(expression.operands)}.${expression.label}`;
      return expression.operands.length === 0
        ? expression.name
        : `${expression.name}(${list(expression.operands)})`;
    case "client-variable":
      return `${text(expression.client)}.${program.application.variables[expression.index]!.name}`;
    case "client-status":
      return `${text(expression.client)}.${expression.status}`;
    case "quantifier": {
      const { quantifier, slot, domain, body } = expression;
      const used = termAndSubterms(body).find((part) => part.kind === "slot" && part.slot === slot);
      return `${quantifier} ${used ? text(used) : "_"}${domainText(domain, text)}: ${text(body)}`;
    }
  }
}

function domainText(
  domain: (Expression & { kind: "quantifier" })["domain"],
  text: (part: Expression) => string,
): string {
  if (domain.kind === "clients") return "";
  if (domain.kind === "range") return ` in ${text(domain.from)}..${text(domain.to)}`;
  if (domain.kind === "members") return ` in ${text(domain.list)}`;
  return ` in ${domain.kind}${domain.method === undefined ? "" : `(${domain.method})`}`;
}

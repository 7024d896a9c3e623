/** Writes expressions as JavaScript or TypeScript. */

import type { ClauseExpression, Primitive, Quantifier } from "./expression.ts";
import { comparisonExpression, constantExpression, joinExpressions } from "./expression.ts";

/** What differs between the code that tests samples and the code that a person gets. */
export interface ExpressionPrintStyle {
  /** Whether an element of an array needs a `!`. */
  readonly isTyped: boolean;
  /** The code of a quantifier; and of any other expression that it writes in its own way. */
  own(expression: ClauseExpression): string | undefined;
}

const constantCode = (value: Primitive): string => JSON.stringify(value) ?? "undefined";

/** The field of a message may have any name. */
export const objectKeyCode = (name: string): string =>
  /^[a-z_$][\w$]*$/i.test(name) ? name : JSON.stringify(name);

export function expressionCode(expression: ClauseExpression, style: ExpressionPrintStyle): string {
  const own = style.own(expression);
  if (own !== undefined) return own;
  const code = (part: ClauseExpression): string => expressionCode(part, style);
  const operand = (part: ClauseExpression, loosest: number): string =>
    loosenessOf(part) > loosest ? `(${code(part)})` : code(part);
  switch (expression.kind) {
    case "constant":
      return constantCode(expression.value);
    case "field": {
      const { of, isOptional, name } = expression;
      if (objectKeyCode(name) === name) return `${code(of)}${isOptional ? "?" : ""}.${name}`;
      return `${code(of)}${isOptional ? "?." : ""}[${objectKeyCode(name)}]`;
    }
    case "element": {
      const [of, index] = [code(expression.of), code(expression.index)];
      return expression.by === "[]"
        ? `${of}[${index}]${style.isTyped ? "!" : ""}`
        : `${of}.${expression.by}(${index})`;
    }
    case "values":
      return `${code(expression.of)}.values()`;
    case "size":
      return `${code(expression.of)}.${expression.name}`;
    case "default":
      return `${code(expression.of)} ?? ${expression.value}`;
    case "formula":
      return expression.formula.text.replaceAll("$", () => operand(expression.of!, PRIMARY));
    case "hint":
      return `${expression.name}(${["s", ...expression.given.map(code)].join(", ")})`;
    case "matches": {
      const [round, index, content] = expression.given.map(code);
      const held = `{ where: "", at: { round: ${round}, index: ${index} }, content: ${content} }`;
      return `matchesBranch(view(s).rounds, ${held}, replay) === true`;
    }
    case "compare":
      return `${operand(expression.left, ARITHMETIC)} ${expression.by} ${operand(expression.right, ARITHMETIC)}`;
    case "not":
      return `!${operand(expression.of, PRIMARY)}`;
    case "and":
    case "or": {
      const parts = expression.parts.map((part) => operand(part, COMPARISON));
      return parts.join(expression.kind === "and" ? " && " : " || ") || String(expression.kind === "and");
    }
    default:
      throw new Error(`a style must write each ${expression.kind}`);
  }
}

const PRIMARY = 0;
const ARITHMETIC = 1;
const COMPARISON = 2;
const LOOSE = 3;

function loosenessOf(expression: ClauseExpression): number {
  if (expression.kind === "compare" || expression.kind === "matches") return COMPARISON;
  if (expression.kind === "formula") return expression.formula.text.includes("?") ? LOOSE : ARITHMETIC;
  return ["and", "or", "default"].includes(expression.kind) ? LOOSE : PRIMARY;
}

/** The body of a quantifier, with the test of a message's type before it. */
export function quantifierBodyWithTagTest({
  kind,
  binder: { variable, tag },
  body,
}: Quantifier): ClauseExpression {
  if (tag === undefined) return body;
  const type: ClauseExpression = { kind: "field", of: variable, name: "type", isOptional: false };
  const [connective, by] = kind === "every" ? (["or", "!=="] as const) : (["and", "==="] as const);
  const rest = body.kind === connective ? body.parts : [body];
  return joinExpressions(connective, [comparisonExpression(type, by, constantExpression(tag)), ...rest]);
}

/** A quantifier as a call of a method of `array`. */
export function quantifierCode({ kind }: Quantifier, array: string, callback: string): string {
  return kind === "count" ? `${array}.filter(${callback}).length` : `${array}.${kind}(${callback})`;
}

/** Parses expressions by operator precedence. */

import type { BinaryOperator, CallForm, Expression, Span } from "./ast.ts";
import { parseAtom } from "./parse-atom.ts";
import { spanning, type TokenReader } from "./token-reader.ts";
import { as, type Token } from "./tokens.ts";

/** Operators in a row (`a + b + …`, `x.y.z…`) that one expression may have. */
const maxOperators = 200;

/** An expression; `docs/language.md` has the grammar.  @throws Unreadable */
export function parseExpression(reader: TokenReader): Expression {
  const operands = [parseChain(reader, 0)];
  const first = operands[0]!.span;
  while (reader.takeIf("==>")) operands.push(parseChain(reader, 0));
  if (reader.is("?")) return parseChoice(reader, first);
  const kept = withinLimit(reader, operands, first);
  return kept.reduceRight((right, left) => binary("==>", left, right));
}

/** `a ? b : c`, which other languages have. */
function parseChoice(reader: TokenReader, first: Span): Expression {
  const question = reader.take();
  const value = parseExpression(reader);
  reader.expect(":", "choice");
  parseExpression(reader);
  const hint = "write `if (a) { x := b; } else { x := c; }`";
  reader.report(question.span, "there is no `? :`", hint);
  return { ...value, span: reader.since(first) };
}

/** The operators that group to the left, loosest first; comparisons do not chain at all. */
const levels: readonly (readonly string[])[] = [
  ["||"],
  ["&&"],
  ["==", "!=", "<=", ">=", "<", ">", "="],
  ["+", "-"],
  ["*", "/", "%"],
];
const COMPARISON = 2;

function parseChain(reader: TokenReader, level: number): Expression {
  const operators = levels[level];
  if (operators === undefined) return parsePrefixed(reader);
  let left = parseChain(reader, level + 1);
  const first = left.span;
  let count = 0;
  for (let operator = takeOperator(reader, operators); operator; operator = takeOperator(reader, operators)) {
    if (level === COMPARISON && count === 1) reportChain(reader, operator);
    const right = parseChain(reader, level + 1);
    if (++count <= maxOperators) left = binary(operatorOf(reader, operator), left, right);
  }
  if (count > maxOperators) reportLength(reader, first);
  return left;
}

/** The next token if it is one of `operators`, or a word that stands for one of them elsewhere. */
function takeOperator(reader: TokenReader, operators: readonly string[]): Token | undefined {
  const { next } = reader;
  if (reader.is(...operators)) return isCount(reader) ? undefined : reader.take();
  const meant = reader.is("name") ? operatorWords.get(next.text) : undefined;
  if (meant === undefined || !operators.includes(meant)) return undefined;
  reader.report(next.span, `\`${next.text}\` is no operator`, `write \`${meant}\``);
  return as(meant, reader.take());
}

const operatorWords = new Map([
  ["and", "&&"],
  ["or", "||"],
  ["is", "=="],
  ["mod", "%"],
  ["div", "/"],
]);

/** `x++;` */
export function isCount(reader: TokenReader): boolean {
  const { kind } = reader.next;
  return (kind === "+" || kind === "-") && reader.at(1).kind === kind && endsCount.has(reader.at(2).kind);
}

const endsCount: ReadonlySet<string> = new Set([";", ")", "}"]);

function reportChain(reader: TokenReader, { span }: Token): void {
  reader.report(span, "comparisons do not chain", "write `a < b && b < c`");
}

function reportLength(reader: TokenReader, first: Span): void {
  const message = `this expression has more than ${maxOperators} operators in a row`;
  reader.report(reader.since(first), message, "assign its parts to locals");
}

/** As many of `parts` as one expression may have; it is reported if there are more. */
function withinLimit<T>(reader: TokenReader, parts: readonly T[], first: Span): readonly T[] {
  if (parts.length <= maxOperators) return parts;
  reportLength(reader, first);
  return parts.slice(0, maxOperators);
}

function operatorOf(reader: TokenReader, { kind, span }: Token): BinaryOperator {
  if (kind !== "=") return kind as BinaryOperator;
  reader.report(span, "`=` neither assigns nor compares", "assign with `:=`, compare with `==`");
  return "==";
}

function binary(operator: BinaryOperator, left: Expression, right: Expression): Expression {
  return { kind: "binary", operator, left, right, span: spanning(left.span, right.span) };
}

function parsePrefixed(reader: TokenReader): Expression {
  const prefixes: Token[] = [];
  while (reader.is("!!", "!", "-") || isNot(reader)) prefixes.push(reader.take());
  const operand = parsePostfixed(reader);
  if (prefixes.length === 0) return operand;
  return withinLimit(reader, prefixes, prefixes[0]!.span).reduceRight<Expression>((inner, prefix) => {
    const span = spanning(prefix.span, inner.span);
    const operator = prefix.kind === "-" ? "-" : "!";
    const once: Expression = { kind: "unary", operator, operand: inner, span };
    return prefix.kind === "!!" ? { kind: "unary", operator, operand: once, span } : once;
  }, operand);
}

/** `not x`, which is reported. */
function isNot(reader: TokenReader): boolean {
  const [{ span }, next] = [reader.next, reader.at(1)];
  if (!reader.isWord("not") || next.kind === "(" || !beginsOperand.has(next.kind)) return false;
  if (goesOn.has(next.text)) return false;
  reader.report(span, "`not` is no operator", "write `!`");
  return true;
}

function parsePostfixed(reader: TokenReader): Expression {
  let of = parseAtom(reader);
  const first = of.span;
  let count = 0;
  while (reader.is(".", "[")) {
    const next = reader.is(".") ? parseMember(reader, of) : parseIndex(reader, of);
    if (++count <= maxOperators) of = next;
  }
  if (count > maxOperators) reportLength(reader, first);
  return of;
}

function parseIndex(reader: TokenReader, of: Expression): Expression {
  reader.take();
  const key = parseExpression(reader);
  reader.expect("]", "index");
  return { kind: "index", of, key, span: reader.since(of.span) };
}

/** `x.field`, `o.m(args)!` */
function parseMember(reader: TokenReader, of: Expression): Expression {
  reader.take();
  const name = reader.expectName("member");
  if (!reader.is("(")) return { kind: "field", of, name, span: reader.since(of.span) };
  const args = parseArguments(reader);
  const form = isForm(reader) ? (reader.take().kind as CallForm) : "";
  return { kind: "call", object: of, operation: name, arguments: args, form, span: reader.since(of.span) };
}

/** A `+` behind a call is an addition if an operand follows, a `?` a choice. */
function isForm(reader: TokenReader): boolean {
  if (reader.is("+")) return endsCall.has(reader.at(1).kind);
  if (reader.is("?")) return !beginsOperand.has(reader.at(1).kind) || goesOn.has(reader.at(1).text);
  return reader.is("!!", "!");
}

/** `(a, b, …)` */
export function parseArguments(reader: TokenReader): Expression[] {
  reader.expect("(", "arguments");
  const found = reader.is(")") ? [] : parseExpressions(reader);
  reader.expect(")", "arguments", ...(found.length > 0 ? ["`,`"] : []));
  return found;
}

/** One expression or more, with commas between them. */
export function parseExpressions(reader: TokenReader): Expression[] {
  const found = [parseExpression(reader)];
  while (takeComma(reader)) found.push(parseExpression(reader));
  return found;
}

/** Whether another part follows behind a comma; one that nothing follows is reported. */
export function takeComma(reader: TokenReader): boolean {
  const comma = reader.takeIf(",");
  if (comma === undefined || !reader.is(")", "]", "}")) return comma !== undefined;
  reader.report(comma.span, "nothing follows this comma", "leave it out");
  return false;
}

/** `a..b`, or a single expression. */
export function parseDomain(reader: TokenReader): { from: Expression; to?: Expression } {
  const from = parseExpression(reader);
  return reader.takeIf("..") ? { from, to: parseExpression(reader) } : { from };
}

/** What may follow `o.m(args)+`; anything else makes the `+` an addition. */
const endsCall: ReadonlySet<string> = new Set([
  ...[";", ")", ",", "]", "}", "{", "==", "!=", "<=", ">=", "<", ">", "&&", "||", "==>", "."],
  ...["+", "*", "/", "%", "..", ":=", ":"],
]);

/** Names that go on with a theorem behind its predicate. */
const goesOn: ReadonlySet<string> = new Set(["given", "over"]);

const beginsOperand: ReadonlySet<string> = new Set([
  ...["name", "number", "string", "true", "false", "None", "Some", "FAIL", "me", "request", "this", "("],
]);

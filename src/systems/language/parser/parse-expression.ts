/** Parses expressions by recursive descent: operators by precedence, then literals, names, calls and brackets. */

import type { BinaryOperator, CallRetrySuffix, Expression, QuantifierBinding, Span } from "../syntax/ast.ts";
import { numberRangeHint, retagToken, type Token } from "../syntax/tokens.ts";
import { joinSpans, type TokenReader } from "./token-reader.ts";

/** Operators in a row (`a + b + …`, `x.y.z…`) that one expression may have. */
const maxOperators = 200;

/** An expression; `docs/reference/language.md` has the grammar.  @throws Unreadable */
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
  if (reader.is(...operators)) return isIncrement(reader) ? undefined : reader.take();
  const meant = reader.is("name") ? operatorWords.get(next.text) : undefined;
  if (meant === undefined || !operators.includes(meant)) return undefined;
  reader.report(next.span, `\`${next.text}\` is no operator`, `write \`${meant}\``);
  return retagToken(meant, reader.take());
}

const operatorWords = new Map([
  ["and", "&&"],
  ["or", "||"],
  ["is", "=="],
  ["mod", "%"],
  ["div", "/"],
]);

/** `x++;` */
export function isIncrement(reader: TokenReader): boolean {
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
  return { kind: "binary", operator, left, right, span: joinSpans(left.span, right.span) };
}

function parsePrefixed(reader: TokenReader): Expression {
  const prefixes: Token[] = [];
  while (reader.is("!!", "!", "-") || isNot(reader)) prefixes.push(reader.take());
  const operand = parsePostfixed(reader);
  if (prefixes.length === 0) return operand;
  return withinLimit(reader, prefixes, prefixes[0]!.span).reduceRight<Expression>((inner, prefix) => {
    const span = joinSpans(prefix.span, inner.span);
    const operator = prefix.kind === "-" ? "-" : "!";
    const once: Expression = { kind: "unary", operator, operand: inner, span };
    return prefix.kind === "!!" ? { kind: "unary", operator, operand: once, span } : once;
  }, operand);
}

/** `not x`, which is reported. */
function isNot(reader: TokenReader): boolean {
  const { span } = reader.next;
  const next = reader.at(1);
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
  const form = isForm(reader) ? (reader.take().kind as CallRetrySuffix) : "";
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
function parseExpressions(reader: TokenReader): Expression[] {
  const found = [parseExpression(reader)];
  while (takeSeparatingComma(reader)) found.push(parseExpression(reader));
  return found;
}

/** Whether another part follows behind a comma; one that nothing follows is reported. */
export function takeSeparatingComma(reader: TokenReader): boolean {
  const comma = reader.takeIf(",");
  if (comma === undefined || !reader.is(")", "]", "}")) return comma !== undefined;
  reader.report(comma.span, "nothing follows this comma", "leave it out");
  return false;
}

/** `a..b`, or a single expression. */
export function parseRangeOrExpression(reader: TokenReader): { from: Expression; to?: Expression } {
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

/** An expression without operators: a value, a name, a call, or something in brackets. */
function parseAtom(reader: TokenReader): Expression {
  const { next } = reader;
  const { span } = next;
  if (reader.isOver) return reader.fail("atom", "an expression");
  switch (next.kind) {
    case "number":
      return parseNumber(reader);
    case "string":
      return { kind: "text", value: textOf(reader, reader.take()), span };
    case "true":
    case "false":
      return { kind: "boolean", value: reader.take().kind === "true", span };
    case "None":
    case "FAIL":
      return { kind: reader.take().kind === "None" ? "none" : "fail", span };
    case "me":
    case "request":
    case "any":
      reader.take();
      return { kind: next.kind, span };
    case "Some":
      return parseSome(reader);
    case "forall":
    case "exists":
      return parseQuantifier(reader, next.kind);
    case "this":
    case "name":
      return isRecord(reader) ? parseRecord(reader) : parseName(reader);
    case "(":
      return parseParenthesis(reader);
    case "[":
      return parseList(reader);
    default:
      return reader.fail("atom", "an expression");
  }
}

function parseNumber(reader: TokenReader): Expression {
  const { text, span } = reader.take();
  const value = Number(text);
  if (value > Number.MAX_SAFE_INTEGER) reader.report(span, "this number is too large", numberRangeHint);
  return { kind: "integer", value, span };
}

const escapes = new Map([
  ["n", "\n"],
  ["t", "\t"],
  ['"', '"'],
  ["\\", "\\"],
]);

function textOf(reader: TokenReader, { text, span }: Token): string {
  return text.slice(1, -1).replace(/\\(.)/g, (escaped, character: string) => {
    const meant = escapes.get(character);
    if (meant !== undefined) return meant;
    reader.report(span, `\`${escaped}\` means nothing in a string`, 'escapes are \\n, \\t, \\" and \\\\');
    return character;
  });
}

function parseSome(reader: TokenReader): Expression {
  const { span } = reader.take();
  reader.expect("(", "some");
  const value = parseExpression(reader);
  reader.expect(")", "some");
  return { kind: "some", value, span: reader.since(span) };
}

function parseQuantifier(reader: TokenReader, quantifier: "forall" | "exists"): Expression {
  const { span } = reader.take();
  const bindings = [parseBinding(reader)];
  while (reader.takeIf(",")) bindings.push(parseBinding(reader));
  reader.expect(":", "quantifier", "`,`");
  const body = parseExpression(reader);
  return { kind: "quantifier", quantifier, bindings, body, span: reader.since(span) };
}

function parseBinding(reader: TokenReader): QuantifierBinding {
  const variable = reader.expectName("quantifier");
  if (!reader.takeIf("in")) return { variable };
  const { from, to } = parseRangeOrExpression(reader);
  return {
    variable,
    domain: to === undefined ? { kind: "members", list: from } : { kind: "range", from, to },
  };
}

/** `{` after a name opens a block unless an entry `field:` follows: `for i in 0..N { … }`. */
function isRecord(reader: TokenReader): boolean {
  return ["name", "{", "name", ":"].every((kind, i) => reader.at(i).kind === kind);
}

function parseRecord(reader: TokenReader): Expression {
  const name = reader.expectName("record");
  const fields = [];
  reader.take();
  do {
    const field = reader.expectName("record");
    reader.expect(":", "record");
    fields.push({ name: field, value: parseExpression(reader) });
  } while (takeSeparatingComma(reader));
  reader.expect("}", "record", "`,`");
  return { kind: "record", name, fields, span: reader.since(name.span) };
}

function parseName(reader: TokenReader): Expression {
  const { span } = reader.next;
  const isOwn = reader.takeIf("this") !== undefined;
  if (isOwn) reader.expect(".", "name");
  const name = reader.expectName("name");
  if (!reader.is("(")) return { kind: "name", name: name.text, isOwn, span: reader.since(span) };
  return { kind: "apply", name, isOwn, arguments: parseArguments(reader), span: reader.since(span) };
}

function parseParenthesis(reader: TokenReader): Expression {
  const { span } = reader.take();
  const elements = parseExpressions(reader);
  reader.expect(")", "parenthesis", "`,`");
  return elements.length === 1 ? elements[0]! : { kind: "tuple", elements, span: reader.since(span) };
}

/** `[a, b, …]`, or `[rm_1, ..., rm_n]`. */
function parseList(reader: TokenReader): Expression {
  const { span } = reader.take();
  const elements: Expression[] = [];
  const dots: { readonly place: number; readonly token: Token }[] = [];
  while (!reader.is("]")) {
    if (reader.is("...")) dots.push({ place: elements.length + dots.length, token: reader.take() });
    else elements.push(parseExpression(reader));
    if (!takeSeparatingComma(reader)) break;
  }
  reader.expect("]", "list", ...(elements.length > 0 ? ["`,`"] : []));
  const [first, last] = elements;
  const [dot] = dots;
  if (dot === undefined) return { kind: "list", elements, span: reader.since(span) };
  if (dots.length === 1 && dot.place === 1 && elements.length === 2) {
    return { kind: "series", first: first!, last: last!, span: reader.since(span) };
  }
  const message = "`...` stands between the first object of a family and the last";
  reader.report(dot.token.span, message, "write `[rm_1, ..., rm_n]`");
  return { kind: "list", elements: [], span: reader.since(span) };
}

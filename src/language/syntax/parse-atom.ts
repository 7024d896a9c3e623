/** Parses primary expressions: literals, names, calls, records, lists and quantifiers. */

import type { Binding, Expression } from "./ast.ts";
import {
  parseArguments,
  parseDomain,
  parseExpression,
  parseExpressions,
  takeComma,
} from "./parse-expression.ts";
import type { TokenReader } from "./token-reader.ts";
import { numberRange, type Token } from "./tokens.ts";

/** An expression without operators: a value, a name, a call, or something in brackets. */
export function parseAtom(reader: TokenReader): Expression {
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
  if (value > Number.MAX_SAFE_INTEGER) reader.report(span, "this number is too large", numberRange);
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

function parseBinding(reader: TokenReader): Binding {
  const variable = reader.expectName("quantifier");
  if (!reader.takeIf("in")) return { variable };
  const { from, to } = parseDomain(reader);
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
  } while (takeComma(reader));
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
    if (!takeComma(reader)) break;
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

/** Parses blocks and statements, and recovers from errors at statement boundaries. */

import type { Expression, InvariantDeclaration, Statement } from "../syntax/ast.ts";
import { compoundAssignments } from "../syntax/foreign-signs.ts";
import { isIncrement, parseExpression, parseRangeOrExpression } from "./parse-expression.ts";
import { parseType } from "./parse-type.ts";
import { ParseAborted, type TokenReader } from "./token-reader.ts";

/** `{ … }`. A statement that cannot be read is reported and passed over.  @throws Unreadable where the `}` is missing */
export function parseBlock(reader: TokenReader): Statement[] {
  reader.expect("{", "block");
  const statements: Statement[] = [];
  while (!reader.takeIf("}")) {
    if (reader.isOver) reader.fail("block", "a statement", "`}`");
    try {
      statements.push(parseStatement(reader));
    } catch (error) {
      if (!(error instanceof ParseAborted) || reader.isOver) throw error;
      skipStatement(reader);
    }
  }
  return statements;
}

/** Goes on behind the next `;` or block, or to the end of the block around. */
function skipStatement(reader: TokenReader): void {
  let depth = 0;
  while (!reader.isOver && !(depth === 0 && reader.is("}"))) {
    const { kind } = reader.take();
    if (kind === "{") depth++;
    if (kind === "}") depth--;
    if (depth === 0 && (kind === ";" || (kind === "}" && !reader.is("else", ";")))) return;
  }
}

function parseStatement(reader: TokenReader): Statement {
  const { span, kind } = reader.next;
  // These words are keywords only at the start of their statements, so that they can still name a method, a procedure or a variable.
  if (reader.isWord("abort", "effect") && reader.at(1).kind === ";") {
    const word = reader.take().text as "abort" | "effect";
    reader.take();
    return { kind: word, span: reader.since(span) };
  }
  if (isAtKeyword(reader, "invariant")) return parseInvariant(reader);
  if (isAtKeyword(reader, "assert")) {
    reader.take();
    const condition = parseExpression(reader);
    takeSemicolon(reader);
    return { kind: "assert", condition, span: reader.since(span) };
  }
  switch (kind) {
    case "{":
      return { kind: "block", body: parseBlock(reader), span: reader.since(span) };
    case "if":
      return parseIf(reader);
    case "while": {
      reader.take();
      const condition = parseCondition(reader);
      return { kind, condition, body: parseBody(reader), span: reader.since(span) };
    }
    case "for":
      return parseFor(reader);
    case "break":
    case "continue":
      reader.take();
      takeSemicolon(reader);
      return { kind, span: reader.since(span) };
    case "return": {
      reader.take();
      const value = reader.is(";", "}") || reader.isOver ? undefined : parseExpression(reader);
      takeSemicolon(reader);
      return { kind, ...(value && { value }), span: reader.since(span) };
    }
    default:
      return takeDeclaring(reader) ? parseDeclared(reader) : parseSimple(reader);
  }
}

/** Whether `word` comes next, and is neither a variable that is assigned to nor a procedure that is called. */
function isAtKeyword(reader: TokenReader, word: string): boolean {
  const { kind } = reader.at(1);
  if (!reader.isWord(word) || [":=", "=", ".", "["].includes(kind)) return false;
  return kind !== "(" || !reader.procedures.has(word);
}

/** `invariant name: predicate;`, with or without the name. */
export function parseInvariant(reader: TokenReader): InvariantDeclaration {
  const { span } = reader.take();
  const name = reader.at(1).kind === ":" ? reader.expectName("simple") : undefined;
  if (name !== undefined) reader.take();
  const predicate = parseExpression(reader);
  takeSemicolon(reader);
  return { kind: "invariant", ...(name && { name }), predicate, span: reader.since(span) };
}

/** A statement ends with `;`. Where that is missing at the end of a line, the next line is read all the same. */
function takeSemicolon(reader: TokenReader): void {
  if (reader.takeIf(";")) return;
  const { next, last } = reader;
  reader.complain("simple", "`;`");
  if (next.span.line === last.span.line && next.kind !== "}") throw new ParseAborted();
}

/** Takes a word that declares a local elsewhere, and reports it. */
function takeDeclaring(reader: TokenReader): boolean {
  const word = reader.next;
  const name = reader.at(1);
  const sign = reader.at(2);
  if (!DECLARING.has(word.text) || name.kind !== "name" || !beginsValue.has(sign.kind)) return false;
  reader.take();
  const hint = `locals need no declaration: write \`${name.text} := …;\``;
  reader.report(word.span, `there is no \`${word.text}\` here`, hint);
  return true;
}

const DECLARING: ReadonlySet<string> = new Set([
  ...["let", "var", "const", "int", "val", "auto", "mut", "bool", "string", "pure", "def", "nondet"],
]);
const beginsValue: ReadonlySet<string> = new Set([":=", "=", ":", ";"]);

/** `x := e;` or a call. */
function parseSimple(reader: TokenReader): Statement {
  const { span } = reader.next;
  const expression = parseExpression(reader);
  const value = parseValue(reader, expression);
  takeSemicolon(reader);
  if (value === undefined) return { kind: "evaluate", expression, span: reader.since(span) };
  return { kind: "assign", target: expression, value, span: reader.since(span) };
}

/** Parses the rest of a `let`, which has been reported already: `x = e;`, `x : T = e;` or `x;`. */
function parseDeclared(reader: TokenReader): Statement {
  const { text, span } = reader.take();
  const target: Expression = { kind: "name", name: text, isOwn: false, span };
  if (reader.takeIf(":")) parseType(reader);
  const value = reader.takeIf("=", ":=") ? parseExpression(reader) : target;
  takeSemicolon(reader);
  return { kind: "assign", target, value, span: reader.since(span) };
}

/** The right side of an assignment to `target`, if this is one; `x += 1` and `x++` are reported. */
function parseValue(reader: TokenReader, target: Expression): Expression | undefined {
  if (reader.takeIf(":=")) return parseExpression(reader);
  const name = target.kind === "name" ? target.name : "x";
  const { text, span } = reader.next;
  const [operator] = text;
  if (reader.takeIf(...compoundAssignments)) {
    reader.report(span, `there is no \`${text}\``, `write \`${name} := ${name} ${operator} …;\``);
    return parseExpression(reader);
  }
  if (!isIncrement(reader)) return undefined;
  reader.take();
  reader.take();
  reader.report(
    reader.since(span),
    `there is no \`${text}${text}\``,
    `write \`${name} := ${name} ${text} 1;\``,
  );
  return target;
}

function parseIf(reader: TokenReader): Statement {
  const { span } = reader.take();
  const branches = [{ condition: parseCondition(reader), body: parseBody(reader) }];
  while (takeElseIf(reader)) branches.push({ condition: parseCondition(reader), body: parseBody(reader) });
  const otherwise = reader.takeIf("else") ? parseBody(reader) : undefined;
  return { kind: "if", branches, ...(otherwise && { otherwise }), span: reader.since(span) };
}

function takeElseIf(reader: TokenReader): boolean {
  if (reader.is("else") && reader.at(1).kind === "if") {
    reader.take();
    reader.take();
    return true;
  }
  if (!reader.isWord("elif", "elsif", "elseif") || !opensBody(reader)) return false;
  const { text, span } = reader.take();
  reader.report(span, `there is no \`${text}\``, "write `else if (…) { … }`");
  return true;
}

/** Whether a body begins before the statement is over, which may be a call of something with such a name. */
function opensBody(reader: TokenReader): boolean {
  for (let i = 1; ; i++) {
    const { kind } = reader.at(i);
    if (kind === ":") return true;
    if (kind === "{") return reader.at(i - 1).kind !== "name";
    if (kind === ";" || kind === ":=" || kind === "}" || kind === "stop") return false;
  }
}

/** `(e)` */
function parseCondition(reader: TokenReader): Expression {
  const isOpen = reader.takeIf("(") !== undefined;
  if (!isOpen) reader.complain("condition", "`(`");
  const condition = parseExpression(reader);
  if (reader.is(":=")) {
    reader.complain("assigning", "`)`");
    reader.take();
    parseExpression(reader);
  }
  if (!isOpen) return condition;
  reader.expect(")", "parenthesis");
  if (!continues.has(reader.next.kind) && !reader.isWord("and", "or")) return condition;
  reader.complain("whole-condition", "`{`");
  while (!reader.isOver && !reader.is("{", "}", ";")) reader.take();
  return condition;
}

/** The signs that continue a condition after its parentheses. */
const continues: ReadonlySet<string> = new Set([
  ...["==", "!=", "<", "<=", ">", ">=", "&&", "||", "==>", "+", "-", "*", "/", "%", "."],
]);

/** Parses the block of a condition or a loop. A single statement is reported, and then parsed too. */
function parseBody(reader: TokenReader): Statement[] {
  if (reader.is("{")) return parseBlock(reader);
  reader.complain("block", "`{`");
  if (reader.is(":") || reader.isWord("then", "do")) reader.take();
  if (reader.isOver || reader.is("}")) throw new ParseAborted();
  return [parseStatement(reader)];
}

function parseFor(reader: TokenReader): Statement {
  const { span } = reader.take();
  if (reader.next.kind !== "name" || reader.at(1).kind !== "in") return parseForeignFor(reader);
  const variable = reader.expectName("for");
  reader.take();
  const { from, to } = parseRangeOrExpression(reader);
  const body = parseBody(reader);
  const all = reader.since(span);
  if (to === undefined) return { kind: "for-each", variable, list: from, body, span: all };
  return { kind: "for-range", variable, from, to, body, span: all };
}

/** A loop as other languages write it, for the errors in its body. */
function parseForeignFor(reader: TokenReader): Statement {
  const { span } = reader.last;
  reader.complain("for", reader.is("name") ? "`in`" : "a name");
  while (!reader.isOver && !reader.is("{", "}")) reader.take();
  return { kind: "block", body: parseBody(reader), span: reader.since(span) };
}

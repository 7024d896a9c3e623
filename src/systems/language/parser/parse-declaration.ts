/** Parses simple declarations and the heads and members of ADOs and DApps. */

import type {
  AdoDeclaration,
  ConstantDeclaration,
  DappDeclaration,
  Declaration,
  EnumDeclaration,
  IdentifierWithSpan,
  ImportDeclaration,
  Procedure,
  RecordDeclaration,
  VariableDeclaration,
} from "../syntax/ast.ts";
import { parseExpression, takeSeparatingComma } from "./parse-expression.ts";
import { parseObjectParameters } from "./parse-objects.ts";
import { parseBlock } from "./parse-statement.ts";
import { parseTheorem } from "./parse-theorem.ts";
import { parseType } from "./parse-type.ts";
import { ParseAborted, type TokenReader } from "./token-reader.ts";

/** A declaration without members, whose first word is `kind`.  @throws Unreadable */
export function parseDeclaration(reader: TokenReader, kind: string): Declaration {
  switch (kind) {
    case "import":
      return parseImport(reader);
    case "enum":
      return parseEnumeration(reader);
    case "record":
      return parseRecordType(reader);
    case "const":
      return parseConstant(reader);
    default:
      return parseTheorem(reader);
  }
}

function parseImport(reader: TokenReader): ImportDeclaration {
  const { span } = reader.take();
  const path = reader.expect("string", "import");
  const text = path.text.slice(1, -1);
  if (!/^[^/\\"][^\\"]*\.ado$/.test(text)) {
    const hint = 'write `import "counter.ado";` or `import "../locks/lock.ado";`';
    reader.report(path.span, "an import names a file in .ado by its path from the folder of this one", hint);
    throw new ParseAborted();
  }
  reader.expect(";", "import");
  return { kind: "import", name: { text, span: path.span }, span: reader.since(span) };
}

function parseEnumeration(reader: TokenReader): EnumDeclaration {
  const { span } = reader.take();
  const name = reader.expectName("enumeration");
  reader.expect("{", "enumeration");
  const members = parseNames(reader, "enumeration");
  reader.expect("}", "enumeration", "`,`");
  return { kind: "enumeration", name, members, span: reader.since(span) };
}

function parseNames(reader: TokenReader, rule: string): IdentifierWithSpan[] {
  const names = [reader.expectName(rule)];
  while (takeSeparatingComma(reader)) names.push(reader.expectName(rule));
  return names;
}

function parseRecordType(reader: TokenReader): RecordDeclaration {
  const { span } = reader.take();
  const name = reader.expectName("recordType");
  reader.expect("{", "recordType");
  const fields = [];
  do {
    const field = reader.expectName("recordField", ...(fields.length > 0 ? ["`}`"] : []));
    reader.expect(":", "recordField");
    fields.push({ name: field, type: parseType(reader) });
    reader.expect(";", "recordField");
  } while (!reader.takeIf("}"));
  return { kind: "record-type", name, fields, span: reader.since(span) };
}

function parseConstant(reader: TokenReader): ConstantDeclaration {
  const { span } = reader.take();
  const name = reader.expectName("constant");
  reader.expectSign("=", ":=", "a constant is given with `=`: `const N = 2;`", "constant");
  const value = parseExpression(reader);
  reader.expect(";", "constant");
  return { kind: "constant", name, value, span: reader.since(span) };
}

/** Parses an ADO up to its members. */
export function parseAdoHead(reader: TokenReader): Pick<AdoDeclaration, "name" | "parameters"> {
  reader.take();
  const name = reader.expectName("ado");
  const parameters = reader.takeIf("[") ? parseNames(reader, "ado") : [];
  if (parameters.length > 0) reader.expect("]", "ado", "`,`");
  reader.expect("{", "ado");
  return { name, parameters };
}

/** Parses a DApp up to its members. */
export function parseDappHead(reader: TokenReader): Pick<DappDeclaration, "name" | "objects"> {
  reader.take();
  const name = reader.expectName("dapp");
  reader.expect("(", "dapp");
  const objects = parseObjectParameters(reader);
  reader.expect(")", "dapp", ...(objects.length > 0 ? ["`,`"] : []));
  reader.expect("{", "dapp");
  return { name, objects };
}

/** `x : type := value;` behind `shared` or `var`. */
export function parseVariable(reader: TokenReader): VariableDeclaration {
  const name = reader.expectName("variable");
  const type = reader.takeIf(":") ? parseType(reader) : undefined;
  reader.expectSign(":=", "=", "an initial value is written `:=`", "variable");
  const initial = parseExpression(reader);
  reader.expect(";", "variable");
  return { name, ...(type && { type }), initial, span: reader.since(name.span) };
}

/** `m(a, b) { … }` behind `method` or `proc`. */
export function parseProcedure(reader: TokenReader): Procedure {
  const name = reader.expectName("procedure");
  reader.expect("(", "procedure");
  const parameters: Procedure["parameters"][number][] = [];
  while (!reader.is(")")) {
    const isFresh = reader.isWord("fresh") && reader.at(1).kind === "name";
    if (isFresh) reader.take();
    const parameter = reader.expectName("parameter", ...(parameters.length > 0 ? [] : ["`)`"]));
    const type = reader.takeIf(":") ? parseType(reader) : undefined;
    parameters.push({ name: parameter, ...(type && { type }), ...(isFresh && { isFresh }) });
    if (!takeSeparatingComma(reader)) break;
  }
  reader.expect(")", "procedure", "`,`");
  return { name, parameters, body: parseBlock(reader), span: reader.since(name.span) };
}

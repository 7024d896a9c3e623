/** Parses type expressions. */

import type { TypeExpression } from "../syntax/ast.ts";
import { joinSpans, type TokenReader } from "./token-reader.ts";

/** `T * T * …` */
export function parseType(reader: TokenReader): TypeExpression {
  const first = reader.next.span;
  const elements = [parseTerm(reader)];
  while (reader.takeIf("*")) elements.push(parseTerm(reader));
  return elements.length === 1 ? elements[0]! : { kind: "product", elements, span: reader.since(first) };
}

/** Types with commas between them, up to `]`. */
function parseTypes(reader: TokenReader): TypeExpression[] {
  const types = [parseType(reader)];
  while (reader.takeIf(",")) types.push(parseType(reader));
  reader.expect("]", "type", "`,`");
  return types;
}

function parseTerm(reader: TokenReader): TypeExpression {
  const options = [];
  while (reader.is("option")) options.push(reader.take().span);
  return options.reduceRight<TypeExpression>(
    (of, option) => ({ kind: "option", of, span: joinSpans(option, of.span) }),
    parseAtom(reader),
  );
}

function parseAtom(reader: TokenReader): TypeExpression {
  const { text, span } = reader.next;
  if (reader.takeIf("name")) {
    const parameters = reader.takeIf("[") ? parseTypes(reader) : [];
    return { kind: "named", name: { text, span }, parameters, span: reader.since(span) };
  }
  if (reader.takeIf("[")) {
    const of = parseType(reader);
    reader.expect("]", "type");
    return { kind: "map", of, span: reader.since(span) };
  }
  if (reader.takeIf("(")) {
    const inner = parseType(reader);
    reader.expect(")", "type");
    return inner;
  }
  return reader.fail("type", "a type");
}

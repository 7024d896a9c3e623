/** Parses the object parameters of a DApp, with their families and initial values. */

import type { FieldInitializer, ObjectParameter } from "../syntax/ast.ts";
import { isSameSyntaxTree } from "../syntax/print.ts";
import { parseExpression, takeSeparatingComma } from "./parse-expression.ts";
import { parseType } from "./parse-type.ts";
import { joinSpans, type TokenReader } from "./token-reader.ts";

type ObjectName = ObjectParameter & { kind: "object" };

/** The objects in the head of a DApp; `rm_1: RM, ..., rm_n: RM` is one family. */
export function parseObjectParameters(reader: TokenReader): ObjectParameter[] {
  const objects: ObjectParameter[] = [];
  while (!reader.is(")")) {
    const dots = reader.takeIf("...");
    if (dots === undefined) objects.push(parseObject(reader));
    else {
      const first = objects.pop();
      const last = takeSeparatingComma(reader) && reader.is("name") ? parseObject(reader) : undefined;
      const family = first?.kind === "object" && last !== undefined ? familyOf(first, last) : undefined;
      if (family !== undefined) objects.push(family);
      else {
        const hasValues = (first?.initial ?? last?.initial) !== undefined;
        const hint = hasValues
          ? "all objects of a family begin alike: `rm_1: RM(x := 1), ..., rm_n: RM(x := 1)`"
          : "write `rm_1: RM, ..., rm_n: RM`, with one stem, one type, and a number or a constant at the end";
        reader.report(dots.span, "`...` stands between the first object of a family and the last", hint);
      }
    }
    if (!takeSeparatingComma(reader)) break;
  }
  return objects;
}

function parseObject(reader: TokenReader): ObjectName {
  const name = reader.expectName("objectParameter", "`...`");
  reader.expect(":", "objectParameter");
  const type = parseType(reader);
  const initial = reader.takeIf("(") ? parseInitialValues(reader) : undefined;
  return { kind: "object", name, type, ...(initial && { initial }), span: reader.since(name.span) };
}

/** `balance := 5, open := true)` */
function parseInitialValues(reader: TokenReader): FieldInitializer[] {
  const values: FieldInitializer[] = [];
  do {
    const name = reader.expectName("initialValue");
    reader.expectSign(":=", "=", "an initial value is written `:=`", "initialValue");
    values.push({ name, value: parseExpression(reader), span: reader.since(name.span) });
  } while (takeSeparatingComma(reader));
  reader.expect(")", "initialValue", "`,`");
  return values;
}

function familyOf(first: ObjectName, last: ObjectName): ObjectParameter | undefined {
  const stem = /^(.+)_1$/.exec(first.name.text)?.[1];
  const count = stem === undefined ? undefined : last.name.text.slice(stem.length + 1);
  if (stem === undefined || count === undefined || last.name.text !== `${stem}_${count}`) return undefined;
  if (!/^([1-9][0-9]*|[A-Za-z][A-Za-z0-9]*)$/.test(count) || !isSameSyntaxTree(first.type, last.type))
    return undefined;
  if (!isSameSyntaxTree(first.initial, last.initial)) return undefined;
  return {
    kind: "family",
    stem: { text: stem, span: first.name.span },
    count: { text: count, span: last.name.span },
    type: first.type,
    ...(first.initial && { initial: first.initial }),
    span: joinSpans(first.span, last.span),
  };
}

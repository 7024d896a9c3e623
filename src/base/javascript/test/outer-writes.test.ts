import { expect, test } from "vitest";
import { findOuterVariableWrite } from "../outer-writes.ts";
import { parseFunction } from "../parse.ts";

function outerWriteOf(body: string): string | undefined {
  const { syntax, source } = parseFunction(`(s) => { ${body} }`)!;
  const write = findOuterVariableWrite(syntax);
  return write && source.slice(write.start, write.end);
}

test.for([
  ["if (false) sizes ??= [];", "sizes ??= []"],
  ["table.rows[0].count++;", "table.rows[0].count++"],
  ["{ let calls; } calls++;", "calls++"],
  ["[1].map((calls) => calls); calls = 1;", "calls = 1"],
  ["[s.a, table.b] = [1, 2];", "[s.a, table.b] = [1, 2]"],
  ["for (last of s.log);", "for (last of s.log);"],
] as const)("%s writes outside its function", ([body, write]) => {
  expect(outerWriteOf(body)).toBe(write);
});

test.for([
  "s.log[outer] = outer;",
  "let sum = 0; s.log.forEach((item) => { sum += item; });",
  "count = 1; { var count; }",
  "try {} catch (error) { error.isSeen = true; }",
  "class Own {} Own.count = 1;",
])("%s writes only to what the function declares", (body) => {
  expect(outerWriteOf(body)).toBeUndefined();
});

import { expect, test } from "vitest";
import { parseJavaScript } from "../parse.ts";
import {
  allSyntaxNodesIn,
  assignedPatternOf,
  assignmentTargetsIn,
  namesBoundByPattern,
} from "../syntax-tree.ts";

test("a walk of a syntax tree goes level by level, and each level in the order of the text", () => {
  const names = allSyntaxNodesIn(parseJavaScript("do [c]; while (a + b)")).flatMap((node) =>
    namesBoundByPattern(node),
  );
  expect(names).toEqual(["a", "b", "c"]);
});

test.for([
  ["[a, , [b], ...c] = d", "a b c", "a b c"],
  ["({ a, key: b = c, [d]: e.f, ...g } = h)", "a b e.f g", "a b g"],
  ["(a)++", "a", "a"],
  ["for (a[0] of b);", "a[0]", ""],
  ["for (const a of b);", "", ""],
] as const)("%s assigns [%s], of which [%s] are variables", ([code, targets, names]) => {
  const patterns = allSyntaxNodesIn(parseJavaScript(code, { preserveParens: true })).map(assignedPatternOf);
  const texts = patterns.flatMap(assignmentTargetsIn).map(({ start, end }) => code.slice(start, end));
  expect([texts.join(" "), patterns.flatMap(namesBoundByPattern).join(" ")]).toEqual([targets, names]);
});

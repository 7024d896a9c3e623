import { expect, test } from "vitest";
import { changedConditions } from "../sweeps/conditions.ts";

test.for([
  [
    "ts",
    "if (a.has(b) && c) return;",
    ["if ((true || a.has(b)) && c) return;", "if (!(a.has(b) && c)) return;"],
  ],
  ["ts", "else if (a < f(b)) g(a);", ["else if (false && (a < f(b))) g(a);", "else if (a <= f(b)) g(a);"]],
  ["go", "} else if a >= b {", ["} else if false && (a >= b) {", "} else if a > b {"]],
  ["go", "if a, ok := b[c]; ok {", []],
  ["go", 'if a > b {\n\tpanic("never")', []],
] as const)(
  "a condition in %s, as in %j, is mutated by dropping and negating it, unless it is exempt",
  ([language, source, texts]) => {
    expect(changedConditions(source, language).map(({ text }) => text)).toEqual(texts);
  },
);

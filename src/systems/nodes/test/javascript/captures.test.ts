import { expect, test } from "vitest";
import { parseJavaScript } from "../../../../base/javascript/parse.ts";
import { analyzeCapturedVariables } from "../../hosts/javascript/graph/captures.ts";

/** The variables that the functions and classes in `body` capture. Those that are assigned end with "=". */
function captured(body: string): string {
  const program = parseJavaScript(`let top; function outer(a, b) { ${body} }`);
  const variables = [...analyzeCapturedVariables(program).byClosure.values()].flatMap((all) => [...all]);
  return [...new Set(variables.map(({ name, isAssigned }) => name + (isAssigned ? "=" : "")))]
    .sort()
    .join(" ");
}

test.for([
  ["() => top + Math.PI + a", "a"],
  ["() => [x.a, { a: 1 }, x[b]]", "b"],
  ["() => ({ a, [b]: 1 })", "a b"],
  ["() => { a: for (;;) break a; }", ""],
  ["({ a }, ...[b]) => a + b", ""],
  ["(x = a) => x", "a"],
  ["(x = a) => { var a; }", "a"],
  ["() => { { var a; let b; } return a + b; }", "b"],
  ["() => { try {} catch (a) { a; } for (const b of []) b; }", ""],
  ["if (x) { function f() {} } () => f()", "f"],
  ["() => { { function a() {} } return a; }", "a"],
  ["() => { switch (a) { default: let a; } }", "a"],
  ["() => new.target", "new.target"],
  ["() => late; let late", "late"],
  ["() => { [a] = []; }; () => b; b++", "a= b="],
  ["() => () => this.x + arguments[0]", "arguments this"],
  ["(function a() { return this + a; })", ""],
  ["(class { x = this.y + a; static { this.z = b; } })", "a b"],
])("the code %s captures the variables [%s]", ([body, names]) => {
  expect(captured(body!)).toBe(names);
});

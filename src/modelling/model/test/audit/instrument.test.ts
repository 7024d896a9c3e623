import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { parse } from "acorn";
import { expect, test } from "vitest";
import { pendingModelCodeReports } from "../../../schema/drafts/alarm.ts";
import { instrumentModule } from "../../audit/instrument.ts";
import { createFileAuditSensors, originalFunctionText, resetAuditSensors } from "../../audit/sensors.ts";

/** The value of an expression with sensors. */
function probed<T>(expression: string): T {
  const { code } = instrumentModule({ code: `const value = ${expression};`, mappings: "" });
  const body = code.replace(/import .*? from ".*?";/, "");
  return new Function("$probesOfFile", `${body} return value;`)(createFileAuditSensors);
}

/** Whether a call asks for an audit. */
function asks(call: () => unknown): boolean {
  pendingModelCodeReports.wantsAudit = false;
  call();
  return pendingModelCodeReports.wantsAudit;
}

test("An instrumented module imports the function that makes its sensors", () => {
  const { code } = instrumentModule({ code: "", mappings: "" });
  expect(code).toContain(`import { ${createFileAuditSensors.name} as `);
});

test.each([
  "(x) => { if (x > 1) x++; return x; }",
  "(x) => { if (x < 2) return false; return x; }",
  "(x) => { if (x < 2) return 0; else if (x > 5) return 1; else return x; }",
  "(x) => (x > 1 ? -x : 0)",
  "(x) => x > 1 && -x",
  "(x) => [0, 1][x] ?? -x",
  "(x) => [null, null, [x]][x]?.length",
  "(x) => { let y = x < 2; y ||= -x; return y; }",
  "(x) => { for (let i = 1; i < x; i++) x--; return x; }",
  "(x) => { switch (x) { case 2: x++; } return x; }",
  "(x) => { try { 'ab'[x].length; } catch { x++; } return x; }",
])("Instrumented code requests an audit only the first time that a branch runs: %s", (source) => {
  const code = probed<(x: number) => unknown>(source);
  const plain = new Function(`return ${source}`)();
  expect([0, 1, 2, 2].map((x) => asks(() => expect(code(x)).toBe(plain(x))))).toEqual([
    true,
    false,
    true,
    false,
  ]);
  resetAuditSensors();
  expect(asks(() => code(2))).toBe(true);
  expect(originalFunctionText(code)).toBe(source);
});

test("Instrumented code keeps the meaning of optional chains, `this` and directives", () => {
  const source = `function (a) { "use strict"; return [this, a?.b.includes(a), a?.b === a?.c, [a].includes(a), Object.is(a, a)]; }`;
  expect(probed<(a?: object) => unknown>(source)()).toEqual([undefined, undefined, true, true, true]);
});

test.each([
  ["(a) => a.values().filter((x) => x > 1)", true],
  ["(a) => [...a].every(({ length }) => length)", true],
  ["(a) => [...a.values().filter((x) => x > 1)].find((x) => x > 2)", true],
  ["(a) => a.values().filter((x, i) => i > 0)", false],
  ["(a) => a.values().some((x, i = 0) => i > 0)", false],
  ["(a) => a.values().some((...given) => given[1])", false],
  ["(a) => a.values().some(function (x) { return arguments[1]; })", false],
  ["(a) => [0, ...a].find((x) => x < 2)", false],
  ["(a) => a.none?.values().filter((x) => x > 1)", false],
])(
  "A query of an array gets sensors only if its test sees one element, and keeps its result: %s",
  (source, has) => {
    const code = probed<(a: object) => unknown>(source);
    const elements = Object.assign(new Set([1, 2, 3]), { values: () => [1, 2, 3] });
    expect(String(code).includes("$probeQuery")).toBe(has);
    expect(code(elements)).toEqual(new Function(`return ${source}`)()(elements));
    expect(originalFunctionText(code)).toBe(source);
  },
);

test("The error for spreading what is not iterable names no sensor", () => {
  expect(() => probed<(a: unknown) => unknown>("(a) => [...a].some((x) => x)")(3)).toThrow(
    "3 is not iterable",
  );
});

test("A large library still works when it is instrumented", () => {
  const library = readFileSync(createRequire(import.meta.url).resolve("lodash"), "utf8");
  const source = `(module) => { const exports = module.exports; ${library} }`;
  expect(() =>
    parse(instrumentModule({ code: `${source};`, mappings: "" }).code, {
      ecmaVersion: "latest",
      sourceType: "module",
    }),
  ).not.toThrow();
  const module = { exports: {} as typeof import("lodash") };
  probed<(into: object) => void>(source)(module);
  const { isEqual, sortBy, cloneDeep, uniqWith } = module.exports;
  expect(uniqWith(sortBy(cloneDeep([{ x: 2 }, { x: 1 }, { x: 2 }]), "x"), isEqual)).toEqual([
    { x: 1 },
    { x: 2 },
  ]);
});

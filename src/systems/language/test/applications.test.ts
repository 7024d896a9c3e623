import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compileTheorem } from "../compile/compile-theorem.ts";
import { parseProgram } from "../parser/parse.ts";
import { parseAndCheckProgram } from "../read-program.ts";
import { formatError } from "../syntax/errors.ts";
import { isSameSyntaxTree, printProgram } from "../syntax/print.ts";

const folder = new URL("../../../../../models/applications/", import.meta.url);
const files = ["", "mutants/"].flatMap((inner) =>
  readdirSync(new URL(inner || ".", folder))
    .filter((name) => name.endsWith(".ado"))
    .map((name) => inner + name),
);
const sourceOf = (name: string) => readFileSync(new URL(name, folder), "utf8");

describe("the application", () => {
  it.each(files)("%s is free of errors, and its theorems compile", (name) => {
    const checked = parseAndCheckProgram(sourceOf(name), name);
    expect(checked.errors.map(formatError)).toEqual([]);
    if (!("typed" in checked)) return;
    const { theorems } = checked.typed.names;
    expect(theorems.size).toBeGreaterThan(0);
    for (const theorem of theorems.values()) {
      const compiled = compileTheorem(checked.typed, theorem);
      expect(compiled.workloads).toHaveLength(compiled.bounds.clients);
      for (const call of compiled.workloads.flat(2)) {
        expect(compiled.application.procedures.has(call.procedure)).toBe(true);
      }
    }
  });

  it.each(files)("%s is the same program after it is printed and parsed again", (name) => {
    const { program } = parseProgram(sourceOf(name), name);
    const again = parseProgram(printProgram(program), name);
    expect(again.errors).toEqual([]);
    expect(isSameSyntaxTree(again.program.declarations, program.declarations)).toBe(true);
  });

  it.each(files)("%s begins with a comment that says what it shows", (name) => {
    expect(sourceOf(name)).toMatch(name.startsWith("mutants/") ? /^\/\/ Mutant: / : /^\/\/ /);
  });
});

describe("the mutant", () => {
  it.each(files.filter((name) => name.startsWith("mutants/")))(
    "%s declares all its theorems as expected to be violated",
    (name) => {
      const checked = parseAndCheckProgram(sourceOf(name), name);
      if (!("typed" in checked)) throw new Error(checked.errors.map(formatError).join("\n"));
      const expected = [...checked.typed.names.theorems.values()].map((theorem) => theorem.expected);
      expect(new Set(expected)).toEqual(new Set(["violated"]));
    },
  );
});

it("the first program of the language reference is free of errors", () => {
  const page = readFileSync(new URL("../../../../../docs/reference/language.md", import.meta.url), "utf8");
  const program = /```\n([\s\S]*?)```/.exec(page)![1]!;
  const { errors } = parseAndCheckProgram(program, "language.md");
  expect(program).toContain("theorem counts");
  expect(errors.map(formatError)).toEqual([]);
});

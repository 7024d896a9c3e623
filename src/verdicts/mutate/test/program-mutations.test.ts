import { expect, test } from "vitest";
import { parseWithImports } from "../../../systems/language/parser/join-imports.ts";
import { printProgram } from "../../../systems/language/syntax/print.ts";
import { describeMutation, mutatedText } from "../mutation.ts";
import { programMutations, withUnmutatedSpecifications } from "../program-mutations.ts";

const CELL = "ADO Cell { shared x : int := 0;\n  method write(v) { this.x := v; } }";

const parsed = (text: string) => parseWithImports(text, "app.ado", () => CELL).program;

function mutationsOf(text: string) {
  const program = parsed(text);
  return programMutations(
    program,
    program.declarations.filter((one) => one.kind === "theorem"),
  );
}

const programWith = (body: string): string =>
  `import "cell.ado";\nDApp App(c: Cell) { proc write(v) {\n${body}\n} }\ntheorem t: always App c.x < 5 given clients = 1, each write(3);`;

test.each([
  ["c.write(v)!;", [""]],
  [
    "if (v > 1) { return; }",
    [
      "if (false) { return; }",
      "if (v >= 1) { return; }",
      "if (v <= 1) { return; }",
      "if (v > 0) { return; }",
      "if (v > 2) { return; }",
    ],
  ],
  [
    "if (c.push() == FAIL) { return; }",
    ["if (c.push() == FAIL && false) { return; }", "if (c.push() != FAIL) { return; }"],
  ],
  ["if ((v + v) /* != */ != v) {}", ["if (true) {}", "if ((v + v) /* != */ == v) {}"]],
  ["if (a) { abort; }", ["if (false) { abort; }"]],
  ["return votes >= Q;", ["return votes > Q;", "return votes < Q;", "return votes >= Q - 1;"]],
  ["if (a) {} else {}", ["if (true) {} else {}", "if (false) {} else {}"]],
  ["return a && b;", ["return true && b;", "return a && true;"]],
])("the program line `%s` gets the expected mutations", (line, mistakes) => {
  const own = mutationsOf(programWith(line))
    .map(describeMutation)
    .filter(({ file }) => file === "app.ado");
  expect(own.map(({ after }) => after)).toEqual(mistakes);
  for (const shown of own) expect(shown).toMatchObject({ line: 3, before: line });
});

test("an imported object is mutated in its own file, with a note on whether a theorem calls it", () => {
  const [called] = mutationsOf(programWith("c.write(v)!;"));
  const imported = mutationsOf(programWith("c.write(v)!;")).at(-1)!;
  expect([called!.theorems, imported.theorems]).toEqual([["t"], ["t"]]);
  expect(describeMutation(imported)).toMatchObject({ file: "cell.ado", line: 2, column: 21 });
  expect(mutatedText(imported)).toBe(CELL.replace("this.x := v;", "{}"));
  expect(mutationsOf(programWith(""))).toMatchObject([{ theorems: [] }]);
});

test("an ADO that is only a specification is not mutated", () => {
  const text = `${CELL} DApp App() { proc write(v) {} } theorem t: App implements Cell given clients = 1, each write(1);`;
  expect(mutationsOf(text)).toEqual([]);
});

test("an ADO that is both an object and the specification is mutated only as the object", () => {
  const text = `${CELL} DApp App(c: Cell) { proc write(v) {} } theorem t: App implements Cell given clients = 1, each write(1);`;
  const mutant = withUnmutatedSpecifications(parsed(text), parsed(mutatedText(mutationsOf(text)[0]!)));
  expect(printProgram(mutant)).toMatch(
    /^ADO Cell as specified \{[^}]*this.x := v;[\s\S]*ADO Cell \{[^}]*\{\}[\s\S]*implements Cell as specified/,
  );
});

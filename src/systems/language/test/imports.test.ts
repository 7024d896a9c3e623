import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { theoremsOf } from "../load.ts";
import { parseAndCheckProgram } from "../read-program.ts";
import { formatError } from "../syntax/errors.ts";
import { loadTheorem, type TheoremLoadArguments } from "../theorem/load-theorem.ts";

const files: { readonly [path: string]: string } = {
  "lib/counter.ado": `import "step.ado";
ADO Counter {
  shared count : int := 0;
  method add(n) { this.count := this.count + STEP / n; return this.count; }
}
theorem own: always Counter count == 7 given clients = 1, each add(1), times = 1;
`,
  "lib/step.ado": "const STEP = 2;",
  "lib/typed.ado": "ADO Typed {\n  shared n : int := true;\n}",
  "lib/cut.ado": "ADO Cut {\n  shared n int := 1;\n}",
  "lib/round.ado": 'import "../lib/turn.ado";',
  "lib/turn.ado": 'import "round.ado";',
  "lib/self.ado": 'import "../main.ado";',
};

const read = (path: string): string => {
  const text = files[path];
  if (text === undefined) throw new Error(`${path}: there is no such file`);
  return text;
};

/** The theorem of a program that counts with the counter of another file. */
function counting(claim: string, call = "add(1)") {
  const source = `import "lib/counter.ado";
import "lib/step.ado";
DApp Counting(c: Counter) { proc add(n) { return c.add(n)?; } }
theorem t: ${claim} given clients = 1, each ${call}, times = 1;`;
  const found = theoremsOf("main.ado", source, undefined, undefined, read);
  if ("errors" in found) throw new Error(found.errors.map(formatError).join("\n"));
  expect(found.entries.map(({ name }) => name)).toEqual(["t"]);
  return found.entries[0]!;
}

describe("a program that imports files", () => {
  test("gets each imported declaration once and no imported theorem, also in a worker thread", async () => {
    const { model, reference } = counting("never Counting c.count == 2");
    const again = await loadTheorem(structuredClone(reference.argument) as TheoremLoadArguments);
    expect([model, again].map((one) => explore(instantiate(one)).ending)).toEqual(["violation", "violation"]);
    expect(explore(instantiate(counting("never Counting c.count == 3").model)).ending).toBe("complete");
  });

  test("names the file in which a step went wrong", () => {
    const { fault } = explore(instantiate(counting("always Counting c.count < 9", "add(0)").model));
    expect(fault!.message).toContain("lib/counter.ado:4:46: this is divided by 0");
    expect(fault!.message).toContain("4 |   method add(n) { this.count := this.count + STEP / n;");
  });

  test.each([
    ["is not there", 'import "nothing.ado";', "main.ado:1:8: nothing.ado: there is no such file"],
    [
      "has an error of types",
      'import "lib/typed.ado";',
      "lib/typed.ado:2:21: the first value is bool, not int",
    ],
    ["cannot be read whole", 'import "lib/cut.ado";', "lib/cut.ado:2:12: expected `:=` but found `int`"],
    [
      "comes back to itself",
      'import "lib/round.ado";',
      "lib/turn.ado:1:8: imports go in a circle: lib/round.ado → lib/turn.ado → lib/round.ado",
    ],
    [
      "comes back to the first one",
      'import "lib/self.ado";',
      "lib/self.ado:1:8: imports go in a circle: main.ado → lib/self.ado → main.ado",
    ],
    [
      "declares the same",
      'enum STEP { A }\nconst STEP = 3;\nimport "lib/step.ado";',
      "main.ado:2:7: `STEP` is declared twice",
    ],
    [
      "is none",
      'import "step.txt";',
      "main.ado:1:8: an import names a file in .ado by its path from the folder of this one",
    ],
    ["is named by no string", "import step;", "main.ado:1:1: expected `ADO`"],
  ])("gets one error, in the right file, if a file %s", (_, source, message) => {
    const { errors } = parseAndCheckProgram(source, "main.ado", read);
    expect(errors).toHaveLength(1);
    expect(formatError(errors[0]!)).toContain(message);
  });

  test("may still use `import` as an ordinary name", () => {
    const source =
      "ADO import { shared import : int := 0; method m(import) { import := 1; this.import := import; } }";
    expect(parseAndCheckProgram(source, "x.ado").errors).toEqual([]);
  });
});

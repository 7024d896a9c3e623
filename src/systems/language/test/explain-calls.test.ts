import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { overOf } from "../../../../models/catalog.ts";
import { check } from "../../../app/embed/check.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { documentsOf } from "../../../verdicts/trace/test/fixtures/documents.ts";
import { theoremsOf } from "../load.ts";
import { abortingProgram } from "./fixtures/programs.ts";

function modelOf(source: string): Model {
  const read = theoremsOf("program.ado", source, overOf);
  if ("errors" in read) throw new Error(JSON.stringify(read.errors));
  return read.entries[0]!.model;
}

const register = (set: string, over = ""): Model =>
  modelOf(`
ADO R { shared v : int := 0; method set(x) { this.v := x; } method get() { return this.v; } }
DApp A(r: R) {
  proc set(x) { ${set} }
  proc get() { return r.get()!; }
}
theorem t: A implements R ${over} given clients = 1, calls = 2, each set(2) | get();`);

const explanationOf = (model: Model) => documentsOf(model).get("linearizable")?.property.explanation;

describe("calls of a program that are not linearizable", () => {
  test.for(["", "over multi-paxos(nodes = 2, ballots = 2, entries = 2)"])(
    "get an explanation that says which call returned before which began %s",
    (over) => {
      expect(explanationOf(register("return r.set(0)!;", over))![0]).toBe(
        "c1's get returned 0; expected 2. It began after c1's set(2) had returned.",
      );
    },
  );

  test("are explained if one of them aborts after its effect", () => {
    expect(explanationOf(register("r.set(x)!; abort;"))![0]).toMatch(/^c1's get returned 2; expected 0\. /);
  });

  test("always have an explanation", async () => {
    const hasExplanation = fc.property(abortingProgram, (source) => {
      const { property } = documentsOf(modelOf(source)).get("linearizable") ?? {};
      if (property !== undefined) expect(property.explanation).toHaveLength(2);
    });
    await fc.assert(hasExplanation, { numRuns: 15 });
  });
});

test("using FAIL as a number is reported as an error of the program, with the line", async () => {
  const model = register("ok := r.get()?;\n  if (ok < 1) { return; } return r.set(x)!;");
  const { failure } = await check(model);
  expect(failure?.place).toBe("program.ado:5:7");
  expect(failure?.programError).toMatch(/^program\.ado:5:7: this is FAIL, not a number\n5 \| /);
});

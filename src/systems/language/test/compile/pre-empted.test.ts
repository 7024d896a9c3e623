import { describe, expect, it } from "vitest";
import { compileProcedures } from "../../compile/flow.ts";
import { areLateInvokesUnobservable, areLatePullsUnobservable } from "../../compile/pre-empted.ts";
import { typedProgram } from "../fixtures/typed-program.ts";

/** What a client with this procedure cannot tell. */
function hidden(body: string): { pulls: boolean; invocations: boolean } {
  const ado = "ADO X { shared v : int := 0; method set(n) { this.v := n; return n; } }";
  const dapp = `DApp A(x: X, y: X) { var n : int := 0; proc p() { ${body} } }`;
  const { procedures, objects } = compileProcedures(typedProgram(`${ado} ${dapp}`), "A");
  return {
    pulls: areLatePullsUnobservable(procedures.values(), objects.length),
    invocations: areLateInvokesUnobservable(procedures.values()),
  };
}

describe("a client cannot tell that it was pre-empted", () => {
  it.each([
    ["where a form does all", "x.set(1)?; y.set(2)+; x.set(3)!; return x.set(1)!!;"],
    ["where it gives up", "if (x.pull() == FAIL) { return; } x.set(1); if (x.push() == FAIL) { return; }"],
    [
      "where it tries again",
      "for i in 0..2 { if (x.pull() == FAIL) { continue; } x.set(1); v := x.push(); if (v != FAIL) { break; } } if (i == 2) { return; } return v;",
    ],
    ["where it pushes for ever", "if (x.pull() != FAIL) { x.set(1); while (x.push() == FAIL) {} }"],
  ])("%s", (_, body) => {
    expect(hidden(body)).toEqual({ pulls: true, invocations: true });
  });
});

describe("a client can tell that it was pre-empted", () => {
  it.each([
    ["by what it read", "s := x.pull(); if (s == FAIL) { return; } return s.v;", { invocations: true }],
    ["by what it counts", "if (x.pull() != FAIL) { this.n := 1; }", { invocations: true }],
    [
      "by whether it aborts or gives up",
      "if (x.pull() == FAIL) { return; } x.set(1); if (x.push() == FAIL) { abort; }",
      { invocations: true },
    ],
    ["by an answer", "if (x.pull() == FAIL) { return; } return x.set(1);", { invocations: false }],
    [
      "by what it did elsewhere",
      "if (x.pull() == FAIL) { return; } y.set(1)?; x.set(1); x.push();",
      { invocations: false },
    ],
    ["by a place from before", "x.pull(); x.set(1); x.push();", { invocations: true }],
  ])("%s", (_, body, others) => {
    expect(hidden(body)).toEqual({ pulls: false, ...others });
  });
});

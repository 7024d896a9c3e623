import { describe, expect, test, vi } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { plusConstant } from "../../logic/sums.ts";
import { Misreading } from "../../programs/comparison.ts";
import { SymbolicEvaluator } from "../../programs/formulas/expression.ts";
import { bundledTheorem, bySolverAlone, proofOf, theoremIn } from "../fixtures/programs.ts";
import { withQueries } from "../fixtures/solver.ts";

const prove = (source: string, how = proofOf) => withQueries((queries) => how(theoremIn(source), queries));

/** An object with a number `n` and the given method `m`, whose clients run `body`. */
const programWith = ({
  method = "",
  body = "o.m(x)!;",
  claim = "o.n >= 0",
  fields = "",
  given = "1",
  invariant = "",
}): string => `
  enum Colour { RED, GREEN }
  record Chain { next : option Chain; } record Pair { a : int; b : option Colour; }
  ADO O { shared n := 0; ${fields} method m(x) { ${method} } }
  DApp A(o: O) { ${invariant} proc go(x) { ${body} } }
  theorem t: always A ${claim} given clients = 2, each go(${given});`;

test.for([
  ["lock.ado", "mutex"],
  ["kv-lock.ado", "KV_correct"],
  ["kv-lock-free.ado", "KV_free_correct"],
  ...(isLong
    ? ["settles", "agrees", "commits_only_what_all_want", "two_transactions", "transaction"].map((name) => [
        "two-phase-commit.ado",
        `TM_repaired_${name}`,
      ])
    : []),
])("%s: %s is proved", async ([file, name]) => {
  expect(await withQueries((queries) => proofOf(bundledTheorem(file!, name), queries))).toMatchObject({
    verdict: "proved",
  });
});

test.for([
  { method: "this.n := x * x % 7 + (0 - x) % 3;" },
  { method: "if (x < 0) { this.n := x / -2; } else { this.n := x / 2; }" },
  { method: "if (x > 0) { this.n := 5 % x; }" },
  { method: "for i in 0..20 { this.n := this.n + i; }" },
  { method: "for y in [x, 1, 2] { if (y > 0) { this.n := this.n + y; } }" },
  { method: "this.n := len(x) + hash(x);", given: '"a"' },
  { method: "if (x.b == Some(RED) && x.a > 0) { this.n := x.a; }", given: "Pair { a: 1, b: None }" },
  {
    method: "this.sets[x][me] := true;",
    fields: "shared sets : [[bool]] := [];",
    claim: "forall c: o.sets[1] == [] ==> !o.sets[1][c]",
  },
  {
    method: "this.pairs[x].a := 1;",
    fields: "shared pairs : [Pair] := [];",
    claim: "o.pairs[None].b == None",
    given: "Some(RED)",
  },
  {
    method:
      "if (this.given[request] == 0) { this.n := this.n + 1; this.given[request] := this.n; } return this.given[request];",
    fields: "shared given : [int] := [];",
    body: "o.m(x)!!;",
    invariant:
      "invariant forall r in request, q in request: o.given[r] <= o.n && (r != q && o.given[r] > 0 ==> o.given[r] != o.given[q]);",
  },
  { method: "this.n := this.n + 1;", body: "if (o.pull() != FAIL) { o.m(x); o.m(x); o.push(); }" },
])("a program with %j is proved", async (parts) => {
  expect(await prove(programWith(parts))).toMatchObject({ verdict: "proved" });
});

test.for([
  [{ body: "s := o.pull(); if (s != FAIL && s.n > 0) { o.m(x)!; }" }, "which is tentative"],
  [{ method: "this.n := hash((x, x));" }, "the hash of a value with parts"],
  [{ method: "this.lists[[x]] := 1;", fields: "shared lists : [int] := [];" }, "a key that has a list"],
  [{ given: "None" }, "cannot tell which values `x` takes"],
  [{ given: "Chain { next: None }" }, "cannot tell which values `x` takes"],
  [{ method: "list := [1]; list[5] := 2; for y in list { this.n := y; }" }, "only if the keys are 0, 1, 2"],
  [{ method: "for i in 0..x { this.n := this.n + 1; }" }, "for 8 rounds at most"],
] as const)("a proof refuses a program with %j", async ([parts, reason]) => {
  expect(await prove(programWith(parts))).toMatchObject({
    verdict: "refused",
    refusal: expect.stringContaining(reason),
  });
});

describe("a proof that fails", () => {
  test("shows a shortest run, and a workload for it, if random runs find one", async () => {
    const { failure } = (await prove(programWith({ method: "this.n := this.n + x;" }))).program!;
    expect(failure).toMatchObject({
      obligation: "t holds",
      given: expect.stringMatching(/^given clients = 1, client 1 go\(-1\)/),
    });
    expect(failure!.steps).toEqual(["c1 calls go(-1)", expect.stringMatching(/^c1: o.m\(x\)! in line 5 /)]);
  });

  test("shows a state and a step if random runs find no violation", async () => {
    const { failure } = (
      await prove(programWith({ method: "if (x * 2 == 198) { this.n := -1; }" }), bySolverAlone)
    ).program!;
    expect(failure!.obligation).toBe("t holds when o.m(x)! in line 5 answers");
    expect(failure!.state).toEqual([
      "o: n = 0",
      expect.stringMatching(/^c\d: in go, waits at o.m\(x\)! in line 5; x = 99$/),
    ]);
  });

  test.for([
    ["this.n := 1 / (x * 2 - 198) * 0;", "this is divided by 0"],
    ["assert x * 2 != 198;", "this assertion is false"],
  ])("names the run-time error of %s", async ([method, message]) => {
    expect((await prove(programWith({ method: method! }))).program!.failure!.why).toContain(message);
  });

  test("finds a violation that needs 3 objects, although the theorem's search has only 2", async () => {
    const source = `
      ADO O { shared isSet := false; method set() { this.isSet := true; } }
      DApp A(o_1: O, ..., o_n: O) { var isDone := false; proc go() { o_1.set()!; o_n.set()!; this.isDone := true; } }
      theorem t: always A forall c, o in [o_1, ..., o_n]: c.isDone ==> o.isSet given clients = 1, each go(), n = 2;`;
    expect((await prove(source)).program!.failure!.given).toContain("n = 3");
    expect(await prove(source, bySolverAlone)).toMatchObject({ verdict: "not inductive" });
  });
});

test("formulas that differ from the interpreter prove nothing", async () => {
  const { number } = SymbolicEvaluator.prototype;
  const wrong = vi.spyOn(SymbolicEvaluator.prototype, "number").mockImplementation(function (
    this: SymbolicEvaluator,
    expression,
  ) {
    return plusConstant(
      number.call(this, expression),
      Number(expression.kind === "slot" && expression.name === "x"),
    );
  });
  await expect(prove(programWith({ method: "if (x > 0) { this.n := x + 1; }" }))).rejects.toThrow(Misreading);
  wrong.mockRestore();
});

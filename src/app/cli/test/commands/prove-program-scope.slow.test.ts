/** What the proof of a program says about the runs that it leaves out. */
import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { muchado } from "../fixtures/command.ts";
import { project } from "../fixtures/prove-command.ts";

const run = (source: string, command: string, ...flags: string[]) =>
  muchado([command, "a.ado", ...flags], project("", { "a.ado": source }));

async function proofAsJson(source: string, ...flags: string[]) {
  const document = JSON.parse((await run(source, "prove", "--json", ...flags)).stdout);
  expect(schemaErrors("prove", document)).toBeNull();
  return document.proofs[0];
}

describe("late requests", () => {
  /** Each client orders once, and takes its order back. A refund leaves the state `refunded`, and only VOID turns a charge away. */
  const shop = ({ refunded = "NONE", form = "!!" }): string => `
    enum Pay { NONE, CHARGED, VOID }
    ADO Payments {
      shared state : [Pay] := [];
      method charge() { if (this.state[me] == NONE) { this.state[me] := CHARGED; } }
      method refund() { this.state[me] := ${refunded}; }
    }
    DApp Shop(pay: Payments) {
      var isRefunded := false;
      proc order() { if (!this.isRefunded) { pay.charge()${form}; pay.refund()!; this.isRefunded := true; } }
    }
    theorem t: never Shop exists c: c.isRefunded && pay.state[c] == CHARGED given clients = 1, each order();`;
  const careless = shop({});

  test("a proof that assumes no late requests says so in text and JSON, and explain knows it", async () => {
    const { stdout, exitCode } = await run(careless, "prove");
    expect(exitCode).toBe(0);
    expect(stdout).toContain("not covered: requests that arrive late");
    expect(stdout).toContain("muchado explain exact-arithmetic no-late-requests");
    expect((await proofAsJson(careless)).assumed).toMatchObject([
      { id: "exact-arithmetic" },
      { id: "no-late-requests" },
    ]);
    expect((await muchado(["explain", "no-late-requests"], project(""))).stdout).toContain("--faults late=1");
  });

  test("a program whose calls are never late needs no assumption about late requests", async () => {
    expect((await proofAsJson(shop({ form: "!" }))).assumed).toMatchObject([{ id: "exact-arithmetic" }]);
  });

  test("prove with late=1 reports a counterexample in which a charge arrives after its refund", async () => {
    expect(await run(careless, "prove", "--faults", "late=1")).toMatchObject({
      exitCode: 1,
      stdout: expect.stringMatching(/^violated [\s\S]*late pay.charge\(\) of step \d+ arrives/),
    });
  });

  test("a proof with late requests says that it covers any number, and drops the assumption", async () => {
    const { stdout, exitCode } = await run(shop({ refunded: "VOID" }), "prove", "--faults", "late=1");
    expect(exitCode).toBe(0);
    expect(stdout).toContain("late=any");
    expect(stdout).toContain("any number of requests may arrive late");
    expect(stdout).not.toContain("no-late-requests");
  });
});

test("a proof lists uncalled procedures as not covered, but not a procedure that is called indirectly", async () => {
  const source = `
    ADO Counter { shared n := 0; method add(x) { this.n := this.n + x; } }
    DApp App(counter: Counter) {
      proc add(x) { counter.add(x)!; }
      proc up() { add(1); }
      proc down() { counter.add(-1)!; }
    }
    theorem t: always App counter.n >= 0 given clients = 1, each up();`;
  expect((await run(source, "prove")).stdout).toContain("not called, and so not covered: down\n");
  expect(await proofAsJson(source)).toMatchObject({ verdict: "proved", program: { uncalled: ["down"] } });
});

test.for(["order(me, 0) then refund(me)", "order(me, me) then refund(0)"])(
  "a proof refuses the workload %s, which passes a fresh value twice, and a check only warns",
  async (workload) => {
    const source = `
      ADO Books { shared n := 0; method note() { this.n := 1; } }
      DApp Shop(books: Books) {
        proc order(fresh id, fresh receipt) { books.note()!; }
        proc refund(fresh id) { books.note()!; }
      }
      theorem t: always Shop books.n >= 0 given clients = 1, each ${workload};`;
    expect(await run(source, "prove")).toMatchObject({
      exitCode: 64,
      stdout: expect.stringMatching(/^refused [\s\S]*passes 1 twice as a fresh argument/),
    });
    expect(await run(source, "check")).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining("passes 1 twice"),
    });
  },
);

test("an optimistic update that retries a read after a lost reply passes both check and prove", async () => {
  const source = `
    ADO Account {
      shared balance := 0;
      method add(n) { if (this.balance + n < 0) { return false; } this.balance := this.balance + n; return true; }
    }
    ADO Cell {
      shared value := 0;
      method get() { return this.value; }
      method cas(old, new) { if (this.value != old) { return false; } this.value := new; return true; }
    }
    DApp Optimistic(cell: Cell) {
      invariant cell.value == Account.balance;
      proc add(n) {
        old := cell.get()!!;
        if (old + n < 0) { return false; }
        if (!cell.cas(old, old + n)!) { abort; }
        return true;
      }
    }
    theorem t: Optimistic implements Account given clients = 2, each add(1) | add(-1), lost = 1;`;
  expect(await run(source, "check")).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/^holds /) });
  expect(await run(source, "prove")).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^proved /),
  });
});

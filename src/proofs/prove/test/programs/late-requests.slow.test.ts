/** A proof with the fault `late` covers any number of late requests. */
import { expect, test } from "vitest";
import { bundledTheorem, bySolverAlone, proofOf, searchOf, theoremIn } from "../fixtures/programs.ts";
import { withQueries } from "../fixtures/solver.ts";

const prove = (source: string, how = proofOf) => withQueries((queries) => how(theoremIn(source), queries));

test.for([
  ["kv.ado", "KV_remembering_late"],
  ["lock-numbered.ado", "numbered_mutex"],
])("%s: %s is proved with late requests, and needs no written invariant", async ([file, name]) => {
  expect(await withQueries((queries) => proofOf(bundledTheorem(file!, name), queries))).toMatchObject({
    verdict: "proved",
    faults: ["late"],
  });
});

/** Each client turns its own lamp on and then off, once. `off` may leave a mark that makes the lamp ignore `on`. */
const lamps = ({ on = "o.on()!!;", off = "", invariant = "", given = "late = 1" }): string => `
  ADO Lamps {
    shared isOn : [bool] := [];
    shared isRetired : [bool] := [];
    method on() { if (!this.isRetired[me]) { this.isOn[me] := true; } }
    method onAsRequest() { id := request; if (!this.isRetired[me]) { this.isOn[me] := true; } }
    method off() { this.isOn[me] := false; ${off} }
  }
  DApp A(o: Lamps) {
    var isDone := false;
    ${invariant}
    proc go() { if (this.isDone) { return; } ${on} o.off()!; this.isDone := true; }
  }
  theorem t: never A exists c: c.isDone && o.isOn[c] given clients = 1, each go(), ${given};`;

const ATOMIC_REQUESTS = ["o.on()?;", "o.on()+;", "o.onAsRequest()+;", "o.on()!!;"];
/** The bare operation makes every call of the program take several steps. */
const REQUESTS = [...ATOMIC_REQUESTS, "o.pull(); o.on()!!;"];

test.for(ATOMIC_REQUESTS)(
  "the solver alone proves %s and a later call only without late requests",
  async (on) => {
    // Only a `?` leaves an invocation behind without the fault, and the guesses do not suffice for that.
    const invariant = on.includes("?") ? "invariant forall c, p in pending: p.by == c ==> !c.isDone;" : "";
    expect(await prove(lamps({ on, invariant, given: "lost = 1" }), bySolverAlone)).toMatchObject({
      verdict: "proved",
    });
    expect(await prove(lamps({ on, invariant }), bySolverAlone)).toMatchObject({ verdict: "not inductive" });
  },
);

test.for(ATOMIC_REQUESTS)(
  "a theorem becomes provable once the object sets a flag to reject a late %s",
  async (on) => {
    const invariant = "invariant forall c: c.isDone ==> o.isRetired[c];";
    expect(await prove(lamps({ on, invariant, off: "this.isRetired[me] := true;" }))).toMatchObject({
      verdict: "proved",
    });
  },
);

test("a call with ! is never late", async () => {
  expect(await prove(lamps({ on: "o.on()!;" }))).toMatchObject({ verdict: "proved" });
});

test.for(REQUESTS)(
  "a failed proof shows the late %s, and a workload in which a search finds it",
  async (on) => {
    const { steps, given } = (await prove(lamps({ on }))).program!.failure!;
    expect(steps.at(-1)).toMatch(/arrives late$/);
    expect(searchOf(theoremIn(lamps({ on }).replace(/given .*;$/, `${given};`)))).toBe("violation");
  },
);

test("a theorem that only a third late request breaks is not proved with `late = 1`", async () => {
  const withLate = (count: number): string => `
    ADO Doors {
      shared isClosed : [bool] := [];
      shared knocks : [int] := [];
      method knock() { if (this.isClosed[me]) { this.knocks[me] := this.knocks[me] + 1; } }
      method close() { this.isClosed[me] := true; }
    }
    DApp A(o: Doors) {
      var isDone := false;
      proc go() { if (this.isDone) { return; } o.knock()!!; o.close()!; this.isDone := true; }
    }
    theorem t: always A forall c: o.knocks[c] < 3 given clients = 1, each go(), late = ${count};`;
  expect([2, 3].map((count) => searchOf(theoremIn(withLate(count))))).toEqual(["complete", "violation"]);
  expect(await prove(withLate(0), bySolverAlone)).toMatchObject({ verdict: "proved" });
  expect(await prove(withLate(1), bySolverAlone)).toMatchObject({ verdict: "not inductive" });
});

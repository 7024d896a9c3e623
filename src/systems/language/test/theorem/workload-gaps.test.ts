import { expect, test } from "vitest";
import { compileTheorem } from "../../compile/compile-theorem.ts";
import { workloadCoverageNotes } from "../../steps/workload-gaps.ts";
import { typedProgram } from "../fixtures/typed-program.ts";

function remarksOn(theorem: string): string[] {
  const typed = typedProgram(`
    ADO Counter { shared n : int := 0; method add() { this.n := this.n + 1; } method read() { return this.n; } }
    DApp App(o: Counter) {
      proc add() { step(); }
      proc step() { o.add()!; }
      proc read() { return o.read()!; }
      proc report() { read(); }
    }
    theorem t: ${theorem};`);
  return workloadCoverageNotes(compileTheorem(typed, typed.names.theorems.get("t")!));
}

test("a workload gets no remark if all procedures can overlap, even if a helper is never called directly", () => {
  expect(remarksOn("always App true given clients = 2, each add() | report()")).toEqual([]);
});

test("a specified procedure is reported as uncalled if only another procedure calls it", () => {
  expect(remarksOn("App implements Counter given clients = 2, each add()")).toEqual([
    "no client calls read, report",
  ]);
});

test("a theorem about an object names the methods that nobody calls", () => {
  expect(remarksOn("always Counter n >= 0 given clients = 2, each add()")).toEqual(["no client calls read"]);
});

test("calls overlap only if different clients make them", () => {
  expect(
    remarksOn("always App true given clients = 2, client 1 add() then report(), client 2 report()"),
  ).toEqual(["calls that never overlap: add with itself"]);
});

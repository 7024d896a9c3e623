import { expect, test } from "vitest";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import multiPaxosC from "../../implementations/multi-paxos-c.ts";
import { mutants } from "../../implementations/mutants.ts";
import { check, outcome } from "../fixtures/check.ts";

test("the C code of Multi-Paxos refines the ADO, with a crash at every point", () => {
  expect(outcome(check(multiPaxosC, { bounds: { clients: 1 } }))).toEqual([2357, 11648, 16]);
});

test("a violation names the C function in which a server crashed, and gives fields their C names", () => {
  const { model, at } = mutants.find(({ model }) => model.name.endsWith("replies-before-persist"))!;
  const run = check(model, at);
  const { steps } = run.properties.find(({ verdict }) => verdict === "violated")!.trace!;
  expect(outcome(run)).toBe("refines-ado, 8 steps: PullPre: parent (0,0) < committed (1,1)");
  expect(steps.map(({ label }) => label).join("\n")).toContain(
    "crash(point: n2 in on_accept(accept{ballot: 1, from: n1, log: [{ballot: 1, request: 1, command: 0, client: c1}]}) once it sends accepted)",
  );
});

test.runIf(isLong)(
  "the C code of Multi-Paxos refines the ADO with three ballots and a crash at every point",
  () => {
    expect(outcome(check(multiPaxosC, { bounds: { ballots: 3, clients: 1 } }))).toEqual([70321, 364583, 23]);
  },
);

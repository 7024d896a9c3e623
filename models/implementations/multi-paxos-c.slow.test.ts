import { expect, test } from "vitest";
import { check, outcome } from "../protocols/test-check.ts";
import multiPaxosC from "./multi-paxos-c.ts";

test("the C code of Multi-Paxos refines the ADO with three ballots and a crash at every point", () => {
  expect(outcome(check(multiPaxosC, { bounds: { ballots: 3, clients: 1 } }))).toEqual([70321, 364583, 23]);
});

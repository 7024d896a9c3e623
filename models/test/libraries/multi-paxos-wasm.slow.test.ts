import { describe, expect, test } from "vitest";
import { sampleOf } from "../../../src/test/fixtures/tiers.ts";
import multiPaxosWasm from "../../libraries/multi-paxos-wasm/multi-paxos-wasm.ts";
import { mutants } from "../../libraries/multi-paxos-wasm/mutants.ts";
import { check, outcome } from "../fixtures/check.ts";

/** What catches each mutant, in how many steps. */
const catches: { readonly [defect: string]: string } = {
  "replies-before-persist": "committed-on-quorum, 6 steps: [2:1] is committed, but it is held only by n2",
  "persists-one-field": "committed-on-quorum, 7 steps: [2:1] is committed, but it is held only by n3",
  "quorum-off-by-one": "committed-on-quorum, 2 steps: [1:1] is committed, but it is held only by n1",
  "leader-counted-twice": "committed-on-quorum, 4 steps: [1:1] is committed, but it is held only by n1",
  "log-as-buffer": "committed-on-quorum, 9 steps: [1:1] is committed, but it is held only by n1",
  "index-too-far":
    "no-trap, 4 steps: n1 failed: an entry without a ballot in muchado_on_observe, harness.c:76",
  "ballot-wraps": "term-grows, 3 steps: the term of n2 falls from 3 to 2",
  "role-not-reset": "one-leader, 6 steps: n1 and n2 both lead term 2",
  "restart-forgets-promise":
    "log-match, 8 steps: n1 holds [2:1, 1:no-op], which no valid leader had (it is no branch of the ADO)",
  "log-cut-too-long":
    "log-match, 11 steps: n1 holds [2:1, 1:1], which no valid leader had (it is no branch of the ADO)",
  "answers-last-client":
    "linearizable, 7 steps: no order of the requests explains their answers: c1 [append, 1]; c2 [append, 2] = [1]",
  "request-appended-twice": "linearizable, 10 steps: c1 gets two different answers: [1] and [1, 1]",
  "commits-inherited": "commits-own-entry, 9 steps: a leader commits adopted entries without one of its own",
};

// This search keeps the ignored messages, so it has more states than that of the command.
test("Multi-Paxos in C holds as a black box, and not vacuously", () => {
  expect(outcome(check(multiPaxosWasm))).toEqual([281_821, 1_589_974, 21]);
});

// A mutant is compiled for each of its bounds, so a short run tries only one.
describe.each(sampleOf(mutants, 1))("the C mutant $model.name", ({ model, at, survivesAt = [] }) => {
  test("is caught as a black box", () => {
    expect(outcome(check(model, at))).toBe(catches[model.name.replace("multi-paxos-wasm/", "")]);
  });

  test("survives below its least bounds", () => {
    for (const below of survivesAt)
      expect(check(model, below).properties.map(({ verdict }) => verdict)).not.toContain("violated");
  });
});

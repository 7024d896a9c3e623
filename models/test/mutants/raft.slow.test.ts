import { describe, expect, test } from "vitest";
import { mutants } from "../../mutants/raft.ts";
import raft from "../../protocols/raft.ts";
import { check, outcome } from "../fixtures/check.ts";

/** What catches each mutant, in how many steps. */
const catches: { readonly [defect: string]: string } = {
  "commits-earlier-term": "refines-ado, 12 steps: PullPre: parent (0,0) < committed (1,1)",
  "votes-for-any-log": "refines-ado, 8 steps: PullPre: parent (0,0) < committed (1,1)",
  "forgets-vote": "refines-ado, 7 steps: the owner of round 1 changed",
  "truncates-on-stale-message": "refines-ado, 11 steps: PullPre: parent (1,1) < committed (1,2)",
  "keeps-tail-of-conflict":
    'log-match, 10 steps: n3 holds ["m2.1","m1.1"] at (1,1), where the branch says ["m1.1"]',
  "answers-before-writing": "refines-ado, 9 steps: PullPre: parent (0,0) < committed (1,1)",
};

describe("a defect in Raft", () => {
  test.each(mutants)("is caught: $model.about", ({ model, at }) => {
    expect(outcome(check(model, at))).toBe(catches[model.name.replace("raft/", "")]);
  });

  test.each(mutants)("is the only cause: the original holds at the bounds of $model.name", ({ at }) => {
    expect(check(raft, at).verdict).toBe("holds");
  });
});

import { expect, test } from "vitest";
import { branch, refusal } from "../ado-r.ts";

test("a branch whose parents form a circle is not in the tree", () => {
  const rounds = [{ round: 1, owner: 0, parent: { round: 1, index: 1 }, methods: ["a"], committed: -1 }];
  expect(() => branch(rounds, { round: 1, index: 1 })).toThrow("(1,1) is not in the tree");
});

test("a round cannot be pulled twice", () => {
  const parent = { round: 0, index: 0 };
  const rounds = [{ round: 1, owner: 0, parent, methods: [], committed: -1 }];
  expect(refusal(rounds, { kind: "pull", round: 1, owner: 1, parent }, {})).toBe(
    "PullPre: round 1 has an owner already",
  );
});

import { expect, test } from "vitest";
import { branch } from "../ado-r.ts";

test("a branch whose parents form a circle is not in the tree", () => {
  const rounds = [{ round: 1, owner: 0, parent: { round: 1, index: 1 }, methods: ["a"], committed: -1 }];
  expect(() => branch(rounds, { round: 1, index: 1 })).toThrow("(1,1) is not in the tree");
});

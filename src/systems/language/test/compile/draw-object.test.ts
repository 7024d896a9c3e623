import { expect, test } from "vitest";
import { adoObjectLines } from "../../../../reports/traces/tree-text.ts";
import { initialCondensedAdo } from "../../../../specifications/ado/condensed.ts";
import {
  condense,
  invokes,
  pulls,
  pushes,
} from "../../../../specifications/ado/test/fixtures/plain-operations.ts";
import { drawAdoObject } from "../../theorem/draw-object.ts";

test("the drawing of an ADO shows its owner, its committed state and its uncommitted methods", () => {
  const lines = (object: Parameters<typeof drawAdoObject>[2]): string[] =>
    adoObjectLines(drawAdoObject("counter", ["count"], object));
  const first = initialCondensedAdo([0], 4);
  expect(lines(first)).toEqual(["counter: count = 0"]);

  const pulled = condense(pulls(first, 1)[0]!.after, 1, "invoke");
  expect(lines(pulled)).toEqual(["counter: count = 0, owned by c1", "└ pulled by c1"]);

  const invoked = condense(invokes(pulled, 1, [1], 1, false), 1, "push");
  expect(lines(invoked)).toEqual(["counter: count = 0, owned by c1", "└ pulled by c1", "  └ count = 1"]);

  // Whoever pulls later takes the object over, from the end of the log or from what is not committed.
  const taken = pulls(invoked, 2).map(({ after }) => lines(condense(after, 2, "invoke")));
  expect(taken).toContainEqual(["counter: count = 0, owned by c2", "├ count = 1", "└ pulled by c2"]);
  expect(taken).toContainEqual(["counter: count = 0, owned by c2", "└ count = 1", "  └ pulled by c2"]);

  expect(lines(condense(pushes(invoked, 1)[0]!.after, 1, "none"))).toEqual(["counter: count = 1"]);
});

import { expect, test } from "vitest";
import { sliced } from "../../../test/fixtures/length.ts";
import { comparePackedMoves } from "../fixtures/packed-moves.ts";

test("packed steps give the states, counts and findings of plain steps on many random programs", () => {
  expect(comparePackedMoves(sliced(200))).toEqual(["complete", "violation"]);
});

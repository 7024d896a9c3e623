import { expect, test } from "vitest";
import { comparePackedMoves } from "../fixtures/packed-moves.ts";

test("packed steps give the states, counts and findings of plain steps on 8 random programs", () => {
  expect(comparePackedMoves(8)).toEqual(["complete", "violation"]);
});

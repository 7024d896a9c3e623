import { expect, test } from "vitest";
import { comparePackedMoves } from "../fixtures/packed-moves.ts";

test("packed steps give the states, counts and findings of plain steps on 4 random programs", async () => {
  expect(await comparePackedMoves(4)).toEqual(["complete", "violation"]);
});

import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { comparePackedMoves } from "../fixtures/packed-moves.ts";

test("packed steps give the states, counts and findings of plain steps on many random programs", async () => {
  expect(await comparePackedMoves(scaled(50))).toEqual(["complete", "violation"]);
});

import { expect, test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { compareWithManyTimes } from "../fixtures/any-times.ts";
import { compareOnRandomPrograms } from "../fixtures/client-symmetry.ts";
import { comparePackedMoves } from "../fixtures/packed-moves.ts";
import { withLateRequest } from "../fixtures/programs.ts";
import { compareAnswers } from "../fixtures/times-that-matter.ts";
import { compareWithWrittenNetwork } from "../fixtures/written-network.ts";

test("the fault `late` reaches the same states as a program that models the network explicitly", async () => {
  expect(await compareWithWrittenNetwork(scaled(30))).toBeGreaterThan(scaled(3));
});

test("with a late request, packed steps give the states, counts and findings of plain steps", async () => {
  expect(await comparePackedMoves(scaled(15), withLateRequest)).toEqual(["complete", "violation"]);
});

test("with a late request, a search without times reaches exactly what one with many reaches", async () => {
  expect(await compareWithManyTimes(scaled(20), withLateRequest)).toBeGreaterThan(scaled(2));
});

test("with a late request, dropping the times that no client can observe keeps the result", async () => {
  expect(Math.min(...Object.values(await compareAnswers(scaled(25), withLateRequest)))).toBeGreaterThan(0);
});

test("with a late request, symmetry keeps the verdict and one state for each orbit", async () => {
  await compareOnRandomPrograms(scaled(10), { rewrite: withLateRequest });
});

import { describe, expect, test } from "vitest";
import { instantiate } from "../../../src/index.ts";
import raft from "../../protocols/raft.ts";
import { check, outcome, type Pinned } from "../fixtures/check.ts";

/** States, transitions and depth; our own counts, as nobody has published any for this granularity of steps. */
const runs: readonly Pinned[] = [
  { model: raft, run: {}, counts: [8131, 30384, 15] },
  { model: raft, run: { bounds: { servers: 2 } }, counts: [238, 422, 11] },
];

describe("Raft refines the ADO without being vacuous, with the pinned number of states", () => {
  test.each(runs)("with $run", ({ model, run, counts }) => {
    expect(outcome(check(model, run))).toEqual(counts);
  });
});

test("Raft refuses bounds that are too small for two leaders", () => {
  expect(() => instantiate(raft, { terms: 1 })).toThrow("raft: terms=1 is not an integer in 2..6");
  expect(() => instantiate(raft, { servers: 1 })).toThrow("raft: servers=1 is not an integer in 2..7");
});

import { describe, expect, test } from "vitest";
import { exploreParallel, instantiate } from "../../src/index.ts";
import { catalog } from "../catalog.ts";

describe.each([
  [2, { states: 3921, transitions: 23_466, depth: 16 }],
  [3, { states: 185_369, transitions: 1_350_915, depth: 24 }],
])("Paxos with %i ballots", (ballots, counts) => {
  test.each([1, 2])("has the states that TLC finds, for %i workers", async (workers) => {
    const { model, reference } = catalog.find(({ model }) => model.name === "paxos")!;
    const found = await exploreParallel(instantiate(model, { ballots }), {
      workers,
      reference,
      maxBytes: 2 ** 28,
    });
    expect(found).toMatchObject({ ending: "complete", ...counts });
  });
});

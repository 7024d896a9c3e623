import { expect, test } from "vitest";
import { exploreParallel, instantiate } from "../../src/index.ts";
import { catalog } from "../catalog.ts";

test.each([1, 2])("Paxos with 3 ballots has the states that TLC finds, for %i workers", async (workers) => {
  const { model, reference } = catalog.find(({ model }) => model.name === "paxos")!;
  const found = await exploreParallel(instantiate(model, { ballots: 3 }), {
    workers,
    reference,
    maxBytes: 2 ** 28,
  });
  const counts = { states: 185_369, transitions: 1_350_915, depth: 24 };
  expect(found).toMatchObject({ ending: "complete", ...counts });
});

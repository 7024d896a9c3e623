import { test } from "vitest";
import { mutants } from "../../mutants/chain-replication.ts";
import { expectFound } from "../fixtures/simulation.ts";

test("random runs find a mutant at larger bounds than a search needs", async () => {
  await expectFound(mutants.find(({ model }) => model.name === "chain-replication/no-epoch-check")!, 1);
});

import { expect, test } from "vitest";
import { loadCatalog } from "../../models/all.ts";
import { withInvariant } from "../../models/proofs/with-invariant.ts";
import { instantiate } from "../modelling/model/instance.ts";

test("the catalog offers a proof for exactly the models that have an invariant", async () => {
  // The catalog has a list of its own, so that a check need not load the invariants.
  const hasInvariant = (name: string): boolean => {
    try {
      return instantiate(withInvariant(name)).conjuncts.length > 0;
    } catch {
      return false;
    }
  };
  const entries = await loadCatalog(undefined, "pinned");
  const models = entries.filter(
    ({ kind, needsCompiler }) => ["protocol", "reference"].includes(kind) && !needsCompiler,
  );
  const offered = models.filter(({ proof }) => proof !== undefined).map(({ model }) => model.name);
  expect(offered).toContain("vertical-paxos");
  expect(offered).toEqual(models.map(({ model }) => model.name).filter(hasInvariant));
});

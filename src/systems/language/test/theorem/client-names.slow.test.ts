import { expect, test } from "vitest";
import { applications } from "../../../../../models/applications.ts";
import { overOf } from "../../../../../models/catalog.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { findSymmetry, NoSymmetry } from "../../../../search/explore/reduce/interchangeable.ts";
import { isLong, scaled } from "../../../../test/fixtures/tiers.ts";
import {
  compareClients,
  compareOnRandomPrograms,
  testAcceptedPrograms,
} from "../fixtures/client-symmetry.ts";

test("client symmetry keeps the verdict of many random programs, and stores one state per orbit", async () => {
  await compareOnRandomPrograms(scaled(25));
});

test.runIf(isLong)(
  "with symmetric clients, the applications and their mutants get a full search's verdicts",
  () => {
    const decided: string[] = [];
    for (const { model } of applications(overOf)) {
      const instance = instantiate(model);
      try {
        findSymmetry(instance);
      } catch (error) {
        if (!(error instanceof NoSymmetry)) throw error;
        continue;
      }
      const full = explore(instance, { maxStates: 100_000 });
      if (full.ending === "states") continue;
      compareClients(instance, full);
      decided.push(model.name);
    }
    expect(decided.length).toBeGreaterThanOrEqual(16);
  },
);

test.each([
  ["mutex_for_three", 2049],
  ["KV_free_survives_crash", 391],
])("clients that run the same code are interchangeable in %s", (name, states) => {
  const { model } = applications(overOf).find(({ model }) => model.name === name)!;
  expect(compareClients(instantiate(model))).toMatchObject({ ending: "complete", states });
});

test("many random programs that pass the static check treat their clients alike in every state", async () => {
  await testAcceptedPrograms(scaled(15));
});

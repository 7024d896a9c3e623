/** The stage for all sizes must be sound by itself, so these tests leave out the stages that would find a defect sooner. */

import { expect, test } from "vitest";
import { catalog } from "../../../models/catalog.ts";
import { withInvariant } from "../../../properties/proofs.ts";
import { explore } from "../../explore/explore.ts";
import { type Instance, instantiate } from "../../model/instance.ts";
import { isLong, sliced } from "../../test/fixtures/length.ts";
import { discharge } from "../solver/discharge.ts";
import type { Queries } from "../solver/queries.ts";
import { QUICK } from "../solver/strategies.ts";
import { AllSizes } from "../stages/all-sizes.ts";
import { scopeOf } from "../stages/scope.ts";
import { Unprovable } from "../values/execution.ts";
import { randomModel } from "./fixtures/random-model.ts";
import { withQueries } from "./fixtures/solver.ts";

async function isProved(instance: Instance, queries: Queries): Promise<boolean> {
  try {
    const all = new AllSizes(instance.model, scopeOf(instance, instance.defaultProperties, {}), queries);
    await all.state();
    for (const obligation of all.open)
      if (!(await discharge(obligation, QUICK, queries)).isProved) return false;
    return true;
  } catch (error) {
    if (error instanceof Unprovable) return false;
    throw error;
  }
}

test("no random model that a search refutes is proved", () =>
  withQueries(async (queries) => {
    const counts = { refuted: 0, proved: 0 };
    for (let seed = 0; seed < sliced(600, 25); seed++) {
      const { model, source } = randomModel(seed, { actions: 2, statements: 1 });
      const isRefuted = [1, 2, 3].some((size) => {
        const instance = instantiate(model, { nodes: size, top: size });
        const { ending, fault } = explore(instance, { maxStates: 2000, maxBytes: 2 ** 24 });
        return ending === "violation" || (fault !== undefined && !/capacity/.test(fault.message));
      });
      const proved = await isProved(instantiate(model), queries);
      expect(isRefuted && proved, source).toBe(false);
      counts.refuted += Number(isRefuted);
      counts.proved += Number(proved);
    }
    expect(Math.min(counts.refuted, counts.proved)).toBeGreaterThan(2);
  }));

const killed = catalog.flatMap(({ mutant }) =>
  mutant?.survives === undefined && mutant?.of.endsWith("-paxos") ? [mutant] : [],
);

test.runIf(isLong).for(killed.map(({ model, at }) => [model.name, at] as const))(
  "the mutant %s is not proved",
  ([name, { bounds, faults }]) =>
    withQueries(async (queries) => {
      expect(await isProved(instantiate(withInvariant(name), bounds, faults), queries)).toBe(false);
    }),
);

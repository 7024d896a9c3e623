import * as fc from "fast-check";
import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { runReferenceSearch } from "../../../search/explore/plain-search.ts";
import { statesIn } from "../../../search/explore/test/fixtures/searched-states.ts";
import { testForAll } from "../../../test/fixtures/for-all.ts";
import { scaled } from "../../../test/fixtures/tiers.ts";
import { randomNodes } from "./fixtures/random-nodes.ts";
import { searchDropping, searchWhole, sightsIn } from "./fixtures/searches.ts";
import { smallRaft } from "./fixtures/small-raft.ts";

function expectSameSteps(model: Model, prepared = 0, inputs = 0, deviations = 0): void {
  const instance = instantiate(model, { prepared, inputs, deviations });
  const [packed, plain] = [searchWhole(instance), runReferenceSearch(instance)];
  expect(new Set(statesIn(instance, packed.memory))).toEqual(
    new Set(plain.states.map(({ state }) => JSON.stringify(state))),
  );
  expect(packed.fired).toEqual(
    instance.transitions.map((_, i) => plain.edges.filter(({ action }) => action === i).length),
  );
}

testForAll([randomNodes, fc.nat(1), fc.nat(1)], { numRuns: scaled(10) })(
  "steps on packed states match the model's actions, on random nodes",
  expectSameSteps,
);

testForAll([randomNodes, fc.nat(1), fc.nat(1), fc.integer({ min: 1, max: 2 })], { numRuns: scaled(17) })(
  "steps on packed states match the model's actions, on random nodes with deviations",
  expectSameSteps,
);

test("steps on packed states match the model's actions, on a Raft that commits on a minority", () => {
  expectSameSteps(smallRaft("sends-first", { symmetric: true, timers: { election: 1 } }));
});

test("dropping ignored messages loses nothing but those messages, on random nodes", async () => {
  const seen = { fewer: 0, repeated: 0 };
  const law = fc.property(randomNodes, (model) => {
    const [one, other] = [instantiate(model), instantiate(model)];
    const dropping = searchDropping(one);
    const whole = searchWhole(other);
    expect(sightsIn(one, dropping)).toEqual(sightsIn(other, whole));
    seen.fewer += Number(dropping.states < whole.states);
    seen.repeated += Number(dropping.searches > 1);
  });
  await fc.assert(law, { numRuns: scaled(20), seed: 1 });
  expect(Math.min(seen.fewer, seen.repeated)).toBeGreaterThan(0);
});

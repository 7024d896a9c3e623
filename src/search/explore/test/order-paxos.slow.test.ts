import { describe, expect, test } from "vitest";
import paxos from "../../../../models/protocols/paxos.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { explore } from "../explore.ts";
import { observeStepIndependence } from "../order.ts";
import { findSymmetry } from "../reduce/interchangeable.ts";

describe("a search reduced by partial order", () => {
  test("visits 91,533 of 185,369 states of Paxos with three ballots, and 8,830 with symmetry", () => {
    const instance = instantiate(paxos, { ballots: 3 });
    const order = observeStepIndependence(instance);
    expect(explore(instance, { order })).toMatchObject({ ending: "complete", states: 91_533, depth: 24 });
    const groups = findSymmetry(instance);
    const both = explore(instance, {
      order: observeStepIndependence(instance, instance.defaultProperties, groups),
      groups,
    });
    expect(both).toMatchObject({ ending: "complete", states: 8_830 });
  });

  test.runIf(isLong)(
    "visits under half the states of Paxos with four ballots, and a fourteenth with symmetry",
    () => {
      const instance = instantiate(paxos, { ballots: 4 });
      const order = observeStepIndependence(instance);
      expect(explore(instance, { order })).toMatchObject({
        ending: "complete",
        states: 3_596_575,
        depth: 32,
      });
      const groups = findSymmetry(instance);
      const all = instance.defaultProperties;
      const nodes = groups.filter(({ sort }) => sort.startsWith("a"));
      expect(nodes).toHaveLength(1);
      expect(
        explore(instance, { order: observeStepIndependence(instance, all, nodes), groups: nodes }).states,
      ).toBeLessThanOrEqual(660_000);
      expect(
        explore(instance, { order: observeStepIndependence(instance, all, groups), groups }),
      ).toMatchObject({
        ending: "complete",
        states: 314_370,
      });
    },
  );
});

import { describe, expect, test } from "vitest";
import { catalog } from "../../../../models/catalog.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { isLong, sampleOfEach } from "../../../test/fixtures/tiers.ts";
import { explore } from "../explore.ts";
import { NoOrder, observeStepIndependence } from "../order.ts";
import { findSymmetry, NoSymmetry } from "../reduce/interchangeable.ts";
import { compare } from "./fixtures/order.ts";

/** Models with more states than this are left out. */
const maxStates = isLong ? 50_000 : 20_000;

describe("a search reduced by partial order", () => {
  test("gives the full search's verdicts on the bundled models and mutants, or is refused", () => {
    const decided: string[] = [];
    for (const { model } of sampleOfEach(catalog, ({ kind }) => kind, 2)) {
      const instance = instantiate(model);
      const full = explore(instance, { maxStates, maxBytes: 2 ** 30 });
      if (full.ending === "states") continue;
      try {
        const order = observeStepIndependence(instance);
        compare(instance, full, { order });
        decided.push(model.name);
        const groups = findSymmetry(instance);
        compare(instance, full, {
          order: observeStepIndependence(instance, instance.defaultProperties, groups),
          groups,
        });
      } catch (error) {
        if (!(error instanceof NoSymmetry || error instanceof NoOrder)) throw error;
      }
    }
    expect(decided.length).toBeGreaterThanOrEqual(isLong ? 20 : 3);
  });
});

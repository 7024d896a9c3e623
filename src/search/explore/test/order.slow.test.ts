import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, flag, messages, node, range, record } from "../../../modelling/schema/schema.ts";
import { isLong, scaled } from "../../../test/fixtures/tiers.ts";
import { explore } from "../explore.ts";
import { observeStepIndependence } from "../order.ts";
import { compare, compareOnRandomModels } from "./fixtures/order.ts";

describe("a search reduced by partial order", () => {
  test("gives the full search's verdicts on many random models, often with fewer states", async () => {
    const smaller = await compareOnRandomModels(scaled(34));
    // A few models may have none that can be smaller.
    if (isLong) expect(smaller).toBeGreaterThanOrEqual(4);
  });

  test("begins again when a step does what no step before it did", () => {
    const id = node(2);
    const state = {
      clock: range(0, 2000),
      nodes: array(id, record({ count: range(0, 3) })),
      sent: messages({ counted: { by: id, count: range(0, 3) } }),
      isStopped: flag(),
    };
    const late = model({
      name: "late",
      about: "node 2 does something new when the clock has gone further than any short walk goes",
      bounds: {},
      system: () =>
        system(state, ({ action, always }) => ({
          actions: {
            tick: action({}, (s) => {
              if (s.clock === 2000) return false;
              s.clock++;
            }),
            count: action({ at: id }, (s, { at }) => {
              const node = s.nodes[at]!;
              if (node.count === 3 || s.isStopped) return false;
              node.count++;
              s.sent.counted.send({ by: at, count: node.count });
              if (s.clock === 2000 && at === 1) s.isStopped = true;
            }),
          },
          properties: {
            "stops last": always((s) => !s.isStopped || s.nodes.every(({ count }) => count > 0)),
          },
        })),
    });
    const instance = instantiate(late);
    const order = observeStepIndependence(instance);
    const less = compare(instance, explore(instance), { order });
    expect(less.violations).toHaveLength(1);
    expect(less.order!.footprints).not.toEqual(order.footprints);
  });
});

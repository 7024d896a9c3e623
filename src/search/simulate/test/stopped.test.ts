import { describe, expect, test } from "vitest";
import { throwIfAbandoned } from "../../../modelling/model/abandoned.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { range } from "../../../modelling/schema/schema.ts";
import { newSimulationControlBlock, newThreadBuffers, SimulationControlIndex } from "../shared.ts";
import { Simulation } from "../simulation.ts";

/** Simulates a counter that must stay below `bound`. It is stopped within the call of a costly property at the count of 3. */
function simulateUntilThree(bound: number) {
  const control = newSimulationControlBlock(0);
  let hasAnswered = false;
  const build = () =>
    system({ n: range(0, 9) }, ({ action, always }) => ({
      actions: { count: action({}, (s) => s.n < 9 && void s.n++) },
      properties: {
        small: always((s) => s.n < bound),
        costly: always((s) => {
          if (s.n !== 3) return true;
          control[SimulationControlIndex.stop] = 1;
          throwIfAbandoned();
          hasAnswered = true;
          return true;
        }),
      },
    }));
  const instance = instantiate(model({ name: "counter", about: "counts", bounds: {}, system: build }));
  const { violation, fault } = new Simulation(
    instance,
    { properties: ["small", "costly"], strategy: "mixed", steps: 9, seed: 1, from: 0, to: 1 },
    { control, ...newThreadBuffers(instance.words) },
  ).work();
  return { hasAnswered, last: violation?.states.at(-1), fault };
}

describe("a simulation that is stopped", () => {
  test("interrupts a running property that polls for cancellation", () => {
    expect(simulateUntilThree(9)).toEqual({ hasAnswered: false, last: undefined, fault: undefined });
  });

  test("keeps the violation that another property has found in that state", () => {
    expect(simulateUntilThree(3)).toMatchObject({ last: { n: 3 }, fault: undefined });
  });
});

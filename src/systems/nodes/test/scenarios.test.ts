import * as fc from "fast-check";
import { expect, test } from "vitest";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { instantiate, packState } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { initialStates, stepsOfTransition } from "../../../modelling/model/plain.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import { defaultStrategy } from "../../../search/simulate/strategy.ts";
import { randomNodes } from "./fixtures/random-nodes.ts";
import { smallRaft } from "./fixtures/small-raft.ts";

async function scenariosOf(model: Model, from: number, to: number) {
  const instance = instantiate(model);
  const options = { properties: instance.defaultProperties, steps: 100, seed: 1, from, to, isRaw: true };
  return { instance, ...(await simulate(instance, { ...options, strategy: "scenarios" })) };
}

test("each step of a scenario is a step of the model, and leads to the same state", async () => {
  let taken = 0;
  const property = fc.property(randomNodes, fc.nat(), (model, seed) => {
    const instance = instantiate(model);
    const stepper = blackBoxOf(instance)!.stepper(instance);
    let plain = initialStates(instance)[0]!;
    const state = packState(instance, plain);
    const after = new Int32Array(instance.words);
    for (const step of stepper.scenario(state, seed)) {
      const enabled = [...stepsOfTransition(instance, instance.transitions[step.action]!, plain)];
      const same = enabled.find(({ label }) => hasSameJsonText(label.choice, step.choice));
      expect(stepper.take(step, state, after)).toBe(same !== undefined);
      if (same === undefined) continue;
      plain = same.after;
      expect(after).toEqual(packState(instance, plain));
      state.set(after);
      taken++;
    }
  });
  await fc.assert(property, { numRuns: 60 });
  expect(taken).toBeGreaterThan(60);
});

test("random scenarios exercise every kind of fault", async () => {
  const faults = { crash: 1, duplicate: 1, lose: 1, resend: 1 };
  const model = smallRaft(undefined, { network: "channels", request: 2, faults, without: ["linearizable"] });
  const { instance, ending, fired } = await scenariosOf(model, 0, 100);
  expect(ending).toBe("runs");
  expect(instance.transitions.filter((_, i) => fired[i] === 0).map(({ name }) => name)).toEqual(["restart"]);
});

test("scenarios find a defect among five nodes, and a run does not depend on those before it", async () => {
  const model = smallRaft("any-log", { nodes: 5, timers: { election: 5 }, request: 5 });
  const { violation } = await scenariosOf(model, 0, 100);
  const again = await scenariosOf(model, violation!.run, violation!.run + 1);
  expect(again.violation).toEqual(violation);
});

test("scenarios find that a candidate among five nodes counts a repeated vote", async () => {
  const options = { nodes: 5, timers: { election: 4 }, faults: { duplicate: 4 } };
  expect((await scenariosOf(smallRaft("counts-twice", options), 0, 2000)).violation).toBeDefined();
});

test("a violation found at a scenario's end is found earlier in the same run if every state is checked", async () => {
  const model = smallRaft(undefined, {
    properties: ({ always }) => ({ leaderless: always((s) => !s.nodes.values().some(({ leads }) => leads)) }),
  });
  const runs = { strategy: "scenarios", steps: 100, seed: 1, from: 0, to: 100, isRaw: true } as const;
  const late = (await simulate(instantiate(model), { ...runs, properties: [], askedLast: ["leaderless"] }))
    .violation!;
  const early = (await scenariosOf(model, late.run, late.run + 1)).violation!;
  expect([late.property, early.property]).toEqual(["leaderless", "leaderless"]);
  expect(early.actions.length).toBeLessThan(late.actions.length);
  expect(late.actions.slice(0, early.actions.length)).toEqual(early.actions);
});

test("random runs default to scenarios, unless the model has a restriction or an `atEnd` property", () => {
  const ending = smallRaft(undefined, { properties: ({ atEnd }) => ({ ends: atEnd(() => true) }) });
  const instances = [
    instantiate(smallRaft()),
    instantiate(smallRaft(), { deviations: 1 }),
    instantiate(ending),
  ];
  expect(instances.map(defaultStrategy)).toEqual(["scenarios", "mixed", "mixed"]);
});

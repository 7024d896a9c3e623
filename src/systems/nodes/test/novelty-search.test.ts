import * as fc from "fast-check";
import { expect, test } from "vitest";
import { blackBoxOf } from "../../../modelling/model/generated-parts.ts";
import { type Instance, instantiate, packState } from "../../../modelling/model/instance.ts";
import { initialStates, stepsOfTransition } from "../../../modelling/model/plain.ts";
import { randomNodes } from "./fixtures/random-nodes.ts";
import { searchWhole } from "./fixtures/searches.ts";
import { smallRaft } from "./fixtures/small-raft.ts";

const novelStepsOf = (instance: Instance) =>
  blackBoxOf(instance)!.novelSteps(instance, packState(instance, initialStates(instance)[0]!));

const plainOf = ({ root, address }: Instance, state: Int32Array): object => root.load(state, address);

test("each step of a novelty search is a step of the model, from a state that it has reached", async () => {
  const taken = new Set<string>();
  const property = fc.property(randomNodes, (model) => {
    const instance = instantiate(model);
    const reached = new Set([packState(instance, initialStates(instance)[0]!).join()]);
    for (const { action, before, after } of novelStepsOf(instance)!) {
      const transition = instance.transitions[action]!;
      const enabled = [...stepsOfTransition(instance, transition, plainOf(instance, before))];
      expect(reached.has(before.join())).toBe(true);
      expect(enabled.map((step) => packState(instance, step.after).join())).toContain(after.join());
      taken.add(transition.name);
      if (reached.add(after.join()).size > 100) break;
    }
  });
  await fc.assert(property, { numRuns: 60, seed: 1 });
  expect([...taken]).toEqual(expect.arrayContaining(["receive", "crash", "duplicate", "lose", "resend"]));
});

test("a novelty search expands under a third of all states, and marks far fewer as landmarks", () => {
  const build = (): Instance => instantiate(smallRaft(), {}, { crash: 0 });
  const steps = [...novelStepsOf(build())!];
  const expanded = new Set(steps.map(({ before }) => before.join())).size;
  expect(expanded).toBeLessThan(searchWhole(build()).states / 3);
  expect(steps.filter(({ isLandmark }) => isLandmark).length).toBeLessThan(expanded / 3);
});

test("a novelty search from a prepared start visits states in order of their number of inputs", () => {
  const instance = instantiate(smallRaft(), { prepared: 1 }, { crash: 0 });
  const counts = [...novelStepsOf(instance)!].map(({ after }) => {
    const { used } = plainOf(instance, after) as { used: { election: number; request: number } };
    return used.election + used.request;
  });
  expect(counts).toEqual(counts.toSorted());
  expect(counts.at(-1)).toBe(3);
});

test("there is no novelty search for an instance with deviations", () => {
  expect(novelStepsOf(instantiate(smallRaft(), { deviations: 1 }))).toBeUndefined();
});

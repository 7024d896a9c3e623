import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { replayStates } from "../../../search/explore/paths/find-paths.ts";
import { runToCompletion } from "../../../search/explore/paths/interruptible.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import { nodeModel } from "../nodes.ts";
import { failingHost } from "./fixtures/plain-host.ts";
import { type Mistake, smallRaft } from "./fixtures/small-raft.ts";

async function simulated(mistake: Mistake | undefined, runs: number, from = 0) {
  const instance = instantiate(smallRaft(mistake, { timers: { election: 3 }, request: 2 }));
  const options = {
    properties: instance.defaultProperties,
    strategy: "mixed",
    steps: 40,
    seed: 1,
    from,
    to: runs,
  } as const;
  return { instance, ...(await simulate(instance, options)) };
}

test("random runs of black-box nodes take every kind of step, and find the witness", async () => {
  const { instance, ending, fired, witnesses } = await simulated(undefined, 20);
  expect(ending).toBe("runs");
  expect(instance.transitions.filter((_, i) => fired[i] === 0).map(({ name }) => name)).toEqual(["restart"]);
  expect(witnesses.map(({ property }) => property)).toEqual(["answered"]);
});

test("random runs find a crash within a call, shrink the run, and repeat it by its number", async () => {
  const { violation } = await simulated("sends-first", 500);
  expect(violation!.actions).toContain("crash");
  expect(violation!.actions.length).toBeLessThan(violation!.stepsBefore);
  const again = await simulated("sends-first", violation!.run + 1, violation!.run);
  expect(again.violation).toEqual(violation);
  const other = instantiate(again.instance.model);
  expect(runToCompletion(replayStates(other, violation!.states, violation!.actions)).steps).toHaveLength(
    violation!.actions.length,
  );
});

test("another instance can replay a run that ends in a failure whose text contains the time", async () => {
  const host = failingHost();
  const failing = nodeModel({ name: "failing", about: "", host, nodes: 2, timers: { tick: 1 } });
  const options = { properties: ["no-trap"], strategy: "mixed", steps: 5, seed: 1, from: 0, to: 1 } as const;
  const { states, actions } = (await simulate(instantiate(failing), options)).violation!;
  expect(runToCompletion(replayStates(instantiate(failing), states, actions)).steps).toHaveLength(1);
});

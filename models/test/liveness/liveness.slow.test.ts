import { expect, test } from "vitest";
import { type Exploration, explore, exploreParallel, instantiate, judge } from "../../../src/index.ts";
import duellingProposers from "../../liveness/duelling-proposers.ts";

test("the loop of a liveness counterexample is the same for any number of workers", async () => {
  const reference = {
    module: new URL("../../liveness/duelling-proposers.js", import.meta.url).href,
    export: "default",
  };
  const instance = instantiate(duellingProposers, { acceptors: 1 });
  const properties = instance.defaultProperties;
  const told = (exploration: Exploration) =>
    judge(instance, exploration, { target: "", workers: 1, seconds: 0, repeat: "", properties }).properties;
  const alone = told(explore(instance, { maxBytes: 2 ** 26 }));
  expect(alone[0]!.trace!.loop).toBeDefined();
  for (const workers of [2, 3])
    expect(told(await exploreParallel(instance, { workers, reference, maxBytes: 2 ** 26 }))).toEqual(alone);
});

import { setTimeout as wait } from "node:timers/promises";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel, type ModelReference } from "../../../modelling/model/load.ts";
import { isLong, sampleOf } from "../../../test/fixtures/tiers.ts";
import { judge } from "../../../verdicts/judge/judge.ts";
import { type Exploration, explore } from "../../explore/explore.ts";
import { fullSymmetryGroups } from "../../explore/reduce/symmetry.ts";
import { commit, crowd, moduleOf } from "../../explore/test/fixtures/parallel.ts";
import { modelPlans, PADDINGS } from "../../explore/test/fixtures/plans.ts";
import { STATES } from "../../explore/test/fixtures/scatter.ts";
import { FAN_STATES } from "./fixtures/fan.ts";
import { exploreOnMachines, type Machines } from "./fixtures/machines.ts";

/** The answer of several machines, and a function that gives that of this thread alone. */
async function search(reference: ModelReference, bounds = {}, machines: Partial<Machines> = {}) {
  const instance = instantiate(await loadModel(reference), bounds);
  const options = { threads: [1, 2], properties: instance.defaultProperties, ...machines };
  const circumstances = { target: "", repeat: "", properties: options.properties, workers: 1, seconds: 0 };
  const answerOf = (exploration: Exploration) => ({
    ...judge(instance, exploration, circumstances),
    bytes: 0,
  });
  const run = answerOf(await exploreOnMachines(instance, reference, options));
  return { run, alone: () => answerOf(explore(instance, options)) };
}

async function agreed(...asked: Parameters<typeof search>) {
  const { run, alone } = await search(...asked);
  expect(run).toEqual(alone());
  return run;
}

describe("a search on several machines gives the counts, verdicts and traces of a search on one", async () => {
  const plans = await fc.sample(modelPlans, { numRuns: 9, seed: 27 });

  test.each(sampleOf([...plans.keys()], 2))("for random model %i", async (i) => {
    const argument = { ...plans[i], padding: PADDINGS[i % PADDINGS.length] };
    const reference = { module: moduleOf("./models.js"), export: "planned", argument };
    const properties = ["good", "bad", "left", "follows", "ends"];
    await agreed(reference, {}, { properties, pastViolations: true, threads: i % 2 ? [1, 2] : [1, 1, 1] });
  });

  test("where many states of a level are violations", async () => {
    expect(await agreed(crowd, { bad: 12 })).toMatchObject({ verdict: "violated" });
  });

  test.runIf(isLong)("with symmetry", async () => {
    const groups = fullSymmetryGroups(instantiate(await loadModel(commit), { participants: 9 }));
    expect(await agreed(commit, { participants: 9 }, { groups })).toMatchObject({ states: 2232 });
  });

  test("where a property reads new bits on one machine and is decided on another", async () => {
    expect(await agreed({ ...crowd, export: "relay" })).toMatchObject({ verdict: "holds", vacuous: [] });
  });

  test("where the search has to begin again", async () => {
    const swapper = { module: moduleOf("./swapper.js"), export: "default" };
    expect(await agreed(swapper, {}, { threads: [1, 1] })).toMatchObject({ states: 201 });
  });

  test("while the dictionaries of wide states grow", async () => {
    const scatter = { module: moduleOf("./scatter.js"), export: "default" };
    expect(await agreed(scatter)).toMatchObject({ states: STATES });
  });

  test("up to a depth", async () => {
    expect(await agreed(crowd, {}, { maxDepth: 5 })).toMatchObject({ limit: "depth", states: 126 });
  });

  test("over a network that holds pieces back", async () => {
    let pieces = 0;
    const carry = (deliver: () => void) => wait(pieces++ % 3 === 0 ? 60 : 0).then(deliver);
    const { run } = await search(commit, { participants: 7 }, { carry });
    expect(run).toMatchObject({ verdict: "holds", states: 296_448, transitions: 2_744_705 });
  });

  test.runIf(isLong)("over a network that stalls, while the workers wait for it", async () => {
    // The last level begins before piece 60 and has some 200. Each machine goes on until 33 of its pieces are held.
    const held: (() => void)[] = [];
    let pieces = 0;
    let isOpen = false;
    const open = (): void => {
      isOpen = true;
      for (const release of held) release();
    };
    const carry = async (deliver: () => void) => {
      if (++pieces > 60 && !isOpen)
        await new Promise<void>((release) => {
          if (held.push(release) === 66) setTimeout(open, 1000);
        });
      deliver();
    };
    const fan = { module: new URL("./fixtures/fan.js", import.meta.url).href, export: "default" };
    const { run } = await search(fan, {}, { carry });
    expect(run).toMatchObject({ states: FAN_STATES, transitions: FAN_STATES - 1 });
    expect(held.length).toBeGreaterThanOrEqual(66);
    expect(held.length).toBeLessThan(72);
  });
});

describe("a search on several machines does not say that a model holds", () => {
  test("if a piece of the exchanged data is lost", async () => {
    let pieces = 0;
    const carry = async (deliver: () => void) => void (++pieces === 20 || deliver());
    await expect(search(crowd, {}, { carry })).rejects.toThrow("states were lost between the machines");
  });

  test("if an action throws, and it shows the trace to the error", async () => {
    const { run } = await search(crowd, { broken: 7 });
    expect(run.verdict).toBe("inconclusive");
    expect(run.failure?.way).toHaveLength(7);
  });

  test.each([
    ["memory", { maxBytes: 2 ** 20 }],
    ["states", { maxStates: 5000 }],
    ["time", { signal: AbortSignal.abort("time") }],
  ])("at the limit of %s", async (limit, machines) => {
    const { run } = await search(crowd, { counters: 8 }, machines);
    expect(run).toMatchObject({ verdict: "inconclusive", limit, failure: null });
  });
});

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { loadModel } from "../../../modelling/model/load.ts";
import { isLong, sampleOf } from "../../../test/fixtures/tiers.ts";
import { exploreParallel } from "../explore.ts";
import { runReferenceSearch } from "../plain-search.ts";
import { planned } from "./fixtures/models.ts";
import { gateFor } from "./fixtures/paced.ts";
import { agreedAnswer, commit, crowd, maxBytes, moduleOf, paced, run } from "./fixtures/parallel.ts";
import { modelPlans } from "./fixtures/plans.ts";
import { STATES } from "./fixtures/scatter.ts";

test("Any number of workers finds the same states, steps and witnesses", async () => {
  const found = await agreedAnswer(crowd, { counters: 3 });
  expect(found).toMatchObject({ ending: "complete", states: 1000, depth: 27, violations: [] });
  expect(found.witnesses).toMatchObject([{ property: "even", depth: 6 }]);
});

test.runIf(isLong)("Workers that are paused stand still, and then go on where they were", async () => {
  const counts: number[] = [];
  let heldAt: number | undefined;
  const found = await run(
    crowd,
    { counters: 6 },
    {
      workers: 2,
      onProgress({ states }) {
        counts.push(states);
        if (states > 0 && states === counts.at(-5)) heldAt ??= states;
      },
      isHeld: () => heldAt === undefined,
    },
  );
  expect(heldAt).toBeLessThan(1_000_000);
  expect(found).toMatchObject({ ending: "complete", states: 1_000_000, depth: 54 });
});

test("Workers that join later end the run if they cannot load the model", async () => {
  const forTwo = paced("slowCrowdForTwo", gateFor(0));
  const running = run(forTwo, { counters: 8 }, { others: Promise.resolve() });
  await expect(running).rejects.toThrow("there are two already");
});

describe("two-phase commit has the counts that TLC gives for the specification TwoPhase", () => {
  // github.com/tlaplus/Examples, specifications/transaction_commit; TLC counts the first state as one more step.
  test("with 3 participants, on plain data", async () => {
    const plain = runReferenceSearch(instantiate(await loadModel(commit), { participants: 3 }));
    expect([plain.states.length, plain.edges.length, plain.depth]).toEqual([288, 1145, 10]);
  });

  test.each([
    [3, 1, 288, 1145, 10],
    [5, 2, 8832, 58_145, 16],
  ])("with %i participants and %i workers", async (participants, workers, states, transitions, depth) => {
    const { memory, ...found } = await run(commit, { participants }, { workers });
    expect(found).toMatchObject({ ending: "complete", states, transitions, depth, violations: [] });
  });

  // As among the fast tests, with more participants.
  test("with 5 participants, on plain data", async () => {
    const plain = runReferenceSearch(instantiate(await loadModel(commit), { participants: 5 }));
    expect([plain.states.length, plain.edges.length, plain.depth]).toEqual([8832, 58_145, 16]);
  });

  test.each(sampleOf([1, 2, 3], 1))("with 7 participants and %i workers", async (workers) => {
    const { memory, ...found } = await run(commit, { participants: 7 }, { workers });
    const counts = { states: 296_448, transitions: 2_744_705, depth: 22 };
    expect(found).toMatchObject({ ending: "complete", ...counts, violations: [] });
  });
});

describe("any number of workers", () => {
  test("finds the same states, steps and witnesses", async () => {
    const found = await agreedAnswer(crowd);
    expect(found).toMatchObject({ ending: "complete", states: 10_000, depth: 36, violations: [] });
    expect(found.witnesses).toMatchObject([{ property: "even", depth: 6 }]);
  });

  test("reports the same violation out of many", async () => {
    const { ending, violations } = await agreedAnswer(crowd, { bad: 15 });
    expect(ending).toBe("violation");
    expect(violations.map(({ property, depth }) => [property, depth])).toEqual([["fewer", 15]]);
  });

  test("gives the same results when states are folded", async () => {
    const { witnesses, ...found } = await agreedAnswer({ ...crowd, export: "ledger" });
    expect(found).toMatchObject({ ending: "complete", depth: 3 });
    expect(witnesses).toMatchObject([{ property: "both", depth: 2 }]);
  });

  test("checks every state, whichever worker first finds out which bits the properties read", async () => {
    const { witnesses } = await agreedAnswer({ ...crowd, export: "relay" });
    const depths = witnesses.map(({ depth }) => depth).sort((a, b) => a - b);
    expect(depths).toEqual(Array.from({ length: 30 }, (_, i) => 2 * i + 1));
  });

  test("gives the same results on random models", async () => {
    const plans = await fc.sample(modelPlans, { numRuns: 2, seed: 14 });
    for (const argument of plans) {
      const reference = { module: moduleOf("./models.js"), export: "planned", argument };
      const { ending, states } = await agreedAnswer(reference);
      if (ending === "complete") {
        expect(states).toBe(runReferenceSearch(instantiate(planned(argument))).states.length);
      }
    }
  });
});

describe("workers that join a search later", () => {
  const large = { participants: isLong ? 8 : 7 };
  const counts = isLong
    ? { ending: "complete", states: 1_745_408, transitions: 18_507_777, depth: 25 }
    : { ending: "complete", states: 296_448, transitions: 2_744_705, depth: 22 };

  test.each(sampleOf([2, 3], 1))(
    "take part in the rest of the search, so that there are %i in the end",
    async (workers) => {
      const slow = paced("slowCommit", gateFor(workers));
      const { memory, ...found } = await run(slow, large, { workers, others: Promise.resolve() });
      expect(found).toMatchObject({ ...counts, workers });
    },
  );

  test("are not waited for if the search ends first", async () => {
    const { memory, ...found } = await run(commit, large, { others: new Promise(() => {}) });
    expect(found).toMatchObject({ ...counts, workers: 1 });
  });
});

describe("several workers", () => {
  test("lose no state where they fill the dictionaries of folding as fast as these grow", async () => {
    const scatter = { module: moduleOf("./scatter.js"), export: "default" };
    const { ending, states } = await run(scatter, {}, { workers: 5 });
    expect([ending, states]).toEqual(["complete", STATES]);
  });

  test("all stop when one of them meets an error", async () => {
    const { ending, fault } = await run(crowd, { broken: 12 });
    expect(ending).toBe("fault");
    expect(fault?.message).toMatch(/^up\(at: c\d\) threw OutOfRange: counts\[c\d\]: 10 is not in 0\.\.9$/);
    expect(fault?.depth).toBe(12);
  });

  test("do not begin if the search was aborted beforehand", async () => {
    const found = await run(crowd, { counters: 8 }, { signal: AbortSignal.abort("time") });
    expect(found).toMatchObject({ ending: "time", states: 0, transitions: 0 });
  });

  test("end with the error when the model cannot be found again", async () => {
    const instance = instantiate(await loadModel(crowd));
    const reference = { module: moduleOf("./no-such-module.js"), export: "default" };
    await expect(exploreParallel(instance, { workers: 2, reference, maxBytes })).rejects.toThrow(
      "no-such-module",
    );
  });

  test.each([
    [2, 0],
    [2, 1],
    [3, 2],
  ])("all stop when one of %i meets an error %i steps deep", async (workers, broken) => {
    const { ending, fault } = await run(crowd, { broken }, { workers });
    expect(ending).toBe("fault");
    expect(fault?.message).toMatch(/^up\(at: c\d\) threw OutOfRange: counts\[c\d\]: 10 is not in 0\.\.9$/);
    expect(fault?.depth).toBe(broken);
  });

  test("stop soon after a limit of states", async () => {
    const { ending, states } = await run(crowd, { counters: 5 }, { workers: 3, maxStates: 20_000 });
    expect(ending).toBe("states");
    expect(states).toBeLessThanOrEqual(20_000 + 3 * 256);
  });

  test("stop at a limit of memory", async () => {
    const { ending, bytes } = await run(crowd, { counters: 6 }, { workers: 2, maxBytes: 2 ** 21 });
    expect(ending).toBe("memory");
    expect(bytes).toBeLessThanOrEqual(2 ** 21);
  });

  test.each([
    ["time", "time"],
    ["a key was pressed", "interrupted"],
  ])("stop when they are told to, because of %s", async (reason, ending) => {
    const abort = new AbortController();
    let seen = 0;
    const found = await run(
      paced("slowCrowd", gateFor(1)),
      { counters: 8 },
      {
        signal: abort.signal,
        onProgress: ({ states }) => {
          seen = states;
          abort.abort(reason);
        },
      },
    );
    expect(found.ending).toBe(ending);
    expect(found.states).toBeGreaterThanOrEqual(seen);
  });
});

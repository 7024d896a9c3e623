import { describe, expect, test } from "vitest";
import { instantiate } from "../model/instance.ts";
import { loadModel } from "../model/load.ts";
import { exploreParallel } from "./explore.ts";
import { agreedAnswer, commit, crowd, maxBytes, moduleOf, run } from "./test-parallel.ts";
import { searchPlainly } from "./test-plain-search.ts";
import { STATES } from "./test-scatter.ts";

describe("two-phase commit has the counts that TLC gives for the specification TwoPhase", () => {
  // github.com/tlaplus/Examples, specifications/transaction_commit; TLC counts the first state as one more step.
  test("with 3 participants, on plain data", async () => {
    const plain = searchPlainly(instantiate(await loadModel(commit), { participants: 3 }));
    expect([plain.states.length, plain.edges.length, plain.depth]).toEqual([288, 1145, 10]);
  });

  test.each([
    [3, 1, 288, 1145, 10],
    [5, 2, 8832, 58_145, 16],
  ])("with %i participants and %i workers", async (participants, workers, states, transitions, depth) => {
    const { memory, ...found } = await run(commit, { participants }, { workers });
    expect(found).toMatchObject({ ending: "complete", states, transitions, depth, violations: [] });
  });
});

test("Any number of workers finds the same states, steps and witnesses", async () => {
  const found = await agreedAnswer(crowd, { counters: 3 });
  expect(found).toMatchObject({ ending: "complete", states: 1000, depth: 27, violations: [] });
  expect(found.witnesses).toMatchObject([{ property: "even", depth: 6 }]);
});

describe("several workers", () => {
  test("lose no state where they fill the dictionaries of folding as fast as these grow", async () => {
    const scatter = { module: moduleOf("./test-scatter.js"), export: "default" };
    const { ending, states } = await run(scatter, {}, { workers: 5 });
    expect([ending, states]).toEqual(["complete", STATES]);
  });

  test("all stop when one of them meets an error", async () => {
    const { ending, fault } = await run(crowd, { broken: 12 });
    expect(ending).toBe("fault");
    expect(fault?.message).toMatch(/^up\(at: c\d\) threw OutOfRange: counts\[c\d\]: 10 is not in 0\.\.9$/);
    expect(fault?.depth).toBe(12);
  });

  test("do not begin when that was told beforehand", async () => {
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
});

test("Workers that come later end the run where they cannot load the model", async () => {
  const forTwo = { ...crowd, export: "forTwo", argument: new Int32Array(new SharedArrayBuffer(4)) };
  const running = run(forTwo, { counters: 8 }, { others: Promise.resolve() });
  await expect(running).rejects.toThrow("there are two already");
});

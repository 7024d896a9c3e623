import { closeSync, existsSync, openSync } from "node:fs";
import { devNull } from "node:os";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { explore } from "../explore.ts";
import { whySpillFileIsFull } from "../kernel/spill-file.ts";
import { runReferenceSearch } from "../plain-search.ts";
import { diskHolding } from "./fixtures/disk.ts";
import { planned } from "./fixtures/models.ts";
import { crowd, maxBytes, moduleOf } from "./fixtures/parallel.ts";
import { modelPlans } from "./fixtures/plans.ts";
import { copyOf, fan, ledger, resumeFrom, Subject, unfolded, words } from "./fixtures/resume.ts";
import { statesIn } from "./fixtures/searched-states.ts";

describe("a search on disk", () => {
  test("sees the states of a plain search once each, and finds what a search in memory finds", async () => {
    const file = diskHolding(1);
    const agrees = fc.property(modelPlans, fc.integer({ min: 1, max: 12 }), (plan, maxHeld) => {
      const instance = instantiate(planned(plan));
      const options = { maxBytes, pastViolations: true };
      const { memory, bytes, ...found } = explore(instance, { ...options, disk: { ...file, maxHeld } });
      const plain = runReferenceSearch(instance).states.map(({ state }) => JSON.stringify(state));
      expect(statesIn(instance, memory).sort()).toEqual(plain.sort());
      expect(explore(instance, options)).toMatchObject(found);
    });
    await fc.assert(agrees, { numRuns: 40 });
  });

  test.each(
    sampleOf(
      [
        ["is complete", crowd, { counters: 3 }],
        ["is violated", crowd, { counters: 3, bad: 15 }],
        ["numbers its values", words, { longest: 4 }],
        ["folds its states", ledger, {}],
        ["spills among the steps of one state", fan, { picks: 2000 }],
      ] as const,
      2,
    ),
  )("gives the same result with any number of workers, where it %s", async (_, reference, bounds) => {
    const subject = new Subject(reference, bounds);
    const inMemory = await subject.answer({ workers: 1 });
    for (const options of [{ workers: 1 }, { workers: 2 }, { workers: 3, others: Promise.resolve() }])
      expect(await subject.answer({ ...options, disk: diskHolding(100) })).toEqual(inMemory);
  });

  test("completes in memory that is too small for a search without a disk", async () => {
    const subject = new Subject(crowd, { counters: 5 });
    const { maxHeld: _, ...disk } = diskHolding(1);
    const [, without] = await subject.run({ maxBytes: 2 ** 20 });
    const [, { ending, states, bytes }] = await subject.run({ maxBytes: 2 ** 20, disk });
    expect([without.ending, ending, states]).toEqual(["memory", "complete", 100_000]);
    expect(bytes).toBeLessThan(2 ** 20);
  });

  test("counts no duplicate towards its limit of states", async () => {
    const subject = new Subject(crowd);
    const [, { ending }] = await subject.run({ maxStates: 10_000, disk: diskHolding(300) });
    expect(ending).toBe("complete");
  });

  test("ends with the reason where its file cannot be read back", async () => {
    const file = openSync(devNull, "r+");
    onTestFinished(() => closeSync(file));
    const [, { fault }] = await new Subject(crowd).run({ disk: { file, maxBytes } });
    expect(fault?.message).toContain("the file of states is cut short");
  });

  test("stops where its dictionaries fill the memory", async () => {
    const subject = new Subject({ module: moduleOf("./heap.js"), export: "texts" });
    const [, { ending }] = await subject.run({ workers: 1, maxBytes: 2 ** 22, disk: diskHolding(300) });
    expect(ending).toBe("memory");
  });
});

describe("a snapshot of a search", () => {
  test.each([
    ["tiny", crowd],
    ["folded", ledger],
  ])(
    "moves its %s states from memory to a disk, from a full disk to another, and back",
    async (_, reference) => {
      const subject = new Subject(reference);
      let [, cut] = await subject.run({ maxDepth: 1 });
      const resume = () => resumeFrom(copyOf(cut.snapshot!));
      [, cut] = await subject.run({ resume: resume(), disk: diskHolding(100, 2 ** 13) });
      expect([cut.ending, whySpillFileIsFull(cut.memory.disk!)]).toEqual(["memory", "limit"]);
      await expect(subject.run({ resume: resume(), disk: diskHolding(100, 2 ** 10) })).rejects.toMatchObject({
        place: "disk",
      });
      [, cut] = await subject.run({ resume: resume(), disk: diskHolding(100), maxStates: 2500, workers: 1 });
      expect(cut.ending).toBe("states");
      expect(await subject.answer({ resume: resume() })).toEqual(await subject.answer());
    },
  );

  test("can be resumed on a disk if the first release wrote it", async () => {
    const subject = new Subject(ledger);
    const [, { snapshot, memory }] = await subject.run({ maxStates: 1000 });
    const resume = resumeFrom(unfolded(snapshot!, memory));
    expect(await subject.answer({ resume, disk: diskHolding(300) })).toEqual(await subject.answer());
  });

  test.skipIf(!existsSync("/dev/full"))("loses nothing where the system refuses to write", async () => {
    const file = openSync("/dev/full", "r+");
    onTestFinished(() => closeSync(file));
    const subject = new Subject(ledger);
    const [, { snapshot, memory }] = await subject.run({ disk: { file, maxBytes } });
    expect(whySpillFileIsFull(memory.disk!)).toEqual({ error: "ENOSPC: no space left on device" });
    expect(await subject.answer({ resume: resumeFrom(copyOf(snapshot!)) })).toEqual(await subject.answer());
  });
});

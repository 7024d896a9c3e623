import * as fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import { isLong, sampleOf, scaled } from "../../../test/fixtures/tiers.ts";
import type { SearchSnapshot } from "../checkpoints/snapshot.ts";
import type { ParallelOptions } from "../explore.ts";
import { gateFor } from "./fixtures/paced.ts";
import { crowd, moduleOf, paced } from "./fixtures/parallel.ts";
import { modelPlans } from "./fixtures/plans.ts";
import { copyOf, fan, ledger, resumeFrom, Subject, swapper, unfolded, words } from "./fixtures/resume.ts";

describe("a search that is stopped and resumed", () => {
  test("gives the result of an uninterrupted search", async () => {
    const subject = new Subject(crowd, { counters: 3 });
    expect(await subject.answerWithCuts([1, 500])).toEqual(await subject.answer());
  });

  test("reads its snapshot only once, even if an action then forces a restart", async () => {
    const subject = new Subject(swapper);
    const [, { snapshot }] = await subject.run({ maxDepth: 50, workers: 1 });
    const resume = vi.fn(resumeFrom(copyOf(snapshot!)));
    expect(await subject.answer({ resume, workers: 1 })).toEqual(await subject.answer({ workers: 1 }));
    expect(resume).toHaveBeenCalledOnce();
  });

  test("does not restart for an action that already forced a restart before the snapshot", async () => {
    const subject = new Subject(swapper);
    const [, { snapshot }] = await subject.run({ maxDepth: 150, workers: 1 });
    // Only a search that goes on from the snapshot has this count.
    const resume = resumeFrom({ ...snapshot!, header: { ...snapshot!.header, fired: [1150] } });
    expect(await subject.answer({ resume, workers: 1 })).toMatchObject({ transitions: 1200 });
  });

  test("stops again at a limit of depth that it has reached", async () => {
    const subject = new Subject(crowd);
    const [, cut] = await subject.run({ maxDepth: 9 });
    const [, again] = await subject.run({ maxDepth: 9, resume: resumeFrom(copyOf(cut.snapshot!)) });
    expect([again.ending, again.states, again.depth]).toEqual(["depth", cut.states, 9]);
  });

  test("needs the memory that its states take", async () => {
    const subject = new Subject(crowd);
    const [, { snapshot }] = await subject.run({ maxStates: 9000 });
    const resume = resumeFrom(copyOf(snapshot!));
    await expect(subject.run({ resume, maxBytes: 2 ** 16 })).rejects.toThrow(/its states take \d+ MiB/);
  });

  test.each(
    sampleOf(
      [
        ["is complete", crowd, {}, [1, 1500, 9000]],
        ["is violated", crowd, { bad: 15 }, [10, 900, 2500]],
        ["numbers its values", words, {}, [5, 1000, 2500]],
        ["folds its states", ledger, {}, [20, 1000]],
      ] as const,
      2,
    ),
  )("gives the result of an uninterrupted search, where it %s", async (_, reference, bounds, cuts) => {
    const subject = new Subject(reference, bounds);
    expect(await subject.answerWithCuts(cuts)).toEqual(await subject.answer());
  });

  test("may have been stopped by the first release, which kept all words of a state", async () => {
    const subject = new Subject(ledger);
    const [, { snapshot, memory }] = await subject.run({ maxStates: 1000 });
    const resume = resumeFrom(unfolded(snapshot!, memory));
    expect(await subject.answer({ resume })).toEqual(await subject.answer());
    await expect(subject.run({ resume, maxBytes: 2 ** 18 })).rejects.toThrow(/its states take \d+ MiB/);
  });

  test.each([1, 2])(
    "loses nothing where there is no room to fold states, with %i workers",
    async (workers) => {
      const subject = new Subject(ledger);
      const [, cut] = await subject.run({ workers, maxBytes: 300 * 2 ** 10 });
      expect(cut.ending).toBe("memory");
      expect(await subject.answer({ resume: resumeFrom(copyOf(cut.snapshot!)) })).toEqual(
        await subject.answer(),
      );
    },
  );

  test("gives the result of an uninterrupted search on random models", async () => {
    const plans = await fc.sample(
      fc.tuple(modelPlans, fc.array(fc.nat(60), { minLength: 1, maxLength: 3 })),
      {
        numRuns: scaled(4),
        seed: 5,
      },
    );
    for (const [argument, cuts] of plans) {
      const subject = new Subject({ module: moduleOf("./models.js"), export: "planned", argument });
      expect(await subject.answerWithCuts(cuts)).toEqual(await subject.answer());
    }
  });

  test.runIf(isLong)("goes on from a limit of depth and of memory, and from an interrupt", async () => {
    const subject = new Subject(crowd, { counters: 5 });
    const cuts: Partial<ParallelOptions>[] = [
      { maxDepth: 0 },
      { maxDepth: 9 },
      { maxBytes: 2 ** 20 },
      { signal: AbortSignal.abort() },
    ];
    let from: Partial<ParallelOptions> = {};
    for (const cut of cuts) {
      const [, { ending, snapshot }] = await subject.run({ ...from, ...cut });
      expect(["depth", "memory", "interrupted"]).toContain(ending);
      from = { resume: resumeFrom(copyOf(snapshot!)) };
    }
    expect(await subject.answer(from)).toEqual(await subject.answer());
  });
});

describe("a snapshot of a running search", () => {
  test.runIf(isLong)("can be resumed, however much the search has found since", async () => {
    const gate = gateFor(2);
    const subject = new Subject(paced("slowCrowd", gate), { counters: isLong ? 5 : 4 });
    const kept: SearchSnapshot[] = [];
    const snapshots = {
      everySeconds: 0.1,
      async keep(snapshot: SearchSnapshot) {
        Atomics.sub(gate, 0, 1);
        // What is in it must not change while it is written.
        await new Promise((resolve) => setTimeout(resolve, 50));
        kept.push(copyOf(snapshot));
      },
    };
    const whole = await subject.answer({ snapshots });
    expect(kept.length).toBeGreaterThan(1);
    expect(await subject.answer()).toEqual(whole);
    for (const snapshot of [kept[0]!, kept.at(-1)!]) {
      expect(await subject.answer({ resume: resumeFrom(snapshot), workers: 3 })).toEqual(whole);
    }
  });
});

test.runIf(isLong).each([1, 2])(
  "a snapshot loses nothing if memory runs out while the search stops, with %i workers",
  async (workers) => {
    const subject = new Subject(fan);
    const [, cut] = await subject.run({ workers, maxStates: 1000, maxBytes: 2 ** 19 + 2 ** 16 });
    expect(cut.ending).toBe("memory");
    expect(cut.states).toBeLessThan(40_001);
    expect(await subject.answer({ resume: resumeFrom(copyOf(cut.snapshot!)) })).toEqual(
      await subject.answer(),
    );
  },
);

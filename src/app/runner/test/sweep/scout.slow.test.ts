import { expect, test } from "vitest";
import type { Mistake } from "../../../../systems/nodes/test/fixtures/small-raft.ts";
import type { SearchMethod } from "../../../../verdicts/sweep/turn.ts";
import runSweepScout from "../../sweep/scout-worker.ts";

const module = new URL("../../../../search/explore/test/fixtures/crowd.js", import.meta.url).href;

const scouted = (bounds: { counters: number; bad?: number }, method: SearchMethod, work = 600) =>
  runSweepScout({
    reference: { module, export: "default" },
    bounds,
    faults: {},
    properties: ["fewer"],
    method,
    work,
    maxBytes: 2 ** 26,
  });

test("a sweep's trial search uses symmetry only if that is allowed and saves enough states", async () => {
  expect(await scouted({ counters: 3 }, "exhaustive")).toMatchObject({ states: 1000, isReduced: false });
  expect(await scouted({ counters: 3 }, "symmetric")).toMatchObject({ states: 220, isReduced: true });
  expect(await scouted({ counters: 2 }, "symmetric")).toMatchObject({ states: 100, isReduced: false });
});

test("a sweep's time slice is measured in work done, so a search is always cut off at the same state", async () => {
  const first = await scouted({ counters: 6 }, "exhaustive", 0.05);
  expect(first).toMatchObject({ ending: "cut", work: expect.closeTo(0.05, 1) });
  expect(await scouted({ counters: 6 }, "exhaustive", 0.05)).toEqual(first);
});

test("a sweep's trial search that finds a violation under symmetry marks its result as reduced", async () => {
  expect(await scouted({ counters: 3, bad: 20 }, "symmetric")).toMatchObject({
    ending: "suspect",
    isReduced: true,
  });
});

const searchedForNovelty = (mistake: Mistake | undefined) =>
  runSweepScout({
    reference: {
      module: new URL("../../../../systems/nodes/test/fixtures/small-raft.js", import.meta.url).href,
      ...(mistake === undefined ? { export: "default" } : { export: "smallRaft", argument: mistake }),
    },
    bounds: { election: 2, request: 1 },
    faults: { crash: 0 },
    properties: ["committed-on-quorum"],
    work: 600,
    maxBytes: 2 ** 26,
    method: "novelty",
  });

test("a novelty search reports the inputs that a violation used, and marks a clean result as not exhaustive", async () => {
  expect(await searchedForNovelty("commits-alone")).toMatchObject({
    ending: "suspect",
    usage: { used: { election: 1 } },
  });
  expect(await searchedForNovelty(undefined)).toMatchObject({ ending: "complete", isReduced: true });
});

import { expect, test } from "vitest";
import type { Mistake } from "../../../nodes/test/fixtures/small-raft.ts";
import scout from "../../sweep/scout-worker.ts";

const module = new URL("../../../explore/test/fixtures/crowd.js", import.meta.url).href;

const scouted = (bounds: { counters: number; bad?: number }, mayReduce: boolean) =>
  scout({
    reference: { module, export: "default" },
    bounds,
    faults: {},
    properties: ["fewer"],
    seconds: 600,
    maxBytes: 2 ** 26,
    mayReduce,
  });

test("a scout uses symmetry only if it may, and if that pays", async () => {
  expect(await scouted({ counters: 3 }, false)).toMatchObject({ states: 1000, isReduced: false });
  expect(await scouted({ counters: 3 }, true)).toMatchObject({ states: 220, isReduced: true });
  expect(await scouted({ counters: 2 }, true)).toMatchObject({ states: 100, isReduced: false });
});

test("a scout says that its find rests on symmetry", async () => {
  expect(await scouted({ counters: 3, bad: 20 }, true)).toEqual({ ending: "suspect", isReduced: true });
});

const skimmed = (mistake: Mistake | undefined) =>
  scout({
    reference: {
      module: new URL("../../../nodes/test/fixtures/small-raft.js", import.meta.url).href,
      ...(mistake === undefined ? { export: "default" } : { export: "smallRaft", argument: mistake }),
    },
    bounds: { election: 2, request: 1 },
    faults: { crash: 0 },
    properties: ["committed-on-quorum"],
    seconds: 600,
    maxBytes: 2 ** 26,
    isSkim: true,
  });

test("a skim tells the inputs of its find, and without one that it has left out states", async () => {
  expect(await skimmed("commits-alone")).toMatchObject({
    ending: "suspect",
    usage: { used: { election: 1 } },
  });
  expect(await skimmed(undefined)).toMatchObject({ ending: "complete", isReduced: true });
});

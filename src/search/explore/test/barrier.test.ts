import { expect, test } from "vitest";
import { Barrier } from "../breadth-first/barrier.ts";
import { reserveSearchMemory, SearchControlIndex, StopReason } from "../kernel/search-memory.ts";
import { SpillListFieldOffset } from "../kernel/spill-file.ts";
import { CACHE_LINE_WORDS } from "../steps/words.ts";
import { WorkerActivity } from "../steps/worker-activity.ts";
import { diskHolding } from "./fixtures/disk.ts";

test("a late worker joins a search on disk only once its list of states has room for a batch", () => {
  const limits = { maxStates: Infinity, maxDepth: Infinity, maxBytes: 2 ** 22, pastViolations: false };
  const memory = reserveSearchMemory({ words: 1, isTiny: true }, limits.maxBytes, 2, {
    ...diskHolding(2),
    hasInterned: false,
  });
  const { control, disk } = memory;
  control[SearchControlIndex.awake] = 1;
  control[SearchControlIndex.loaded] = 2;
  disk!.lists[CACHE_LINE_WORDS + SpillListFieldOffset.held] = control[SearchControlIndex.states] = 1;
  const activity = new WorkerActivity(memory.activity, 0, 1);
  const barrier = new Barrier({ memory, worker: 0, limits, dropsFrom: StopReason.memory, activity });
  barrier.admitOthers();
  expect(control[SearchControlIndex.awake]).toBe(1);
  barrier.wait(true);
  barrier.admitOthers();
  expect(control[SearchControlIndex.awake]).toBe(2);
});

import { expect, test } from "vitest";
import { Barrier } from "../breadth-first/barrier.ts";
import { List } from "../kernel/disk.ts";
import { Control, reserve, Stop } from "../kernel/memory.ts";
import { Activity } from "../steps/activity.ts";
import { LINE } from "../steps/words.ts";
import { diskHolding } from "./fixtures/disk.ts";

test("a late worker joins a search on disk only when its list has room for a batch", () => {
  const limits = { maxStates: Infinity, maxDepth: Infinity, maxBytes: 2 ** 22, pastViolations: false };
  const memory = reserve({ words: 1, isTiny: true }, limits.maxBytes, 2, {
    ...diskHolding(2),
    hasInterned: false,
  });
  const { control, disk } = memory;
  control[Control.awake] = 1;
  control[Control.loaded] = 2;
  disk!.lists[LINE + List.held] = control[Control.states] = 1;
  const activity = new Activity(memory.activity, 0, 1);
  const barrier = new Barrier({ memory, worker: 0, limits, dropsFrom: Stop.memory, activity });
  barrier.admitOthers();
  expect(control[Control.awake]).toBe(1);
  barrier.wait(true);
  barrier.admitOthers();
  expect(control[Control.awake]).toBe(2);
});

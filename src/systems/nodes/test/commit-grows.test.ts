import { expect, test } from "vitest";
import { check } from "../../../index.ts";
import type { Observation } from "../../../specifications/refine/observation.ts";
import { nodeModel } from "../node-model.ts";
import { plainHost } from "./fixtures/plain-host.ts";

/** Checks a leader with one entry. Each tick shows the next of `shown`, and a crash shows the first again. */
function checkShowing(shown: readonly Observation[], crash = 0) {
  const host = plainHost({
    start: () => ({ ticks: 0 }),
    step: (s) => s.ticks++,
    observe: ({ ticks }) => ({ term: 1, leads: true, log: [{ term: 1, value: "x" }], ...shown[ticks] }),
  });
  const timers = { tick: shown.length - 1 };
  const model = nodeModel({ name: "shows", about: "one node", host, nodes: 1, timers, faults: { crash } });
  return check(model, { properties: ["commit-grows"] });
}

test.for<[string, Observation, Observation]>([
  ["committed", { committed: 1 }, { committed: 0 }],
  ["applied", { applied: 1 }, { applied: 0 }],
  ["applied", { applied: ["x"] }, { applied: [] }],
  ["applied", { committed: 0, applied: 1 }, { committed: 0, applied: 0 }],
])("a node whose count of %s entries falls is caught: %o", async ([count, more, less]) => {
  expect(String(await checkShowing([less, more, less]))).toContain(
    `n1 takes back a commit: its count of ${count} entries falls from 1 to 0`,
  );
});

test("a node's commit index may decrease in a crash", async () => {
  expect((await checkShowing([{ committed: 0 }, { committed: 1 }], 1)).verdict).toBe("holds");
});

test("a leader that steps down may reset its commit index to 0, but not lower it partly or undo applies", async () => {
  const verdictOf = async (before: Observation, after: Observation) =>
    (await checkShowing([before, { ...after, leads: false }])).verdict;
  const log = ["x", "y"].map((value) => ({ term: 1, value }));
  expect(await verdictOf({ committed: 1 }, { committed: 0 })).toBe("holds");
  expect(await verdictOf({ log, committed: 2 }, { log, committed: 1 })).toBe("violated");
  expect(await verdictOf({ committed: 1, applied: 1 }, { committed: 0, applied: 0 })).toBe("violated");
});

test("a state machine may go back to apply committed entries again", async () => {
  const shown = [1, 0].map((applied) => ({ committed: 1, applied }));
  expect((await checkShowing(shown)).verdict).toBe("holds");
});

import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { bisectionOrderIndices, visitedStates } from "../breadth-first/visited-states.ts";
import { explore } from "../explore.ts";
import { counters, type Draft, run } from "./fixtures/counters.ts";

test("A misspelt field is found in an action that one state in 90,000 enables", () => {
  const rare = counters(({ action }) => ({
    actions: {
      reset: action({}, (s) => {
        if (s.x !== 201 || s.y !== 133) return false;
        if ((s as { z?: number }).z === 1) s.x = 0;
      }),
    },
  }));
  expect(run(rare).fault).toMatchObject({ message: expect.stringContaining("z is not a field"), depth: 334 });
});

test.each([
  ["Date.now", () => Date.now()],
  ["Temporal.Now.instant", () => Temporal.Now.instant()],
  ["Temporal.Now.plainDateISO", () => Temporal.Now.plainDateISO()],
])("An action that calls %s is an error of the model", (name, readClock) => {
  const timed = counters(({ action }) => ({ actions: { stamp: action({}, () => void readClock()) } }));
  expect(run(timed).fault?.message).toContain(`${name}() reads a clock`);
});

test.each([0, 1, 2, 3, 7, 8, 100, 1025])("The audit visits each of %i blocks once", (count) => {
  expect([...bisectionOrderIndices(count)].sort((a, b) => a - b)).toEqual([...new Array(count).keys()]);
});

test("The audit is offered every state of a complete search once, with its depth", () => {
  const instance = instantiate(counters());
  const visited = [...visitedStates(explore(instance, { maxBytes: 2 ** 24 }).memory)].map(
    ({ state, depth }) => {
      const { x, y } = instance.root.load(state, instance.address) as Draft;
      return x + y === depth ? 300 * x + y : -1;
    },
  );
  expect(visited.sort((a, b) => a - b)).toEqual([...new Array(90_000).keys()]);
});

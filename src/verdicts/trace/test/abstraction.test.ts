import { expect, test } from "vitest";
import {
  documentTrace,
  explore,
  findingsOf,
  instantiate,
  judge,
  model,
  range,
  system,
} from "../../../index.ts";

test("judging and documenting a counterexample computes the view of each state once", () => {
  const viewed: number[] = [];
  const specification = {
    initial: () => undefined,
    invariant: () => undefined,
    explain: (_: number, after: number) => (after < 3 ? { events: ["Add"] } : { why: "too large" }),
    events: ["Add"],
    print: (view: number) => [String(view)],
    tree: (view: number) => ({ caches: [], log: [String(view)], answers: [] }),
  };
  const counter = model({
    name: "counter",
    about: "",
    bounds: {},
    system: () =>
      system({ count: range(0, 3) }, ({ action, refines }) => ({
        actions: {
          add: action({}, (s) => {
            if (s.count === 3) return false;
            s.count++;
          }),
        },
        properties: {
          small: refines(specification, (s) => {
            viewed.push(s.count);
            return s.count;
          }),
        },
      })),
  });
  const instance = instantiate(counter, {});
  const exploration = explore(instance, { maxBytes: 2 ** 24 });
  const origin = { tool: { name: "muchado", version: "0" }, target: "counter", repeat: "" };
  viewed.length = 0;

  const run = judge(instance, exploration, { ...origin, workers: 1, seconds: 0, properties: ["small"] });
  const { trace, property } = documentTrace(instance, findingsOf(run.properties)[0]!, origin);

  expect(property.why).toBe("too large");
  expect(trace.steps.map(({ view, events, tree }) => [view, events, tree?.log])).toEqual([
    [["1"], ["Add"], ["1"]],
    [["2"], ["Add"], ["2"]],
    [["3"], [], ["3"]],
  ]);
  // The audit of the counterexample asks about its last two states, on drafts of its own.
  expect(viewed.toSorted()).toEqual([0, 1, 2, 2, 3, 3]);
});

test("a specification may print a view as one text", () => {
  const specification = {
    initial: () => undefined,
    explain: () => ({ why: "it must not change" }),
    events: [],
    print: (view: number) => `count\n${view}` as never,
  };
  const counter = model({
    name: "counter",
    about: "",
    bounds: {},
    system: () =>
      system({ count: range(0, 1) }, ({ action, refines }) => ({
        actions: {
          set: action({}, (s) => {
            s.count = 1;
          }),
        },
        properties: { still: refines(specification, (s) => s.count) },
      })),
  });
  const instance = instantiate(counter, {});
  const origin = { tool: { name: "muchado", version: "0" }, target: "counter", repeat: "" };
  const run = judge(instance, explore(instance, { maxBytes: 2 ** 24 }), {
    ...origin,
    workers: 1,
    seconds: 0,
    properties: ["still"],
  });

  const { trace } = documentTrace(instance, findingsOf(run.properties)[0]!, origin);

  expect(trace.steps.map(({ view }) => view)).toEqual([["count", "1"]]);
});

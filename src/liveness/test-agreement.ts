/** For tests: the verdicts on random models beside those of a plain search, and every loop run again. */

import fc from "fast-check";
import { expect } from "vitest";
import { finish } from "../explore/breakable.ts";
import { explore } from "../explore/explore.ts";
import type { DiskOptions } from "../explore/kernel/disk.ts";
import { type Instance, instantiate } from "../model/instance.ts";
import { draftOf, initialStates, isSameState, steps } from "../model/plain.ts";
import { isOfRuns, type RunProperty } from "../model/property.ts";
import { findViolatingRun } from "./check-runs.ts";
import type { EndlessRun } from "./endless-run.ts";
import { nothingStays } from "./forward-pass.ts";
import { pursuitOf } from "./pursuit.ts";
import { graphOf } from "./state-graph.ts";
import { graphModel, graphPlans } from "./test-fair-models.ts";
import { isViolatedPlainly, plainGraph } from "./test-plain-runs.ts";

const maxBytes = 2 ** 22;

/**
 * Compares `numRuns` models, and tells how many properties held, how many of them for want of loops, and how many were violated by a
 * loop or by a run that comes to rest.
 */
export function compareRandomModels(
  numRuns: number,
  seed: number,
  disk?: DiskOptions,
): Readonly<Record<"held" | "forward" | "loops" | "rests", number>> {
  const seen = { held: 0, forward: 0, loops: 0, rests: 0 };
  const agree = fc.property(graphPlans, (plan) => {
    const instance = instantiate(graphModel(plan));
    const graph = plainGraph(instance);
    const exploration = explore(instance, { maxBytes, disk });
    for (const [, property] of instance.properties) {
      if (!isOfRuns(property)) continue;
      const run = finish(findViolatingRun(instance, exploration, property));
      if (run !== undefined && "why" in run) throw new RangeError(run.why);
      expect(run !== undefined).toBe(isViolatedPlainly(instance, graph, property));
      if (run !== undefined) replays(instance, property, run);
      const found = graphOf(instance, exploration.memory);
      if (finish(nothingStays(found, pursuitOf(instance, property)))) seen.forward++;
      seen[run === undefined ? "held" : run.loopSteps > 0 ? "loops" : "rests"]++;
    }
  });
  fc.assert(agree, { numRuns, seed });
  return seen;
}

/** Runs the loop again, and looks with nothing but plain steps whether it is fair and violates the property. */
function replays(instance: Instance, property: RunProperty<unknown>, run: EndlessRun): void {
  const { path, loopSteps } = run;
  const states = [path.first, ...path.steps.map(({ after }) => after)];
  expect(initialStates(instance).some((state) => isSameState(state, path.first))).toBe(true);
  const changes = (state: object) =>
    [...steps(instance, state)].filter(({ after }) => !isSameState(after, state));
  for (const [i, { label, after }] of path.steps.entries())
    expect(
      changes(states[i]!).some((step) => step.label.text === label.text && isSameState(step.after, after)),
    ).toBe(true);
  const start = path.steps.length - loopSteps;
  expect(states[start]).toEqual(states.at(-1));
  const loop = states.slice(start, loopSteps === 0 ? undefined : -1);
  const taken = path.steps.slice(start).map(({ label }) => label);
  for (const { name, fairness } of instance.transitions) {
    if (fairness === undefined) continue;
    const key = ({ choice }: { readonly choice: object }): string =>
      JSON.stringify(fairness.per.map((parameter) => (choice as { [name: string]: unknown })[parameter]));
    const open = loop.map((state) =>
      changes(state).flatMap(({ label }) => (label.action === name ? [key(label)] : [])),
    );
    const met = taken.filter(({ action }) => action === name).map(key);
    for (const value of new Set(open.flat())) {
      const times = open.filter((values) => values.includes(value)).length;
      const isOwed = fairness.kind === "strong" || times === loop.length;
      expect(!isOwed || met.includes(value)).toBe(true);
    }
  }
  const fails = (state: object): boolean => property.test(draftOf(instance, { state })) !== true;
  expect(property.kind === "stable" ? loop.some(fails) : loop.every(fails)).toBe(true);
  if (property.kind === "eventually") expect(states.every(fails)).toBe(true);
  if (property.kind === "leadsTo") {
    const last = states.findLastIndex((state) => !fails(state));
    expect(states.slice(last + 1).some((state) => property.from(draftOf(instance, { state })) === true)).toBe(
      true,
    );
  }
}

/** One run of a model, for tests. */

import { expect } from "vitest";
import {
  explore,
  findSymmetry,
  instantiate,
  judge,
  type Model,
  type PinnedRun,
  type Run,
} from "../../src/index.ts";

export interface CheckOptions extends PinnedRun {
  /** Names of the properties to check, if not those of the model. */
  readonly properties?: readonly string[];
}

/** A run with the states, transitions and depth it has always had: our own figures, there being none published. */
export interface Pinned {
  readonly model: Model;
  readonly run: PinnedRun;
  readonly counts: readonly [states: number, transitions: number, depth: number];
}

export function check(
  model: Model,
  { bounds = {}, faults = {}, reduce, ...options }: CheckOptions = {},
): Run {
  const instance = instantiate(model, bounds, faults);
  const { properties = instance.defaultProperties } = options;
  const groups = reduce === undefined ? [] : findSymmetry(instance, properties);
  const exploration = explore(instance, { properties, groups });
  return judge(instance, exploration, { target: model.name, workers: 1, seconds: 0, repeat: "", properties });
}

/** What a run found, in short: `[states, transitions, depth]` of one that holds and is not vacuous, or what is wrong. */
export function outcome(run: Run): readonly number[] | string {
  if (run.failure !== null) return run.failure.message;
  const violated = run.properties.find(({ verdict }) => verdict === "violated");
  if (violated) return `${violated.name}, ${violated.trace!.steps.length} steps: ${violated.why}`;
  if (run.vacuous.length > 0) return run.vacuous.join(", ");
  return [run.states, run.transitions, run.depth];
}

const events = ["PullOk", "InvokeOk", "PushOk", "LatePull", "LatePush", "PullFail", "PushFail"];

/** Expects every kind of ADO event to occur in a model of the Paxos family with two ballots. */
export function expectEveryEvent(model: Model): void {
  const { coverage } = check(model, { bounds: { ballots: 2 } });
  for (const event of events) expect(coverage.events[event], event).toBeGreaterThan(0);
}

/** Expects what follows from refinement to hold by itself, too. */
export function expectWhatFollows(model: Model): void {
  const properties = ["sorts-to-ado-21", "refines-smr"];
  expect(outcome(check(model, { bounds: { ballots: 2 }, properties }))).toEqual(expect.any(Array));
}

/** The empty result that every run starts from. */

import { type Instance, propertiesNamed } from "../model/instance.ts";
import type { Run } from "./run.ts";

/** Facts about a run that the caller supplies, because the search does not know them. */
export interface Circumstances {
  readonly target: string;
  readonly workers: number;
  readonly seconds: number;
  readonly repeat: string;
  /** Names of the properties that were checked. */
  readonly properties: readonly string[];
}

/** Inconclusive, with nothing found. */
export function blankRun(
  instance: Instance,
  { target, workers, seconds, repeat, properties }: Circumstances,
): Run {
  const { model, bounds, budgets, warnings } = instance;
  return {
    target,
    theorem: model.theorem ?? null,
    bounds,
    faults: budgets,
    workers,
    reductions: [],
    interchangeable: [],
    exact: true,
    collisionProbability: 0,
    verdict: "inconclusive",
    expected: model.expected ?? "holds",
    limit: null,
    vacuous: [],
    failure: null,
    properties: propertiesNamed(instance, properties).map(([name, { kind }]) => ({
      name,
      kind,
      verdict: "inconclusive",
      why: null,
      trace: null,
    })),
    ...(warnings.length > 0 && { warnings }),
    states: 0,
    transitions: 0,
    depth: 0,
    seconds,
    bytes: 0,
    coverage: { actions: {}, faults: {}, events: {} },
    repeat,
  };
}

/** Attaches the theorem to a run only if the run checked all of the model's default properties. */
export function withTheorem(run: Run, { defaultProperties }: Instance, checked: readonly string[]): Run {
  const isWhole = checked.length > 0 && defaultProperties.every((name) => checked.includes(name));
  return isWhole ? run : { ...run, theorem: null };
}

/** The empty result that every run starts from. */

import { elementWriteWarnings } from "../../modelling/model/audit/row-watch.ts";
import { type Instance, propertiesNamed, systemOf } from "../../modelling/model/instance.ts";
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

/** Inconclusive, with nothing found, and nothing known of a model. */
export function blankRunResultWithoutModel({
  target,
  workers,
  seconds,
  repeat,
}: Omit<Circumstances, "properties">): Run {
  return {
    target,
    theorem: null,
    bounds: {},
    faults: {},
    workers,
    reductions: [],
    interchangeable: [],
    exact: true,
    collisionProbability: 0,
    verdict: "inconclusive",
    expected: "holds",
    limit: null,
    vacuous: [],
    failure: null,
    properties: [],
    states: 0,
    transitions: 0,
    depth: 0,
    seconds,
    bytes: 0,
    coverage: { actions: {}, faults: {}, events: {} },
    repeat,
  };
}

/** Inconclusive, with nothing found. */
export function blankRunResult(instance: Instance, circumstances: Circumstances): Run {
  const { model, bounds, budgets } = instance;
  const warnings = [...instance.warnings, ...elementWriteWarnings(model)];
  return {
    ...blankRunResultWithoutModel(circumstances),
    theorem: model.theorem ?? null,
    bounds,
    ...(model.unbounded && { unbounded: model.unbounded }),
    faults: budgets,
    expected: model.expected ?? "holds",
    properties: propertiesNamed(instance, circumstances.properties).map(([name, { kind }]) => ({
      name,
      kind,
      verdict: "inconclusive",
      why: null,
      trace: null,
    })),
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Adds a warning to a run that holds within bounds that are too small, or that is stopped and lacks a bound. */
export function warnOfSmallBounds(run: Run, instance: Instance): Run {
  const shortfalls = shortfallsOf(run, instance);
  return shortfalls.length > 0 ? { ...run, warnings: [...(run.warnings ?? []), ...shortfalls] } : run;
}

function shortfallsOf(
  { verdict, limit, properties, unbounded = [] }: Run,
  instance: Instance,
): readonly string[] {
  if (verdict === "inconclusive" && limit !== null)
    return unbounded.map(
      (name) =>
        `with ${name}=any, a search never ends if retries lead to ever new states; --bound ${name}=N limits them`,
    );
  // A witness is one at any bounds.
  const isWitnessed = properties.every((one) => one.kind === "sometimes" && one.verdict === "holds");
  return verdict === "holds" && !isWitnessed ? (systemOf(instance)?.shortfalls?.() ?? []) : [];
}

/** Attaches the theorem to a run only if the run checked all of the model's default properties. */
export function keepTheoremIfFullyChecked(
  run: Run,
  { defaultProperties }: Instance,
  checked: readonly string[],
): Run {
  const uncheckedProperties = defaultProperties.filter((name) => !checked.includes(name));
  if (uncheckedProperties.length > 0) return { ...run, theorem: null, uncheckedProperties };
  return checked.length > 0 ? run : { ...run, theorem: null };
}

/** For tests: the theorems and mutants of the applications, at the bounds that they give themselves. */

import { expect } from "vitest";
import { explore, instantiate, judge, type Run } from "../src/index.ts";
import { applications } from "./applications.ts";
import { loadCatalog, overOf } from "./catalog.ts";

export const entries = applications(overOf);

export interface Figures {
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
}

export const entryOf = (name: string): (typeof entries)[number] =>
  entries.find(({ model }) => model.name === name)!;

function run(name: string): Run {
  const instance = instantiate(entryOf(name).model);
  const properties = instance.defaultProperties;
  const exploration = explore(instance);
  return judge(instance, exploration, { target: name, workers: 1, seconds: 0, repeat: "", properties });
}

/** Expects a theorem to hold, with as much to see as ever. */
export function expectToHold(name: string, figures: Figures): void {
  const { verdict, limit, vacuous, failure, states, transitions, depth } = run(name);
  expect({ verdict, limit, vacuous, failure }).toEqual({
    verdict: "holds",
    limit: null,
    vacuous: [],
    failure: null,
  });
  expect({ states, steps: transitions, depth }).toEqual(figures);
  expect(entryOf(name).model.expected).toBeUndefined();
}

/** Expects a counterexample or mutant to be violated, and the shortest way there to be of this length. */
export function expectViolated(name: string, length: number): void {
  const { verdict, properties } = run(name);
  expect(verdict).toBe("violated");
  expect(properties[0]!.why).not.toBeNull();
  expect(properties[0]!.trace!.steps).toHaveLength(length);
  expect(entryOf(name).model.expected).toBe("violated");
}

/** Expects to find by name what is among all applications. */
export async function expectFoundByName(name: string): Promise<void> {
  const told = ({ kind, model, reference, pinned, mutant }: (typeof entries)[number]) => {
    return { kind, name: model.name, reference, pinned, of: mutant?.of };
  };
  const found = (await loadCatalog(name)).find(({ model }) => model.name === name);
  expect(told(found!)).toEqual(told(entryOf(name)));
}

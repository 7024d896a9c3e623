/** For tests: searches by several workers. */

import { expect } from "vitest";
import { type Instance, instantiate } from "../model/instance.ts";
import { loadModel, type ModelReference } from "../model/load.ts";
import { type Exploration, explore, exploreParallel, type ParallelOptions } from "./explore.ts";
import { statesIn } from "./test-plain-search.ts";

export const maxBytes = 2 ** 26;
export const moduleOf = (path: string): string => new URL(path, import.meta.url).href;
export const crowd: ModelReference = { module: moduleOf("./test-crowd.js"), export: "default" };
export const commit: ModelReference = {
  module: moduleOf("../../models/protocols/two-phase-commit.js"),
  export: "default",
};

type Bounds = { readonly [bound: string]: number };

/** A search of a model, by two workers unless another number is given. */
export async function run(
  reference: ModelReference,
  bounds: Bounds,
  options: Partial<ParallelOptions> = {},
): Promise<Exploration> {
  const instance = instantiate(await loadModel(reference), bounds);
  return exploreParallel(instance, { workers: 2, reference, maxBytes, ...options });
}

/** What must not depend on the number of workers. */
function answerOf(instance: Instance, exploration: Exploration): object {
  const { memory, bytes, workers, violations, witnesses, ...rest } = exploration;
  const byName = (a: { property: string }, b: { property: string }): number =>
    a.property < b.property ? -1 : 1;
  return {
    ...rest,
    states: statesIn(instance, memory).sort(),
    violations: violations.toSorted(byName),
    witnesses: witnesses.toSorted(byName),
  };
}

/** The same answer from this thread alone, from two workers and from three, and where two of them come later. */
export async function agreedAnswer(reference: ModelReference, bounds: Bounds = {}): Promise<Exploration> {
  const instance = instantiate(await loadModel(reference), bounds);
  const alone = explore(instance, { maxBytes });
  for (const options of [{ workers: 2 }, { workers: 3 }, { workers: 3, others: Promise.resolve() }]) {
    const together = await run(reference, bounds, options);
    expect(answerOf(instance, together)).toEqual(answerOf(instance, alone));
  }
  return alone;
}

/** The reductions that a user can ask for, and the analysis of the model that each needs before a search. */

import { findIndependence, NoOrder } from "../../explore/order.ts";
import { findSymmetry, NoSymmetry } from "../../explore/reduce/interchangeable.ts";
import type { Independence } from "../../explore/reduce/stubborn.ts";
import type { IdGroup } from "../../explore/reduce/symmetry.ts";
import type { Instance } from "../../model/instance.ts";
import type { Reduction } from "../../verdict/run.ts";
import { REDUCTIONS } from "../../verdict/run.ts";
import { UsageError } from "../process/usage-error.ts";

/** What a search needs to know to apply its reductions. */
export interface Reducers {
  /** The groups of interchangeable ids, for symmetry reduction. */
  readonly groups: readonly IdGroup[];
  /** Which steps are independent, for partial-order reduction. */
  readonly order: Independence | undefined;
}

export const NO_REDUCERS: Reducers = { groups: [], order: undefined };

interface Analysis {
  /** What it looks for, for the message if it never ends. */
  readonly goal: string;
  /** The error that it throws if the model does not allow the reduction. */
  readonly refusal: new (
    ...parts: never[]
  ) => Error;
  find(instance: Instance, properties: readonly string[], earlier: Reducers): Partial<Reducers>;
}

/** They run in the order of `REDUCTIONS`, and each sees what the earlier ones found. */
export const ANALYSES: { readonly [R in Reduction]: Analysis } = {
  symmetry: {
    goal: "its symmetry",
    refusal: NoSymmetry,
    find: (instance, properties) => ({ groups: findSymmetry(instance, properties) }),
  },
  order: {
    goal: "how its steps depend on each other",
    refusal: NoOrder,
    find: (instance, properties, { groups }) => ({ order: findIndependence(instance, properties, groups) }),
  },
};

/** Adds to `earlier` those of `reductions` that the model allows, and skips the others silently. */
export function allowedReducers(
  instance: Instance,
  properties: readonly string[],
  reductions: readonly Reduction[],
  earlier = NO_REDUCERS,
): Reducers {
  let reducers = earlier;
  for (const reduction of REDUCTIONS.filter((known) => reductions.includes(known))) {
    const { find, refusal } = ANALYSES[reduction];
    try {
      reducers = { ...reducers, ...find(instance, properties, reducers) };
    } catch (error) {
      if (!(error instanceof refusal)) throw error;
    }
  }
  return reducers;
}

/** Reads a list such as `symmetry,order`. `none` and `auto` ask for no reduction.  @throws UsageError */
export function reductionsNamed(text: string): readonly Reduction[] {
  if (text === "none" || text === "auto") return [];
  return [...new Set(text.split(","))].map((name) => {
    const known = REDUCTIONS.find((reduction) => reduction === name);
    if (known !== undefined) return known;
    const wrong = `${JSON.stringify(name)} is no reduction`;
    const cause = new RangeError(`${wrong}; there are ${REDUCTIONS.join(" and ")}`);
    const choices = `${REDUCTIONS.join(", ")}, ${REDUCTIONS.join()}, none or auto`;
    throw new UsageError(`--reduce: ${wrong}; choose ${choices}`, { cause });
  });
}

/** The reductions that a user can ask for, and the analysis of the model that each needs before a search. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { analyseDeadValues, NoDeadValues } from "../../../search/explore/dead/find-dead-values.ts";
import type { DeadValueObstacle } from "../../../search/explore/dead/obstacles.ts";
import type { DeadValues } from "../../../search/explore/dead/rules.ts";
import { NoOrder, observeStepIndependence } from "../../../search/explore/order.ts";
import { findSymmetry, NoSymmetry } from "../../../search/explore/reduce/interchangeable.ts";
import { findRoles } from "../../../search/explore/reduce/roles.ts";
import type { IndependenceObservations } from "../../../search/explore/reduce/stubborn.ts";
import type { IdGroup } from "../../../search/explore/reduce/symmetry.ts";
import type { Reduction } from "../../../verdicts/judge/run.ts";
import { REDUCTIONS } from "../../../verdicts/judge/run.ts";
import { UsageError } from "../process/usage-error.ts";

/** What a search needs to know to apply its reductions. */
export interface ReductionSetup {
  /** The groups of interchangeable ids, for symmetry reduction. */
  readonly groups: readonly IdGroup[];
  /** Which values are dead, and when. */
  readonly dead?: DeadValues | undefined;
  /** The code that may keep further values from being dead, for the report. */
  readonly obstacles?: readonly DeadValueObstacle[] | undefined;
  /** Which steps are independent, for partial-order reduction. */
  readonly order: IndependenceObservations | undefined;
}

export const EMPTY_REDUCTION_SETUP: ReductionSetup = { groups: [], order: undefined };

interface Analysis {
  /** What it looks for, for the message if it never ends. */
  readonly goal: string;
  /** The error that it throws if the model does not allow the reduction. */
  readonly refusal: new (
    ...parts: never[]
  ) => Error;
  find(instance: Instance, properties: readonly string[], earlier: ReductionSetup): Partial<ReductionSetup>;
}

/** They run in the order of `REDUCTIONS`, and each sees what the earlier ones found. */
const ANALYSES: { readonly [R in Reduction]: Analysis } = {
  symmetry: {
    goal: "its symmetry",
    refusal: NoSymmetry,
    find: (instance, properties) => ({ groups: findSymmetry(instance, properties) }),
  },
  roles: {
    goal: "the symmetry of its roles",
    refusal: NoSymmetry,
    find: (instance, properties) => ({ groups: findRoles(instance, properties) }),
  },
  dead: {
    goal: "its dead values",
    refusal: NoDeadValues,
    find: (instance, properties, { groups }) => analyseDeadValues(instance, properties, groups),
  },
  order: {
    goal: "how its steps depend on each other",
    refusal: NoOrder,
    find: (instance, properties, { groups }) => ({
      order: observeStepIndependence(instance, properties, groups),
    }),
  },
};

/** A reduction that can be asked for. `all` stands for those that suit the run. */
export type AskedReduction = Reduction | "all";

/** Runs an analysis; see `Guard`. */
export type ReductionAnalysisRunner = <T>(goal: string, analysis: () => T) => T;

interface AnalysisOptions {
  readonly earlier?: ReductionSetup;
  readonly run?: ReductionAnalysisRunner | undefined;
  /** Hears why the model does not allow a reduction. By default, that one is skipped silently. */
  readonly onRefusal?: (reduction: Reduction, refusal: Error) => void;
}

/** Adds to `earlier` those of `reductions` that the model allows. */
export function allowedReductionSetup(
  instance: Instance,
  properties: readonly string[],
  reductions: readonly AskedReduction[],
  { earlier = EMPTY_REDUCTION_SETUP, run = (_, analysis) => analysis(), onRefusal }: AnalysisOptions = {},
): ReductionSetup {
  let reducers = earlier;
  for (const reduction of REDUCTIONS.filter((known) => reductions.includes(known))) {
    const { goal, find, refusal } = ANALYSES[reduction];
    try {
      reducers = { ...reducers, ...run(goal, () => find(instance, properties, reducers)) };
    } catch (error) {
      if (!(error instanceof refusal) || (error instanceof NoDeadValues && error.isMistake)) throw error;
      onRefusal?.(reduction, error);
    }
  }
  return reducers;
}

const ASKED: readonly AskedReduction[] = [...REDUCTIONS, "all"];

/** Reads a list such as `symmetry,order`. `none` and `auto` ask for no reduction.  @throws UsageError */
export function parseReductions(text: string): readonly AskedReduction[] {
  if (text === "none" || text === "auto") return [];
  const refuse = (wrong: string, advice: string): never => {
    throw new UsageError(`--reduce: ${wrong}; ${advice}`, { cause: new RangeError(`${wrong}; ${advice}`) });
  };
  const asked = [...new Set(text.split(",").map((name) => name.trim()))].map(
    (name) =>
      ASKED.find((reduction) => reduction === name) ??
      refuse(
        `${JSON.stringify(name)} is no reduction`,
        `choose all, none, auto, or some of ${REDUCTIONS.join(", ")}`,
      ),
  );
  if (asked.includes("all")) return ["all"];
  if (asked.includes("dead") && asked.includes("order"))
    refuse("dead and order cannot be combined", "choose one of them, or all");
  return asked.includes("roles") ? asked.filter((reduction) => reduction !== "symmetry") : asked;
}

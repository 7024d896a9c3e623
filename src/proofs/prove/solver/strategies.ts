/**
 * The ways to put an obligation to the solver. The formulas lie outside any decidable fragment, so no one way suits all. Each
 * is sound: it only leaves hypotheses out, or steers the search.
 */

import { CARDINALITY_FACT_LEVELS } from "../logic/sizes.ts";
import { subterms } from "../logic/term.ts";
import type { Hypothesis } from "../system/obligations.ts";
import type { SolverEffort } from "./queries.ts";

export interface SolverStrategy extends SolverEffort {
  readonly name: string;
  /** Whether it uses a hypothesis for a claim; by default all but the minor ones. */
  uses?(hypothesis: Hypothesis, claim: string): boolean;
  /** Hypotheses that it is offered besides the usual ones. It is not tried on an obligation that has none of them. */
  readonly adds?: "isAhead" | "isAside";
  /** Set if it suits only an obligation whose hypotheses `restsOn` has chosen. */
  readonly isForLayers?: boolean;
}

/** Instances of quantifiers lead to more instances, often without end. Up to one depth they are made at once, and up to another at last. */
const depth = (eager: number, lazy = eager) => ({
  "smt.qi.eager_threshold": eager,
  "smt.qi.lazy_threshold": lazy,
});

/** Its steps take three times as long. */
const OTHER_ARITHMETIC = { "smt.arith.solver": 6 };

/** The solver takes cases in the order of the formulas. */
const IN_ORDER = { "smt.case_split": 3, ...depth(5, 8) };

/** In "for all nodes, for all in its set, …" the outer quantifier has no trigger of its own, but the two together have. */
const PULLED = { "smt.pull_nested_quantifiers": true };

/** The solver usually ignores the terms of a case that it has not needed, even the witness of a quantifier. */
const WITH_ALL_TERMS = { "smt.relevancy": 0 };

const withoutOthers = ({ name }: Hypothesis, claim: string): boolean => name === claim || name === "";
const withoutTree = ({ isMinor, isCostly }: Hypothesis): boolean => !isMinor && !isCostly;

/** Conjuncts about quorums count sets or nest quantifiers. They lead from each round to a node, and from there to more rounds. */
const isAboutQuorums = ({ term }: Hypothesis): boolean =>
  term.height > 1 || subterms([term]).some(({ sort }) => sort === "Set");
const withoutQuorums = (hypothesis: Hypothesis, claim: string): boolean =>
  withoutTree(hypothesis) && (hypothesis.name === claim || !isAboutQuorums(hypothesis));
const isAboutNextState = ({ name, claim, isMinor }: Hypothesis): boolean => !isMinor && name !== claim?.name;
const withAll = (): boolean => true;

const FEW = 300_000;
const MANY = 1_500_000;

export const PLAIN_STRATEGY: SolverStrategy = { name: "plain", steps: FEW };

/** For a whole goal. The first two need few other conjuncts or none, so their answers outlast changes to the rest. */
export const WHOLE_GOAL_STRATEGIES: readonly SolverStrategy[] = [
  { ...PLAIN_STRATEGY, isForLayers: true },
  { name: "alone", steps: 30_000, uses: withoutOthers },
  PLAIN_STRATEGY,
  // Mostly this is the same query, which is not asked twice.
  { ...PLAIN_STRATEGY, name: "unfolded", unfolds: true },
  { name: "layer", steps: 2 * FEW, options: { ...OTHER_ARITHMETIC, ...depth(2, 10) }, isForLayers: true },
  { name: "layer, in order", steps: 2 * FEW, options: IN_ORDER, isForLayers: true },
  {
    name: "no quorums",
    steps: 3 * FEW,
    level: CARDINALITY_FACT_LEVELS.counts,
    options: depth(5),
    uses: withoutQuorums,
  },
  { name: "other arithmetic", steps: FEW, options: OTHER_ARITHMETIC },
  { name: "pulled", steps: FEW, options: { ...PULLED, ...depth(7) } },
  { name: "next state alone", steps: FEW / 3, adds: "isAhead", uses: isAboutNextState },
  { name: "next state", steps: FEW, adds: "isAhead", options: depth(5) },
];

/** Most obligations need no more. */
export const QUICK_STRATEGIES: readonly SolverStrategy[] = [
  ...WHOLE_GOAL_STRATEGIES,
  { name: "marks", steps: 3 * FEW, marks: "constants", options: depth(7), uses: withoutTree },
  { name: "no tree", steps: 3 * FEW, options: depth(3), uses: withoutTree },
  { name: "no quorums, deep", steps: FEW, options: OTHER_ARITHMETIC, uses: withoutQuorums },
  { name: "counts", steps: FEW, level: CARDINALITY_FACT_LEVELS.counts, options: depth(7) },
  { name: "models", steps: FEW, level: CARDINALITY_FACT_LEVELS.counts, options: { "smt.mbqi": true } },
  // For quorums that only the conjuncts mention, as in "each decided value has one".
  { name: "sets", steps: FEW, marks: "sets", options: depth(10), uses: withoutTree },
  // For goals that have one quantifier both affirmed and denied, as after `if (!xs.some(…)) continue`.
  { name: "alone, all terms", steps: FEW / 3, options: WITH_ALL_TERMS, uses: withoutOthers },
];

export const THOROUGH_STRATEGIES: readonly SolverStrategy[] = [
  { name: "weighted", steps: MANY, weight: 3, options: depth(9), uses: withoutTree },
  { name: "weighted, shallow", steps: MANY, weight: 5, options: depth(12) },
  { name: "in order", steps: MANY, level: CARDINALITY_FACT_LEVELS.counts, options: IN_ORDER },
  { name: "models, shallow", steps: MANY, options: { ...depth(5), "smt.mbqi": true }, uses: withAll },
  { name: "overlaps", steps: MANY, level: CARDINALITY_FACT_LEVELS.overlaps, options: depth(7) },
  { name: "pairs", steps: MANY, level: CARDINALITY_FACT_LEVELS.pairs, options: depth(7) },
  {
    name: "long",
    steps: 3 * MANY,
    level: CARDINALITY_FACT_LEVELS.counts,
    options: { "smt.random_seed": 1 },
    uses: withAll,
  },
  { name: "next state, long", steps: MANY, adds: "isAhead", options: depth(7) },
  { name: "all layers", steps: MANY, adds: "isAside", options: depth(7) },
];

/** What `muchado prove` adds to the result of a run. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import type { Finding } from "../trace/document-trace.ts";

/**
 * - `proved`: every obligation holds at all sizes.
 * - `violated`: a reachable state or step breaks a property or a conjunct.
 * - `not inductive`: a step breaks one from a state that satisfies them all, and that may be unreachable.
 * - `unknown`: the solver decided neither, or a limit stopped it.
 * - `refused`: the model has code that a proof cannot follow, or a workload that breaks what a proof assumes.
 */
export type ProofVerdict = "proved" | "violated" | "not inductive" | "unknown" | "refused";

/** What a proof claims. */
export interface ProofScope {
  /** The bounds that stand for every number from their least. */
  readonly free: readonly string[];
  readonly fixed: Assignments;
  /** Those of the fixed bounds, if any, that could have other values, and that neither the command nor `isFree: false` has fixed. */
  readonly stayedFixed?: readonly string[];
  /** The faults that may happen any number of times. The others, whose budget is 0, never happen. */
  readonly faults: readonly string[];
  readonly properties: readonly string[];
  /** The properties of kinds that a proof does not cover: witnesses, final states and liveness. */
  readonly uncovered: readonly string[];
  readonly conjuncts: readonly string[];
  /** Set if it assumes that no step gives a part of the state a value outside its type. The run's `assumptions` name those parts. */
  readonly assumeInRange?: boolean;
}

export interface Proof extends ProofScope {
  readonly verdict: ProofVerdict;
  /** The parts of the state whose capacities the proof takes as unlimited. */
  readonly unlimited: readonly string[];
  /** For a proved model: the conditions on the bounds under which its `system` throws, each with its place. @optional */
  readonly leftOut: readonly string[];
  /** For a proved model: sizes away from the default at which a declaration turns invalid, if the check has met any. Each has its reason. */
  readonly invalidFrom?: readonly string[];
  /** For a proved model: how its formulas were tested against its code. @optional */
  readonly translation: TranslationTest | null;
  /** How many obligations there are at all sizes; 0 if an earlier stage gave the verdict. */
  readonly obligations: number;
  /** How many of them needed no solver, because they have not changed since it proved them. */
  readonly recalled: number;
  /** Those that are not proved. */
  readonly open: readonly OpenObligation[];
  /** If the solver has given up: for each free bound, the largest value at which it has sought a counterexample. */
  readonly soughtUpTo?: Assignments;
  readonly counterexample: InductionCounterexample | null;
  /** A conjunct that excludes the counterexample, and holds in some sampled states. */
  readonly guess?: InferredConjunct;
  /** Set if Muchado has looked for the missing conjuncts. */
  readonly inferred?: {
    readonly conjuncts: readonly InferredConjunct[];
    /** If the model is not proved, they may be by themselves. Otherwise they only hold in sampled states. */
    readonly areProved: boolean;
  };
  /** Set for a theorem of a program in `.ado`. */
  readonly program?: ProgramProof;
  /** The place of the code that was refused, and what to write instead. */
  readonly refusal: string | null;
  /** Its name and version; `null` if none was asked. */
  readonly solver: string | null;
}

export interface ProgramProof {
  /** The procedures that any client may call at any time, as in `handle(fresh id, value)`. */
  readonly calls: readonly string[];
  /** The procedures that the workload does not name, if there are any. The proof does not cover a client that calls them. */
  readonly uncalled?: readonly string[];
  /** Whether every call on an object has a calling form. */
  readonly isAtomic: boolean;
  /** How many conjuncts Muchado has guessed and proved, beside those of the user. */
  readonly guessed: number;
  /** With `--infer`: those of them that the proof needs. */
  readonly needed?: readonly string[];
  /** Set if the verdict is "not inductive". */
  readonly failure?: ProgramProofCounterexample;
}

/** Steps of a program that break what a proof must show. */
export interface ProgramProofCounterexample {
  readonly obligation: string;
  /** What goes wrong, with its line of the program. */
  readonly why: string;
  /** A run from the start, or else one step from `state`. */
  readonly steps: readonly string[];
  /** The state at the end of the run, or else before the step. */
  readonly state: readonly string[];
  /** What to do about it; it may be empty. */
  readonly advice: string;
  /** Set for a run from the start: a workload that has its calls and faults. */
  readonly given?: string;
}

/** A conjunct that Muchado has written. */
export interface InferredConjunct {
  readonly name: string;
  /** `(s) => …` */
  readonly code: string;
}

export interface TranslationTest {
  /** How many sizes, states and steps were compared. */
  readonly sizes: number;
  readonly states: number;
  readonly steps: number;
  /** How many ways the model's code can go: both sides of each condition, and each loop zero, one and several times. */
  readonly branches: number;
  /** Those that no state took, each with its place. */
  readonly untaken: readonly string[];
}

export interface OpenObligation {
  /** `accept keeps promised` */
  readonly name: string;
  /** The errors that it could not exclude, each with its place. */
  readonly errors: readonly string[];
  /** What the solver has spent its steps on, and what to try. @optional */
  readonly advice: readonly string[];
}

/** A state that satisfies all conjuncts and properties, and a step from it that breaks one. A step that throws is missing from the trace. */
export interface InductionCounterexample extends Finding {
  readonly obligation: string;
  readonly bounds: Assignments;
  /** The fields that the broken test reads. */
  readonly reads: readonly string[];
  /** Set if the step gives a part of the state a value outside its type. */
  readonly isOverflow?: boolean;
}

/** A proof that has shown nothing yet. */
export const blankProof = (scope: ProofScope): Proof => ({
  verdict: "unknown",
  ...scope,
  unlimited: [],
  leftOut: [],
  translation: null,
  obligations: 0,
  recalled: 0,
  open: [],
  counterexample: null,
  refusal: null,
  solver: null,
});

/** Why a proof is not complete, in a sentence. */
export function incompleteProofReason({ verdict, counterexample, refusal, open, program }: Proof): string {
  if (program?.failure) return `${verdict}: cannot show that ${program.failure.obligation}`;
  if (counterexample !== null) return `${verdict}: ${counterexample.obligation}: ${counterexample.why}`;
  return `${verdict}: ${refusal ?? (open.map(({ name }) => name).join("; ") || "the proof was cut short")}`;
}

/** A line of a verdict that ends with some names; no line without any. */
export const labeledNameListLine = (words: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [`${words}: ${names.join(", ")}`];

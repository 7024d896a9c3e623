/** Discharges duties at small sizes. The solver gets a clause only once a counterexample has shown that it is needed. */

import { getOrCreate } from "../../base/get-or-create.ts";
import { Random } from "../../base/random.ts";
import type { Proof } from "../../verdicts/judge/proof.ts";
import { runWithinWorkBudget } from "../prove/logic/work.ts";
import { Unprovable } from "../prove/values/execution.ts";
import type { AdoRefinement } from "./language/refinement.ts";
import type { FiniteObligation, ObligationUnsatCore } from "./proof-graph.ts";
import { type Clause, clauseExcludesSample, needsAdoTree } from "./separate/clause.ts";
import type { SampledInstance, StateSample } from "./separate/sizes.ts";
import {
  FiniteInductionEncoder,
  IMPLICATION_PSEUDO_ACTION,
  type InductionQuery,
} from "./solver/finite-induction.ts";

export interface SampleCounterexample {
  readonly before: StateSample;
  /** `undefined` if the step fails. */
  readonly after: StateSample | undefined;
  /** The first states of other counterexamples. Each is near a reachable state, so little is wrong with it but what the step needs. */
  others(): readonly StateSample[];
}

/** The steps for writing out a size, or one action. */
const MAX_STEPS = 20_000_000;
/** The most conflicts of the SAT solver for one question. It mostly finds a counterexample at once, but to exclude all can take long. */
const CONFLICTS = { firstSize: 3000, others: 700 };
/** How many other counterexamples are sought for {@link SampleCounterexample.others}. */
const OTHERS = 12;
const GIVING_UP: InductionQuery = { assuming: () => undefined };

export class FiniteObligationProver {
  /** The actions and faults, and `undefined` for the first states. */
  readonly actions: readonly (string | undefined)[];
  /** The factor by which the limits in {@link CONFLICTS} are multiplied. */
  patience = 1;
  /** Whether the model's own claims may be assumed before a step. */
  assumesModel = true;
  readonly #proof: Proof;
  readonly #first: SampledInstance;
  readonly #refinement: AdoRefinement | undefined;
  /** `null` for a size that is too large to be written out. */
  readonly #inductions = new Map<SampledInstance, FiniteInductionEncoder | null>();

  constructor(proof: Proof, first: SampledInstance, refinement: AdoRefinement | undefined) {
    this.actions = [...first.instance.transitions.map(({ name }) => name), undefined];
    this.#proof = proof;
    this.#first = first;
    this.#refinement = refinement;
  }

  /** @param likely clauses that will probably be needed */
  begin(duty: FiniteObligation, likely: readonly Clause[]): FiniteObligationProof {
    const { goal, size, action, isImplied = false } = duty;
    const induction = getOrCreate(
      this.#inductions,
      size,
      () =>
        tryToWriteOut(() => new FiniteInductionEncoder(size.instance, this.#proof, this.#refinement)) ?? null,
    );
    const attempts =
      induction &&
      tryToWriteOut(() =>
        induction.attempts(goal === "model" ? undefined : goal.test, action, {
          assumesModel: this.assumesModel,
          // The prover can carry a branch of the ADO's tree over from another clause, but not from a property, which finds its position in
          // another way. So a clause about the tree must not rest on properties.
          assumesProperties: goal === "model" || !needsAdoTree(goal),
          isImplied,
        }),
      );
    if (attempts === undefined) this.#inductions.set(size, null);
    const conflicts = this.patience * CONFLICTS[size === this.#first ? "firstSize" : "others"];
    return new FiniteObligationProof(
      duty,
      attempts ?? [GIVING_UP],
      action === undefined ? [] : likely,
      conflicts,
    );
  }
}

function tryToWriteOut<T>(code: () => T): T | undefined {
  try {
    return runWithinWorkBudget(MAX_STEPS, code);
  } catch (error) {
    if (error instanceof Unprovable) return undefined;
    throw error;
  }
}

export class FiniteObligationProof {
  readonly #duty: FiniteObligation;
  readonly #attempts: readonly InductionQuery[];
  /** The latest support for each obligation of the duty. It is used again as long as all its clauses are assumed. */
  readonly #supports = new Map<InductionQuery, ObligationUnsatCore>();
  readonly #assumed: Set<Clause>;
  readonly #conflicts: number;

  constructor(
    { goal, size, action, isImplied = false }: FiniteObligation,
    attempts: readonly InductionQuery[],
    likely: readonly Clause[],
    conflicts: number,
  ) {
    this.#duty = { goal, size, action, isImplied };
    this.#attempts = attempts;
    this.#assumed = new Set(
      goal === "model" || action === undefined || action === IMPLICATION_PSEUDO_ACTION
        ? likely
        : [goal, ...likely],
    );
    this.#conflicts = conflicts;
  }

  /** This proof, split into one for each obligation. */
  get parts(): FiniteObligationProof[] {
    return this.#attempts.map((one) => new FiniteObligationProof(this.#duty, [one], [], this.#conflicts));
  }

  /** Tries to discharge the duty with some of the `usable` clauses, of which the earlier ones are preferred. */
  tryWith(usable: readonly Clause[], assumed = this.#assumed): ObligationUnsatCore | SampleCounterexample {
    for (const attempt of this.#attempts) {
      if (this.#supports.get(attempt)?.core.every((clause) => assumed.has(clause))) continue;
      const outcome = this.#outcomeOf(attempt, usable, assumed);
      if (!("core" in outcome)) return outcome;
      this.#supports.set(attempt, outcome);
    }
    const all = [...this.#supports.values()];
    return {
      ...this.#duty,
      core: [...new Set(all.flatMap(({ core }) => core))],
      isGuess: all.some(({ isGuess }) => isGuess),
    };
  }

  #outcomeOf(
    attempt: InductionQuery,
    usable: readonly Clause[],
    assumed: Set<Clause>,
  ): ObligationUnsatCore | SampleCounterexample {
    const { size, action } = this.#duty;
    for (;;) {
      const clauses = [...assumed];
      const answer = attempt.assuming(
        clauses.map(({ test }) => test),
        this.#conflicts,
      );
      const guess = { ...this.#duty, core: clauses, isGuess: true };
      if (answer === undefined) return guess;
      if ("core" in answer)
        return {
          ...this.#duty,
          core: clauses.filter(({ test }) => answer.core.includes(test)),
          isGuess: false,
        };
      const before = { state: answer.before, size };
      const clause =
        action === undefined ? undefined : usable.find((one) => clauseExcludesSample(one, before));
      if (clause === undefined) {
        const state = answer.after();
        let others: StateSample[] | undefined;
        const more = (random = new Random(clauses.length)): StateSample[] =>
          size.reached.slice(0, OTHERS).flatMap(() => {
            const near = answer.near(random.pick(size.reached));
            return near ? { state: near, size } : [];
          });
        return { before, after: state && { state, size }, others: () => (others ??= more()) };
      }
      if (assumed.has(clause) && needsAdoTree(clause)) return guess;
      if (assumed.has(clause)) throw new Error("the circuit and the code of an inferred clause disagree");
      assumed.add(clause);
    }
  }

  /** Shrinks a support, so that it has as few clauses as possible besides the `old` ones, which are needed anyway. */
  shrinkSupport(old: readonly Clause[], first: ObligationUnsatCore): ObligationUnsatCore {
    let support = first;
    const added = first.core.filter((clause) => !old.includes(clause) && clause !== first.goal);
    for (const clause of first.isGuess ? [] : added.sort((a, b) => b.cost - a.cost)) {
      const rest = support.core.filter((other) => other !== clause);
      const outcome = rest.length < support.core.length ? this.tryWith(old, new Set(rest)) : support;
      if ("core" in outcome && !outcome.isGuess) support = outcome;
    }
    return support;
  }
}

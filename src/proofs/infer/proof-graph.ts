/** The clauses that have been learnt, and which of them each goal rests on. */

import type { Clause } from "./separate/clause.ts";
import type { SampledInstance } from "./separate/sizes.ts";

/** A clause, or else the model's own properties and conjuncts. */
export type InductionGoal = Clause | "model";

/** That an action keeps a goal at a size. Without an action: that the first states satisfy it. */
export interface FiniteObligation {
  readonly goal: InductionGoal;
  readonly size: SampledInstance;
  readonly action: string | undefined;
  /** Set if the model's properties of states are left out, since clauses imply them. */
  readonly isImplied?: boolean;
}

export interface ObligationUnsatCore extends FiniteObligation {
  readonly core: readonly Clause[];
  /** Whether the solver has given up without a counterexample. Only the final proof counts, so that may pass. */
  readonly isGuess: boolean;
}

export class ProofGraph {
  readonly #supports = new Map<InductionGoal, ObligationUnsatCore[]>([["model", []]]);

  /** In the order in which they were learnt. */
  get clauses(): Clause[] {
    return [...this.#supports.keys()].filter((goal) => goal !== "model");
  }

  /** The clauses on which the model's claims rest, the nearest first. */
  get needed(): Clause[] {
    const goals = new Set<InductionGoal>(["model"]);
    for (const goal of goals)
      for (const { core } of this.supportsOf(goal)) for (const clause of core) goals.add(clause);
    return [...goals].filter((goal) => goal !== "model");
  }

  has(goal: InductionGoal): boolean {
    return this.#supports.has(goal);
  }

  add(clause: Clause): void {
    this.#supports.set(clause, []);
  }

  remove(clause: Clause): void {
    this.#supports.delete(clause);
    this.reopen(({ core }) => core.includes(clause));
  }

  supportsOf(goal: InductionGoal): readonly ObligationUnsatCore[] {
    return this.#supports.get(goal)!;
  }

  isOpen({ goal, size, action }: FiniteObligation): boolean {
    return !this.supportsOf(goal).some((one) => one.size === size && one.action === action);
  }

  close(support: ObligationUnsatCore): undefined {
    const { goal, size, action } = support;
    const others = this.supportsOf(goal).filter((one) => one.size !== size || one.action !== action);
    this.#supports.set(goal, [...others, support]);
  }

  reopen(test: (support: ObligationUnsatCore) => boolean): void {
    for (const [goal, supports] of this.#supports)
      this.#supports.set(
        goal,
        supports.filter((one) => !test(one)),
      );
  }
}

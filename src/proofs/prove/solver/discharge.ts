/** Discharges obligations: tries strategies until one proves the goal. */

import { not } from "../logic/formulas.ts";
import { skolemize, splitGoal } from "../logic/goals.ts";
import { reachableSymbolsAndFacts } from "../logic/smt-lib.ts";
import type { Lemma, Term } from "../logic/term.ts";
import type { Hypothesis, Obligation } from "../system/obligations.ts";
import type { SolverQueryRunner, SolverReply } from "./queries.ts";
import { PLAIN_STRATEGY, type SolverStrategy, WHOLE_GOAL_STRATEGIES } from "./strategies.ts";

export interface ProofAttempt {
  readonly isProved: boolean;
  /** If it is proved, the queries that prove it; otherwise the last that failed. */
  readonly replies: readonly SolverReply[];
}

type Goal = Pick<Obligation, "name" | "claim" | "goal" | "premise" | "hypotheses">;

/** Tries the first strategies on the whole goal, and then all on each of its parts. */
export async function dischargeObligation(
  obligation: Goal,
  strategies: readonly SolverStrategy[],
  queries: SolverQueryRunner,
): Promise<ProofAttempt> {
  const goals = splitGoal(obligation.goal);
  const whole = await tryEach(obligation, goals.length > 1 ? WHOLE_GOAL_STRATEGIES : strategies, queries);
  if (whole.isProved || goals.length <= 1) return whole;
  const replies: SolverReply[] = [];
  for (const [i, goal] of goals.entries()) {
    const attempt = await tryEach(
      { ...obligation, name: `${obligation.name} ${i}`, goal },
      strategies,
      queries,
    );
    if (!attempt.isProved) return attempt;
    replies.push(...attempt.replies);
  }
  return { isProved: true, replies };
}

/** Tries strategies until one proves the goal. The one that won last time comes first, which saves time and changes no verdict. */
async function tryEach(
  obligation: Goal,
  strategies: readonly SolverStrategy[],
  queries: SolverQueryRunner,
): Promise<ProofAttempt> {
  const key = `strategy for ${obligation.name}`;
  const winner = strategies.filter(({ name }) => name === queries.memory.get(key));
  let replies: SolverReply[] = [];
  for (const strategy of new Set([...winner, ...strategies])) {
    const { adds } = strategy;
    if (adds !== undefined && !obligation.hypotheses.some((one) => one[adds] && isOffered(one, strategy)))
      continue;
    if (strategy.isForLayers && !obligation.hypotheses.some(({ isAside }) => isAside)) continue;
    replies = [await queries.ask(solverAssertionsForGoal(obligation, strategy), strategy)];
    if (replies[0]!.outcome !== "unsat") continue;
    queries.memory.set(key, strategy.name);
    return { isProved: true, replies };
  }
  return { isProved: false, replies };
}

const isOffered = ({ isAhead, isAside }: Hypothesis, { adds }: SolverStrategy): boolean =>
  (!isAhead || adds === "isAhead") && (!isAside || adds === "isAside");

/** The formulas for the solver: the premise, the hypotheses that the strategy uses, and the negated goal. `unsat` proves the goal. */
export function solverAssertionsForGoal(
  { claim, goal, premise, hypotheses }: Goal,
  strategy: SolverStrategy,
): Term[] {
  const { symbols } = reachableSymbolsAndFacts([goal], 0);
  const used = hypotheses
    .filter(({ about }) => about === undefined || symbols.includes(about))
    .filter((one) => isOffered(one, strategy) && (strategy.uses?.(one, claim) ?? !one.isMinor));
  return [premise, ...used.map(({ term }) => term), not(goal)].map(skolemize);
}

/** Proves the lemmas that the symbols of some formulas rest on. */
export class LemmaProver {
  /** The queries that proved them. */
  readonly replies: SolverReply[] = [];
  readonly #queries: SolverQueryRunner;
  readonly #tried = new Set<Lemma>();

  constructor(queries: SolverQueryRunner) {
    this.#queries = queries;
  }

  /** Each lemma that is proved becomes a fact. */
  async establish(terms: readonly Term[]): Promise<void> {
    for (;;) {
      const { symbols } = reachableSymbolsAndFacts(terms, Infinity);
      // A lemma may need those of older symbols.
      const [symbol] = symbols
        .filter(({ lemmas }) => lemmas.some((lemma) => !this.#tried.has(lemma)))
        .toSorted((a, b) => a.id - b.id);
      if (symbol === undefined) return;
      const replies = await Promise.all(
        symbol.lemmas.map(({ goal }) => this.#queries.ask([skolemize(not(goal))], PLAIN_STRATEGY)),
      );
      for (const [i, lemma] of symbol.lemmas.entries()) {
        this.#tried.add(lemma);
        if (replies[i]!.outcome === "unsat") {
          symbol.state(lemma.fact);
          this.replies.push(replies[i]!);
        } else if (lemma.otherwise !== undefined) symbol.state(lemma.otherwise);
      }
    }
  }
}

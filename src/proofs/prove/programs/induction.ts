/**
 * Proves conjuncts of a program by induction over its steps. The *required* ones are the claim and the user's invariants. Guesses help
 * them: those that some step may break are dropped, until the rest are inductive (the Houdini algorithm of Flanagan and Leino).
 */
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { InvariantConjunct } from "../../../systems/language/abstraction/abstract-program.ts";
import { and, equals, implies, not } from "../logic/formulas.ts";
import { type Substitution, simplifierAssuming } from "../logic/quantifiers.ts";
import { FALSE, freshConstant, subterms, type Term, TRUE } from "../logic/term.ts";
import type { SolverEffort, SolverQueryRunner, SolverReply } from "../solver/queries.ts";
import type { InterruptibleRunner } from "../stages/pace.ts";
import { noHazardHappens, type ProgramHazard } from "./formulas/expression.ts";
import type { SymbolicTransition } from "./formulas/transition.ts";
import type { ProgramTranslation } from "./formulas/translation.ts";
import { QuantifierInstantiator } from "./instances.ts";

/** A step, or `undefined` for the first states. */
export type InductionStage = SymbolicTransition | undefined;

/** What one stage must show. Without a conjunct and a hazard, it is that a call ends as the specification says. */
export interface ProgramObligation {
  readonly stage: InductionStage;
  readonly goal: Term;
  readonly conjunct?: InvariantConjunct;
  /** The client or the invocation that the conjunct is about. */
  readonly index?: Term;
  readonly hazard?: ProgramHazard;
}

/** An obligation that is not proved. */
export interface UnprovedObligation {
  readonly obligation: ProgramObligation;
  /** Formulas without quantifiers whose model is a counterexample; `undefined` if the solver has given up. */
  readonly refutation: readonly Term[] | undefined;
}

export const GROUND_QUERY_EFFORT: SolverEffort = { steps: 10_000_000, options: { "smt.relevancy": 0 } };

/** For the solver's own treatment of quantifiers, which finds some instances that the roles do not suggest. */
const QUANTIFIED: SolverEffort = { steps: 1_000_000, options: { "smt.mbqi": true } };

/** The rounds of instances for guesses, and those with which an obligation is tried in turn. */
const ROUNDS = { guesses: 2, obligations: [2, 4] };

export class HoudiniInduction {
  readonly stages: readonly InductionStage[];
  /** The queries that have proved each stage, or failed to. */
  readonly replies = new Map<InductionStage, SolverReply[]>();
  readonly #translation: ProgramTranslation;
  readonly #required: readonly InvariantConjunct[];
  readonly #queries: SolverQueryRunner;
  readonly #pace: InterruptibleRunner;
  readonly #instantiator: QuantifierInstantiator;
  readonly #simplifiers = new Map<InductionStage, Substitution>();
  /** The queries that show that each stage keeps the guesses. */
  readonly #keeping = new Map<InductionStage, SolverReply[]>();

  constructor(
    translation: ProgramTranslation,
    required: readonly InvariantConjunct[],
    { queries, pace }: { queries: SolverQueryRunner; pace: InterruptibleRunner },
  ) {
    this.#translation = translation;
    this.#required = required;
    this.#queries = queries;
    this.#pace = pace;
    this.#instantiator = new QuantifierInstantiator(translation.setting.vocabulary);
    this.stages = [undefined, ...translation.transitions];
  }

  /** The guesses that hold at first, and that every step keeps, given each other and the required conjuncts. */
  async keepInductive(
    guesses: readonly InvariantConjunct[],
    tell: (left: number) => void,
  ): Promise<InvariantConjunct[]> {
    let left = await this.#keptBy(undefined, guesses);
    const steps = this.stages.slice(1);
    // Two steps are tried at a time, whatever the number of threads, so that every run asks the same queries.
    for (let at = 0, unchanged = 0; unchanged < steps.length; at += 2) {
      tell(left.length);
      const pair = [...new Set([at, at + 1].map((i) => steps[i % steps.length]))];
      const kept = (await Promise.all(pair.map((step) => this.#keptBy(step, left)))).map(
        (some) => new Set(some),
      );
      const next = left.filter((guess) => kept.every((some) => some.has(guess)));
      unchanged = next.length === left.length ? unchanged + pair.length : 0;
      left = next;
    }
    return left;
  }

  async #keptBy(stage: InductionStage, guesses: readonly InvariantConjunct[]): Promise<InvariantConjunct[]> {
    let left = [...guesses];
    for (;;) {
      const goals = await this.#pace.run(() => this.#ofConjuncts(stage, left));
      this.#keeping.set(stage, []);
      const failed = await this.#failing(goals, left, ROUNDS.guesses, this.#keeping.get(stage)!);
      if (failed.length === 0) return left;
      const dropped = new Set(failed.map(({ obligation }) => obligation.conjunct));
      left = left.filter((guess) => !dropped.has(guess));
    }
  }

  /** Tries the obligations of a stage, with guesses that {@link keepInductive} has kept.  @returns the first that fails */
  async discharge(
    stage: InductionStage,
    guesses: readonly InvariantConjunct[],
  ): Promise<UnprovedObligation | undefined> {
    const replies = guesses.length > 0 ? [...this.#keeping.get(stage)!] : [];
    this.replies.set(stage, replies);
    let open = await this.#pace.run(() => this.obligationsOf(stage));
    for (;;) {
      const [failed] = await this.#failing(open, guesses, ROUNDS.obligations[0]!, replies);
      if (failed === undefined) return undefined;
      const [again] = await this.#failing([failed.obligation], guesses, ROUNDS.obligations[1]!, replies);
      const shortfall = again && (again.refutation ? again : failed);
      if (shortfall && !(await this.#isProvedWithQuantifiers(shortfall, guesses, replies))) return shortfall;
      open = open.filter((one) => one !== failed.obligation);
    }
  }

  /** After a hazard nothing else has a meaning, so each obligation may assume that no earlier one has happened. */
  obligationsOf(stage: InductionStage): ProgramObligation[] {
    const hazards = (stage?.hazards ?? []).map((hazard, i, all) => ({
      stage,
      hazard,
      goal: implies(noHazardHappens(all.slice(0, i)), not(hazard.when)),
    }));
    const isWrong = and(noHazardHappens(stage?.hazards), stage?.ending?.isWrong ?? FALSE);
    return [...hazards, { stage, goal: not(isWrong) }, ...this.#ofConjuncts(stage, this.#required)].filter(
      ({ goal }) => goal !== TRUE,
    );
  }

  #ofConjuncts(stage: InductionStage, conjuncts: readonly InvariantConjunct[]): ProgramObligation[] {
    const isSafe = noHazardHappens(stage?.hazards);
    return conjuncts.flatMap((conjunct) =>
      this.#translation
        .goals(stage, conjunct)
        .map(({ formula, index }) => ({ stage, conjunct, index, goal: implies(isSafe, formula) })),
    );
  }

  /** Some of the obligations of a stage that fail; none if all are proved. The queries that prove them are added to `replies`. */
  async #failing(
    open: readonly ProgramObligation[],
    guesses: readonly InvariantConjunct[],
    rounds: number,
    replies: SolverReply[],
  ): Promise<UnprovedObligation[]> {
    if (open.length === 0) return [];
    const flags = open.map(() => freshConstant("holds", "Bool"));
    const formulas = await this.#pace.run(() =>
      this.#ground(open, flags, this.#hypotheses(open[0]!.stage, guesses), rounds),
    );
    const reply = await this.#queries.ask(formulas, GROUND_QUERY_EFFORT, flags);
    if (reply.outcome === "unsat") {
      replies.push(reply);
      return [];
    }
    if (reply.outcome === "sat")
      return open.flatMap((obligation, i) =>
        reply.values[i] ? [] : { obligation, refutation: [...formulas, not(flags[i]!)] },
      );
    if (open.length === 1) return [{ obligation: open[0]!, refutation: undefined }];
    const half = open.length >> 1;
    const early = await this.#failing(open.slice(0, half), guesses, rounds, replies);
    return early.length > 0 ? early : this.#failing(open.slice(half), guesses, rounds, replies);
  }

  #hypotheses(stage: InductionStage, guesses: readonly InvariantConjunct[]): Term[] {
    return stage === undefined
      ? []
      : [...this.#required, ...guesses].map((one) => this.#translation.hypothesis(one));
  }

  /** The formulas that say that some obligation fails. The flag of each is then false. */
  #ground(
    open: readonly ProgramObligation[],
    flags: readonly Term[],
    hypotheses: readonly Term[],
    rounds: number,
  ): Term[] {
    const { stage } = open[0]!;
    const premise = this.#translation.premiseOf(stage);
    const simplify = getOrCreate(this.#simplifiers, stage, () => simplifierAssuming(premise));
    const goals = open.map(({ goal }, i) => equals(flags[i]!, this.#instantiator.withSharedWitnesses(goal)));
    return this.#instantiator.ground(
      [premise, not(and(...flags)), ...goals, ...hypotheses],
      rounds,
      simplify,
    );
  }

  async #isProvedWithQuantifiers(
    { obligation }: UnprovedObligation,
    guesses: readonly InvariantConjunct[],
    replies: SolverReply[],
  ): Promise<boolean> {
    const { stage, goal } = obligation;
    const formulas = [this.#translation.premiseOf(stage), ...this.#hypotheses(stage, guesses), not(goal)];
    const facts = subterms(formulas).flatMap((term) =>
      term.free.length > 0 ? [] : this.#translation.setting.vocabulary.factAbout(term),
    );
    const reply = await this.#queries.ask([...formulas, ...facts], QUANTIFIED);
    if (reply.outcome === "unsat") replies.push(reply);
    return reply.outcome === "unsat";
  }

  /** Those guesses of a finished proof that it needs, as far as the solver's cores tell. */
  async neededOf(guesses: readonly InvariantConjunct[]): Promise<InvariantConjunct[]> {
    const needed = new Set<InvariantConjunct>();
    const addCore = async (open: readonly ProgramObligation[]): Promise<void> => {
      if (open.length === 0) return;
      const others = guesses.filter((guess) => !needed.has(guess));
      for (const guess of (await this.#coreOf(open, [...needed], others)) ?? others) needed.add(guess);
    };
    for (const stage of this.stages.slice(1)) await addCore(this.obligationsOf(stage));
    for (let done = 0; done < needed.size;) {
      const latest = [...needed].slice(done);
      done = needed.size;
      for (const stage of this.stages.slice(1)) await addCore(this.#ofConjuncts(stage, latest));
    }
    return guesses.filter((guess) => needed.has(guess));
  }

  async #coreOf(
    open: readonly ProgramObligation[],
    given: readonly InvariantConjunct[],
    others: readonly InvariantConjunct[],
  ): Promise<InvariantConjunct[] | undefined> {
    const [flags, switches] = [open, others].map((some) => some.map(() => freshConstant("flag", "Bool"))) as [
      Term[],
      Term[],
    ];
    const switched = others.map((guess, i) => implies(switches[i]!, this.#translation.hypothesis(guess)));
    for (const rounds of ROUNDS.obligations) {
      const formulas = await this.#pace.run(() =>
        this.#ground(open, flags, [...this.#hypotheses(open[0]!.stage, given), ...switched], rounds),
      );
      const core = await this.#queries.core(formulas, switches, GROUND_QUERY_EFFORT);
      if (core !== undefined) return others.filter((_, i) => core.includes(switches[i]!));
    }
    return undefined;
  }
}

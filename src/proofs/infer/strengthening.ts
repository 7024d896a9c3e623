/**
 * Adds clauses until the model's claims are inductive at small sizes. Each counterexample to induction gets the cheapest clause that
 * excludes it and holds in all samples.
 *
 * The danger is a clause that is true but useless, since making it inductive takes ever costlier ones. So a new clause is *on trial*: if no
 * simple clause excludes a counterexample to it, it is removed, and that step becomes a *dead end*, which rules out every clause that it
 * breaks. Only when little else is left is a clause *trusted*, and supported at any cost.
 *
 * A *duty* is an obligation at one small size, and its *support* names the clauses that discharge it (`proof-graph.ts`). A clause is *deep*
 * if it has a quantified literal that says more than that a certain message was sent, such as one about a quorum.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { runWithinWorkBudget } from "../prove/logic/work.ts";
import {
  type FiniteObligation,
  type InductionGoal,
  type ObligationUnsatCore,
  ProofGraph,
} from "./proof-graph.ts";
import type { StateSampler } from "./samples.ts";
import { type Clause, clauseExcludesSample, hasInnerQuantifier, needsAdoTree } from "./separate/clause.ts";
import type { DeadEndStep } from "./separate/hitting-set.ts";
import type { ClauseCriteria } from "./separate/separator.ts";
import type { SampledInstance, StateSample } from "./separate/sizes.ts";
import type { FiniteObligationProof, FiniteObligationProver, SampleCounterexample } from "./small-proofs.ts";
import { IMPLICATION_PSEUDO_ACTION } from "./solver/finite-induction.ts";

/** A state that no clause excludes, and from which a step breaks a claim of the model. */
export class InferenceStuck extends Error {
  readonly sample: StateSample | undefined;

  constructor(sample: StateSample | undefined) {
    super("no clause excludes a counterexample to induction");
    this.sample = sample;
  }
}

const MAX_COST = { trusted: 8, onTrial: 6, deepOnTrial: 3, implying: 3, shortcut: 4 };
const MAX_SHORTCUTS = 8;
/** The most steps of the search for one clause. If they run out, inference goes on as if there were no such clause. */
const MAX_STEPS = 3e8;
/**
 * The number of sizes that are tried before the others. A deep clause is examined at these as soon as it is learnt, and they also decide
 * whether a clause can be spared.
 */
const FIRST_SIZES = 3;
/** The width of the beam from a state that cannot be excluded. */
const WIDTH = 20;

export class InvariantStrengthener {
  readonly graph = new ProofGraph();
  counterexamples = 0;
  /** The first state of the latest counterexample to the model's own claims. */
  latest: StateSample | undefined;
  readonly #sampling: StateSampler;
  readonly #proofs: FiniteObligationProver;
  readonly #trusted = new Set<InductionGoal>(["model"]);
  readonly #deadEnds: DeadEndStep[] = [];
  readonly #bans: ((clause: Clause) => boolean)[] = [];
  /** The clauses that inference has tried to do without, by the number of sizes at which it has tried. */
  readonly #examined = new Map<number, Set<Clause>>();
  /** For each such clause, the number of counterexamples at the time of the last try. A try is repeated only after a new one. */
  readonly #triedWithout = new Map<Clause, number>();
  /** The supports that {@link #addShortcuts} has extended. Once there is one, inference no longer tries to do without clauses. */
  readonly #shortened = new Set<ObligationUnsatCore>();

  constructor(sampling: StateSampler, proofs: FiniteObligationProver) {
    this.#sampling = sampling;
    this.#proofs = proofs;
  }

  /** Does a part of the work.  @returns whether there was any.  @throws Stuck */
  advance(): boolean {
    const { graph } = this;
    const { sizes } = this.#sampling;
    const deep = graph.clauses.filter((clause) => clause.isDeep && !this.#trusted.has(clause));
    const first = sizes.slice(0, FIRST_SIZES);
    const duty = this.#firstOpen(deep, first);
    if (duty !== undefined) this.#discharge(duty);
    return duty !== undefined || this.#advanceAt(first) || this.#advanceAt(sizes) || this.#addShortcuts();
  }

  /** Discharges a duty at some sizes; if there is none, tries to do without a clause. */
  #advanceAt(sizes: readonly SampledInstance[]): boolean {
    const { needed } = this.graph;
    const duty =
      this.#firstOpen([...needed.toReversed(), "model"], sizes) ?? this.#implication(needed, sizes);
    if (duty !== undefined) {
      this.#discharge(duty);
      return true;
    }
    const examined = getOrCreate(this.#examined, sizes.length, () => new Set());
    const [spare] = needed
      .filter((clause) => !examined.has(clause))
      .sort((a, b) => burdenOf(b) - burdenOf(a));
    if (spare === undefined || this.#shortened.size > 0) return false;
    examined.add(spare);
    if (this.#triedWithout.get(spare) !== this.counterexamples) this.#tryWithout(spare);
    this.#triedWithout.set(spare, this.counterexamples);
    return true;
  }

  /**
   * An open duty to derive the model's properties from the clauses alone, if a deep clause is needed. The prover shows a property of
   * quorums far sooner from the conjuncts than by induction.
   */
  #implication(needed: readonly Clause[], sizes: readonly SampledInstance[]): FiniteObligation | undefined {
    const duties = sizes.map(
      (size): FiniteObligation => ({ goal: "model", size, action: IMPLICATION_PSEUDO_ACTION }),
    );
    return needed.some(({ isDeep }) => isDeep) ? duties.find((duty) => this.graph.isOpen(duty)) : undefined;
  }

  /**
   * Adds shallow clauses to one support that rests on a deep clause, if those are enough for it. A simple fact may follow by way of a
   * quorum: a round has a commit, so some node has voted, so the round is elected. The prover does not find such an argument when it also
   * has to reason about the ADO's tree.
   * @returns whether there was such a support
   */
  #addShortcuts(): boolean {
    const { graph } = this;
    const { needed } = graph;
    const support = [...needed, "model" as const]
      .flatMap((goal) => graph.supportsOf(goal))
      .filter(
        (one) =>
          one.size === this.#sampling.sizes[0] &&
          one.action !== IMPLICATION_PSEUDO_ACTION &&
          !this.#shortened.has(one),
      )
      .find(({ goal, core }) => core.some((clause) => clause.isDeep && clause !== goal));
    if (support === undefined || !needed.some(needsAdoTree)) return false;
    const plain = this.#proofs.begin(support, []).parts.flatMap((part) => this.#plainCore(part));
    const shortened = { ...support, core: [...new Set([...support.core, ...plain])] };
    this.#shortened.add(shortened);
    graph.close(shortened);
    return true;
  }

  /** Shallow clauses that are enough for `proof`, learning a few if need be. The result is empty if none are found. */
  #plainCore(proof: FiniteObligationProof): readonly Clause[] {
    const { graph } = this;
    const old = graph.needed.filter(({ isDeep }) => !isDeep);
    for (let count = 0; count < MAX_SHORTCUTS; count++) {
      const others = graph.clauses
        .filter((clause) => !hasInnerQuantifier(clause))
        .sort((a, b) => a.cost - b.cost);
      const outcome = proof.tryWith([...old, ...others]);
      if ("core" in outcome) return proof.shrinkSupport(old, outcome).core;
      const limits = { maxCost: MAX_COST.shortcut, mayBeDeep: false, deadEnds: this.#openDeadEnds("model") };
      const clause = this.#separate(outcome, limits);
      if (clause === undefined) break;
      if (hasInnerQuantifier(clause)) old.push(clause);
    }
    return [];
  }

  /** Does without some clauses from now on. */
  ban(test: (clause: Clause) => boolean): void {
    this.#bans.push(test);
    for (const clause of this.graph.clauses.filter(test)) this.graph.remove(clause);
  }

  /** Takes a counterexample that the prover has found.  @throws Stuck */
  refute(before: StateSample, action: string, after: StateSample | undefined): void {
    const { graph } = this;
    // Clauses were banned because the prover could not decide obligations. Now it has refuted one, so the clauses may not be to blame.
    this.#bans.length = 0;
    if (graph.needed.some((clause) => clauseExcludesSample(clause, before))) return;
    const goal = graph.needed.find((clause) => after && clauseExcludesSample(clause, after)) ?? "model";
    const clause =
      graph.clauses.find((one) => clauseExcludesSample(one, before)) ??
      this.#learn(goal, { before, after, others: () => [] });
    if (clause === undefined) return;
    const core = [...new Set([...this.#earlierCore({ goal, action }), clause])];
    graph.close({ goal, size: before.size, action, core, isGuess: true });
  }

  #firstOpen(
    goals: readonly InductionGoal[],
    sizes: readonly SampledInstance[],
  ): FiniteObligation | undefined {
    for (const size of sizes)
      for (const goal of goals)
        for (const action of this.#proofs.actions)
          if (this.graph.isOpen({ goal, size, action })) return { goal, size, action };
    return undefined;
  }

  /** The clauses that were enough for the same goal and action at other sizes. */
  #earlierCore({ goal, action }: Omit<FiniteObligation, "size">): Clause[] {
    return this.graph.supportsOf(goal).flatMap((support) => (support.action === action ? support.core : []));
  }

  /** Closes a duty, learning clauses as needed. It stays open if its goal is removed, or a new deep clause must stand its trial first. */
  #discharge(duty: FiniteObligation): undefined {
    const { graph } = this;
    if (duty.action === IMPLICATION_PSEUDO_ACTION) return this.#imply(duty);
    const { needed, clauses } = graph;
    const others = clauses
      .filter((clause) => !needed.includes(clause))
      .sort((a, b) => burdenOf(a) - burdenOf(b));
    const proof = this.#proofs.begin({ ...duty, isImplied: this.#isImplied(duty) }, this.#earlierCore(duty));
    for (const usable = [...needed, ...others]; ;) {
      const outcome = proof.tryWith(usable);
      if ("core" in outcome) return graph.close(proof.shrinkSupport(needed, outcome));
      const clause =
        duty.action === undefined ? this.#giveUp(duty.goal, outcome.after) : this.#learn(duty.goal, outcome);
      if (clause === undefined || clause.isDeep) return;
      usable.push(clause);
    }
  }

  /**
   * Whether a duty may leave out the model's properties, which are costly to write out after each step. It may at the later sizes, if
   * clauses have implied the properties so far. Only that implication is then asked there.
   */
  #isImplied({ goal, size }: FiniteObligation): boolean {
    const first = this.#sampling.sizes.slice(0, FIRST_SIZES);
    const implications = this.graph
      .supportsOf(goal)
      .filter(({ action }) => action === IMPLICATION_PSEUDO_ACTION);
    return (
      !first.includes(size) && implications.length > 0 && implications.every(({ core }) => core.length > 0)
    );
  }

  /** Looks for clauses that imply the properties, with few inner quantifiers. If there are none, the duty closes with an empty core. */
  #imply(duty: FiniteObligation): undefined {
    const { graph } = this;
    const proof = this.#proofs.begin(duty, this.#earlierCore(duty));
    for (const usable = graph.clauses.filter((clause) => !hasInnerQuantifier(clause)); ;) {
      const outcome = proof.tryWith(usable);
      if ("core" in outcome) return graph.close(proof.shrinkSupport([], outcome));
      const clause =
        this.#separate(outcome, {
          maxCost: MAX_COST.implying,
          mayBeDeep: false,
          deadEnds: this.#openDeadEnds("model"),
        }) ?? graph.needed.find((one) => clauseExcludesSample(one, outcome.before));
      if (clause === undefined) break;
      usable.push(clause);
    }
    graph.reopen(({ isImplied }) => isImplied === true);
    graph.close({ ...duty, core: [], isGuess: false });
  }

  /** Adds a clause against a counterexample, or else removes the goal. */
  #learn(goal: InductionGoal, counterexample: SampleCounterexample): Clause | undefined {
    const { graph } = this;
    const { before, after } = counterexample;
    const isTrusted = this.#trusted.has(goal);
    const deadEnds = this.#openDeadEnds(goal);
    const maxCost = isTrusted
      ? MAX_COST.trusted
      : Math.max(MAX_COST.onTrial, goal === "model" || goal.isDeep ? 0 : goal.cost);
    const sought = { maxCost, mayBeDeep: isTrusted, deadEnds };
    this.counterexamples++;
    if (goal === "model") this.latest = before;
    let clause = this.#separate(counterexample, sought);
    // There are too many costly shallow clauses to try them all, so a cheap clause that a dead end rules out is trusted first.
    const isDear = clause !== undefined && !clause.isDeep && clause.cost > MAX_COST.onTrial;
    if ((clause === undefined || isDear) && isTrusted && deadEnds.length > 0) {
      const limits = isDear ? { maxCost: MAX_COST.onTrial, mayBeDeep: false } : sought;
      const trusted = this.#separate(counterexample, { ...limits, deadEnds: [] });
      if (trusted !== undefined) this.#trusted.add(trusted);
      clause = trusted ?? clause;
    }
    if (clause !== undefined) return clause;
    if (goal === "model") throw new InferenceStuck(before);
    if (isTrusted) return this.#giveUp(goal, after);
    // A fact about one quorum may follow from one about another, so a costly deep goal may get a cheap deep clause. That clause is too
    // cheap to get such help itself, so the trial ends.
    if (goal.isDeep && goal.cost > MAX_COST.deepOnTrial)
      clause = this.#separate(counterexample, { maxCost: MAX_COST.deepOnTrial, mayBeDeep: true, deadEnds });
    if (clause !== undefined) return clause;
    graph.remove(goal);
    if (after !== undefined) this.#deadEnds.unshift({ before, after });
    return undefined;
  }

  /** The dead ends that still apply: all clauses hold in their first state, apart from `goal` if it is deep and on trial. */
  #openDeadEnds(goal: InductionGoal): DeadEndStep[] {
    const standing = this.graph.clauses.filter(
      (clause) => clause !== goal || !clause.isDeep || this.#trusted.has(goal),
    );
    return this.#deadEnds.filter(
      ({ before }) => !standing.some((clause) => clauseExcludesSample(clause, before)),
    );
  }

  /** Adds the cheapest clause against a counterexample to the graph. */
  #separate(
    { before, others }: SampleCounterexample,
    limits: Omit<ClauseCriteria, "others" | "isBanned">,
  ): Clause | undefined {
    const sought = {
      ...limits,
      others,
      isBanned: (clause: Clause) => this.#bans.some((test) => test(clause)),
    };
    const clause = runWithinWorkBudget(MAX_STEPS, () => this.#sampling.separator.separate(before, sought));
    if (clause !== undefined) this.graph.add(clause);
    return clause;
  }

  /** Removes a goal that fails in a state that our clauses cannot exclude. That state and some that follow it become samples. */
  #giveUp(goal: InductionGoal, failing: StateSample | undefined): undefined {
    if (goal === "model") throw new InferenceStuck(undefined);
    this.graph.remove(goal);
    const samples = failing ? this.#sampling.addAt(failing.size, WIDTH, failing.state) : [];
    const breach = this.#sampling.firstBreach(samples)?.sample;
    if (breach !== undefined) throw new InferenceStuck(breach.parent ?? this.latest);
    this.removeRefuted(samples);
  }

  removeRefuted(samples: readonly StateSample[]): void {
    for (const clause of this.graph.clauses)
      if (samples.some((sample) => clauseExcludesSample(clause, sample))) this.graph.remove(clause);
  }

  /** Lets the goals that rest on a clause rest on other needed ones that are no harder, if they all can. */
  #tryWithout(spare: Clause): void {
    const { graph } = this;
    const rest = graph.needed.filter((clause) => clause !== spare);
    const users = [...rest, "model" as const].flatMap((goal) =>
      graph.supportsOf(goal).filter(({ core }) => core.includes(spare)),
    );
    const usable = rest.filter((clause) => hasInnerQuantifier(spare) || !hasInnerQuantifier(clause));
    const premises = this.#premisesOf(spare, usable);
    const supports: ObligationUnsatCore[] = [];
    // Most tries fail, and a failure shows soonest at the first size, so the sizes are taken in order.
    const { sizes } = this.#sampling;
    for (const old of users.sort((a, b) => sizes.indexOf(a.size) - sizes.indexOf(b.size))) {
      const kept = old.core.filter((clause) => clause !== spare);
      const outcome = premises
        ? { ...old, core: [...kept, ...premises] }
        : this.#proofs.begin(old, kept).tryWith(usable);
      if (!("core" in outcome) || (outcome.isGuess && !old.isGuess)) return;
      supports.push(outcome);
    }
    for (const support of supports) graph.close(support);
  }

  /** Some clauses that imply another one at all sizes. That is far easier to show than that its users can do without it. */
  #premisesOf(goal: Clause, usable: readonly Clause[]): readonly Clause[] | undefined {
    let premises: readonly Clause[] = [];
    for (const size of this.#sampling.sizes) {
      const outcome = this.#proofs
        .begin({ goal, size, action: IMPLICATION_PSEUDO_ACTION }, premises)
        .tryWith(usable);
      if (!("core" in outcome) || outcome.isGuess) return undefined;
      premises = [...new Set([...premises, ...outcome.core])];
    }
    return premises;
  }
}

/** How hard a clause is for the prover: its cost, and much more if it has an inner quantifier. */
const burdenOf = (clause: Clause): number =>
  clause.cost + (hasInnerQuantifier(clause) ? MAX_COST.trusted : 0);

/**
 * Adds clauses until the model's claims are inductive at small sizes. Each counterexample to induction gets the cheapest clause
 * that excludes it and holds in all samples.
 *
 * The enemy is the clause that is true and useless, since keeping it takes ever dearer ones. So a clause is *on trial*: if no
 * simple clause excludes a counterexample to it, it goes, and that step becomes a dead end for all like it. Only when nothing
 * else is left is a clause *trusted*, and supported at any cost.
 */

import { withinSteps } from "../prove/logic/work.ts";
import { type Duty, type Goal, ProofGraph, type Support } from "./proof-graph.ts";
import type { Sampling } from "./samples.ts";
import type { DeadEnd } from "./separate/hitting-set.ts";
import { type Clause, excludes, type Sought } from "./separate/separator.ts";
import type { Sample, Size } from "./separate/sizes.ts";
import type { Counterexample, SmallProofs } from "./small-proofs.ts";

/** A state that no clause excludes, and from which a step breaks a claim of the model. */
export class Stuck extends Error {
  readonly sample: Sample;

  constructor(sample: Sample) {
    super("no clause excludes a counterexample to induction");
    this.sample = sample;
  }
}

const MAX_COST = { trusted: 8, onTrial: 6 };
/** The work for one clause. Beyond it, there is taken to be none. */
const MAX_STEPS = 3e8;
/** A deep clause is examined as soon as it is learnt, at so many sizes. So many also decide whether a clause can be spared. */
const FIRST_SIZES = 3;
/** The width of the beam from a state that cannot be excluded. */
const WIDTH = 20;

export class Strengthening {
  readonly graph = new ProofGraph();
  counterexamples = 0;
  readonly #sampling: Sampling;
  readonly #proofs: SmallProofs;
  readonly #trusted = new Set<Goal>(["model"]);
  readonly #deadEnds: DeadEnd[] = [];
  /** The clauses that could not be spared, or have been. */
  readonly #examined = new Set<Clause>();
  #latest: Sample | undefined;

  constructor(sampling: Sampling, proofs: SmallProofs) {
    this.#sampling = sampling;
    this.#proofs = proofs;
  }

  /** Does a part of the work.  @returns whether there was any.  @throws Stuck */
  advance(): boolean {
    const { graph } = this;
    const { sizes } = this.#sampling;
    const goals = [...graph.needed.reverse(), "model" as const];
    const first = sizes.slice(0, FIRST_SIZES);
    const deep = graph.clauses.filter((clause) => clause.isDeep && !this.#trusted.has(clause));
    const urgent = this.#firstOpen(deep, first) ?? this.#firstOpen(goals, first);
    const spare = urgent
      ? undefined
      : dearestFirst(graph.needed).find((clause) => !this.#examined.has(clause));
    const duty = urgent ?? this.#firstOpen(goals, sizes);
    if (spare !== undefined) this.#tryWithout(spare);
    else if (duty !== undefined) this.#discharge(duty);
    return (spare ?? duty) !== undefined;
  }

  /** Ends with the latest counterexample to the model's claims.  @throws Stuck */
  giveUp(): void {
    if (this.#latest !== undefined) throw new Stuck(this.#latest);
  }

  /** Takes a counterexample that the prover has found to the needed clauses.  @throws Stuck */
  refute(before: Sample, action: string, after: Sample | undefined): void {
    const { graph } = this;
    const goal = graph.needed.find((clause) => after && excludes(clause, after)) ?? "model";
    const clause = graph.clauses.find((one) => excludes(one, before)) ?? this.#learn(goal, { before, after, others: () => [] });
    if (clause === undefined) return;
    const core = [...new Set([...this.#earlierCore({ goal, action }), clause])];
    graph.close({ goal, size: before.size, action, core, isGuess: true });
  }

  #firstOpen(goals: readonly Goal[], sizes: readonly Size[]): Duty | undefined {
    for (const size of sizes)
      for (const goal of goals)
        for (const action of this.#proofs.actions)
          if (this.graph.isOpen({ goal, size, action })) return { goal, size, action };
    return undefined;
  }

  /** What was enough at other sizes. */
  #earlierCore({ goal, action }: Omit<Duty, "size">): Clause[] {
    return this.graph.supportsOf(goal).flatMap((support) => (support.action === action ? support.core : []));
  }

  /** Closes a duty, unless its goal goes or a deep clause has to stand its trial first. */
  #discharge(duty: Duty): void {
    const { graph } = this;
    const { needed, clauses } = graph;
    const others = dearestFirst(clauses.filter((clause) => !needed.includes(clause))).reverse();
    const proof = this.#proofs.begin(duty, this.#earlierCore(duty));
    for (const usable = [...needed, ...others]; ; ) {
      const outcome = proof.using(usable);
      if ("core" in outcome) return graph.close(proof.withFewBesides(needed, outcome));
      const clause =
        duty.action === undefined
          ? this.#admit(outcome.after!, false)
          : this.#learn(duty.goal, outcome);
      if (clause === undefined || clause.isDeep) return;
      usable.push(clause);
    }
  }

  /** Adds a clause against a counterexample, or else removes the goal. */
  #learn(goal: Goal, { before, after, others }: Counterexample): Clause | undefined {
    const { graph } = this;
    const isTrusted = this.#trusted.has(goal);
    const standing = graph.clauses.filter((clause) => !clause.isDeep || clause !== goal || isTrusted);
    const deadEnds = this.#deadEnds.filter(
      (step) => !standing.some((clause) => excludes(clause, step.before)),
    );
    const separate = (sought: Sought) =>
      withinSteps(MAX_STEPS, () => this.#sampling.separator.separate(before, sought));
    const sought = { maxCost: MAX_COST[isTrusted ? "trusted" : "onTrial"], mayBeDeep: isTrusted, deadEnds, others };
    this.counterexamples++;
    if (goal === "model") this.#latest = before;
    const onTrial = separate(sought);
    const clause =
      onTrial ?? (isTrusted && deadEnds.length > 0 ? separate({ ...sought, deadEnds: [] }) : undefined);
    globalThis.inferLog?.(goal, before, clause, onTrial === undefined);
    if (clause !== undefined) {
      graph.add(clause);
      if (onTrial === undefined) this.#trusted.add(clause);
      return clause;
    }
    if (goal === "model") throw new Stuck(before);
    graph.remove(goal);
    if (isTrusted) return this.#admit(after ?? before, true);
    if (after !== undefined) this.#deadEnds.unshift({ before, after });
    return undefined;
  }

  /** Every invariant of our clauses holds in this state, and so in all that follow it. */
  #admit({ state, size }: Sample, isAssumed: boolean): undefined {
    const samples = this.#sampling.add(size, WIDTH, state);
    const breach = this.#sampling.firstBreach(samples)?.sample;
    if (breach !== undefined) throw new Stuck(isAssumed ? (breach.parent ?? breach) : breach);
    this.removeRefuted(samples);
  }

  removeRefuted(samples: readonly Sample[]): void {
    for (const clause of this.graph.clauses)
      if (samples.some((sample) => excludes(clause, sample))) this.graph.remove(clause);
  }

  /** Lets the goals that rest on a clause rest on the other needed ones, if they all can. */
  #tryWithout(spare: Clause): void {
    const { graph } = this;
    const rest = graph.needed.filter((clause) => clause !== spare);
    const users = ["model" as const, ...rest].flatMap((goal) =>
      graph.supportsOf(goal).filter(({ core }) => core.includes(spare)),
    );
    const supports: Support[] = [];
    this.#examined.add(spare);
    for (const old of users) {
      const kept = old.core.filter((clause) => clause !== spare);
      const outcome = this.#proofs.begin(old, kept).using(rest);
      if (!("core" in outcome) || (outcome.isGuess && !old.isGuess)) return;
      supports.push(outcome);
    }
    for (const support of supports) graph.close(support);
  }
}

const dearestFirst = (clauses: readonly Clause[]): Clause[] => clauses.toSorted((a, b) => b.cost - a.cost);

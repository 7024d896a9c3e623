/**
 * A SAT solver that learns clauses. Inference asks thousands of small questions, and Z3 takes longer to read and answer each than
 * this takes in all. No proof rests on its answers. Literal 2v is variable v, and 2v + 1 is its negation.
 */

import { spend } from "../../prove/logic/work.ts";
import { ActivityQueue } from "./activity-queue.ts";

export type Answer = "sat" | "unsat" | "unknown";

/** The first two literals are the watched ones. */
type Clause = number[];

const FIRST_RESTART = 100;
const RESTART_GROWTH = 1.1;

export class SatSolver {
  /** After `unsat`: the assumptions that cannot hold together. */
  core = new Set<number>();
  /** For each literal: 1 if it is true, −1 if it is false, and else 0. */
  readonly #values: number[] = [];
  /** For each literal, the clauses that watch it. Each has a literal of its own that, while it is true, spares a look. */
  readonly #watchers: Clause[][] = [];
  readonly #blockers: number[][] = [];
  readonly #levels: number[] = [];
  readonly #reasons: (Clause | undefined)[] = [];
  /** The literal that each variable had last. */
  readonly #phases: number[] = [];
  readonly #isSeen: boolean[] = [];
  readonly #queue = new ActivityQueue();
  readonly #trail: number[] = [];
  /** Where each level begins in the trail. */
  readonly #starts: number[] = [];
  #propagated = 0;
  #isContradictory = false;

  /** The positive literal of a new variable, which is first tried as false. */
  newLiteral(): number {
    const variable = this.#levels.push(0) - 1;
    this.#values.push(0, 0);
    this.#watchers.push([], []);
    this.#blockers.push([], []);
    this.#reasons.push(undefined);
    this.#phases.push(2 * variable + 1);
    this.#isSeen.push(false);
    this.#queue.offer(variable);
    return 2 * variable;
  }

  /** After `sat`, and until the next change. */
  isTrue(literal: number): boolean {
    return this.#values[literal] === 1;
  }

  /** @param literals of different variables */
  add(literals: readonly number[]): void {
    this.#backtrack(0);
    if (literals.some((literal) => this.isTrue(literal))) return;
    const open = literals.filter((literal) => this.#values[literal] === 0);
    if (open.length > 1) this.#watch(open);
    else if (open.length === 1) this.#assign(open[0]!, undefined);
    else this.#isContradictory = true;
  }

  /** @param conflicts how many it may meet.  @param preferred literals that are made true, in their order, where that is possible */
  solve(assumptions: readonly number[], conflicts: number, preferred: readonly number[] = []): Answer {
    this.#backtrack(0);
    this.core = new Set();
    let [met, restart, interval] = [0, FIRST_RESTART, FIRST_RESTART];
    for (let next = 0; !this.#isContradictory; ) {
      const conflict = this.#propagate();
      if (conflict !== undefined) {
        this.#learn(conflict);
        next = 0;
        if (++met > conflicts) return "unknown";
        if (met < restart) continue;
        interval *= RESTART_GROWTH;
        restart += interval;
        this.#backtrack(assumptions.length);
        continue;
      }
      while (next < preferred.length && this.#values[preferred[next]!] !== 0) next++;
      const literal = assumptions[this.#starts.length] ?? preferred[next] ?? this.#mostActive();
      if (literal === undefined) return "sat";
      if (this.#values[literal] === -1) {
        this.core = this.#assumptionsAgainst(literal);
        break;
      }
      this.#starts.push(this.#trail.length);
      if (this.#values[literal] === 0) this.#assign(literal, undefined);
    }
    return "unsat";
  }

  #mostActive(): number | undefined {
    for (let variable = this.#queue.take(); variable !== undefined; variable = this.#queue.take())
      if (this.#values[2 * variable] === 0) return this.#phases[variable];
    return undefined;
  }

  #watch(clause: Clause): void {
    for (let i = 0; i < 2; i++) {
      this.#watchers[clause[i]!]!.push(clause);
      this.#blockers[clause[i]!]!.push(clause[1 - i]!);
    }
  }

  #assign(literal: number, reason: Clause | undefined): void {
    this.#values[literal] = 1;
    this.#values[literal ^ 1] = -1;
    this.#levels[literal >> 1] = this.#starts.length;
    this.#reasons[literal >> 1] = reason;
    this.#trail.push(literal);
  }

  #backtrack(level: number): void {
    if (this.#starts.length <= level) return;
    const [trail, start] = [this.#trail, this.#starts[level]!];
    while (trail.length > start) {
      const literal = trail.pop()!;
      this.#values[literal] = this.#values[literal ^ 1] = 0;
      this.#phases[literal >> 1] = literal;
      this.#queue.offer(literal >> 1);
    }
    this.#starts.length = level;
    this.#propagated = start;
  }

  /** Assigns what the clauses imply.  @returns a clause that has become false */
  #propagate(): Clause | undefined {
    const first = this.#propagated;
    let conflict: Clause | undefined;
    while (conflict === undefined && this.#propagated < this.#trail.length)
      conflict = this.#visitWatchers(this.#trail[this.#propagated++]! ^ 1);
    spend(this.#propagated - first);
    return conflict;
  }

  /** Each clause that watches a literal which has become false watches another one, or else implies its last. */
  #visitWatchers(gone: number): Clause | undefined {
    const values = this.#values;
    const watchers = this.#watchers[gone]!;
    const blockers = this.#blockers[gone]!;
    for (let i = watchers.length - 1; i >= 0; i--) {
      if (values[blockers[i]!] === 1) continue;
      const clause = watchers[i]!;
      const other = clause[0]! ^ clause[1]! ^ gone;
      blockers[i] = other;
      if (values[other] === 1) continue;
      let at = 2;
      while (at < clause.length && values[clause[at]!] === -1) at++;
      if (at === clause.length) {
        if (values[other] === -1) return clause;
        this.#assign(other, clause);
        continue;
      }
      const next = clause[at]!;
      clause[0] = other;
      clause[1] = next;
      clause[at] = gone;
      this.#watchers[next]!.push(clause);
      this.#blockers[next]!.push(other);
      watchers[i] = watchers[watchers.length - 1]!;
      blockers[i] = blockers[blockers.length - 1]!;
      watchers.pop();
      blockers.pop();
    }
    return undefined;
  }

  /** Resolves a conflict until one literal of this level is left, keeps that clause, and goes back to where it implies the literal. */
  #learn(conflict: Clause): void {
    const [levels, isSeen, level] = [this.#levels, this.#isSeen, this.#starts.length];
    this.#isContradictory = level === 0;
    if (this.#isContradictory) return;
    const earlier: number[] = [];
    let [clause, pivot, open, at] = [conflict, -1, 0, this.#trail.length];
    do {
      for (const literal of clause) {
        const variable = literal >> 1;
        if (literal === pivot || isSeen[variable] || levels[variable] === 0) continue;
        isSeen[variable] = true;
        this.#queue.bump(variable);
        if (levels[variable] === level) open++;
        else earlier.push(literal);
      }
      do pivot = this.#trail[--at]!;
      while (!isSeen[pivot >> 1]);
      isSeen[pivot >> 1] = false;
      clause = this.#reasons[pivot >> 1]!;
    } while (--open > 0);

    const isImplied = (literal: number): boolean =>
      this.#reasons[literal >> 1]?.every((other) => isSeen[other >> 1] || levels[other >> 1] === 0) === true;
    const kept = earlier
      .filter((literal) => !isImplied(literal))
      .sort((a, b) => levels[b >> 1]! - levels[a >> 1]!);
    for (const literal of earlier) isSeen[literal >> 1] = false;
    const learnt = [pivot ^ 1, ...kept];
    this.#backtrack(kept.length === 0 ? 0 : levels[kept[0]! >> 1]!);
    if (kept.length > 0) this.#watch(learnt);
    this.#assign(pivot ^ 1, learnt);
    this.#queue.decay();
  }

  /** An assumption that is false, and those from which that follows. */
  #assumptionsAgainst(assumption: number): Set<number> {
    const [core, reached] = [new Set([assumption]), new Set([assumption >> 1])];
    for (const variable of reached) {
      if (this.#levels[variable] === 0) continue;
      const reason = this.#reasons[variable];
      if (reason === undefined) core.add(2 * variable + Number(!this.isTrue(2 * variable)));
      else for (const literal of reason) reached.add(literal >> 1);
    }
    return core;
  }
}

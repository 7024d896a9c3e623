/**
 * A SAT solver that learns clauses. Inference asks thousands of small questions, and Z3 takes longer to read and answer each than
 * this takes in all. No proof rests on its answers. Literal 2v is variable v, and 2v + 1 is its negation.
 */

import { growWords } from "../../../search/explore/steps/words.ts";
import { spendWorkSteps } from "../../prove/logic/work.ts";
import { VariableActivityHeap } from "./activity-queue.ts";

export type SatAnswer = "sat" | "unsat" | "unknown";

/** Where its length is in the arena. Its literals follow, the two watched ones first. */
type Clause = number;

const NONE: Clause = 0;

const FIRST_ROOM = 16;
/** After so many conflicts, the solver chooses for itself. */
const PREFERRING = 40;
const FIRST_RESTART = 100;
const RESTART_GROWTH = 1.1;

export class SatSolver {
  /** After `unsat`: the assumptions that cannot hold together. */
  core = new Set<number>();
  /** For each literal: 1 if it is true, −1 if it is false, and else 0. */
  #values = new Int8Array(FIRST_ROOM);
  #arena: Int32Array = new Int32Array(FIRST_ROOM);
  #arenaEnd = NONE + 1;
  /**
   * For each literal, the clauses that watch it, negated if they have only two. Each follows a literal of its own that, while it is
   * true, spares a look.
   */
  readonly #watchers: number[][] = [];
  readonly #levels: number[] = [];
  readonly #reasons: Clause[] = [];
  /** The literal that each variable had last. */
  readonly #phases: number[] = [];
  readonly #isSeen: boolean[] = [];
  readonly #queue = new VariableActivityHeap();
  readonly #trail: number[] = [];
  /** Where each level begins in the trail. */
  readonly #starts: number[] = [];
  #propagated = 0;
  #isContradictory = false;

  /** The positive literal of a new variable, which is first tried as false. */
  newLiteral(): number {
    const variable = this.#levels.push(0) - 1;
    if (2 * variable === this.#values.length) {
      const old = this.#values;
      this.#values = new Int8Array(2 * old.length);
      this.#values.set(old);
    }
    this.#watchers.push([], []);
    this.#reasons.push(NONE);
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
    else if (open.length === 1) this.#assign(open[0]!, NONE);
    else this.#isContradictory = true;
  }

  /** @param conflicts how many it may meet.  @param preferred literals that are made true, in their order, where that is easy */
  solve(assumptions: readonly number[], conflicts: number, preferred: readonly number[] = []): SatAnswer {
    this.#backtrack(0);
    this.core = new Set();
    let met = 0;
    let restart = FIRST_RESTART;
    let interval = FIRST_RESTART;
    for (let next = 0; !this.#isContradictory;) {
      const conflict = this.#propagate();
      if (conflict !== undefined) {
        this.#learn(conflict);
        next = met < PREFERRING ? 0 : preferred.length;
        if (++met > conflicts) return "unknown";
        if (met < restart) continue;
        interval *= RESTART_GROWTH;
        restart += interval;
        this.#backtrack(assumptions.length);
        continue;
      }
      while (next < preferred.length && this.#values[preferred[next]!] !== 0) next++;
      const literal = assumptions.at(this.#starts.length) ?? preferred.at(next) ?? this.#mostActive();
      if (literal === undefined) return "sat";
      if (this.#values[literal] === -1) {
        this.core = this.#assumptionsAgainst(literal);
        break;
      }
      this.#starts.push(this.#trail.length);
      if (this.#values[literal] === 0) this.#assign(literal, NONE);
    }
    return "unsat";
  }

  #mostActive(): number | undefined {
    for (let variable = this.#queue.take(); variable !== undefined; variable = this.#queue.take())
      if (this.#values[2 * variable] === 0) return this.#phases[variable];
    return undefined;
  }

  #watch(literals: readonly number[]): Clause {
    const clause = this.#arenaEnd;
    while (clause + literals.length >= this.#arena.length) this.#arena = growWords(this.#arena);
    this.#arena[this.#arenaEnd++] = literals.length;
    for (const literal of literals) this.#arena[this.#arenaEnd++] = literal;
    for (let i = 0; i < 2; i++)
      this.#watchers[literals[i]!]!.push(literals[1 - i]!, literals.length === 2 ? -clause : clause);
    return clause;
  }

  #assign(literal: number, reason: Clause): void {
    this.#values[literal] = 1;
    this.#values[literal ^ 1] = -1;
    this.#levels[literal >> 1] = this.#starts.length;
    this.#reasons[literal >> 1] = reason;
    this.#trail.push(literal);
  }

  #backtrack(level: number): void {
    if (this.#starts.length <= level) return;
    const trail = this.#trail;
    const start = this.#starts[level]!;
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
    spendWorkSteps(this.#propagated - first);
    return conflict;
  }

  /** Each clause that watches a literal which has become false watches another one, or else implies its last. */
  #visitWatchers(gone: number): Clause | undefined {
    const values = this.#values;
    const watchers = this.#watchers[gone]!;
    const arena = this.#arena;
    for (let i = watchers.length - 2; i >= 0; i -= 2) {
      let other = watchers[i]!;
      if (values[other] === 1) continue;
      const clause = watchers[i + 1]!;
      if (clause > 0) {
        other = arena[clause + 1]! ^ arena[clause + 2]! ^ gone;
        watchers[i] = other;
        if (values[other] === 1) continue;
        const last = clause + arena[clause]!;
        let at = clause + 3;
        while (at <= last && values[arena[at]!] === -1) at++;
        if (at <= last) {
          this.#watchers[arena[at]!]!.push(other, clause);
          arena[clause + 1] = other;
          arena[clause + 2] = arena[at]!;
          arena[at] = gone;
          watchers[i] = watchers[watchers.length - 2]!;
          watchers[i + 1] = watchers[watchers.length - 1]!;
          watchers.pop();
          watchers.pop();
          continue;
        }
      }
      if (values[other] === -1) return Math.abs(clause);
      this.#assign(other, Math.abs(clause));
    }
    return undefined;
  }

  /** Resolves a conflict until one literal of this level is left, keeps that clause, and goes back to where it implies the literal. */
  #learn(conflict: Clause): void {
    const levels = this.#levels;
    const isSeen = this.#isSeen;
    const level = this.#starts.length;
    this.#isContradictory = level === 0;
    if (this.#isContradictory) return;
    const arena = this.#arena;
    const earlier: number[] = [];
    let clause = conflict;
    let pivot = -1;
    let open = 0;
    let at = this.#trail.length;
    do {
      for (let i = 1; i <= arena[clause]!; i++) {
        const literal = arena[clause + i]!;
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
      this.#reasonOf(literal >> 1)?.every((other) => isSeen[other >> 1] || levels[other >> 1] === 0) === true;
    const kept = earlier
      .filter((literal) => !isImplied(literal))
      .sort((a, b) => levels[b >> 1]! - levels[a >> 1]!);
    for (const literal of earlier) isSeen[literal >> 1] = false;
    const learnt = [pivot ^ 1, ...kept];
    this.#backtrack(kept.length === 0 ? 0 : levels[kept[0]! >> 1]!);
    this.#assign(pivot ^ 1, kept.length > 0 ? this.#watch(learnt) : NONE);
    this.#queue.decay();
  }

  #reasonOf(variable: number): Int32Array | undefined {
    const clause = this.#reasons[variable]!;
    return clause === NONE ? undefined : this.#arena.subarray(clause + 1, clause + 1 + this.#arena[clause]!);
  }

  /** An assumption that is false, and those from which that follows. */
  #assumptionsAgainst(assumption: number): Set<number> {
    const core = new Set([assumption]);
    const reached = new Set([assumption >> 1]);
    for (const variable of reached) {
      if (this.#levels[variable] === 0) continue;
      const reason = this.#reasonOf(variable);
      if (reason === undefined) core.add(2 * variable + Number(!this.isTrue(2 * variable)));
      else for (const literal of reason) reached.add(literal >> 1);
    }
    return core;
  }
}

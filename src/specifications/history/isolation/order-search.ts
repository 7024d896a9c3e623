/** A clause-learning solver for ordering constraints on events. */

import { IncrementalTopologicalOrder } from "./event-order.ts";
import type { PrecedenceGraph } from "./precedence.ts";

/** A statement that may be true or false; an even one and the next odd one deny each other. */
export type OrderLiteral = number;

/** At least one of its literals must be true. */
export type OrderClause = readonly OrderLiteral[];

const FREE = -1;

/** Looks for a total order of events that keeps a precedence and of each clause makes one literal true. The literals say
 *  of two events which comes first, or are choices that only clauses speak of. Conflicts are learnt as in a solver of
 *  Boolean formulas (Marques-Silva & Sakallah 1999); an order is in conflict where an event would come before itself. */
export class TotalOrderSolver {
  readonly order: IncrementalTopologicalOrder;
  /** How many decisions were made and taken back. */
  steps = 0;
  /** Events of all the ways that were in the way of another order. */
  readonly obstacles = new Set<number>();
  readonly #events: number;
  readonly #variables = new Map<number, number>();
  /** By variable, the events of which the first comes before the second if it is true; or free. */
  readonly #first: number[] = [];
  readonly #second: number[] = [];
  /** By literal: 1 if it is true, -1 if its denial is. */
  readonly #truth: number[] = [];
  readonly #level: number[] = [];
  readonly #reason: (OrderClause | undefined)[] = [];
  readonly #watching: OrderLiteral[][][] = [];
  readonly #clauses: OrderClause[] = [];
  readonly #trail: OrderLiteral[] = [];
  /** Where in the trail each decision stands. */
  readonly #decisions: number[] = [];
  /** How much of the trail has been followed up. */
  #followed = 0;
  #isPossible = true;

  constructor(graph: PrecedenceGraph, order: Int32Array) {
    this.order = new IncrementalTopologicalOrder(graph, order);
    this.#events = graph.events;
  }

  /** That `first` comes before `second`. */
  before(first: number, second: number): OrderLiteral {
    const isReversed = first > second;
    const [low, high] = isReversed ? [second, first] : [first, second];
    const pair = low * this.#events + high;
    let variable = this.#variables.get(pair);
    if (variable === undefined) {
      variable = this.#variable(low, high);
      this.#variables.set(pair, variable);
    }
    return 2 * variable + Number(isReversed);
  }

  /** A statement of its own. */
  choice(): OrderLiteral {
    return 2 * this.#variable(FREE, FREE);
  }

  isTrue(literal: OrderLiteral): boolean {
    return this.#truth[literal] === 1;
  }

  /** Takes back all decisions, yet not the order that they led to. */
  add(clause: OrderClause): void {
    this.#return(0);
    const open = clause.filter((literal) => this.#truth[literal] !== -1);
    if (open.some((literal) => this.#truth[literal] === 1)) return;
    if (open.length === 0) this.#isPossible = false;
    else if (open.length === 1) this.#assume(open[0]!, clause);
    else this.#watch([...open]);
  }

  /** Whether there is an order; `undefined` if `keepGoing` wanted no answer any more. */
  solve(keepGoing: () => boolean): boolean | undefined {
    let at = 0;
    let sinceDecision = 0;
    while (this.#isPossible) {
      const conflict = this.#follow();
      if (conflict !== undefined) {
        if (this.#decisions.length === 0) this.#isPossible = false;
        else this.#learn(conflict);
        sinceDecision = 0;
        continue;
      }
      // Each clause has to be true after the last decision, which may have moved what made it true.
      while (sinceDecision < this.#clauses.length && this.#holds(this.#clauses[at]!)) {
        at = (at + 1) % this.#clauses.length;
        sinceDecision++;
      }
      if (sinceDecision >= this.#clauses.length) return true;
      this.steps++;
      if (!keepGoing()) return undefined;
      this.#decisions.push(this.#trail.length);
      this.#assume(this.#nearest(this.#clauses[at]!), undefined);
      sinceDecision = 0;
    }
    return false;
  }

  #holds(clause: OrderClause): boolean {
    const { rank } = this.order;
    return clause.some((literal) => {
      const variable = literal >> 1;
      const first = this.#first[variable]!;
      if (first === FREE) return this.#truth[literal] === 1;
      return rank[first]! < rank[this.#second[variable]!]! === (literal % 2 === 0);
    });
  }

  /** The literal that changes the order least, among those that can still be true. */
  #nearest(clause: OrderClause): OrderLiteral {
    const { rank } = this.order;
    const distance = (literal: OrderLiteral): number => {
      const first = this.#first[literal >> 1]!;
      if (first === FREE) return literal % 2 === 0 ? 0 : this.#events;
      return Math.abs(rank[first]! - rank[this.#second[literal >> 1]!]!);
    };
    const open = clause.filter((literal) => this.#truth[literal] === 0);
    return open.reduce((best, literal) => (distance(literal) < distance(best) ? literal : best));
  }

  #variable(first: number, second: number): number {
    this.#first.push(first);
    this.#second.push(second);
    this.#truth.push(0, 0);
    this.#watching.push([], []);
    this.#level.push(0);
    this.#reason.push(undefined);
    return this.#first.length - 1;
  }

  /** Has the clause looked at when one of its first two literals becomes false. */
  #watch(clause: OrderLiteral[]): void {
    this.#clauses.push(clause);
    this.#watching[clause[0]!]!.push(clause);
    this.#watching[clause[1]!]!.push(clause);
  }

  #assume(literal: OrderLiteral, reason: OrderClause | undefined): void {
    this.#truth[literal] = 1;
    this.#truth[literal ^ 1] = -1;
    this.#level[literal >> 1] = this.#decisions.length;
    this.#reason[literal >> 1] = reason;
    this.#trail.push(literal);
  }

  /** Propagates the true literals. On a conflict, it returns a clause whose literals are all false. */
  #follow(): OrderClause | undefined {
    while (this.#followed < this.#trail.length) {
      const literal = this.#trail[this.#followed]!;
      const variable = literal >> 1;
      if (this.#first[variable] !== FREE) {
        const [first, second] = [this.#first[variable]!, this.#second[variable]!];
        const way =
          literal % 2 === 0 ? this.order.add(first, second, literal) : this.order.add(second, first, literal);
        if (way !== undefined) {
          for (const event of way.events) this.obstacles.add(event);
          return [literal ^ 1, ...way.labels.map((label) => label ^ 1)];
        }
      }
      this.#followed++;
      const conflict = this.#deny(literal ^ 1);
      if (conflict !== undefined) return conflict;
    }
    return undefined;
  }

  /** Looks at the clauses that watch a literal which is false now. */
  #deny(literal: OrderLiteral): OrderClause | undefined {
    const clauses = this.#watching[literal]!;
    let kept = 0;
    let conflict: OrderClause | undefined;
    for (const clause of clauses) {
      if (conflict !== undefined || !this.#watchesAnother(clause, literal)) clauses[kept++] = clause;
      else continue;
      if (conflict !== undefined || this.#truth[clause[0]!] === 1) continue;
      if (this.#truth[clause[0]!] === -1) conflict = clause;
      else this.#assume(clause[0]!, clause);
    }
    clauses.length = kept;
    return conflict;
  }

  /** Puts the false literal second, and then another one that is not false in its place, if there is one. */
  #watchesAnother(clause: OrderLiteral[], literal: OrderLiteral): boolean {
    if (clause[0] === literal) [clause[0], clause[1]] = [clause[1]!, literal];
    if (this.#truth[clause[0]!] === 1) return false;
    for (let at = 2; at < clause.length; at++) {
      if (this.#truth[clause[at]!] === -1) continue;
      [clause[1], clause[at]] = [clause[at]!, literal];
      this.#watching[clause[1]!]!.push(clause);
      return true;
    }
    return false;
  }

  /** Adds the clause that would have kept the search from the conflict, and goes back to where it says something. */
  #learn(conflict: OrderClause): void {
    this.steps++;
    const current = this.#decisions.length;
    const seen = new Set<number>();
    const learnt: OrderLiteral[] = [];
    let open = 0;
    let at = this.#trail.length;
    let clause: OrderClause = conflict;
    let last: OrderLiteral;
    do {
      for (const literal of clause) {
        const variable = literal >> 1;
        if (seen.has(variable) || this.#level[variable] === 0) continue;
        seen.add(variable);
        if (this.#level[variable] === current) open++;
        else learnt.push(literal);
      }
      do last = this.#trail[--at]!;
      while (!seen.has(last >> 1));
      clause = this.#reason[last >> 1] ?? [];
      open--;
    } while (open > 0);
    learnt.sort((a, b) => this.#level[b >> 1]! - this.#level[a >> 1]!);
    this.#return(learnt.length === 0 ? 0 : this.#level[learnt[0]! >> 1]!);
    const lesson = [last ^ 1, ...learnt];
    if (lesson.length > 1) this.#watch(lesson);
    this.#assume(last ^ 1, lesson);
  }

  /** Takes back the decisions after the first `level` ones, and what followed from them. */
  #return(level: number): void {
    if (this.#decisions.length <= level) return;
    const length = this.#decisions[level]!;
    for (let at = this.#trail.length - 1; at >= length; at--) {
      const literal = this.#trail[at]!;
      if (at < this.#followed && this.#first[literal >> 1] !== FREE) this.order.removeLast();
      this.#truth[literal] = 0;
      this.#truth[literal ^ 1] = 0;
    }
    this.#trail.length = length;
    this.#decisions.length = level;
    this.#followed = Math.min(this.#followed, length);
  }
}

/** Searches for a path on which a client's pending call returns. */

import { throwIfAbandoned } from "../../../modelling/model/abandoned.ts";
import type { CondensedAdo } from "../../../specifications/ado/condensed.ts";
import { boundExhaustedEventName } from "./account.ts";
import type { StepOrFaultKind } from "./answers.ts";
import type { ProgramStateParts, ProgramStepGenerator } from "./program-moves.ts";

/** The kinds of steps that need no budget. Those that bring a call closer to its return come first. */
const kinds: readonly StepOrFaultKind[] = [
  "push",
  "invoke",
  "pull",
  "call",
  "arrive",
  "pushFails",
  "pullFails",
];

const outOfTimes = boundExhaustedEventName("times");

/** The faults that may help a call to return. */
const FAULTS = ["fails", "lost", "late"] as const;

/** Their remaining budgets. */
export type RemainingFaultBudgets = { readonly [Fault in (typeof FAULTS)[number]]: number };

/** One way to search for the return of a call. */
interface Strategy {
  /** Whether only the caller takes steps. */
  readonly isAlone: boolean;
  readonly isDepthFirst: boolean;
  /** The search gives up beyond this many states. */
  readonly most: number;
}

/** The limit on the states of one search. */
const MAX_STATES = 2_000_000;

/** Tries the caller alone first, because that visits few states if it succeeds. */
const depthFirst = (most: number): Strategy[] =>
  [true, false].map((isAlone) => ({ isAlone, isDepthFirst: true, most }));

const BRIEF = depthFirst(100);
const LONGER = depthFirst(2_000);
const WITH_CLOCK = depthFirst(MAX_STATES);
/**
 * If times never run out, there may be infinitely many states. A depth-first search finds the end of a long call, but may
 * follow a waiting client and never schedule the one it waits for. So a breadth-first search follows a brief depth-first one.
 */
const WITHOUT_CLOCK: readonly Strategy[] = [
  ...BRIEF,
  { isAlone: false, isDepthFirst: false, most: 20_000 },
  ...depthFirst(20_000),
];

/** Without a clock, a search gives up once a state's JSON has grown by this many characters, since larger states cost more. */
const MAX_GROWTH = 10_000;

const withOneTime = (object: CondensedAdo): CondensedAdo => ({ ...object, left: 1 });

/** An interned part of a state, with its number and the length of its JSON. */
interface Entry<P extends object = object> {
  readonly part: P;
  readonly number: number;
  readonly size: number;
}

/** A state on a search path, with its predecessor. */
interface Visit {
  readonly cells: ProgramStateParts;
  readonly budget: RemainingFaultBudgets;
  readonly key: string;
  readonly size: number;
  readonly before: Visit | undefined;
}

/**
 * Decides whether pending calls can still return, if need be with the help of failures that the budgets allow. That is a
 * reachability question, and one search caches the answer for many states.
 */
export class ReturnReachabilitySearch {
  readonly #moves: ProgramStepGenerator;
  readonly #parts = new Map<string, Entry>();
  readonly #known = new WeakMap<object, Entry>();
  /** For each client and state key, whether the client's call can return. */
  readonly #answers: readonly Map<string, boolean>[];
  /** For each client, the keys of the states from which its call cannot return unless another client takes a step. */
  readonly #stuckAlone: readonly Set<string>[];
  /** For each client, the keys of the states from which every strategy has given up. */
  readonly #undecided: readonly Set<string>[];
  /** The same search with unlimited times. It decides the calls that cannot return in the times that are left. */
  readonly #renewTimes: ReturnReachabilitySearch | undefined;

  constructor(moves: ProgramStepGenerator, hasClock = true) {
    this.#moves = moves;
    this.#renewTimes = hasClock ? new ReturnReachabilitySearch(moves, false) : undefined;
    this.#answers = moves.clients.map(() => new Map());
    this.#stuckAlone = moves.clients.map(() => new Set());
    this.#undecided = moves.clients.map(() => new Set());
  }

  /**
   * Returns `true`, or a message that names a stuck call. A state passes if one of its objects has no time left.
   * @throws RangeError if the search needs too many states
   */
  judge(cells: ProgramStateParts, budget: RemainingFaultBudgets): true | string {
    if (cells.objects.some(({ left }) => left === 0)) return true;
    for (const [i, state] of cells.clients.entries()) {
      if (state.kind !== "calling" || this.#canReturn(i, cells, budget, BRIEF)) continue;
      // A return with more times is as good, and is often found long before a search has shown that the times left are too few.
      if (this.#renewTimes!.#canReturn(i, cells, budget, BRIEF)) continue;
      if (this.#canReturn(i, cells, budget, LONGER)) continue;
      const canLater = this.#renewTimes!.#canReturn(i, cells, budget, WITHOUT_CLOCK);
      if (canLater === false) return `c${i + 1}'s ${state.procedure} can never return from here`;
      if (canLater === undefined && !this.#canReturn(i, cells, budget, WITH_CLOCK))
        return `c${i + 1}'s ${state.procedure} cannot return from here in the times left`;
    }
    return true;
  }

  /** Whether the client's call can return; `undefined` if the search gave up. */
  #canReturn(
    client: number,
    cells: ProgramStateParts,
    budget: RemainingFaultBudgets,
    strategies: readonly Strategy[],
  ): boolean | undefined {
    const start = this.#visit(cells, budget);
    const answers = this.#answers[client]!;
    const undecided = this.#undecided[client]!;
    for (const strategy of strategies) {
      if (answers.has(start.key) || undecided.has(start.key)) break;
      if (!strategy.isAlone || this.#moves.clients.length > 1) this.#search(client, start, strategy);
    }
    if (strategies === WITHOUT_CLOCK && !answers.has(start.key)) undecided.add(start.key);
    return answers.get(start.key);
  }

  /** Searches for the return of the client's call, and caches the answers that it finds. */
  #search(client: number, start: Visit, { isAlone, isDepthFirst, most }: Strategy): void {
    const answers = this.#answers[client]!;
    const stuckAlone = this.#stuckAlone[client]!;
    const seen = new Set([start.key]);
    const waiting = [start];
    for (let first = 0; first < waiting.length;) {
      throwIfAbandoned();
      const visit = isDepthFirst ? waiting.pop()! : waiting[first++]!;
      if (answers.get(visit.key) === true || this.#hasReturned(client, start, visit)) {
        for (let on: Visit | undefined = visit.before; on !== undefined; on = on.before)
          answers.set(on.key, true);
        return;
      }
      if (isAlone && stuckAlone.has(visit.key)) continue;
      for (const next of this.#successors(client, visit, isAlone).reverse()) {
        if (seen.has(next.key) || answers.get(next.key) === false) continue;
        seen.add(next.key);
        waiting.push(next);
      }
      if (this.#renewTimes === undefined && visit.size > start.size + MAX_GROWTH) return;
      if (seen.size <= most) continue;
      if (most < MAX_STATES) return;
      throw new RangeError(
        `whether calls can return is not decided within ${most} states; give lower bounds`,
      );
    }
    for (const key of seen) {
      if (isAlone) stuckAlone.add(key);
      else answers.set(key, false);
    }
  }

  #hasReturned(client: number, start: Visit, { cells }: Visit): boolean {
    const [before, now] = [start, { cells }].map((visit) => visit.cells.clients[client]!);
    return now!.kind !== "calling" || (before!.kind === "calling" && now!.call !== before!.call);
  }

  #successors(client: number, before: Visit, isAlone: boolean): Visit[] {
    const { budget } = before;
    return [
      ...this.#after(client, before, isAlone, kinds, budget),
      ...FAULTS.filter((fault) => budget[fault] > 0).flatMap((fault) =>
        this.#after(client, before, isAlone, [fault], { ...budget, [fault]: budget[fault] - 1 }),
      ),
    ];
  }

  #after(
    client: number,
    before: Visit,
    isAlone: boolean,
    kinds: readonly StepOrFaultKind[],
    budget: RemainingFaultBudgets,
  ): Visit[] {
    const visits: Visit[] = [];
    for (const kind of kinds) {
      for (const move of this.#moves.of([kind], before.cells)) {
        const [index, state] = move.client;
        // Times run out only because of the bound, so a call may not rely on that failure to return.
        if ((isAlone && index !== client) || move.told.includes(outOfTimes)) continue;
        // An error of the program is reported elsewhere. Here the client counts as crashed.
        const after = move.broken === undefined ? state : this.#moves.clients[index]!.crashed(state);
        const objects = [...before.cells.objects];
        for (const [i, object] of move.objects) objects[i] = object;
        const clients = before.cells.clients.with(index, after);
        visits.push(this.#visit({ objects, clients }, budget, before));
      }
    }
    return visits;
  }

  #visit(cells: ProgramStateParts, budget: RemainingFaultBudgets, before?: Visit): Visit {
    const hasClock = this.#renewTimes !== undefined;
    const objects = cells.objects.map((object) => this.#entry(object, hasClock ? undefined : withOneTime));
    const clients = cells.clients.map((client) => this.#entry(client));
    const parts = [...objects, ...clients];
    const numbers = parts.map(({ number }) => number);
    return {
      cells: { objects: objects.map(({ part }) => part), clients: clients.map(({ part }) => part) },
      budget,
      key: [budget.fails, budget.lost, budget.late, ...numbers].join(" "),
      size: parts.reduce((sum, { size }) => sum + size, 0),
      before,
    };
  }

  /** The entry of a part after `change`. A part is changed and serialized only the first time that it is met. */
  #entry<P extends object>(met: P, change?: (part: P) => P): Entry<P> {
    let entry = this.#known.get(met);
    if (entry === undefined) {
      const part = change?.(met) ?? met;
      const text = JSON.stringify(part);
      entry = this.#parts.get(text) ?? { part, number: this.#parts.size, size: text.length };
      this.#parts.set(text, entry);
      this.#known.set(met, entry);
    }
    return entry as Entry<P>;
  }
}

/**
 * Decides which choice of bounds a sweep searches next, and for how long. It starts from the least choices, and a finished
 * search makes candidates of its neighbours. No verdict depends on this file: a bad guess only costs time.
 *
 * Most defects need few features, but there are many more choices with three features than with one. So candidates wait in
 * *lanes*, by their number of features, and the lanes share the time. Within a lane, the cheapest goes first.
 */

import { type Axis, type Choice, covers, isAtLeast } from "./axes.ts";

export interface Cost {
  readonly states: number;
  readonly seconds: number;
}

/** How the search of a choice has ended without a violation. */
export interface Report extends Cost {
  /** `vacuous` is complete too. The model `refuses` bounds that do not fit together. A search is `cut` at its share. */
  readonly ending: "complete" | "vacuous" | "refused" | "cut" | "failed";
}

/** A choice to search, and its share of the time. */
export interface Turn {
  readonly choice: Choice;
  readonly seconds: number;
}

interface Candidate {
  readonly choice: Choice;
  guess: Cost;
  /** How many searches in a row on the way here were vacuous or showed nothing new. */
  dullness: number;
  /** How unlikely a defect is to need just this choice. */
  readonly oddness: number;
}

interface Lane {
  readonly weight: number;
  readonly waiting: Set<Candidate>;
  seconds: number;
}

/** The parts of the time for choices with no feature, with one, with two, and with more. */
const LANE_WEIGHTS = [4, 3, 2, 1];
/** Searches below this time count as equally cheap. The largest of them goes first, since it covers others. */
const CHEAP_SECONDS = 0.25;
export const MIN_SHARE_SECONDS = 2;
/** A search may take this many times its guess. */
const PATIENCE = 3;
/** By how much the states are taken to grow along an axis that has not been measured. */
const GROWTH = 5;
/** A search of few states takes mostly the time to start, which does not grow. */
const MAX_SECONDS_PER_STATE = 0.001;
const MAX_DULLNESS = 3;

export class Frontier {
  readonly #axes: readonly Axis[];
  readonly #lanes: readonly Lane[];
  /** All choices that have been candidates. */
  readonly #known = new Map<string, Candidate>();
  readonly #states = new Map<string, number>();
  /** The finished choices that no other covers. */
  #largest: Choice[] = [];
  /** The choices that were cut or have failed. Larger ones cost at least as much. */
  readonly #obstacles = new Set<Candidate>();
  /** By axis and value, the latest factor by which raising it to that value has multiplied the states. */
  readonly #growth: number[][];

  constructor(axes: readonly Axis[]) {
    this.#axes = axes;
    this.#lanes = LANE_WEIGHTS.map((weight) => ({ weight, waiting: new Set(), seconds: 0 }));
    this.#growth = axes.map(() => []);
    const lowering = (...kinds: Axis["kind"][]): Choice =>
      axes.map(({ kind, min, usual }) => (kinds.includes(kind) ? min : usual));
    this.#offer(lowering("budget", "feature", "size"), { states: 1, seconds: 0 }, 0);
    this.#offer(lowering("budget", "feature"), { states: 1, seconds: 0 }, 0);
    this.#offer(lowering(), { states: 1, seconds: 1 }, 0);
  }

  /** `undefined` if no candidate waits. A search that is under way may still bring some. */
  next(): Turn | undefined {
    for (let best = this.#best(); best !== undefined; best = this.#best()) {
      const { choice, guess } = best;
      const least = this.#leastSeconds(choice);
      if (least > guess.seconds && least < Infinity) {
        best.guess = { ...guess, seconds: least };
        continue;
      }
      const lane = this.#laneOf(choice);
      lane.waiting.delete(best);
      if (least === Infinity) continue;
      if (this.#largest.some((other) => covers(this.#axes, other, choice))) {
        this.#obstacles.delete(best);
        this.#offerNeighbours(best);
        continue;
      }
      lane.seconds += guess.seconds;
      return { choice, seconds: Math.max(MIN_SHARE_SECONDS, PATIENCE * guess.seconds) };
    }
    return undefined;
  }

  /** Learns how the search of a turn has ended. */
  settle({ choice, seconds: share }: Turn, { ending, states, seconds }: Report): void {
    const candidate = this.#known.get(choice.join())!;
    const lane = this.#laneOf(choice);
    lane.seconds += seconds - candidate.guess.seconds;
    if (ending === "cut" || ending === "failed") {
      candidate.guess = { states, seconds: ending === "cut" ? 2 * Math.max(share, seconds) : Infinity };
      this.#obstacles.add(candidate);
      if (ending === "cut") lane.waiting.add(candidate);
      return;
    }
    this.#obstacles.delete(candidate);
    const isNew = ending !== "refused" && this.#measure(choice, states);
    if (ending !== "refused") candidate.guess = { states, seconds };
    candidate.dullness = isNew && ending === "complete" ? 0 : Math.min(MAX_DULLNESS, candidate.dullness + 1);
    this.#offerNeighbours(candidate);
  }

  /** Notes the states of a finished search.  @returns whether they differ from those of all lower neighbours */
  #measure(choice: Choice, states: number): boolean {
    const axes = this.#axes;
    this.#states.set(choice.join(), states);
    this.#largest = [...this.#largest.filter((other) => !covers(axes, choice, other)), choice];
    const below = choice.map((value, i) => this.#states.get(choice.with(i, value - 1).join()));
    for (const [i, fewer] of below.entries())
      if (fewer && fewer !== states) this.#growth[i]![choice[i]!] = states / fewer;
    return !below.includes(states);
  }

  #offerNeighbours({ choice, guess, dullness }: Candidate): void {
    const seconds = Math.min(guess.seconds, guess.states * MAX_SECONDS_PER_STATE);
    for (const [i, { kind, min, max }] of this.#axes.entries()) {
      const value = choice[i]!;
      if (kind === "variant" && value > min) this.#offer(choice.with(i, value - 1), guess, dullness);
      const factor = this.#growth[i]![value + 1] ?? this.#growth[i]![value] ?? GROWTH;
      const larger = { states: factor * guess.states, seconds: factor * seconds };
      if (value < max) this.#offer(choice.with(i, value + 1), larger, dullness);
    }
  }

  #offer(choice: Choice, guess: Cost, dullness: number): void {
    const known = this.#known.get(choice.join());
    const { waiting } = this.#laneOf(choice);
    if (known === undefined) {
      const candidate = { choice, guess, dullness, oddness: oddnessOf(this.#axes, choice) };
      this.#known.set(choice.join(), candidate);
      waiting.add(candidate);
    } else if (waiting.has(known)) {
      known.dullness = Math.min(known.dullness, dullness);
      if (guess.seconds > known.guess.seconds) known.guess = guess;
    }
  }

  /** The first candidate of the lane that would then have had the least of its part. */
  #best(): Candidate | undefined {
    let [best, leastDue]: [Candidate | undefined, number] = [undefined, Infinity];
    for (const { waiting, seconds, weight } of this.#lanes) {
      let first: Candidate | undefined;
      for (const candidate of waiting) if (!first || comesBefore(candidate, first)) first = candidate;
      const due = first === undefined ? Infinity : (seconds + first.guess.seconds) / weight;
      if (due < leastDue) [best, leastDue] = [first, due];
    }
    return best;
  }

  #leastSeconds(choice: Choice): number {
    let least = 0;
    for (const { choice: smaller, guess } of this.#obstacles)
      if (guess.seconds > least && isAtLeast(this.#axes, choice, smaller)) least = guess.seconds;
    return least;
  }

  #laneOf(choice: Choice): Lane {
    return this.#lanes[Math.min(featuresIn(this.#axes, choice), LANE_WEIGHTS.length - 1)]!;
  }
}

function comesBefore(one: Candidate, other: Candidate): boolean {
  const [rank, otherRank] = [rankOf(one), rankOf(other)];
  return rank < otherRank || (rank === otherRank && one.guess.states > other.guess.states);
}

const rankOf = ({ guess, oddness, dullness }: Candidate): number =>
  Math.max(CHEAP_SECONDS, guess.seconds) * oddness * 4 ** dullness;

/** How many variants differ from the usual ones, and how many budgets are raised that usually are not. */
function featuresIn(axes: readonly Axis[], choice: Choice): number {
  const isFeature = ({ kind, min, usual }: Axis, i: number): boolean =>
    kind !== "size" && choice[i] !== usual && (kind === "variant" || usual === min);
  return axes.filter(isFeature).length;
}

/** It doubles with each step beyond the usual value or a feature's first, and with each feature beyond the last lane. */
function oddnessOf(axes: readonly Axis[], choice: Choice): number {
  const steps = axes.map(({ min, usual }, i) => Math.max(0, choice[i]! - Math.max(usual, min + 1)));
  const further = Math.max(0, featuresIn(axes, choice) - LANE_WEIGHTS.length + 1);
  return 2 ** steps.reduce((sum, one) => sum + one, further);
}

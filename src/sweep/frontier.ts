/**
 * Decides which choice of bounds a sweep searches next, and for how long. It starts from the least choices, and a finished
 * search makes candidates of its neighbours. No verdict depends on this file: a bad guess only costs time.
 *
 * Most defects need few features, but there are many more choices with three features than with one. So candidates wait in
 * *lanes*, by their number of features, and the lanes share the time. Within a lane, the cheapest goes first. One more
 * lane has *mixes*: small choices with many features drawn at random, which try many pairs and triples at once. A part of
 * the time goes to probes.
 */

import { Random } from "../base/random.ts";
import { type Axis, type Choice, canRestrict, covers, hasFeature, isAtLeast, isFeature } from "./axes.ts";
import { type Cost, Growth } from "./growth.ts";
import { Probes } from "./probes.ts";
import { MIN_SHARE_SECONDS, type Report, type Turn } from "./turn.ts";

interface Candidate {
  readonly choice: Choice;
  guess: Cost;
  /** How many searches in a row on the way here were vacuous or showed nothing new. */
  dullness: number;
  /** How unlikely a defect is to need just this choice. */
  readonly oddness: number;
  lane: Lane;
}

interface Lane {
  readonly weight: number;
  readonly waiting: Set<Candidate>;
  seconds: number;
}

const emptyLane = (weight: number): Lane => ({ weight, waiting: new Set(), seconds: 0 });

/** The parts of the time for choices with no feature, with one, with two, and with more. */
const LANE_WEIGHTS = [4, 3, 1, 0.5];
const MIX_WEIGHT = 4;
/** The part of the time for probes. They begin when the least choices have had their time. */
const [PROBE_PART, PROBE_DELAY_SECONDS] = [0.5, 3];
/** A choice that costs more than this is also tried with restrictions, which are guessed to save this factor. */
const [COSTLY_SECONDS, RESTRICTION_SAVING] = [2, 8];
/** A mix may cost this part of what all earlier ones have. */
const MIX_PART = 1 / 100;
/** A base is at most one step beyond the usual bounds. One of so few states replaces those that it covers. */
const [MAX_BASE_ODDNESS, TINY_STATES] = [3, 100];
/** Searches below this time count as equally cheap. The largest of them goes first, since it covers others. */
const CHEAP_SECONDS = 0.25;
/** A search may take this many times its guess. */
const PATIENCE = 3;
const MAX_DULLNESS = 3;

export class Frontier {
  readonly #axes: readonly Axis[];
  readonly #skipsCovered: boolean;
  readonly #lanes = LANE_WEIGHTS.map(emptyLane);
  readonly #mixes = emptyLane(MIX_WEIGHT);
  /** All choices that have been candidates. */
  readonly #known = new Map<string, Candidate>();
  /** The finished choices without a feature that are not dull. Mixes add their features to these. */
  #bases: Candidate[] = [];
  readonly #random = new Random(0);
  /** The finished choices that no other covers. */
  #largest: Choice[] = [];
  /** The choices that were cut or have failed. Larger ones cost at least as much, and larger budgets fail too. */
  readonly #obstacles = new Set<Candidate>();
  readonly #growth: Growth;
  readonly #probes: Probes;
  #probeSeconds = 0;

  /** @param skipsCovered whether a violation at some budgets is one at larger budgets too */
  constructor(axes: readonly Axis[], skipsCovered = true) {
    this.#skipsCovered = skipsCovered;
    this.#axes = axes;
    this.#growth = new Growth(axes);
    const lowering = (...kinds: Axis["kind"][]): Choice =>
      axes.map(({ kind, min, usual }) => (kinds.includes(kind) ? min : usual));
    this.#offer(lowering("budget", "feature", "size", "restriction"), { states: 1, seconds: 0 }, 0);
    this.#offer(lowering("budget", "feature"), { states: 1, seconds: 0 }, 0);
    this.#offer(lowering(), { states: 1, seconds: 1 }, 0);
    this.#probes = new Probes(axes, lowering());
  }

  get hasCandidates(): boolean {
    return this.#lanes.some(({ waiting }) => waiting.size > 0);
  }

  /** `undefined` if no candidate waits. A search that is under way may still bring some. */
  next(): Turn | undefined {
    const spent = [...this.#lanes, this.#mixes].reduce((sum, lane) => sum + lane.seconds, this.#probeSeconds);
    const isProbeDue = this.#probeSeconds < PROBE_PART * (spent - PROBE_DELAY_SECONDS);
    return (isProbeDue ? this.#nextProbe() : undefined) ?? this.#nextCandidate();
  }

  #nextProbe(): Turn | undefined {
    for (let turn = this.#probes.next(); turn !== undefined; turn = this.#probes.next()) {
      if (!this.#isCovered(turn.choice)) {
        this.#probeSeconds += turn.seconds;
        return turn;
      }
      this.#probes.settle(turn, { ending: "complete", states: 0 });
    }
    return undefined;
  }

  #nextCandidate(): Turn | undefined {
    if (this.#mixes.waiting.size === 0) this.#offerMix();
    for (let best = this.#best(); best !== undefined; best = this.#best()) {
      const { choice, guess, lane } = best;
      const least = this.#leastSeconds(choice);
      if (least > guess.seconds && least < Infinity) {
        best.guess = { ...guess, seconds: least };
        this.#wait(best);
        continue;
      }
      lane.waiting.delete(best);
      if (least === Infinity) continue;
      if (this.#isCovered(choice)) {
        this.#obstacles.delete(best);
        this.#offerNeighbours(best);
        continue;
      }
      lane.seconds += guess.seconds;
      const leastShare = lane === this.#mixes ? PATIENCE * CHEAP_SECONDS : MIN_SHARE_SECONDS;
      return { choice, seconds: Math.max(leastShare, PATIENCE * guess.seconds) };
    }
    return undefined;
  }

  /** Learns how the search of a turn has ended. */
  settle(turn: Turn, report: Report): void {
    const { choice, isProbe } = turn;
    if ((report.ending === "complete" || report.ending === "vacuous") && !report.isReduced)
      this.#largest = [...this.#largest.filter((other) => !covers(this.#axes, choice, other)), choice];
    if (isProbe) {
      this.#probeSeconds += report.seconds - turn.seconds;
      this.#probes.settle(turn, report);
    } else this.#settleCandidate(turn, report);
  }

  /** Learns how a spot check has ended. One that was cut becomes a probe. */
  settleSpotCheck(turn: Turn, { ending }: Report): void {
    if (ending === "cut") this.#probes.adopt(turn);
  }

  #settleCandidate({ choice, seconds: share }: Turn, { ending, states, seconds }: Report): void {
    const candidate = this.#known.get(choice.join())!;
    const { lane } = candidate;
    lane.seconds += seconds - candidate.guess.seconds;
    if (ending === "cut" || ending === "failed") {
      candidate.guess = { states, seconds: ending === "cut" ? 2 * Math.max(share, seconds) : Infinity };
      this.#obstacles.add(candidate);
      if (ending === "cut") this.#wait(candidate);
      else this.#offerNeighbours({ choice, guess: { states, seconds }, dullness: MAX_DULLNESS });
      return;
    }
    this.#obstacles.delete(candidate);
    const isNew = ending !== "refused" && this.#growth.measure(choice, states, ending === "vacuous");
    if (ending !== "refused") candidate.guess = { states, seconds };
    candidate.dullness = isNew && ending === "complete" ? 0 : Math.min(MAX_DULLNESS, candidate.dullness + 1);
    if (candidate.dullness === 0 && lane === this.#lanes[0]) this.#addBase(candidate);
    this.#offerNeighbours(candidate);
  }

  #addBase(base: Candidate): void {
    if (base.oddness > MAX_BASE_ODDNESS) return;
    const isNeedless = ({ choice }: Candidate): boolean =>
      base.guess.states <= TINY_STATES && covers(this.#axes, base.choice, choice);
    this.#bases = [...this.#bases.filter((other) => !isNeedless(other)), base];
  }

  #isCovered(choice: Choice): boolean {
    return this.#skipsCovered && this.#largest.some((other) => covers(this.#axes, other, choice));
  }

  /** A mix that turns out to be costly leaves its lane, so that the next one can be drawn. */
  #wait(candidate: Candidate): void {
    candidate.lane.waiting.delete(candidate);
    candidate.lane = this.#laneOf(candidate.choice);
    candidate.lane.waiting.add(candidate);
    this.#offerRestricted(candidate);
  }

  /** Switches on half of the features, as far as the cost allows. */
  #offerMix(): void {
    const most = Math.max(2 * CHEAP_SECONDS, MIX_PART * this.#mixes.seconds);
    const bases = this.#bases.filter(({ guess }) => guess.seconds <= most);
    if (bases.length === 0) return;
    // The smaller of two bases has room for more features.
    const [one, other] = [this.#random.pick(bases), this.#random.pick(bases)];
    let { choice, guess } = one.guess.states < other.guess.states ? one : other;
    const features = [...this.#axes.entries()].filter(([, axis]) => hasFeature(axis));
    for (const [i, { usual }] of this.#random.order(features).slice(0, Math.ceil(features.length / 2))) {
      const larger = choice.with(i, usual + 1);
      const cost = this.#growth.guess(larger, i, guess);
      if (cost.seconds <= most) [choice, guess] = [larger, cost];
    }
    if (!this.#known.has(choice.join())) this.#offer(choice, guess, 0, this.#mixes);
  }

  #offerNeighbours({ choice, guess, dullness }: Pick<Candidate, "choice" | "guess" | "dullness">): void {
    for (const [i, { kind, min, max }] of this.#axes.entries()) {
      const value = choice[i]!;
      if (kind === "variant" && value > min) this.#offer(choice.with(i, value - 1), guess, dullness);
      if (value === max || (kind === "restriction" && value === 0)) continue;
      const larger = choice.with(i, value + 1);
      this.#offer(larger, this.#growth.guess(larger, i, guess), dullness);
    }
  }

  #offerRestricted({ choice, guess, dullness }: Candidate): void {
    if (guess.seconds <= COSTLY_SECONDS) return;
    const less = { states: guess.states / RESTRICTION_SAVING, seconds: guess.seconds / RESTRICTION_SAVING };
    for (const [i, axis] of this.#axes.entries()) {
      if (!canRestrict(axis) || choice[i] !== 0) continue;
      const restricted = choice.with(i, 1);
      if (!this.#known.has(restricted.join())) this.#offer(restricted, less, dullness);
    }
  }

  #offer(choice: Choice, guess: Cost, dullness: number, lane = this.#laneOf(choice)): void {
    const known = this.#known.get(choice.join());
    if (known === undefined) {
      const candidate = { choice, guess, dullness, lane, oddness: oddnessOf(this.#axes, choice) };
      this.#known.set(choice.join(), candidate);
      lane.waiting.add(candidate);
      this.#offerRestricted(candidate);
    } else if (known.lane.waiting.has(known)) {
      known.dullness = Math.min(known.dullness, dullness);
      if (guess.seconds > known.guess.seconds) known.guess = guess;
    }
  }

  /** The first candidate of the lane that would then have had the least of its part. */
  #best(): Candidate | undefined {
    let [best, leastDue]: [Candidate | undefined, number] = [undefined, Infinity];
    for (const { waiting, seconds, weight } of [...this.#lanes, this.#mixes]) {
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
      if (
        guess.seconds > least &&
        (guess.seconds === Infinity ? covers : isAtLeast)(this.#axes, choice, smaller)
      )
        least = guess.seconds;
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

const featuresIn = (axes: readonly Axis[], choice: Choice): number =>
  axes.filter((axis, i) => isFeature(axis, choice[i]!)).length;

/** It doubles with each step beyond the usual value or a feature's first, and with each feature beyond the last lane. */
function oddnessOf(axes: readonly Axis[], choice: Choice): number {
  const steps = axes.map((axis, i) => stepsOf(axis, choice[i]!));
  const further = Math.max(0, featuresIn(axes, choice) - LANE_WEIGHTS.length + 1);
  // A system that is smaller than usual stays cheap for long, and would take all the time.
  const isSmall = axes.some(({ kind, usual }, i) => kind === "size" && choice[i]! < usual);
  return (isSmall ? 3 : 2) ** steps.reduce((sum, one) => sum + one, further);
}

function stepsOf({ kind, min, usual }: Axis, value: number): number {
  if (kind === "size") return 2 * Math.max(0, value - usual);
  if (kind === "restriction") return value - usual;
  return Math.max(0, value - Math.max(usual, min + 1));
}

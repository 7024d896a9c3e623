/**
 * *Probes* are searches at budgets or sizes above the usual ones, which need not end: a search by levels meets a violation long before it
 * has seen all states. Each probe gets a little time, and twice as much whenever its turn comes again.
 */

import { type Axis, type Choice, canRestrict, hasFeature, isInUse, isMildRestriction } from "./axes.ts";
import { MIN_SHARE_SECONDS, type Report, type Turn } from "./turn.ts";

interface Probe {
  readonly choice: Choice;
  /** It gets this many times less time than the likeliest probe. */
  oddness: number;
  seconds: number;
  /** The probe of the least rank goes first. Mostly that is its seconds times its oddness. */
  rank: number;
  /** Set once it has ended with symmetry. That may be false, so the probe goes on without it. */
  isPlain?: boolean;
}

/** How much odder a probe is than the one that it adds to, if that has ended and if it was cut. */
const [STEP_AFTER_END, STEP_AFTER_CUT] = [1.5, 3];

/** A probe that lowers other sizes gets further in its time. */
const LOWERED_ODDNESS = 0.5;

/** How far one bound is raised alone. Two more nodes make a larger quorum, with a larger minority. */
const LEAP = 2;

/**
 * A library's first input alone, mostly elections, gets one long turn without restrictions: a crash within a vote does harm only
 * several terms later. Its turn comes before the probes that were cut add features.
 */
const LONG = { seconds: 60, rank: 5 };

/** A probe that meets this many times the usual number of states in its first turn needs few real calls. Its second turn comes at once. */
const FAST = 4;

export class Probes {
  readonly #axes: readonly Axis[];
  readonly #known = new Map<string, Probe>();
  readonly #waiting = new Set<Probe>();
  /** The states of the first turns that were cut. */
  readonly #firstStates: number[] = [];

  /** @param usual the choice of a check with no bound given */
  constructor(axes: readonly Axis[], usual: Choice) {
    this.#axes = axes;
    this.#offerRestricted(this.#moreGenerous(usual));
    // In most models, sizes such as the number of ballots limit the runs.
    if (!axes.some(isInUse)) this.#offerLargerSizes(usual);
    const least = axes.map((axis, i) => (isInUse(axis) ? axis.min : usual[i]!));
    const larger = axes.map(({ kind, max }, i) =>
      kind === "size" ? Math.min(max, least[i]! + LEAP) : least[i]!,
    );
    const isLibrary = axes.some(({ isTotal }) => isTotal);
    // One budget alone leaves room for more of it, or for a larger system.
    for (const [i, axis] of axes.entries()) {
      if (!isInUse(axis)) continue;
      const alone = least.with(i, Math.min(axis.max, axis.usual + LEAP));
      if (isLibrary && axis === axes.find(isInUse)) this.#offer(alone, 1, LONG);
      this.#offerRestricted(alone);
      this.#offer(larger.with(i, axis.usual), 1);
    }
  }

  /** Goes on with another search that was cut. Its next turn follows the long probe. */
  adopt({ choice, seconds }: Turn): void {
    this.#offer(choice, STEP_AFTER_CUT, { seconds: 2 * seconds, rank: LONG.rank });
  }

  next(): Turn | undefined {
    let best: Probe | undefined;
    for (const probe of this.#waiting) if (!best || probe.rank < best.rank) best = probe;
    if (best === undefined) return undefined;
    this.#waiting.delete(best);
    const { choice, seconds, isPlain } = best;
    return { choice, seconds, isProbe: true, mayReduce: seconds > MIN_SHARE_SECONDS && !isPlain };
  }

  settle({ choice }: Turn, { ending, isReduced, states }: Omit<Report, "seconds">): void {
    if (ending !== "complete" && ending !== "cut" && !isReduced) return;
    const probe = this.#known.get(choice.join())!;
    const oddness = probe.oddness * (ending === "cut" ? STEP_AFTER_CUT : STEP_AFTER_END);
    for (const [i, axis] of this.#axes.entries())
      if (choice[i] === axis.usual && hasFeature(axis)) this.#offer(choice.with(i, axis.usual + 1), oddness);
    this.#offer(this.#moreGenerous(choice), oddness);
    const isFast = ending === "cut" && probe.seconds === MIN_SHARE_SECONDS && this.#noteFirstTurn(states);
    if (ending === "cut") probe.seconds *= 2;
    else if (isReduced) [probe.isPlain, probe.oddness] = [true, STEP_AFTER_CUT * probe.oddness];
    else return;
    probe.rank = isFast ? 0 : probe.seconds * probe.oddness;
    this.#waiting.add(probe);
  }

  /** @returns whether it was fast, compared with the median of the earlier ones */
  #noteFirstTurn(states: number): boolean {
    const median = this.#firstStates.toSorted((a, b) => a - b)[this.#firstStates.length >> 1] ?? Infinity;
    this.#firstStates.push(states);
    return states > FAST * median;
  }

  /**
   * Offers one more of each size, of each two, and of all: first with the other sizes at their least, then at their usual values.
   * Faults would multiply the states, so they come last.
   */
  #offerLargerSizes(usual: Choice): void {
    const sizes = this.#axes.filter(({ kind, usual, max }) => kind === "size" && usual < max);
    const pairs = sizes.flatMap((one, i) => sizes.slice(i + 1).map((other) => [one, other]));
    for (const raised of [...sizes.map((one) => [one]), ...pairs, sizes]) {
      const larger = this.#axes.map((axis, i) => usual[i]! + Number(raised.includes(axis)));
      const lowering = (lowered: readonly Axis[]): Choice =>
        this.#axes.map((axis, i) => (axis.isFault || lowered.includes(axis) ? axis.min : larger[i]!));
      this.#offer(lowering([]), 1);
      this.#offer(lowering(sizes.filter((size) => !raised.includes(size))), LOWERED_ODDNESS);
      this.#offer(larger, STEP_AFTER_CUT * Math.max(1, raised.length));
    }
  }

  /** With one more of each budget that is in use, usually and in this choice. */
  #moreGenerous(choice: Choice): Choice {
    return this.#axes.map((axis, i) =>
      isInUse(axis) && choice[i]! > axis.min ? Math.min(axis.max, choice[i]! + 1) : choice[i]!,
    );
  }

  /** Offers a choice with each set of restrictions, the empty one too. */
  #offerRestricted(choice: Choice, oddness = 1, from = 0): void {
    const i = this.#axes.findIndex((axis, j) => j >= from && canRestrict(axis) && choice[j] === 0);
    if (i < 0) this.#offer(choice, oddness);
    else {
      const [off, on] = isMildRestriction(this.#axes[i]!) ? [4, 1] : [1, 2];
      this.#offerRestricted(choice, off * oddness, i + 1);
      this.#offerRestricted(choice.with(i, 1), on * oddness, i + 1);
    }
  }

  #offer(
    choice: Choice,
    oddness: number,
    firstTurn = { seconds: MIN_SHARE_SECONDS, rank: MIN_SHARE_SECONDS * oddness },
  ): void {
    if (this.#known.has(choice.join())) return;
    const probe = { choice, oddness, ...firstTurn };
    this.#known.set(choice.join(), probe);
    this.#waiting.add(probe);
  }
}

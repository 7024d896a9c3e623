/**
 * The exhaustive searches of a sweep. They begin at small bounds and at the defaults, and each search makes candidates of the choices
 * one step larger. As in Levin's search, the candidate with the least cost for its priority goes first. A search that is cut comes again
 * with a longer slice.
 *
 * In a library, the choices that try each feature alone are *owed*. Larger clusters and more faults wait for them.
 */

import {
  axisHasSwarmFeature,
  clampToAxis,
  isOptionalRestrictionAxis,
  isSwarmFeatureValue,
  type SweepAxis,
  type SweepPoint,
  type SweepSpace,
  sweepPointSubsumes,
} from "./axes.ts";
import { FeatureCoverage, isOversizedChoice } from "./feature-coverage.ts";
import { isCompleteUnreducedSearch, type SweepSearchTask, type SweepTaskReport } from "./turn.ts";

interface Candidate {
  readonly choice: SweepPoint;
  readonly priority: number;
  readonly isOversized: boolean;
  /** A guess of its cost. */
  work: number;
  /** Symmetry makes a search far smaller. It is untested, so a search without it follows. */
  triesSymmetry: boolean;
}

/** Cheaper searches count as equally cheap, and go in the order in which they became candidates. */
const TINY_WORK = 0.05;
/** By how much the cost is taken to grow when a search is cut, and from a choice to its neighbours. */
const GROWTH = 4;
/** The priority falls by this factor with each step beyond a default. */
const STEP = 3;
const DEFAULTS_WORK = 0.5;
/** A choice is no longer owed once its cost for its priority is higher. Otherwise one costly feature would hold back all sizes for good. */
const MAX_OWED_RANK = 16;

interface Style {
  readonly minSlice: number;
  readonly defaultsPriority: number;
  /** For each first candidate besides the defaults, whether it has the least value on an axis. */
  readonly starts: readonly ((axis: SweepAxis) => boolean)[];
}

/**
 * A library remembers its calls, so little of a short turn is lost. Its tiny clusters come first in the swarm, so here its defaults do.
 * A tiny cluster can afford the default budgets, and the default size needs smaller ones to afford a feature.
 */
const OF_LIBRARY: Style = {
  minSlice: 0.1,
  defaultsPriority: 16,
  starts: [({ kind }) => kind === "size", ({ kind }) => kind !== "size" && kind !== "variant"],
};
/** A model's tiny searches come before its defaults, and give smaller counterexamples. */
const OF_MODEL: Style = { minSlice: 0.5, defaultsPriority: 9, starts: [({ kind }) => kind !== "variant"] };

export class SweepFrontier {
  readonly #space: SweepSpace;
  readonly #minSlice: number;
  readonly #defaults: Candidate;
  /** All choices that have been candidates. */
  readonly #known = new Map<string, Candidate>();
  readonly #waiting = new Set<Candidate>();
  /** The complete choices that no other covers. */
  #largest: SweepPoint[] = [];
  /** Larger budgets would fail too. */
  readonly #failed: SweepPoint[] = [];
  readonly #features: FeatureCoverage;

  constructor(space: SweepSpace) {
    const { axes } = space;
    const { minSlice, defaultsPriority: priority, starts } = space.isLibrary ? OF_LIBRARY : OF_MODEL;
    this.#space = space;
    this.#minSlice = minSlice;
    this.#features = new FeatureCoverage(space);
    this.#defaults = {
      choice: axes.map(({ usual }) => usual),
      work: DEFAULTS_WORK,
      priority,
      isOversized: false,
      triesSymmetry: false,
    };
    this.#add(this.#defaults);
    // With properties of progress, the default budgets of a tiny cluster say nothing of smaller ones.
    for (const isLeast of space.isMonotone ? starts : OF_MODEL.starts) {
      const choice = axes.map((axis) => (isLeast(axis) && axis.kind !== "cut-off" ? axis.min : axis.usual));
      this.#offer(choice, TINY_WORK);
    }
    for (const least of this.#features.leastChoices) this.#offer(least, TINY_WORK);
  }

  get hasCandidates(): boolean {
    return this.#waiting.size > 0;
  }

  get hasCompletedDefaults(): boolean {
    return this.#isCovered(this.#defaults.choice);
  }

  get uncoveredFeatures(): string[] | undefined {
    return this.#features.uncovered;
  }

  /** `undefined` if no candidate waits. A search that is under way may still bring some. */
  next(): SweepSearchTask | undefined {
    return this.#take(() => this.#best());
  }

  /** The next search of a feature alone; `undefined` if none is owed. */
  nextOwed(): SweepSearchTask | undefined {
    return this.#take(() => this.#bestOwed());
  }

  #take(pick: () => Candidate | undefined): SweepSearchTask | undefined {
    for (let best = pick(); best !== undefined; best = pick()) {
      const { choice, work, triesSymmetry } = best;
      this.#waiting.delete(best);
      if (this.#failed.some((smaller) => sweepPointSubsumes(this.#space.axes, choice, smaller))) continue;
      if (!this.#isCovered(choice))
        return {
          choice,
          work: Math.max(work, this.#minSlice),
          method: triesSymmetry ? "symmetric" : "exhaustive",
        };
      this.#offerNeighbours(choice, work);
    }
    return undefined;
  }

  settle(turn: SweepSearchTask, report: SweepTaskReport): void {
    const { choice, work: slice } = turn;
    const { axes } = this.#space;
    const isCut = report.ending === "cut";
    const work = Math.max(TINY_WORK, GROWTH * (isCut ? slice : report.work));
    if (report.ending === "failed") this.#failed.push(choice);
    if (isCompleteUnreducedSearch(report))
      this.#largest = [...this.#largest.filter((other) => !this.#covers(choice, other)), choice];
    for (const smaller of this.#features.settle(turn, report)) this.#offer(smaller, TINY_WORK);
    if (isCut || (report.isReduced && report.ending !== "failed")) {
      const candidate = this.#known.get(choice.join())!;
      candidate.work = work;
      candidate.triesSymmetry &&= isCut;
      this.#waiting.add(candidate);
    }
    this.#offerNeighbours(choice, work);
    for (const [i, axis] of axes.entries()) {
      if (isCut && isOptionalRestrictionAxis(axis) && choice[i] === 0)
        this.#offer(choice.with(i, 1), this.#minSlice);
      if (axis.kind === "cut-off" && report.usedUp?.includes(axis.name))
        this.#offer(choice.with(i, clampToAxis(axis, 2 * choice[i]!)), work);
    }
  }

  /** Whether a search of one choice would meet the violations of the other. */
  #covers(one: SweepPoint, other: SweepPoint): boolean {
    const { axes, isMonotone } = this.#space;
    return isMonotone ? sweepPointSubsumes(axes, one, other) : one.join() === other.join();
  }

  #isCovered(choice: SweepPoint): boolean {
    return this.#largest.some((other) => this.#covers(other, choice));
  }

  #best(): Candidate | undefined {
    const owesFeature = this.#bestOwed() !== undefined;
    let best: Candidate | undefined;
    for (const one of this.#waiting) {
      if (owesFeature && one.isOversized) continue;
      if (!best || one.work / one.priority < best.work / best.priority) best = one;
    }
    return best;
  }

  #bestOwed(): Candidate | undefined {
    let best: Candidate | undefined;
    let leastRank = MAX_OWED_RANK;
    for (const { key, priority } of this.#features.owed) {
      const one = this.#known.get(key);
      if (one === undefined || !this.#waiting.has(one) || one.work / priority >= leastRank) continue;
      best = one;
      leastRank = one.work / priority;
    }
    return best;
  }

  #offerNeighbours(choice: SweepPoint, work: number): void {
    for (const [i, { kind, min, max }] of this.#space.axes.entries()) {
      const value = choice[i]!;
      if (kind === "cut-off") continue;
      if (kind === "variant" && value > min) this.#offer(choice.with(i, value - 1), work);
      if (value < max && (kind !== "restriction" || value > 0)) this.#offer(choice.with(i, value + 1), work);
    }
  }

  #offer(choice: SweepPoint, work: number): void {
    const known = this.#known.get(choice.join());
    const triesSymmetry = this.#space.mayBeSymmetric && work > TINY_WORK;
    if (known === undefined) {
      const isOversized = isOversizedChoice(this.#space.axes, choice);
      this.#add({ choice, work, priority: this.#priorityOf(choice), isOversized, triesSymmetry });
    } else if (known !== this.#defaults) known.work = Math.max(known.work, work);
  }

  #add(candidate: Candidate): void {
    this.#known.set(candidate.choice.join(), candidate);
    this.#waiting.add(candidate);
  }

  /** All features together get no more than one step on another axis does. */
  #priorityOf(choice: SweepPoint): number {
    const { axes } = this.#space;
    const ofFeature = Math.max(1, axes.filter(axisHasSwarmFeature).length / STEP);
    return axes.reduce((priority, axis, i) => {
      // Each step of a cut-off doubles it.
      const beyond = axis.kind === "cut-off" ? Math.log2(choice[i]! / axis.usual) : choice[i]! - axis.usual;
      const steps = axis.kind === "variant" ? Math.abs(beyond) : Math.max(0, beyond);
      return priority / STEP ** steps / (isSwarmFeatureValue(axis, choice[i]!) ? ofFeature : 1);
    }, 1);
  }
}

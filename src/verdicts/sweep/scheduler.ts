/**
 * Decides what a sweep does next. Exhaustive searches, novelty searches and random runs each have a share of the work, and the one that is
 * furthest behind its share gets the next turn. The first come from `frontier.ts`, and the others from `swarm.ts`. A library's features have
 * a further share, until each has been searched alone. No verdict depends on this folder: a bad guess only costs time.
 */

import { Random } from "../../base/random.ts";
import type { SweepSpace } from "./axes.ts";
import { SweepFrontier } from "./frontier.ts";
import { SwarmScheduler } from "./swarm.ts";
import type { ActionsNeededByViolation, SweepSearchTask, SweepTaskReport } from "./turn.ts";

const SOURCES = ["frontier", "novelty", "random", "features"] as const;
type Source = (typeof SOURCES)[number];

/** Only a library has novelty searches, and features that are owed a search. */
const LIBRARY_SHARES = { frontier: 0.2, novelty: 0.6, random: 0.2, features: 0.5 };
const MODEL_SHARES = { frontier: 0.75, novelty: 0, random: 0.25, features: 0 };
/** What a turn costs besides its search: the model is built and compiled for its bounds. */
const TURN_WORK = 0.03;
/**
 * Each source counts as having had this much at the start, so those with small shares begin later. The features leave the first 20 units
 * of work to the others, which find most defects by then.
 */
const START_WORK = { frontier: 0.3, novelty: 0.3, random: 0.3, features: 10 };

export class SweepScheduler {
  readonly #sources: {
    readonly frontier: SweepFrontier;
    readonly novelty: SwarmScheduler;
    readonly random: SwarmScheduler;
  };
  readonly #shares: { readonly [source in Source]: number };
  /** A turn that is under way counts with its whole slice. */
  readonly #spent = { frontier: 0, novelty: 0, random: 0, features: 0 };
  readonly #sourceOf = new WeakMap<SweepSearchTask, Source>();

  constructor(space: SweepSpace, seed: number) {
    this.#sources = {
      frontier: new SweepFrontier(space),
      novelty: new SwarmScheduler(space, "novelty", new Random(seed)),
      random: new SwarmScheduler(space, "random", new Random(seed)),
    };
    this.#shares = space.isLibrary ? LIBRARY_SHARES : MODEL_SHARES;
  }

  /** The work of all turns so far. */
  get spent(): number {
    return SOURCES.reduce((sum, source) => sum + this.#spent[source], 0);
  }

  get hasCompletedDefaults(): boolean {
    return this.#sources.frontier.hasCompletedDefaults;
  }

  get uncoveredFeatures(): string[] | undefined {
    return this.#sources.frontier.uncoveredFeatures;
  }

  /**
   * @param known the costly violations that the sweep goes past
   * @returns `undefined` if no choice is left. A turn that is under way may still bring some.
   */
  next(known: readonly ActionsNeededByViolation[] = []): SweepSearchTask | undefined {
    if (!this.#sources.frontier.hasCandidates) return undefined;
    const dueAt = (source: Source): number =>
      (START_WORK[source] + this.#spent[source]) / this.#shares[source];
    const [first, second] = SOURCES.toSorted((one, other) => dueAt(one) - dueAt(other));
    return this.#turnOf(first!, known) ?? (first === "features" ? this.#turnOf(second!, known) : undefined);
  }

  #turnOf(source: Source, known: readonly ActionsNeededByViolation[]): SweepSearchTask | undefined {
    const turn =
      source === "features" ? this.#sources.frontier.nextOwed() : this.#sources[source].next(known);
    if (turn === undefined) return undefined;
    this.#spent[source] += TURN_WORK + turn.work;
    this.#sourceOf.set(turn, source);
    return turn;
  }

  /** Learns how a turn has ended.  @param isRecalled whether the report is that of an earlier sweep, and has cost nothing */
  settle(turn: SweepSearchTask, report: SweepTaskReport, isRecalled = false): void {
    const source = this.#sourceOf.get(turn)!;
    this.#spent[source] += (isRecalled ? 0 : report.work) - turn.work;
    this.#sources[source === "features" ? "frontier" : source].settle(turn, report);
  }
}

/**
 * Decides what a sweep does next. Exhaustive searches, novelty searches and random runs each have a share of the work, and the one that is
 * furthest behind its share gets the next turn. The first come from `frontier.ts`, and the others from `swarm.ts`. No verdict depends on this
 * folder: a bad guess only costs time.
 */

import { Random } from "../../base/random.ts";
import type { SweepSpace } from "./axes.ts";
import { SweepFrontier } from "./frontier.ts";
import { SwarmScheduler } from "./swarm.ts";
import type { ActionsNeededByViolation, SweepSearchTask, SweepTaskReport } from "./turn.ts";

const SOURCES = ["frontier", "novelty", "random"] as const;
type Source = (typeof SOURCES)[number];

/** Only a library has novelty searches. */
const LIBRARY_SHARES = { frontier: 0.2, novelty: 0.6, random: 0.2 };
const MODEL_SHARES = { frontier: 0.75, novelty: 0, random: 0.25 };
/** What a turn costs besides its search: the model is built and compiled for its bounds. */
const TURN_WORK = 0.03;
/** Each source counts as having had this much at the start, so those with small shares begin later. */
const START_WORK = 0.3;

const sourceOf = ({ method }: SweepSearchTask): Source =>
  method === "novelty" || method === "random" ? method : "frontier";

export class SweepScheduler {
  readonly #sources: {
    readonly frontier: SweepFrontier;
    readonly novelty: SwarmScheduler;
    readonly random: SwarmScheduler;
  };
  readonly #shares: { readonly [source in Source]: number };
  /** A turn that is under way counts with its whole slice. */
  readonly #spent = { frontier: 0, novelty: 0, random: 0 };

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

  /**
   * @param known the costly violations that the sweep goes past
   * @returns `undefined` if no choice is left. A turn that is under way may still bring some.
   */
  next(known: readonly ActionsNeededByViolation[] = []): SweepSearchTask | undefined {
    if (!this.#sources.frontier.hasCandidates) return undefined;
    const dueAt = (source: Source): number => (START_WORK + this.#spent[source]) / this.#shares[source];
    const source = SOURCES.reduce((one, other) => (dueAt(other) < dueAt(one) ? other : one));
    const turn = this.#sources[source].next(known);
    if (turn !== undefined) this.#spent[source] += TURN_WORK + turn.work;
    return turn;
  }

  /** Learns how a turn has ended.  @param isRecalled whether the report is that of an earlier sweep, and has cost nothing */
  settle(turn: SweepSearchTask, report: SweepTaskReport, isRecalled = false): void {
    const source = sourceOf(turn);
    this.#spent[source] += (isRecalled ? 0 : report.work) - turn.work;
    this.#sources[source].settle(turn, report);
  }
}

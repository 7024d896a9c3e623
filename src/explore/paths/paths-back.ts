/** From states that were found back to first ones, level by level, for all that are asked for together. */

import { compareStates, type Instance } from "../../model/instance.ts";
import { Matcher } from "../kernel/matcher.ts";
import { BLOCK, type Memory } from "../kernel/memory.ts";
import { readState } from "../kernel/read-state.ts";
import type { IdGroup } from "../reduce/symmetry.ts";
import type { Breakable } from "./breakable.ts";

/** A state that was found, at its depth, with the one that it is come to from; ways to several states share what they can. */
export interface Place {
  readonly state: Int32Array;
  readonly depth: number;
  /** Missing in first states, and where nothing leads here. */
  before: Place | undefined;
}

interface Stored {
  readonly index: number;
  readonly state: Int32Array;
}

/** Places that are walked back together with one that is asked for may cost as many times as much. */
const AS_WELL = 2;

/**
 * The ways to a number of places. The same for any number of workers: of the states that lead on, the least is taken. All ways
 * together cost about as much as two more passes over the levels before them, and cheap ones do not wait for the others.
 */
export class PathsBack {
  readonly #instance: Instance;
  readonly #memory: Memory;
  readonly #groups: readonly IdGroup[];
  /** Places whose ways are not known yet. */
  readonly #open: Set<Place>;
  #matcher: Matcher | undefined;

  constructor(
    instance: Instance,
    { memory, groups }: { readonly memory: Memory; readonly groups: readonly IdGroup[] },
    places: readonly Place[],
  ) {
    this.#instance = instance;
    this.#memory = memory;
    this.#groups = groups;
    this.#open = new Set(places);
  }

  /** Finds all that comes before a place. */
  *find(place: Place): Breakable<void> {
    if (!this.#open.has(place)) return;
    const costOf = ({ depth }: Place): number => this.#memory.levels[depth]!;
    const together = [...this.#open].filter((other) => costOf(other) <= AS_WELL * costOf(place));
    yield* this.#walk(together);
    for (const found of together) this.#open.delete(found);
  }

  *#walk(places: readonly Place[]): Breakable<void> {
    const deepest = places.reduce((most, { depth }) => Math.max(most, depth), 0);
    let ahead: readonly Place[] = [];
    for (let depth = deepest; depth > 0; depth--) {
      const starting = places.filter((place) => place.depth === depth);
      ahead = yield* this.#level(depth - 1, [...ahead, ...starting]);
    }
  }

  /** Gives places at the depth after `level` those that they are come to from.  @returns these */
  *#level(level: number, places: readonly Place[]): Breakable<readonly Place[]> {
    const least = yield* this.predecessors(
      level,
      places.map(({ state }) => state),
    );
    const found = new Map<number, Place>();
    for (const [i, { index, state }] of least) {
      const before = found.get(index) ?? { state, depth: level, before: undefined };
      found.set(index, before);
      places[i]!.before = before;
    }
    return [...found.values()];
  }

  /** The least state of a level that leads to each of some targets, by the target's position. */
  *predecessors(level: number, targets: readonly Int32Array[]): Breakable<ReadonlyMap<number, Stored>> {
    // The level is empty if time was up before it was fetched from other machines.
    yield;
    const { fill, levels } = this.#memory;
    this.#matcher ??= new Matcher(this.#instance, this.#memory, this.#groups);
    this.#matcher.aim(targets);
    const least = new Map<number, Stored>();
    for (let block = levels[level]!; block < levels[level + 1]!; block++) {
      yield;
      for (let index = block * BLOCK, end = index + fill[block]!; index < end; index++) {
        const ahead = this.#matcher.from(index);
        if (ahead.length === 0) continue;
        const state = readState(this.#memory, index);
        for (const i of ahead) {
          const known = least.get(i);
          if (known === undefined || compareStates(this.#instance, state, known.state) < 0)
            least.set(i, { index, state });
        }
      }
    }
    return least;
  }
}

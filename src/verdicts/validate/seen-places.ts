/** The visited set of the search for a run. Each entry is a cut of the log and a state. */

import { hashText } from "../../base/hash-text.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import { type SharedListStorage, sharedListBacking } from "../../modelling/schema/plain/shared-list.ts";

/** A state, and a cut: how many events of each node were explained to reach it. */
export interface StateAtLogCut {
  readonly cut: readonly number[];
  readonly state: object;
}

export class VisitedLogCuts {
  readonly #places = new Map<number, StateAtLogCut[]>();
  /** Cached hashes of the parts of states, since states share most of their parts. */
  readonly #hashes = new WeakMap<object, number>();
  /** Cached hashes of each prefix of a trunk. */
  readonly #trunks = new WeakMap<SharedListStorage, number[]>();
  size = 0;

  /** Adds a place, and returns whether it is new. */
  add(place: StateAtLogCut): boolean {
    const hash = place.cut.reduce(mix, this.#hash(place.state));
    const others = this.#places.get(hash);
    if (
      others?.some(({ cut, state }) => hasSameJsonText(cut, place.cut) && hasSameJsonText(state, place.state))
    )
      return false;
    if (others === undefined) this.#places.set(hash, [place]);
    else others.push(place);
    this.size++;
    return true;
  }

  #hash(value: unknown): number {
    if (typeof value === "number") return value | 0;
    if (typeof value === "string") return hashText(value);
    if (typeof value !== "object" || value === null) return value ? 7 : 3;
    const known = this.#hashes.get(value);
    if (known !== undefined) return known;
    const part = Array.isArray(value) ? sharedListBacking(value) : undefined;
    if (part !== undefined) return this.#hashOfPart(part.trunk, part.length);
    let hash = EMPTY;
    for (const part of Array.isArray(value) ? value : Object.values(value))
      hash = mix(hash, this.#hash(part));
    this.#hashes.set(value, hash);
    return hash;
  }

  /** The hash of a shared list. It equals that of an ordinary array with the same items. */
  #hashOfPart(trunk: SharedListStorage, length: number): number {
    const hashes = this.#trunks.get(trunk) ?? [EMPTY];
    this.#trunks.set(trunk, hashes);
    while (hashes.length <= length) hashes.push(mix(hashes.at(-1)!, this.#hash(trunk.at(hashes.length - 1))));
    return hashes[length]!;
  }
}

/** The hash of an empty list. */
const EMPTY = 17;

function mix(hash: number, part: number): number {
  const mixed = Math.imul(hash ^ part, 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}

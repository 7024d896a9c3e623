/**
 * The queue and the visited table of the search for distinct violations. A *visit* is a state with the run that has led to it. Two
 * defects may lead to one state, so a state is visited again by a run that does without some action of each earlier run.
 */

import { entry } from "../base/entry.ts";
import { Interner } from "../explore/steps/interner.ts";
import { growWords } from "../explore/steps/words.ts";
import type { Trail } from "./trail.ts";

/** The words of a visit before those of its state. `EARLIER` is the previous visit of the same state, or −1. */
const [PARENT, ACTION, ACTIONS, EARLIER, STATE] = [0, 1, 2, 3, 4];
/** Stands in the place of a run's actions once it has violated a property. Any other run to the state makes that visit needless. */
const BEHIND = -1;
/** Trails are kept for the names of their steps, but only this many, since they are on the heap. */
const MAX_TRAILS = 100_000;

export class Visits {
  size = 0;
  readonly #width: number;
  readonly #keyOf: (state: Int32Array) => Int32Array;
  readonly #states: Interner;
  #words: Int32Array = new Int32Array(1024);
  /** For each state, its latest visit. */
  #latest: Int32Array = new Int32Array(64);
  /** The sets of actions, as bits, their numbers, and for each set the numbers of those with one more action. */
  readonly #sets: bigint[] = [0n];
  readonly #numbers = new Map([[0n, 0]]);
  readonly #larger: number[][] = [];
  readonly #trails = new Map<number, Trail>();

  /** @param keyOf gives the same words for states that a reduction merges */
  constructor(words: number, keyOf: (state: Int32Array) => Int32Array) {
    this.#width = STATE + words;
    this.#keyOf = keyOf;
    this.#states = new Interner(words);
  }

  get states(): number {
    return this.#states.size;
  }

  get bytes(): number {
    return this.#states.bytes + this.#words.byteLength + this.#latest.byteLength;
  }

  /** Whether the run of a visit has violated a property. */
  isBehind(visit: number): boolean {
    return this.#words[visit * this.#width + ACTIONS] === BEHIND;
  }

  stateOf(visit: number): Int32Array {
    return this.#words.slice(visit * this.#width + STATE, (visit + 1) * this.#width);
  }

  trailTo(visit: number): Trail {
    if (this.#trails.size > MAX_TRAILS) this.#trails.clear();
    const missing: number[] = [];
    let at = visit;
    for (; at >= 0 && !this.#trails.has(at); at = this.#words[at * this.#width + PARENT]!) missing.push(at);
    let trail = this.#trails.get(at);
    for (const one of missing.reverse()) {
      trail = { state: this.stateOf(one), before: trail, action: this.#words[one * this.#width + ACTION]! };
      this.#trails.set(one, trail);
    }
    return trail!;
  }

  /** Adds the visit after a step, unless an earlier one makes it needless.  @param parent −1 for a first state */
  add(parent: number, { state, action }: Trail, isBehind: boolean): void {
    const width = this.#width;
    const actions = isBehind ? BEHIND : this.#actionsAfter(parent, action);
    const count = this.#states.size;
    const id = this.#states.intern(this.#keyOf(state));
    const latest = id === count ? -1 : this.#latest[id]!;
    for (let at = latest; at >= 0; at = this.#words[at * width + EARLIER]!)
      if (this.#isWithin(this.#words[at * width + ACTIONS]!, actions)) return;
    while ((this.size + 1) * width > this.#words.length) this.#words = growWords(this.#words);
    if (id === this.#latest.length) this.#latest = growWords(this.#latest);
    this.#words.set([parent, action, actions, latest], this.size * width);
    this.#words.set(state, this.size * width + STATE);
    this.#latest[id] = this.size++;
  }

  #actionsAfter(parent: number, action: number): number {
    if (parent < 0) return 0;
    const before = this.#words[parent * this.#width + ACTIONS]!;
    this.#larger[before] ??= [];
    const larger = this.#larger[before];
    if (larger[action] === undefined) {
      const set = this.#sets[before]! | (1n << BigInt(action));
      larger[action] = entry(this.#numbers, set, () => this.#sets.push(set) - 1);
    }
    return larger[action];
  }

  #isWithin(some: number, all: number): boolean {
    if (some === all || all === BEHIND) return true;
    return some !== BEHIND && (this.#sets[some]! & ~this.#sets[all]!) === 0n;
  }
}

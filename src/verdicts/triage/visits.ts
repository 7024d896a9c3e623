/**
 * The queue and the visited table of the search for distinct violations. A *visit* is a state with the run that has led to it. Two
 * defects may lead to one state, so a state is visited again by a run that does without some *mark* of each earlier run. The marks of
 * a step are its action and, in a program, its procedure, its method and its late request.
 */

import { getOrCreate } from "../../base/get-or-create.ts";
import { WordArrayInterner } from "../../search/explore/steps/interner.ts";
import { growWords } from "../../search/explore/steps/words.ts";
import type { Trail } from "./trail.ts";

/** The words of a visit before those of its state. `EARLIER` is the previous visit of the same state, or −1. */
const PARENT = 0;
const KIND = 1;
const MARKS = 2;
const EARLIER = 3;
const STATE = 4;
/** Stands in the place of a run's marks once it has violated a property. Any other run to the state makes that visit needless. */
const BEHIND = -1;
/** Trails are kept for the names of their steps, but only this many, since they are on the heap. */
const MAX_TRAILS = 100_000;

/** What a visit keeps of its last step. */
interface StepKind {
  readonly step: Pick<Trail, "action" | "role">;
  /** As bits. */
  readonly marks: bigint;
}

export class ViolationSearchQueue {
  size = 0;
  readonly #width: number;
  readonly #keyOf: (state: Int32Array) => Int32Array;
  readonly #states: WordArrayInterner;
  #words: Int32Array = new Int32Array(1024);
  /** For each state, its latest visit. */
  #latest: Int32Array = new Int32Array(64);
  /** The kinds of steps, their numbers by role or else by action, and the bit of each mark. */
  readonly #kinds: StepKind[] = [];
  readonly #kindNumbers = new Map<object | number, number>();
  readonly #bits = new Map<string, bigint>();
  /** The sets of marks, as bits, their numbers, and for each set the numbers of those after a step of each kind. */
  readonly #sets: bigint[] = [0n];
  readonly #numbers = new Map([[0n, 0]]);
  readonly #larger: number[][] = [];
  readonly #trails = new Map<number, Trail>();

  /** @param keyOf gives the same words for states that a reduction merges */
  constructor(words: number, keyOf: (state: Int32Array) => Int32Array) {
    this.#width = STATE + words;
    this.#keyOf = keyOf;
    this.#states = new WordArrayInterner(words);
  }

  get states(): number {
    return this.#states.size;
  }

  get bytes(): number {
    return this.#states.bytes + this.#words.byteLength + this.#latest.byteLength;
  }

  /** Whether the run of a visit has violated a property. */
  isBehind(visit: number): boolean {
    return this.#words[visit * this.#width + MARKS] === BEHIND;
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
      const { step } = this.#kinds[this.#words[one * this.#width + KIND]!]!;
      trail = { state: this.stateOf(one), before: trail, ...step };
      this.#trails.set(one, trail);
    }
    return trail!;
  }

  /** Adds the visit after a step, unless an earlier one makes it needless.  @param parent −1 for a first state */
  add(parent: number, step: Trail, isBehind: boolean): void {
    const { state } = step;
    const width = this.#width;
    const kind = this.#kindOf(step);
    const marks = isBehind ? BEHIND : this.#marksAfter(parent, kind);
    const count = this.#states.size;
    const id = this.#states.intern(this.#keyOf(state));
    const latest = id === count ? -1 : this.#latest[id]!;
    for (let at = latest; at >= 0; at = this.#words[at * width + EARLIER]!)
      if (this.#isWithin(this.#words[at * width + MARKS]!, marks)) return;
    while ((this.size + 1) * width > this.#words.length) this.#words = growWords(this.#words);
    if (id === this.#latest.length) this.#latest = growWords(this.#latest);
    this.#words.set([parent, kind, marks, latest], this.size * width);
    this.#words.set(state, this.size * width + STATE);
    this.#latest[id] = this.size++;
  }

  #kindOf({ action, role }: Trail): number {
    return getOrCreate(this.#kindNumbers, role ?? action, () => {
      const { procedure, method, late } = role ?? {};
      const names = [
        `action ${action}`,
        procedure && `procedure ${procedure}`,
        method && `method ${method}`,
        late && `late ${late}`,
      ];
      let marks = 0n;
      for (const name of names)
        if (name) marks |= getOrCreate(this.#bits, name, () => 1n << BigInt(this.#bits.size));
      return this.#kinds.push({ step: { action, ...(role && { role }) }, marks }) - 1;
    });
  }

  #marksAfter(parent: number, kind: number): number {
    if (parent < 0) return 0;
    const before = this.#words[parent * this.#width + MARKS]!;
    this.#larger[before] ??= [];
    const larger = this.#larger[before];
    if (larger[kind] === undefined) {
      const set = this.#sets[before]! | this.#kinds[kind]!.marks;
      larger[kind] = getOrCreate(this.#numbers, set, () => this.#sets.push(set) - 1);
    }
    return larger[kind];
  }

  #isWithin(some: number, all: number): boolean {
    if (some === all || all === BEHIND) return true;
    return some !== BEHIND && (this.#sets[some]! & ~this.#sets[all]!) === 0n;
  }
}

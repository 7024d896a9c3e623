/**
 * Memoizes the results of properties by the bits that they read.
 *
 * A deterministic property reads some bits of a state, and its result can depend on nothing else. The mask is the union
 * of all bits read so far, so each cached result was computed from bits within it. A state that agrees with an earlier
 * one under the mask therefore has the same result. When a property reads a bit outside the mask, the mask grows and
 * the cache is cleared. That is rare, and never wrong.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { Breach, UNSOUND_CACHING_MESSAGE } from "../../../modelling/model/audit/breach.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { WordArrayInterner } from "./interner.ts";
import { makeKeyTable } from "./key-table.ts";
import { type PackedStateView, packedStateViewsOf } from "./packed-view.ts";

const KEPT = `a property looked at other parts of the state when it was asked again: ${UNSOUND_CACHING_MESSAGE}`;

/** The first calls of a property are repeated, and then one call in so many. */
const FIRST_ASKED_TWICE = 256;
const ASKED_TWICE_IN = 1024;

/**
 * Detects properties that cache their own results. A pure function reads the same bits when it is called again on the
 * same state. A caching one reads only its cache key the second time, and its results are wrong if they depend on more
 * than that key.
 */
class RepeatCheck {
  #asked = 0;

  /** Whether to repeat this call. A call that read new bits is always repeated. */
  isDue(isNew: boolean): boolean {
    const asked = this.#asked++;
    return isNew || asked < FIRST_ASKED_TWICE || asked % ASKED_TWICE_IN === 0;
  }

  /** Calls `ask` again, and compares the bits in `touched` with those of the first call.  @throws Breach */
  ask(ask: () => unknown, ...touched: readonly Int32Array[]): void {
    const before = touched.map((mask) => mask.slice());
    for (const mask of touched) mask.fill(0);
    ask();
    if (touched.some((mask, i) => mask.some((bits, at) => bits !== before[i]![at]))) throw new Breach(KEPT);
  }
}

/** The memory limit for the keys of one memo. */
export const MAX_MEMO_KEY_BYTES = 2 ** 26;

/** Memoizes a function of a state. */
export class MemoizedStateFunction<R> {
  readonly #view: PackedStateView;
  readonly #ask: (draft: unknown, words: Int32Array) => R;
  readonly #mask: Int32Array;
  /** The indices of the words in which the mask has bits. The others need not be compared. */
  #places: readonly number[] = [];
  /** By the masked words of a state, the index of its answer. */
  #table = makeKeyTable(0);
  readonly #key: Int32Array;
  readonly #allRead: readonly Int32Array[];
  readonly #maxBytes: number;
  readonly #repeatCheck = new RepeatCheck();
  /** The distinct answers. Most functions have few, which then stay in the processor's cache. */
  #answers: R[] = [];
  readonly #answerIndices = new Map<R, number>();

  /**
   * @param ask the function; it gets a draft of the state, and its words.
   * @param allRead masks to which the bits that `ask` reads are added.
   * @param maxBytes the memory limit for keys; at the limit, the cache is cleared.
   */
  constructor(
    instance: Instance,
    ask: (draft: unknown, words: Int32Array) => R,
    allRead: readonly Int32Array[] = [],
    maxBytes: number = MAX_MEMO_KEY_BYTES,
  ) {
    this.#view = packedStateViewsOf(instance).one;
    this.#ask = ask;
    this.#key = new Int32Array(instance.words);
    this.#mask = new Int32Array(instance.words);
    this.#allRead = allRead;
    this.#maxBytes = maxBytes;
  }

  answer(state: Int32Array): R {
    this.#fillKey(state);
    const index = this.#table.get(this.#key);
    return index < 0 ? this.#answerAnew(state) : this.#answers[index]!;
  }

  #fillKey(state: Int32Array): void {
    const places = this.#places;
    for (let i = 0; i < places.length; i++) this.#key[i] = state[places[i]!]! & this.#mask[places[i]!]!;
  }

  #answerAnew(state: Int32Array): R {
    if (this.#table.bytes > this.#maxBytes) this.forget();
    this.#view.show(state);
    const answer = this.#askShown();
    const grew = growMask(this.#mask, this.#view.touched);
    if (this.#repeatCheck.isDue(grew)) this.#repeatCheck.ask(() => this.#askShown(), this.#view.touched);
    if (grew) {
      for (const mask of this.#allRead) growMask(mask, this.#mask);
      this.#places = placesOf(this.#mask);
      this.forget();
      this.#fillKey(state);
    }
    const index = getOrCreate(this.#answerIndices, answer, () => this.#answers.push(answer) - 1);
    this.#table.add(this.#key, index);
    return answer;
  }

  #askShown(): R {
    const answer = this.#ask(this.#view.draft, this.#view.words);
    this.#view.close();
    return answer;
  }

  /** Clears the cached results, but keeps the mask. */
  forget(): void {
    this.#table = makeKeyTable(this.#places.length);
    this.#answers = [];
    this.#answerIndices.clear();
  }
}

type AskPair<R> = (before: unknown, after: unknown, beforeWords: Int32Array, afterWords: Int32Array) => R;

/** Memoizes a function of two states. */
export class MemoizedStatePairFunction<R> {
  readonly #before: PackedStateView;
  readonly #after: PackedStateView;
  readonly #ask: AskPair<R>;
  readonly #maxBytes: number;
  /** The indices of the words in which the mask has bits, over both states. */
  #places: readonly number[] = [];
  #pairs = new WordArrayInterner(0);
  readonly #key: Int32Array;
  readonly #mask: Int32Array;
  readonly #repeatCheck = new RepeatCheck();
  #answers: R[] = [];

  constructor(instance: Instance, ask: AskPair<R>, maxBytes: number = MAX_MEMO_KEY_BYTES) {
    this.#before = packedStateViewsOf(instance).one;
    this.#after = packedStateViewsOf(instance).other;
    this.#ask = ask;
    this.#maxBytes = maxBytes;
    this.#key = new Int32Array(2 * instance.words);
    this.#mask = new Int32Array(2 * instance.words);
  }

  answer(before: Int32Array, after: Int32Array): R {
    const words = before.length;
    for (;;) {
      const places = this.#places;
      for (let i = 0; i < places.length; i++) {
        const at = places[i]!;
        this.#key[i] = (at < words ? before[at]! : after[at - words]!) & this.#mask[at]!;
      }
      const known = this.#pairs.size;
      const id = this.#pairs.intern(this.#key);
      if (id < known) return this.#answers[id]!;
      if (this.#pairs.bytes > this.#maxBytes && known > 0) {
        this.forget();
        continue;
      }
      this.#before.show(before);
      this.#after.show(after);
      const answer = this.#askShown();
      this.#answers[id] = answer;
      const grewBefore = growMask(this.#mask.subarray(0, words), this.#before.touched);
      const grewAfter = growMask(this.#mask.subarray(words), this.#after.touched);
      const grew = grewBefore || grewAfter;
      if (this.#repeatCheck.isDue(grew)) this.#askAgain();
      if (!grew) return answer;
      this.#places = placesOf(this.#mask);
      this.forget();
    }
  }

  #askShown(): R {
    const [before, after] = [this.#before, this.#after];
    const answer = this.#ask(before.draft, after.draft, before.words, after.words);
    before.close();
    after.close();
    return answer;
  }

  #askAgain(): void {
    this.#repeatCheck.ask(() => this.#askShown(), this.#before.touched, this.#after.touched);
  }

  /** Clears the cached results, but keeps the mask. */
  forget(): void {
    this.#pairs = new WordArrayInterner(this.#places.length);
    this.#answers = [];
  }
}

function placesOf(mask: Int32Array): number[] {
  return [...mask.keys()].filter((i) => mask[i] !== 0);
}

function growMask(mask: Int32Array, touched: Int32Array): boolean {
  let grew = false;
  for (let i = 0; i < mask.length; i++) {
    grew ||= (touched[i]! & ~mask[i]!) !== 0;
    mask[i]! |= touched[i]!;
  }
  return grew;
}

/**
 * Answers about states, kept by the bits the answer depends on.
 *
 * A deterministic question reads some bits of a state, and its answer can depend on nothing else. The mask is the union
 * of all bits read so far; each kept answer was computed by reading only bits within it. So a state that agrees with an
 * earlier one under the mask has the same answer. When a question reads a bit outside the mask, the mask grows and the
 * answers are forgotten: seldom, and never wrong.
 */

import { Breach, KEEPS_ANSWERS } from "../../model/audit/breach.ts";
import type { Instance } from "../../model/instance.ts";
import { type View, viewsOf } from "../steps/view.ts";
import { Interner } from "./interner.ts";

const KEPT = `a property looked at other parts of the state when it was asked again: ${KEEPS_ANSWERS}`;

/** Questions that are asked twice: the first ones, and then one of so many. */
const FIRST_ASKED_TWICE = 256;
const ASKED_TWICE_IN = 1024;

/**
 * Finds questions that keep answers. Whatever a function of the state does, it reads the same when it is asked the same at once
 * again; one that keeps its answers reads only what it keeps them by, and if that is not all that they depend on, they are wrong.
 */
class Twice {
  #asked = 0;

  /** Whether this question is to be asked again, which it is in any case where it read what none had before. */
  isDue(isNew: boolean): boolean {
    const asked = this.#asked++;
    return isNew || asked < FIRST_ASKED_TWICE || asked % ASKED_TWICE_IN === 0;
  }

  /** Calls `ask`, and compares what is `touched` with what was.  @throws Breach */
  ask(ask: () => unknown, ...touched: readonly Int32Array[]): void {
    const before = touched.map((mask) => mask.slice());
    for (const mask of touched) mask.fill(0);
    ask();
    if (touched.some((mask, i) => mask.some((bits, at) => bits !== before[i]![at]))) throw new Breach(KEPT);
  }
}

/** What a memo may take for telling states apart. */
export const MOST_BYTES = 2 ** 26;

/** Answers about single states. */
export class StateMemo<R> {
  readonly #view: View;
  readonly #ask: (draft: unknown, words: Int32Array) => R;
  readonly #mask: Int32Array;
  /** Words that the mask has bits of: the others need not be compared. */
  #places: readonly number[] = [];
  #classes = new Interner(0);
  readonly #key: Int32Array;
  readonly #allRead: readonly Int32Array[];
  readonly #mostBytes: number;
  readonly #twice = new Twice();
  #answers: R[] = [];
  #growths = 0;

  /**
   * @param ask also gets the state's words, to tell which one it is about.
   * @param allRead get the bits that answers depend on, besides those they have.
   * @param mostBytes what may be taken for telling states apart; when it is used up, the answers are forgotten.
   */
  constructor(
    instance: Instance,
    ask: (draft: unknown, words: Int32Array) => R,
    allRead: readonly Int32Array[] = [],
    mostBytes: number = MOST_BYTES,
  ) {
    this.#view = viewsOf(instance).one;
    this.#ask = ask;
    this.#key = new Int32Array(instance.words);
    this.#mask = new Int32Array(instance.words);
    this.#allRead = allRead;
    this.#mostBytes = mostBytes;
  }

  /** How often all was forgotten, mostly since more bits turned out to matter: each time, classes are numbered anew. */
  get growths(): number {
    return this.#growths;
  }

  /** A number that states with the same answer for the same reasons share, until {@link growths} grows. */
  classOf(state: Int32Array): number {
    for (;;) {
      const places = this.#places;
      for (let i = 0; i < places.length; i++) this.#key[i] = state[places[i]!]! & this.#mask[places[i]!]!;
      const known = this.#classes.size;
      const id = this.#classes.intern(this.#key);
      if (id < known) return id;
      if (this.#classes.bytes > this.#mostBytes && known > 0) {
        this.forget();
        continue;
      }
      this.#view.show(state);
      this.#answers[id] = this.#askShown();
      const grew = growMask(this.#mask, this.#view.touched);
      if (this.#twice.isDue(grew)) this.#askAgain();
      if (!grew) return id;
      for (const mask of this.#allRead) growMask(mask, this.#mask);
      this.#places = placesOf(this.#mask);
      this.forget();
    }
  }

  #askShown(): R {
    const answer = this.#ask(this.#view.draft, this.#view.words);
    this.#view.close();
    return answer;
  }

  // By itself: a function with another one in it takes longer to call.
  #askAgain(): void {
    this.#twice.ask(() => this.#askShown(), this.#view.touched);
  }

  /** Forgets all answers, not what they depend on. */
  forget(): void {
    this.#growths++;
    this.#classes = new Interner(this.#places.length);
    this.#answers = [];
  }

  answer(state: Int32Array): R {
    const id = this.classOf(state);
    return this.#answers[id]!; // only now: classOf may have begun a new list
  }
}

type AskPair<R> = (before: unknown, after: unknown, beforeWords: Int32Array, afterWords: Int32Array) => R;

/** Answers about pairs of states. */
export class PairMemo<R> {
  readonly #before: View;
  readonly #after: View;
  readonly #ask: AskPair<R>;
  readonly #mostBytes: number;
  /** Words that the mask has bits of, in either state. */
  #places: readonly number[] = [];
  #pairs = new Interner(0);
  readonly #key: Int32Array;
  readonly #mask: Int32Array;
  readonly #twice = new Twice();
  #answers: R[] = [];

  constructor(instance: Instance, ask: AskPair<R>, mostBytes: number = MOST_BYTES) {
    this.#before = viewsOf(instance).one;
    this.#after = viewsOf(instance).other;
    this.#ask = ask;
    this.#mostBytes = mostBytes;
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
      if (this.#pairs.bytes > this.#mostBytes && known > 0) {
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
      if (this.#twice.isDue(grew)) this.#askAgain();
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
    this.#twice.ask(() => this.#askShown(), this.#before.touched, this.#after.touched);
  }

  /** Forgets all answers, not what they depend on. */
  forget(): void {
    this.#pairs = new Interner(this.#places.length);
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

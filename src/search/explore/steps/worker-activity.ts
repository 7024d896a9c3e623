/**
 * Records in shared memory which model code a worker is running, so that the main thread can name code that never
 * returns.
 *
 * One worker writes the record without synchronization. A reader may see a stale value, and polls again.
 */

import { foreignCodeCallHooks } from "../../../modelling/model/foreign-code.ts";
import { CACHE_LINE_WORDS } from "./words.ts";

/**
 * Offsets in a worker's record: the current state, the current property, the number of property calls, the suspect, then two
 * states.
 */
const STATE = 0;
const PROPERTY = 1;
const PROPERTY_CALLS = 2;
const SUSPECT = 3;
const HAS_AFTER = 4;
const WORDS = 5;

/** Values of {@link STATE} while no model code runs, and while the initial states are generated. */
const IDLE = 0;
const FIRST = -1;
/** Masks the counter for states without an index. {@link STATE} holds it as a number below {@link FIRST}. */
const MAX_INDEX = 0x3fffffff;

/** The model code that a worker is running. */
export type RunningModelCode =
  | { readonly kind: "init" }
  /** The actions, in a state. */
  | { readonly kind: "steps"; readonly state: Int32Array }
  /** A property, by its index in the instance, on a state or a step. */
  | {
      readonly kind: "property";
      readonly property: number;
      readonly before: Int32Array;
      readonly after: Int32Array | undefined;
    };

export class WorkerActivity {
  readonly #part: Int32Array;
  readonly #words: number;
  readonly #stateAt: ((index: number) => Int32Array) | undefined;
  /** The value of {@link STATE} when the worker began to wait. */
  #held = IDLE;
  #unindexed = 0;

  /**
   * @param words the length of a state
   *
   * @param stateAt reads a state by the index given to {@link takeSteps}; only a reader of the record needs it
   */
  constructor(shared: Int32Array, worker: number, words: number, stateAt?: (index: number) => Int32Array) {
    const length = wordsPerActivityRecord(words);
    this.#part = shared.subarray(worker * length, (worker + 1) * length);
    this.#words = words;
    this.#stateAt = stateAt;
  }

  /** Counts each call of foreign code on this thread as progress. */
  watchForeignCalls(): void {
    foreignCodeCallHooks.onReturn = () => void this.#part[PROPERTY_CALLS]!++;
  }

  /** From here until {@link resume}, the worker waits for other workers. */
  suspend(): void {
    this.#held = this.#part[STATE]!;
    this.#part[STATE] = IDLE;
  }

  resume(): void {
    this.#part[STATE] = this.#held;
  }

  idle(): void {
    this.#part[STATE] = IDLE;
  }

  makeFirstStates(): void {
    this.#part[STATE] = FIRST;
  }

  /** The worker expands the state at `index` of the arena. */
  takeSteps(index: number): void {
    this.#part[STATE] = index + 1;
  }

  /** The worker expands a state that has no index. */
  takeStepsOf(state: Int32Array): void {
    this.#part.set(state, WORDS);
    this.#part[STATE] = FIRST - 1 - (this.#unindexed++ & MAX_INDEX);
  }

  ask(property: number, before: Int32Array, after?: Int32Array): void {
    this.#part.set(before, WORDS);
    if (after !== undefined) this.#part.set(after, WORDS + this.#words);
    this.#part[HAS_AFTER] = after === undefined ? 0 : 1;
    this.#part[PROPERTY_CALLS]!++;
    this.#part[PROPERTY] = property + 1;
  }

  answered(): void {
    this.#part[PROPERTY] = 0;
  }

  /** The rule of dead values whose part the current call has read: it runs on a value that no real state need have. */
  get suspect(): number | undefined {
    return this.#part[SUSPECT] === 0 ? undefined : this.#part[SUSPECT]! - 1;
  }

  set suspect(rule: number | undefined) {
    this.#part[SUSPECT] = rule === undefined ? 0 : rule + 1;
  }

  /** How many times properties or foreign code were called. */
  get propertyCalls(): number {
    return this.#part[PROPERTY_CALLS]!;
  }

  /** The model code that is running now; `undefined` if none is. */
  get running(): RunningModelCode | undefined {
    const [state, property, , , hasAfter] = this.#part;
    if (property !== 0) {
      const before = this.#part.slice(WORDS, WORDS + this.#words);
      const after = hasAfter === 1 ? this.#part.slice(WORDS + this.#words) : undefined;
      return { kind: "property", property: property! - 1, before, after };
    }
    if (state === IDLE) return undefined;
    if (state === FIRST) return { kind: "init" };
    const current =
      (state! > 0 && this.#stateAt?.(state! - 1)) || this.#part.slice(WORDS, WORDS + this.#words);
    return { kind: "steps", state: current };
  }

  /** Changes whenever the worker makes progress. */
  get mark(): string {
    return this.#part.subarray(0, HAS_AFTER).join();
  }
}

/** The length of a worker's record. It fills whole cache lines, because it is written for every state. */
export function wordsPerActivityRecord(words: number): number {
  return Math.ceil((WORDS + 2 * words) / CACHE_LINE_WORDS) * CACHE_LINE_WORDS;
}

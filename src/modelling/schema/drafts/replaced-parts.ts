/** Lets bodies replace whole parts of a packed state, as in `s.leader = { … }`. */

import type { WordMasks } from "./layout.ts";

/** Ways in which bodies use the state. Support for each costs time, so only models that need it get it. */
export interface AccessPatterns {
  /** They assign elements of arrays of records, and no sensor announces it. */
  assignsElements: boolean;
  /** They replace records or other parts whole, so that the end of each call has to be noted. */
  replacesRecords: boolean;
  /** They use a part from before it was replaced whole, in a way that only plain data supports. */
  keepsReplaced: boolean;
  /** They read or write elements of arrays of values by index. Without support, that is correct but slow. */
  indexesArrays: boolean;
  /** Properties read such elements by index. */
  readsElements: boolean;
}

/** The patterns to assume before any body has run. */
export const noAccessPatterns = (): AccessPatterns => ({
  assignsElements: false,
  replacesRecords: false,
  keepsReplaced: false,
  indexesArrays: false,
  readsElements: false,
});

/** Whether code that supports the `provided` patterns runs bodies with the `seen` ones correctly. */
export function supportsAccessPatterns(seen: AccessPatterns, provided: AccessPatterns): boolean {
  // Support for one of these includes those before it.
  const vital = ["replacesRecords", "keepsReplaced", "assignsElements"] as const;
  return (
    vital.findLastIndex((pattern) => seen[pattern]) <= vital.findLastIndex((pattern) => provided[pattern])
  );
}

/** A body has an access pattern that was not provided for: what it did may be wrong, and so may steps that were taken before. */
export class Unforeseen extends TypeError {
  readonly pattern: keyof AccessPatterns;
  constructor(pattern: keyof AccessPatterns, message: string) {
    super(message);
    this.pattern = pattern;
  }
}

/**
 * Tracks the parts that bodies replace whole. A packed state has no room for the old value, yet a body may still hold
 * its draft, as in a swap. So the field gets a new draft, and the old one is *retired*. A retired record reads from a
 * {@link ReplacedPartSnapshot}. In other drafts {@link gone} replaces the word indices, which spares their accessors a test. A body that
 * uses one of those, or writes to a retired record, is interrupted, and runs again on plain data.
 */
export class ReplacedPartTracker {
  /** Whether {@link settle} follows each call of a body that replaces something. */
  isForeseen = true;
  /** Whether the running body has replaced something. */
  isPending = false;
  /** Whether it was interrupted, even if it caught the error. */
  isInterrupted = false;
  /** Changes after each call that replaced something. */
  call = 0;
  /** Interrupts whoever uses it. */
  readonly gone: object = new Proxy({}, { get: () => this.interrupt("keepsReplaced") });
  readonly #accessPatterns: AccessPatterns;
  /** Made once, because a stack trace takes long. */
  readonly #errors: { [pattern in keyof AccessPatterns]?: Unforeseen } = {};

  constructor(accessPatterns: AccessPatterns) {
    this.#accessPatterns = accessPatterns;
  }

  /** Records a pattern, and those that its support includes. */
  note(pattern: keyof AccessPatterns): void {
    this.#accessPatterns[pattern] = this.#accessPatterns.replacesRecords = true;
    this.#accessPatterns.keepsReplaced ||= pattern === "assignsElements";
  }

  /** @throws Unforeseen always */
  interrupt(pattern: keyof AccessPatterns): never {
    this.note(pattern);
    this.isInterrupted = this.isPending = true;
    this.#errors[pattern] ??= new Unforeseen(pattern, "a part of the state was replaced");
    throw this.#errors[pattern];
  }

  /** Ends a call: nobody holds the drafts that it retired. */
  settle(): void {
    this.#accessPatterns.replacesRecords = true;
    this.#endCall();
  }

  #endCall(): void {
    this.isPending = this.isInterrupted = false;
    this.call++;
  }

  /** Runs `init`, which may replace parts without making that an access pattern of the model. */
  foresee(call: () => unknown): unknown {
    this.isForeseen = true;
    const answer = call();
    this.#endCall();
    this.isForeseen = false;
    return answer;
  }
}

/** A pool of the retired drafts of one part, which later calls reuse. */
export class RetiredDraftPool {
  /** How many of the drafts the latest call has retired. */
  held = 0;
  /** What each of those reads. Generated code fills it. */
  readonly olds: ReplacedPartSnapshot[] = [];
  readonly #replaced: ReplacedPartTracker;
  readonly #make: () => object;
  readonly #drafts: object[] = [];
  #call = -1;

  constructor(replaced: ReplacedPartTracker, make: () => object) {
    this.#replaced = replaced;
    this.#make = make;
  }

  /** Retires the part's draft, and returns one that the running body cannot be holding. */
  exchange(old: object): object {
    const replaced = this.#replaced;
    if (!replaced.isForeseen) replaced.interrupt("replacesRecords");
    replaced.isPending = true;
    if (this.#call !== replaced.call) this.held = 0;
    this.#call = replaced.call;
    if (this.held === this.#drafts.length) this.#drafts.push(this.#make());
    const next = this.#drafts[this.held]!;
    this.#drafts[this.held++] = old;
    return next;
  }
}

/** What {@link ReplacedPartSnapshot} needs of a type; `Place` documents the members. */
interface PartType<A> {
  load(words: Int32Array, address: A): unknown;
  mark(mask: Int32Array, address: A): void;
  plain(slot: { get(): unknown; set(value: unknown): void }, path: string): unknown;
}

/** The words that a part had when a body replaced it. */
export class ReplacedPartSnapshot {
  readonly #replaced: ReplacedPartTracker;
  readonly #state: Int32Array;
  readonly #kept: Int32Array;
  readonly #bits: WordMasks;
  readonly #look: (word: number, mask: number) => void;

  /** @param look records a read of the bits as they were before the replacement */
  constructor(
    replaced: ReplacedPartTracker,
    state: Int32Array,
    bits: WordMasks,
    look: (word: number, mask: number) => void,
  ) {
    this.#replaced = replaced;
    this.#state = state;
    this.#kept = new Int32Array(state.length);
    this.#bits = bits;
    this.#look = look;
  }

  /** Copies the part's words from the state. */
  keep(): this {
    const bits = this.#bits;
    for (let i = 0; i < bits.length; i++) this.#kept[bits[i]!.word] = this.#state[bits[i]!.word]!;
    return this;
  }

  /** The old word, of which the caller reads the bits of `mask`. */
  read(word: number, mask: number): number {
    this.#look(word, mask);
    return this.#kept[word]!;
  }

  /** A draft of a collection within the part, for reading. */
  draftOf<A>(type: PartType<A>, address: A, path: string): unknown {
    const masks = new Int32Array(this.#kept.length);
    type.mark(masks, address);
    for (const { word } of this.#bits) if (masks[word] !== 0) this.#look(word, masks[word]!);
    const value = type.load(this.#kept, address);
    return type.plain({ get: () => value, set: () => this.#replaced.interrupt("keepsReplaced") }, path);
  }
}

/** Lets bodies replace whole parts of a packed state, as in `s.leader = { … }`. */

import type { Address } from "./layout.ts";

/** Ways in which bodies use the state. Support for each costs time, so only models that need it get it. */
export interface AccessPatterns {
  /** They assign elements of arrays of records. */
  assignsElements: boolean;
  /** They replace records or other parts whole, so that the end of each call has to be noted. */
  replacesRecords: boolean;
  /** They use a part from before it was replaced whole. */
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
 * its draft, as in a swap. So the field gets a new draft, and the old one is *retired*: {@link gone} replaces its word
 * indices, which spares accessors a test. A body that uses a retired draft is interrupted, and runs again on plain
 * data.
 */
export class ReplacedParts {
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

  /** @throws Unforeseen always */
  interrupt(pattern: keyof AccessPatterns): never {
    this.#accessPatterns[pattern] = this.#accessPatterns.replacesRecords = true;
    this.#accessPatterns.keepsReplaced ||= pattern === "assignsElements";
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

/** A pool of the retired drafts of one field, which later calls reuse. */
export class SpareDrafts {
  readonly #replaced: ReplacedParts;
  readonly #make: () => object;
  readonly #drafts: object[] = [];
  #call = -1;
  /** How many of the drafts that call retired. */
  #held = 0;

  constructor(
    replaced: ReplacedParts,
    make: (path: string, address: Address) => object,
    path: string,
    address: Address,
  ) {
    this.#replaced = replaced;
    this.#make = () => make(path, address);
  }

  /** Retires the field's draft, and returns one that the running body cannot be holding. */
  exchange(old: object): object {
    const replaced = this.#replaced;
    if (!replaced.isForeseen) replaced.interrupt("replacesRecords");
    replaced.isPending = true;
    if (this.#call !== replaced.call) this.#held = 0;
    this.#call = replaced.call;
    if (this.#held === this.#drafts.length) this.#drafts.push(this.#make());
    const next = this.#drafts[this.#held]!;
    this.#drafts[this.#held++] = old;
    return next;
  }
}

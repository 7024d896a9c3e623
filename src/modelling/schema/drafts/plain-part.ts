/** Manages the draft of one mutable part of a plain state. */

import { StateMisuse } from "./errors.ts";
import type { MutablePartType, ValueSlot } from "./type.ts";

/**
 * A part that a body can change in place or replace whole. After a replacement, the old draft still reads the old
 * value, so a body can swap two parts. Drafts are created on first use, because most are never needed.
 */
export class ReplaceablePlainPart<V, D> {
  readonly #type: MutablePartType<V, D>;
  readonly #slot: ValueSlot<V>;
  readonly #path: string;
  /** The current draft, and the slot that it reads and writes. */
  #shown: { readonly draft: D; readonly place: { slot: ValueSlot<V> } } | undefined;

  constructor(type: MutablePartType<V, D>, slot: ValueSlot<V>, path: string) {
    this.#type = type;
    this.#slot = slot;
    this.#path = path;
  }

  get draft(): D {
    if (this.#shown === undefined) {
      const place = { slot: this.#slot };
      const slot = { get: () => place.slot.get(), set: (value: V) => place.slot.set(value) };
      this.#shown = { draft: this.#type.plain(slot, this.#path), place };
    }
    return this.#shown.draft;
  }

  /** @throws TypeError or OutOfRange if `given` is not a value of the type */
  replace(given: unknown): void {
    const next = this.#type.from(given, this.#path);
    if (this.#shown !== undefined) {
      const kept = this.#slot.get();
      this.#shown.place.slot = {
        get: () => kept,
        set: () => {
          throw new StateMisuse(
            `${this.#path} was replaced, so a write through an earlier variable would be lost: read it from the state again, or change a copy`,
          );
        },
      };
      this.#shown = undefined;
    }
    this.#slot.set(next);
  }
}

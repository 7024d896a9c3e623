/** Nests the stays of the items of a stack, in n log n time. */

import { partitionPoint } from "../../../base/long-list.ts";
import { RangeMinimumTree } from "./range-minimum-tree.ts";
import { heldItemCountsByMoment, type ItemLifetime, type LinearizationWindow } from "./stays.ts";

/** A stay with the moments of its push and its pop. */
export interface NestedItemLifetime {
  readonly stay: ItemLifetime;
  readonly pushed: number;
  readonly popped: number;
}

/**
 * Moments for all stays so that any two are nested or apart, outer stays first; `undefined` if there are none.
 *
 * An item can lie at the bottom if it can enter, and can leave, at a moment when no other is held for certain. Taking it
 * out of the history frees further moments, and the history is right exactly if that takes all items out (Lee & Mathur
 * 2024; Abdulla et al. 2025).
 */
export function nestItemLifetimes(
  stays: readonly ItemLifetime[],
  end: LinearizationWindow,
): NestedItemLifetime[] | undefined {
  const nested: NestedItemLifetime[] = [];
  const long: ItemLifetime[] = [];
  for (const stay of stays) {
    const { entry, exit } = stay;
    if (entry.to < exit.from) long.push(stay);
    else nested.push({ stay, pushed: entry.to, popped: entry.to });
  }
  const held = new RangeMinimumTree(heldItemCountsByMoment(long, end));
  const isFree = new Uint8Array(end.to + 1);
  const waiting = [new Waiting(long, "entry"), new Waiting(long, "exit")];
  const halfReady = new Set<ItemLifetime>();
  const ready: ItemLifetime[] = [];
  const free = (from: number, to: number): void => {
    for (const moment of held.atMost(from, to, 0)) {
      isFree[moment] = 1;
      for (const side of waiting)
        for (const stay of side.takeAt(moment)) {
          if (halfReady.delete(stay)) ready.push(stay);
          else halfReady.add(stay);
        }
    }
  };
  free(0, end.to);
  for (const stay of ready) {
    const { entry, exit } = stay;
    nested.push({ stay, pushed: isFree.lastIndexOf(1, entry.to), popped: isFree.indexOf(1, exit.from) });
    held.add(entry.to + 1, exit.from - 1, -1);
    free(entry.to + 1, exit.from - 1);
  }
  return nested.length === stays.length ? nested : undefined;
}

/** The entries or the exits that have no free moment yet. */
class Waiting {
  readonly #stays: readonly ItemLifetime[];
  readonly #beginnings: Int32Array;
  /** The end of each window, negated; positive once it is taken. */
  readonly #ends: RangeMinimumTree;

  constructor(stays: readonly ItemLifetime[], side: keyof ItemLifetime) {
    this.#stays = stays.toSorted((a, b) => a[side].from - b[side].from);
    this.#beginnings = Int32Array.from(this.#stays, (stay) => stay[side].from);
    this.#ends = new RangeMinimumTree(this.#stays.map((stay) => -stay[side].to));
  }

  /** Takes out those whose windows have the moment. */
  takeAt(moment: number): ItemLifetime[] {
    const begun = partitionPoint(this.#stays.length, (i) => this.#beginnings[i]! <= moment);
    return this.#ends.atMost(0, begun - 1, -moment).map((i) => {
      this.#ends.add(i, i, 2 ** 30);
      return this.#stays[i]!;
    });
  }
}

/** Decides the history of a queue with distinct items in n log n time. */

import { partitionPoint } from "../../../base/long-list.ts";
import {
  type CollectionItemLifetimes,
  heldItemCountsByMoment,
  type ItemLifetime,
  type LinearizationMonitorResult,
  type LinearizationPoint,
  linearizeEmptyRemovals,
  NO_OPERATION,
  narrowedItemLifetime,
} from "./stays.ts";

/**
 * A queue is right exactly if no item overtakes another, and no call finds it empty while it is not (Henzinger, Sezgin &
 * Vafeiadis 2013). The items that are unseen leave through the pending calls, the first through the first: an item that
 * entered sooner is in the way of all that a later one is.
 */
export function linearizeQueueHistory({
  stays: seen,
  unseen,
  empties,
  takers,
  end,
}: CollectionItemLifetimes): LinearizationMonitorResult {
  const stays = [...seen, ...unseen.map((entry, i) => narrowedItemLifetime(entry, takers[i] ?? end))];
  const placed = linearizeEmptyRemovals(empties, heldItemCountsByMoment(stays, end));
  if (placed === undefined) return "none";
  // Each item passes through between two moments at which the queue is empty.
  const spells = Array.from({ length: placed.length + 1 }, (): ItemLifetime[] => []);
  for (const stay of stays)
    spells[partitionPoint(placed.length, (i) => placed[i]!.at < stay.exit.from)]!.push(stay);

  const effects: LinearizationPoint[] = [];
  for (const [i, spell] of spells.entries()) {
    const line = inLine(spell);
    if (line === undefined) return "none";
    let entered = placed[i - 1]?.at ?? 0;
    let left = entered;
    for (const { entry, exit } of line) {
      entered = Math.max(entered, entry.from);
      left = Math.max(left, entered, exit.from);
      effects.push({ at: entered, operation: entry.operation }, { at: left, operation: exit.operation });
    }
    if (i < placed.length) effects.push(placed[i]!);
  }
  return effects
    .filter(({ operation }) => operation !== NO_OPERATION)
    .sort((a, b) => a.at - b.at)
    .map(({ operation }) => operation);
}

/** An order in which the items can both enter and leave; `undefined` if one must overtake another. */
function inLine(stays: readonly ItemLifetime[]): ItemLifetime[] | undefined {
  const line = new Set<ItemLifetime>();
  const sides = [new Side(stays, "entry", line), new Side(stays, "exit", line)];
  const halfReady = new Set<ItemLifetime>();
  for (let before = -1; before < line.size;) {
    before = line.size;
    for (const side of sides)
      for (const stay of side.ready()) (halfReady.has(stay) ? line : halfReady).add(stay);
  }
  return line.size === stays.length ? [...line] : undefined;
}

/** The entries or the exits of the items that are not in line yet. */
class Side {
  readonly #side: keyof ItemLifetime;
  readonly #line: ReadonlySet<ItemLifetime>;
  readonly #byBeginning: readonly ItemLifetime[];
  readonly #byEnd: readonly ItemLifetime[];
  #begun = 0;
  #ended = 0;

  constructor(stays: readonly ItemLifetime[], side: keyof ItemLifetime, line: ReadonlySet<ItemLifetime>) {
    this.#side = side;
    this.#line = line;
    this.#byBeginning = stays.toSorted((a, b) => a[side].from - b[side].from);
    this.#byEnd = stays.toSorted((a, b) => a[side].to - b[side].to);
  }

  /** The items, each once, that no item outside the line must precede on this side. */
  ready(): readonly ItemLifetime[] {
    while (this.#line.has(this.#byEnd[this.#ended]!)) this.#ended++;
    const firstEnd = this.#byEnd[this.#ended]?.[this.#side].to ?? -1;
    const from = this.#begun;
    while ((this.#byBeginning[this.#begun]?.[this.#side].from ?? Infinity) <= firstEnd) this.#begun++;
    return this.#byBeginning.slice(from, this.#begun);
  }
}

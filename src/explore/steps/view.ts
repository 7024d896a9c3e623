/** What a property sees of a packed state: a read-only draft that notes which bits are read. */

import type { Instance } from "../../model/instance.ts";
import type { OpenArrays } from "../../schema/drafts/open-arrays.ts";
import { Unit } from "../../schema/drafts/unit.ts";

export class View {
  /** The state looked at: fill it before `draft` is read. */
  readonly words: Int32Array;
  /** Bits read since the view was made, or since they were cleared. */
  readonly touched: Int32Array;
  readonly draft: unknown;
  /** Whether properties get arrays that can be indexed fast. */
  readonly opensArrays: boolean;
  readonly #opened: OpenArrays;

  /** @param canOpen whether properties may get whole arrays: all elements of one count as read then, and it is to be closed */
  constructor(instance: Instance, canOpen = false) {
    this.words = new Int32Array(instance.words);
    this.touched = new Int32Array(instance.words);
    const unit = new Unit(this.words, { read: this.touched }, instance.habits, canOpen);
    this.opensArrays = unit.opensArrays;
    this.#opened = unit.opened;
    const address = unit.bind(instance.address as object, "address");
    this.draft = unit.evaluate(`${instance.root.accessor(unit)}("", ${address})`);
  }

  /** Puts another state in hand. */
  show(state: Int32Array): void {
    this.words.set(state);
    this.touched.fill(0);
    this.#opened.leave();
  }

  /** To be called after each property that was asked. */
  close(): void {
    if (this.#opened.count > 0) this.#opened.close();
  }
}

/** Two views for all that asks one question after another: making one takes as long as a state has parts. */
interface Views {
  readonly one: View;
  readonly other: View;
}

const shared = new WeakMap<Instance, Views>();

/** The views of an instance that questions share. Whoever asks one fills the words and clears what was touched. */
export function viewsOf(instance: Instance): Views {
  const known = shared.get(instance);
  if (known !== undefined && known.one.opensArrays === instance.habits.readsElements) return known;
  let other: View | undefined;
  const views: Views = {
    one: new View(instance, true),
    get other() {
      other ??= new View(instance, true);
      return other;
    },
  };
  shared.set(instance, views);
  return views;
}

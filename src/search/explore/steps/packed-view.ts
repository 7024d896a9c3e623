/** A read-only draft of a packed state for properties. It records which bits they read. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import type { UnpackedArrays } from "../../../modelling/schema/drafts/open-arrays.ts";
import { stateDraftSource } from "./word-source.ts";

export class PackedStateView {
  /** The packed state. Fill it before reading `draft`. */
  readonly words: Int32Array;
  /** Bits read since the view was made, or since they were cleared. */
  readonly touched: Int32Array;
  readonly draft: unknown;
  /** Whether properties get arrays that can be indexed fast. */
  readonly opensArrays: boolean;
  readonly #opened: UnpackedArrays;

  /**
   * @param canOpen whether properties may get whole arrays; all their elements then count as read, and {@link close}
   * must be called
   */
  constructor(instance: Instance, canOpen = false) {
    this.words = new Int32Array(instance.words);
    this.touched = new Int32Array(instance.words);
    const unit = new GeneratedCodeUnit(this.words, { read: this.touched }, instance.accessPatterns, canOpen);
    this.opensArrays = unit.opensArrays;
    this.#opened = unit.opened;
    this.draft = unit.evaluate(stateDraftSource(unit, instance));
  }

  /** Switches to another state, and clears {@link touched}. */
  show(state: Int32Array): void {
    this.words.set(state);
    this.touched.fill(0);
    this.#opened.leave();
  }

  /** Call this after each call of a property. */
  close(): void {
    if (this.#opened.count > 0) this.#opened.close();
  }
}

/** Two views that all properties share, because creating a view takes time proportional to the parts of a state. */
interface Views {
  readonly one: PackedStateView;
  readonly other: PackedStateView;
}

const shared = new WeakMap<Instance, Views>();

/** The shared views of an instance. Each user fills the words and clears `touched`. */
export function packedStateViewsOf(instance: Instance): Views {
  const known = shared.get(instance);
  if (known !== undefined && known.one.opensArrays === instance.accessPatterns.readsElements) return known;
  let other: PackedStateView | undefined;
  const views: Views = {
    one: new PackedStateView(instance, true),
    get other() {
      other ??= new PackedStateView(instance, true);
      return other;
    },
  };
  shared.set(instance, views);
  return views;
}

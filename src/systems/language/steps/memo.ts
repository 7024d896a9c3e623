/** A memo table keyed by two object identities and a string. */

import { entry } from "../../../base/entry.ts";

/** Caches values under two objects, compared by identity, and a string. */
export class Memo<V> {
  readonly #known = new Map<object, Map<object, Map<string, V>>>();

  /** The cached value for these keys. The first request calls `make`. */
  getOrMake(one: object, other: object, text: string, make: () => V): V {
    const byOther = entry(this.#known, one, () => new Map<object, Map<string, V>>());
    const byText = entry(byOther, other, () => new Map<string, V>());
    return entry(byText, text, make);
  }
}

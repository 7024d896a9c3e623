/** A memo table keyed by two object identities and a string. */

import { getOrCreate } from "../../../base/get-or-create.ts";

/** Caches values under two objects, compared by identity, and a string. */
export class ObjectPairCache<V> {
  readonly #known = new Map<object, Map<object, Map<string, V>>>();

  /** The cached value for these keys. The first request calls `make`. */
  getOrMake(one: object, other: object, text: string, make: () => V): V {
    const byOther = getOrCreate(this.#known, one, () => new Map<object, Map<string, V>>());
    const byText = getOrCreate(byOther, other, () => new Map<string, V>());
    return getOrCreate(byText, text, make);
  }
}

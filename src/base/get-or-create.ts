/**
 * `base` has the small tools that any module may use, such as seeded random numbers (`random.ts`), hashes of text (`hash-text.ts`) and
 * spelling suggestions (`suggestion.ts`). No data flows through the module: each file stands for itself, and this one is only the most
 * used.
 *
 * Nothing in `base` knows of models, and it imports from no other module.
 */

/** Gets the value of `key` in a map, creating and storing it if it is absent. */
export function getOrCreate<K, V>(
  map: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  make: () => V,
): V {
  const found = map.get(key);
  if (found !== undefined) return found;
  const made = make();
  map.set(key, made);
  return made;
}

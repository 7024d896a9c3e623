/** The first result of `find` that is not `undefined`. Later items are not looked at. */
export function firstDefined<T, R>(
  items: readonly T[],
  find: (item: T, i: number) => R | undefined,
): R | undefined {
  for (let i = 0; i < items.length; i++) {
    const found = find(items[i]!, i);
    if (found !== undefined) return found;
  }
  return undefined;
}

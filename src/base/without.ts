/** Computes differences between lists. It imports nothing, because it also runs in the browser. */

/** Multiset difference: removes from `elements` one copy of each of `others`. */
export function multisetDifference(elements: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const other of others) left.set(other, (left.get(other) ?? 0) + 1);
  return elements.filter((element) => {
    const copies = left.get(element) ?? 0;
    if (copies > 0) left.set(element, copies - 1);
    return copies === 0;
  });
}

/** Strips the common prefix and the common suffix from two lists. */
export function stripCommonPrefixAndSuffix<T>(
  was: readonly T[],
  is: readonly T[],
): readonly [readonly T[], readonly T[]] {
  const least = Math.min(was.length, is.length);
  let start = 0;
  while (start < least && was[start] === is[start]) start++;
  let end = 0;
  while (end < least - start && was.at(-1 - end) === is.at(-1 - end)) end++;
  return [was.slice(start, was.length - end), is.slice(start, is.length - end)];
}

/** Whether `after` starts with the items of `before` that follow its first `gone`. */
export function startsWithSuffixOf(
  before: readonly string[],
  after: readonly string[],
  gone: number,
): boolean {
  for (let i = gone; i < before.length; i++) if (before[i] !== after[i - gone]) return false;
  return true;
}

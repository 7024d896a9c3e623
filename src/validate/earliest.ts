/** The first ones of things whose order can contradict itself. */

/** The items that nothing is before, but for what is after them too: a cycle leaves its own items unordered, and no others. */
export function earliest<T>(items: readonly T[], isBefore: (a: T, b: T) => boolean): T[] {
  const first = items.filter((b) => !items.some((a) => a !== b && isBefore(a, b)));
  if (items.every((b) => first.some((a) => a === b || isBefore(a, b)))) return first;
  const later = items.map((item) => {
    const reached = new Set([item]);
    for (const a of reached) for (const b of items) if (!reached.has(b) && isBefore(a, b)) reached.add(b);
    return reached;
  });
  return items.filter((b, j) => items.every((a, i) => !later[i]!.has(b) || later[j]!.has(a)));
}

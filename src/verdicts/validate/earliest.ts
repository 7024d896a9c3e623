/** Finds the minimal items of a relation that may have cycles, as the clocks in a log may. */

/** The items with no predecessor outside their own cycle. A cycle leaves its own items unordered, and no others. */
export function earliestItems<T>(items: readonly T[], isBefore: (a: T, b: T) => boolean): T[] {
  const first = items.filter((b) => !items.some((a) => a !== b && isBefore(a, b)));
  if (items.every((b) => first.some((a) => a === b || isBefore(a, b)))) return first;
  const later = items.map((item) => {
    const reached = new Set([item]);
    for (const a of reached) for (const b of items) if (!reached.has(b) && isBefore(a, b)) reached.add(b);
    return reached;
  });
  return items.filter((b, j) => items.every((a, i) => !later[i]!.has(b) || later[j]!.has(a)));
}

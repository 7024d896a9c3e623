/** Every way to take one item from each list. The last list varies fastest. */
export function cartesianProduct<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (earlier, list) => earlier.flatMap((some) => list.map((item) => [...some, item])),
    [[]],
  );
}

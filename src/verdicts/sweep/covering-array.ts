/** Covering arrays, as in combinatorial testing: a few rows in which every two factors are both on, both off, and each on alone. */

/**
 * The fewest such rows, each with the factors that are on. The first row has none. Each factor is on in a bare majority of the others, and
 * no two in the same ones (Kleitman and Spencer, "Families of k-independent sets", 1973). So 6 rows cover 10 factors, and 8 cover 35.
 */
export function coveringArray<Factor>(factors: readonly Factor[]): Factor[][] {
  if (factors.length === 0) return [[]];
  for (let rows = 1; ; rows++) {
    const columns = subsetsOf(rows, Math.floor(rows / 2) + 1);
    if (columns.length < factors.length) continue;
    // Columns that are far apart in the list differ most, so the rows are about equally full.
    const columnOf = (i: number): number[] => columns[Math.floor((i * columns.length) / factors.length)]!;
    const others = Array.from({ length: rows }, (_, row) =>
      factors.filter((_, i) => columnOf(i).includes(row)),
    );
    return [[], ...others];
  }
}

/** The sets of `size` numbers below `end`. */
function subsetsOf(end: number, size: number): number[][] {
  if (size === 0) return [[]];
  if (end < size) return [];
  return [...subsetsOf(end - 1, size), ...subsetsOf(end - 1, size - 1).map((rest) => [...rest, end - 1])];
}

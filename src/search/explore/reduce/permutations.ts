/** Sequences of exchanges of neighbouring ids. Exchanges are numbered group by group, as in a `Canonicalizer`. */

type Groups = readonly { readonly size: number }[];

/** A way through permutations: for each one, the exchanges that lead there from the one before. */
export type SwapSequence = readonly (readonly number[])[];

export const countPermutations = (groups: Groups): number =>
  groups.reduce((count, { size }) => count * factorial(size), 1);

/** Exchanges that lead through all permutations of the groups from the one with the index `from` on. */
export function allPermutationSwaps(groups: Groups, from = 0): readonly number[] {
  let changes: number[] = [];
  // After each change of this group, the earlier groups run through all their permutations again.
  for (const { size, offset } of groupsWithOffsets(groups).slice(from))
    changes = [...changes, ...johnsonTrotterSwaps(size).flatMap((at) => [offset + at, ...changes])];
  return changes;
}

/** Each single exchange: every stop of this tour undoes the one before. */
export const adjacentSwaps = (exchanges: number): SwapSequence =>
  Array.from({ length: exchanges }, (_, exchange) => (exchange === 0 ? [0] : [exchange - 1, exchange]));

/** A random permutation and its rotations, so that each id takes each place.  @param random draws a number below another */
export function randomSwapSequence(groups: Groups, random: (below: number) => number): SwapSequence {
  const [shuffle, rotation]: [number[], number[]] = [[], []];
  for (const { size, offset } of groupsWithOffsets(groups))
    for (let id = 1; id < size; id++) {
      for (let at = id - 1, last = random(id + 1); at >= last; at--) shuffle.push(offset + at);
      rotation.push(offset + id - 1);
    }
  return [shuffle, ...new Array<number[]>(Math.max(...groups.map(({ size }) => size)) - 1).fill(rotation)];
}

/** The groups with the numbers of their first exchanges. */
function groupsWithOffsets(groups: Groups): { readonly size: number; readonly offset: number }[] {
  return groups.map(({ size }, i) => ({
    size,
    offset: groups.slice(0, i).reduce((sum, earlier) => sum + earlier.size - 1, 0),
  }));
}

const knownChanges: number[][] = [];

/**
 * Positions at which to exchange neighbours so that `n` items run through all permutations (Steinhaus, Johnson,
 * Trotter).
 */
export function johnsonTrotterSwaps(n: number): readonly number[] {
  if (n <= 1) return [];
  const known = knownChanges[n];
  if (known !== undefined) return known;
  // The last item sweeps through the others and back, and the others change once between two sweeps.
  const up = Array.from({ length: n - 1 }, (_, at) => at);
  const down = up.toReversed();
  const changes = [...down];
  for (const [i, at] of johnsonTrotterSwaps(n - 1).entries())
    changes.push(...(i % 2 === 0 ? [at + 1, ...up] : [at, ...down]));
  knownChanges[n] = changes;
  return changes;
}

export function factorial(n: number): number {
  return n <= 1 ? 1 : n * factorial(n - 1);
}

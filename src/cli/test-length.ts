/** For tests: `npm run test:long` makes the exhaustive comparisons in full. Otherwise a fixed slice of each is made. */

export const isLong = process.env.npm_lifecycle_event === "test:long";

const SLICES = 3;

/** How many of `count` cases to try. A seeded test then draws the first cases of its long run. */
export const sliced = (count: number): number => (isLong ? count : Math.ceil(count / SLICES));

/** The cases to try, spread evenly over all. */
export const sliceOf = <T>(cases: readonly T[]): readonly T[] =>
  isLong ? cases : cases.filter((_, i) => i % SLICES === 0);

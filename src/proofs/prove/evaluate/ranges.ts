/** Sets of values that a variable may have: a list, or an interval whose ends may be infinite. */

import type { ConcreteDatum } from "../logic/data.ts";

export type ValueRange = readonly ConcreteDatum[] | Interval;

/** Both ends are included. */
interface Interval {
  readonly low: number;
  readonly high: number;
}

export const FULL_RANGE: ValueRange = { low: -Infinity, high: Infinity };
export const EMPTY_RANGE: ValueRange = [];

const isInterval = (range: ValueRange): range is Interval => !Array.isArray(range);
const keyFor = (datum: ConcreteDatum): ConcreteDatum => (typeof datum === "object" ? datum.key : datum);

export const rangeSize = (range: ValueRange): number =>
  isInterval(range) ? Math.max(0, range.high - range.low + 1) : range.length;

/** The value at a position of a finite range. */
export const rangeValueAt = (range: ValueRange, position: number): ConcreteDatum =>
  isInterval(range) ? range.low + position : range[position]!;

/** The different values among some of one sort. */
export const rangeOfDistinctValues = (data: readonly ConcreteDatum[]): ValueRange =>
  data.length < 2 ? data : [...new Map(data.map((one) => [keyFor(one), one])).values()];

export function rangeIntersection(a: ValueRange, b: ValueRange): ValueRange {
  if (a === FULL_RANGE || b === FULL_RANGE) return a === FULL_RANGE ? b : a;
  if (isInterval(a))
    return isInterval(b)
      ? { low: Math.max(a.low, b.low), high: Math.min(a.high, b.high) }
      : rangeIntersection(b, a);
  if (isInterval(b)) return a.filter((one) => b.low <= (one as number) && (one as number) <= b.high);
  const keys = new Set(b.map(keyFor));
  return a.filter((one) => keys.has(keyFor(one)));
}

/** A range that contains both ranges, and perhaps further values. */
export function rangeUnion(a: ValueRange, b: ValueRange): ValueRange {
  if (a === FULL_RANGE || rangeSize(b) === 0) return a;
  if (b === FULL_RANGE || rangeSize(a) === 0) return b;
  if (!isInterval(a) && !isInterval(b)) return rangeOfDistinctValues(a.concat(b));
  const ends = [a, b].flatMap((one) => (isInterval(one) ? [one.low, one.high] : (one as number[])));
  return { low: Math.min(...ends), high: Math.max(...ends) };
}

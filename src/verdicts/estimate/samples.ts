/** Chooses the smaller bounds to sample, and their order. */

import type { Instance } from "../../modelling/model/instance.ts";
import { type BoundsPoint, coordinateSum } from "./growth.ts";

/** A bound or a fault budget that can be made smaller. */
export interface ShrinkableBound {
  readonly name: string;
  readonly isFault: boolean;
  /** The values to try, in even strides up to the requested one. */
  readonly values: readonly number[];
}

/** A bound with fewer values than this is a switch rather than a size. */
const MIN_SIZES = 3;
/** The maximum number of values per bound, and of points in total. */
const MAX_VALUES = 10;
const MAX_POINTS = 10_000;
/** How far back an extrapolation looks. */
const REACH = 3;

/** The bounds and budgets of `instance` that can be made smaller. */
export function shrinkableBounds({ model, bounds, budgets }: Instance): ShrinkableBound[] {
  const ofBounds = Object.entries(bounds).flatMap(([name, value]) => {
    const { min, max } = model.bounds[name]!;
    return value > min && max - min + 1 >= MIN_SIZES ? [{ name, isFault: false, value, min }] : [];
  });
  const ofFaults = Object.entries(budgets).flatMap(([name, value]) =>
    value > 0 ? [{ name, isFault: true, value, min: 0 }] : [],
  );
  const spread = (most: number): ShrinkableBound[] =>
    [...ofBounds, ...ofFaults].map(({ name, isFault, value, min }) => {
      const stride = Math.ceil((value - min) / (most - 1));
      const count = Math.floor((value - min) / stride) + 1;
      return {
        name,
        isFault,
        values: Array.from({ length: count }, (_, i) => value - (count - 1 - i) * stride),
      };
    });
  let most = MAX_VALUES;
  const points = (): number => spread(most).reduce((product, { values }) => product * values.length, 1);
  while (most > 2 && points() > MAX_POINTS) most--;
  return spread(most);
}

/** The point of the requested values. Each coordinate is an index into the values of a size. */
export function requestedBoundsPoint(sizes: readonly ShrinkableBound[]): BoundsPoint {
  return sizes.map(({ values }) => values.length - 1);
}

/** The points on the diagonal towards `point`, smallest first, excluding `point`. */
export function diagonalBoundsPoints(point: BoundsPoint): BoundsPoint[] {
  const longest = Math.max(0, ...point);
  return Array.from({ length: longest }, (_, i) => point.map((value) => Math.max(0, value - (longest - i))));
}

/**
 * All points below `point`. Those at about the height of `near` or above predict it best and come first, in ascending
 * order. The others follow in descending order.
 */
export function smallerBoundsPoints(point: BoundsPoint, near: BoundsPoint): BoundsPoint[] {
  let points: BoundsPoint[] = [[]];
  for (const value of point) {
    points = points.flatMap((prefix) => Array.from({ length: value + 1 }, (_, next) => [...prefix, next]));
  }
  const below = points
    .filter((at) => coordinateSum(at) < coordinateSum(point))
    .sort((a, b) => coordinateSum(a) - coordinateSum(b));
  const isNear = (at: BoundsPoint): boolean => coordinateSum(at) >= coordinateSum(near) - REACH;
  return [...below.filter(isNear), ...below.filter((at) => !isNear(at)).reverse()];
}

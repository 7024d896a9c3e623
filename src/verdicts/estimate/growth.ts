/** Extrapolates counts from smaller bounds to larger ones. */

/** Bounds of a run in a fixed order, fault budgets included, each counted in even strides from 0. */
export type BoundsPoint = readonly number[];

/** A count, with its distance from the measured points. */
interface Guess {
  readonly value: number;
  readonly steps: number;
}

/** The maximum number of steps to extrapolate. */
const MAX_STEPS = 4;
/** There is no guess if the methods differ by more than this factor, or if no machine could reach the count. */
const WIDEST = 1000;
const MAX_COUNTED = 1e15;

/**
 * Extrapolates `measured` to a larger point by every method that the smaller neighbours allow. Along one bound, it uses
 * a geometric series whose ratio is constant or continues its trend. Across two bounds, it uses the effect that one had
 * at a smaller value of the other, continuing the trend of that effect. It also extrapolates along all bounds at once.
 * It keeps the results with the fewest steps, except those below the value of a smaller point. Their geometric mean is
 * the guess. It is often far too low where two bounds multiply each other's effect.
 * @returns `undefined` if the measured points are too few or too far below.
 */
export function extrapolateGrowth(
  point: BoundsPoint,
  measured: (point: BoundsPoint) => number | undefined,
): number | undefined {
  const known = new Map<string, Guess | undefined>();
  const found = at(point);
  return found && found.value <= MAX_COUNTED ? found.value : undefined;

  function at(here: BoundsPoint): Guess | undefined {
    if (here.some((value) => value < 0)) return undefined;
    const key = here.join();
    if (!known.has(key)) {
      const exact = measured(here);
      known.set(key, undefined);
      known.set(
        key,
        exact !== undefined
          ? { value: exact, steps: 0 }
          : coordinateSum(point) - coordinateSum(here) < MAX_STEPS
            ? fromBelow(here)
            : undefined,
      );
    }
    return known.get(key);
  }

  function fromBelow(here: BoundsPoint): Guess | undefined {
    const below = (i: number, steps: number): Guess | undefined => at(reduceBound(here, i, steps));
    const bounds = [...here.keys()];
    const diagonal = (steps: number): Guess | undefined => at(here.map((value) => value - steps));
    const guesses = bounds.flatMap((i) => [
      along(below(i, 1), below(i, 2), below(i, 3), 1),
      ...bounds.filter((j) => j !== i).map((j) => across(here, i, j)),
    ]);
    guesses.push(along(diagonal(1), diagonal(2), diagonal(3), here.length));
    const found = guesses.filter((guess) => guess !== undefined);
    const steps = Math.min(...found.map((guess) => guess.steps));
    const floor = Math.max(...bounds.map((i) => below(i, 1)?.value ?? 0));
    const possible = found.filter((guess) => guess.steps === steps && guess.value >= floor);
    if (possible.length === 0) return undefined;
    const logarithms = possible.map(({ value }) => Math.log(value));
    if (Math.max(...logarithms) - Math.min(...logarithms) > Math.log(WIDEST)) return undefined;
    return {
      value: Math.exp(logarithms.reduce((sum, logarithm) => sum + logarithm) / possible.length),
      steps,
    };
  }

  /** Continues a series of three evenly spaced values, given last first. */
  function along(
    a: Guess | undefined,
    b: Guess | undefined,
    c: Guess | undefined,
    stride: number,
  ): Guess | undefined {
    if (a === undefined || b === undefined) return undefined;
    const ratio = a.value / b.value;
    const next = c === undefined ? ratio : ratio * Math.sqrt(ratio / (b.value / c.value));
    return { value: a.value * next, steps: Math.max(a.steps, b.steps) + stride };
  }

  /** Extrapolates along the i-th bound, using the effect that it had at a smaller j-th bound. */
  function across(here: BoundsPoint, i: number, j: number): Guess | undefined {
    const effect = (steps: number): { factor: number; steps: number } | undefined => {
      const more = at(reduceBound(here, j, steps));
      const less = at(reduceBound(reduceBound(here, i, 1), j, steps));
      if (more === undefined || less === undefined) return undefined;
      return { factor: more.value / less.value, steps: Math.max(more.steps, less.steps) };
    };
    const from = at(reduceBound(here, i, 1));
    const now = effect(1);
    const before = effect(2);
    if (from === undefined || now === undefined) return undefined;
    const factor = before === undefined ? now.factor : now.factor ** 2 / before.factor;
    return { value: from.value * factor, steps: Math.max(from.steps, now.steps) + 1 };
  }
}

/** The number of unit steps from the origin to a point. */
export function coordinateSum(at: BoundsPoint): number {
  return at.reduce((sum, value) => sum + value, 0);
}

/** `point` with its i-th bound reduced by `steps`. */
function reduceBound(point: BoundsPoint, i: number, steps: number): BoundsPoint {
  return point.with(i, point[i]! - steps);
}

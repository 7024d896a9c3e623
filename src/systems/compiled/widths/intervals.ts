/** Arithmetic on the intervals in which the values of expressions lie. Nothing wraps here: these are whole numbers. */

export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** Stands for every larger number, so that products stay finite. */
const HUGE = 2 ** 64;

export const intervalSpanning = (...ends: number[]): Interval => ({
  low: Math.min(HUGE, Math.max(-HUGE, Math.min(...ends))),
  high: Math.max(-HUGE, Math.min(HUGE, Math.max(...ends))),
});

export const isSubinterval = (inner: Interval, outer: Interval): boolean =>
  inner.low >= outer.low && inner.high <= outer.high;

export const isDisjoint = (a: Interval, b: Interval): boolean => a.high < b.low || b.high < a.low;

/** The range of an integer type with that many bits. */
export const rangeOfInteger = (bits: number, isSigned: boolean): Interval =>
  isSigned ? intervalSpanning(-(2 ** (bits - 1)), 2 ** (bits - 1) - 1) : intervalSpanning(0, 2 ** bits - 1);

/** The interval of `a operator b`; 0..1 for comparisons and logic. */
export function applyIntervalOperator(operator: string, a: Interval, b: Interval): Interval {
  const corners = (of: (x: number, y: number) => number): Interval =>
    intervalSpanning(of(a.low, b.low), of(a.low, b.high), of(a.high, b.low), of(a.high, b.high));
  const power = (count: number): number => 2 ** Math.min(64, Math.max(0, count));
  const largest = ({ low, high }: Interval): number => Math.max(-low, high);
  switch (operator) {
    case "+":
      return corners((x, y) => x + y);
    case "-":
      return corners((x, y) => x - y);
    case "*":
      return corners((x, y) => x * y);
    case "<<":
      return corners((x, y) => x * power(y));
    case ">>":
      return corners((x, y) => Math.floor(x / power(y)));
    case "/":
      return b.low >= 0
        ? corners((x, y) => Math.trunc(x / Math.max(1, y)))
        : intervalSpanning(-largest(a), largest(a));
    case "%":
      return intervalSpanning(
        Math.min(0, Math.max(a.low, 1 - largest(b))),
        Math.max(0, Math.min(a.high, largest(b) - 1)),
      );
    case "&": {
      const masks = [a, b].filter(({ low }) => low >= 0);
      return masks.length > 0
        ? intervalSpanning(0, Math.min(...masks.map(({ high }) => high)))
        : allBitsOf(a, b);
    }
    case "|":
    case "^":
      return allBitsOf(a, b);
  }
  return intervalSpanning(0, 1);
}

function allBitsOf(a: Interval, b: Interval): Interval {
  const limit = 2 ** Math.ceil(Math.log2(Math.max(-a.low, -b.low, a.high + 1, b.high + 1)));
  return intervalSpanning(Math.min(a.low, b.low) < 0 ? -limit : 0, limit - 1);
}

/** Extrapolates a variable's interval over `rounds` iterations of a loop, from its intervals after three consecutive ones. */
export function extrapolateInterval(
  [first, second, third]: readonly [Interval, Interval, Interval],
  rounds: number,
): Interval {
  const further = (earlier: number, later: number): number => (later > earlier ? HUGE : later * rounds);
  return intervalSpanning(
    third.low - further(first.low - second.low, second.low - third.low),
    third.high + further(second.high - first.high, third.high - second.high),
  );
}

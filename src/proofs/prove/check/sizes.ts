/** Chooses the sizes at which a translation is checked. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { distinctByJson } from "../../../modelling/schema/plain/same.ts";
import { atMost } from "../logic/formulas.ts";
import { tryWithSafeIntegers } from "../logic/sums.ts";
import { subterms, type Term } from "../logic/term.ts";
import type { ModelTranslation } from "./translation.ts";
import { interpretationAtBounds } from "./translation.ts";

/** The large sizes: values for all bounds together, and one for each bound alone. That is above 16, where subsets get another order. */
const LARGE = { all: [7, 13], one: 17 };
/** How many numbers of the code get sizes of their own, besides those that are compared with a bound. */
const MAX_NUMBERS = 4;

export interface TranslationCheckSizes {
  /** The default, the least, both sides of each comparison of bounds, and some large sizes; the more important ones first. */
  readonly all: readonly Assignments[];
  /** The sizes that the numbers in the code call for. */
  readonly ofNumbers: readonly Assignments[];
}

/** @param formulas all those of the translation.  @param numbers those of the code */
export function translationCheckSizes(
  translation: ModelTranslation,
  { model, bounds }: Instance,
  { formulas, numbers }: { readonly formulas: readonly Term[]; readonly numbers: readonly number[] },
): TranslationCheckSizes {
  const { free } = translation.scope;
  const at = (names: readonly string[], value: (name: string) => number): Assignments => ({
    ...bounds,
    ...Object.fromEntries(names.map((name) => [name, Math.max(model.bounds[name]!.min, value(name))])),
  });
  const eachAndAll = (value: (name: string) => number): Assignments[] => [
    ...free.map((name) => at([name], value)),
    at(free, value),
  ];
  const crossings = comparisonsOfBounds(formulas).flatMap((test) =>
    free.flatMap((name) => {
      const holds = (value: number) => holdsAt(translation, { ...bounds, [name]: value }, test);
      const isUsed = subterms([test]).includes(translation.system.bounds.get(name)!);
      const values = isUsed ? turningPoints(model.bounds[name]!.min, holds) : [];
      return values.flatMap((value) => [at([name], () => value - 1), at([name], () => value)]);
    }),
  );
  // A node or a length can only reach a number of the code if a bound is larger.
  const beyond = numbers
    .filter((number) => free.some((name) => number >= bounds[name]!) && number > 3)
    .sort((a, b) => a - b);
  const reached = [...beyond.slice(0, MAX_NUMBERS - 1), ...beyond.slice(-1)];
  const reaching = reached.flatMap((number) => eachAndAll((name) => Math.max(number + 2, bounds[name]!)));
  // A search can get this far, and numbers that grow with a bound may no longer be exact there.
  const largest = free.flatMap((name) => {
    const { max } = model.bounds[name]!;
    return max > LARGE.one && !reached.includes(max) ? [at([name], () => max)] : [];
  });
  const all = [
    bounds,
    ...eachAndAll(() => -Infinity),
    ...crossings,
    at(free, (name) => bounds[name]! + 1),
    ...LARGE.all.map((size) => at(free, (name) => Math.max(size, bounds[name]!))),
    ...free.map((name) => at([name], () => Math.max(LARGE.one, bounds[name]!))),
    ...reaching,
    ...largest,
  ];
  const near = new Map<Assignments, Assignments[]>();
  const withBuilt = (sizes: readonly Assignments[]): Assignments[] =>
    distinctByJson(
      sizes.flatMap((size) => [size, ...getOrCreate(near, size, () => builtNear(translation, size))]),
    );
  return { all: withBuilt(all), ofNumbers: withBuilt([...reaching.toReversed(), ...crossings.toReversed()]) };
}

/** `undefined` where a number is not exact. */
const holdsAt = (translation: ModelTranslation, bounds: Assignments, test: Term): boolean | undefined =>
  tryWithSafeIntegers(() => interpretationAtBounds(translation, bounds).holds(test));

const MAX_RAISE = 128;

/** If `system` throws at a size, one where it does not, with one bound raised: `nodes >= 3 * faulty + 1` needs more nodes. */
function builtNear(translation: ModelTranslation, size: Assignments): Assignments[] {
  const { scope, system } = translation;
  const isBuilt = (one: Assignments): boolean => holdsAt(translation, one, system.setup.term) === true;
  if (isBuilt(size)) return [];
  for (let by = 1; by <= MAX_RAISE; by++) {
    const found = scope.free.map((name) => ({ ...size, [name]: size[name]! + by })).find(isBuilt);
    if (found !== undefined) return [found];
  }
  return [];
}

/** The inequalities in some formulas that depend only on the bounds. An equation gives two. */
function comparisonsOfBounds(formulas: readonly Term[]): Term[] {
  const ofBounds = new Set<Term>();
  for (const term of subterms(formulas)) {
    const isPlain = term.free.length === 0 && (term.details.symbol?.isArithmetic ?? true);
    if (isPlain && term.operands.every((one) => ofBounds.has(one))) ofBounds.add(term);
  }
  return [...ofBounds].flatMap((term) => {
    const [a, b] = term.operands;
    if (term.operator === "<=") return [term];
    return term.operator === "=" && a!.sort === "Int" ? [atMost(a!, b!), atMost(b!, a!)] : [];
  });
}

const MAX_TURNING_POINTS = 2;
const LARGEST = 2 ** 31;

/** The first numbers above `least` at which a test changes its answer. Beyond the first few, it must change only once in a doubling. */
function turningPoints(least: number, holds: (value: number) => boolean | undefined): number[] {
  const points: number[] = [];
  for (let low = least; low < LARGEST && points.length < MAX_TURNING_POINTS;) {
    let high = low - least < 16 ? low + 1 : least + 2 * (low - least);
    const [before, after] = [holds(low), holds(high)];
    if (after === undefined) break;
    if (after !== before) {
      while (high - low > 1) {
        const middle = Math.floor((low + high) / 2);
        if (holds(middle) === before) low = middle;
        else high = middle;
      }
      points.push(high);
    }
    low = high;
  }
  return points;
}

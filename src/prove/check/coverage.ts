/** Which branches of the model's code the compared states have taken. */

import { entry } from "../../base/entry.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import { blankDatum, Sequence } from "../logic/data.ts";
import type { Loop } from "../logic/loop.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { ifExact } from "../logic/sums.ts";
import { FALSE, type Term } from "../logic/term.ts";
import { TooMuchWork } from "../logic/work.ts";
import type { Branch, CodeLocation, Extent, Probe } from "../values/execution.ts";

/** Code that runs in a state: the tests of one, or the steps of an action, which for `undefined` is `init`. */
export type InState = "state" | { readonly action: string | undefined };
export type Origin = "system" | InState;

/** One way that some code can go. */
export interface Way {
  readonly key: string;
  readonly place: CodeLocation;
  readonly outcome: string;
  readonly of: Branch["of"];
  /** Some conditions under which it goes that way. They may have the variables of loops. */
  readonly visits: { readonly origin: Origin; readonly when: Term }[];
  /** How often a comparison has gone that way, without an error. */
  count: number;
  /** Whether one has that ended in an error. Some ways always do. */
  isTakenInError: boolean;
  /** Whether the solver has found that no state goes that way. */
  isImpossible?: boolean;
  /** Whether it is watched however often it was taken. */
  isFollowed?: boolean;
}

export const keyOfWay = ({ place, outcome }: Branch): string => `${place.key} ${outcome}`;

/** A way counts as rare, and is watched, until so many comparisons have taken it. */
const ENOUGH = 6;
/** A function that many formulas call is only watched in some. */
const MAX_VISITS = 24;

type Watched =
  | { readonly when: Term; readonly way: Way }
  | { readonly when: Term; readonly loop: Loop; readonly inner: readonly Watched[] };

const isWitnessedError = ({ of, isTakenInError }: Way): boolean => of === "error" && isTakenInError;

export const isRareWay = (way: Way): boolean =>
  (way.count < ENOUGH && !isWitnessedError(way)) || way.isFollowed === true;

export const isMissed = (way: Way): boolean => way.count === 0 && !isWitnessedError(way);

/** Whether code may go a rare way there. */
const isRare = (one: Watched, isInError: boolean): boolean =>
  "way" in one
    ? isRareWay(one.way) && (isInError || one.way.of !== "error")
    : one.inner.some((inner) => isRare(inner, isInError));

/** Whether the comparisons that `code` makes go some way. */
export function goes(way: Way, code: () => void): boolean {
  const { count } = way;
  way.isFollowed = true;
  code();
  way.isFollowed = false;
  return way.count > count;
}

export class Coverage {
  /** The ways that were taken for the first time, until somebody notes where. */
  readonly newlyTaken: Way[] = [];
  readonly #ways = new Map<string, Way>();
  readonly #watched = new Map<readonly Probe[], readonly Watched[]>();

  /** Those that the formulas do not exclude at first sight. */
  get ways(): Way[] {
    return [...this.#ways.values()].filter(({ visits }) => visits.length > 0);
  }

  watch(origin: Origin, probes: readonly Probe[]): void {
    const prepare = (probe: Probe): Watched[] => {
      if (probe.kind === "loop") return [{ ...probe, inner: probe.probes.flatMap(prepare) }];
      if (probe.kind !== "branch") return [];
      // A hypothesis leaves out the states in which its claim throws, so each such error needs a witness. Goals must exclude the others.
      if (probe.of === "error" && origin !== "state") return [];
      const [key, { place, outcome, of }] = [keyOfWay(probe), probe];
      const way = entry(this.#ways, key, () => ({
        key,
        place,
        outcome,
        of,
        visits: [],
        count: 0,
        isTakenInError: false,
      }));
      const when = way.visits.length < MAX_VISITS ? probe.when() : FALSE;
      if (when === FALSE) return [];
      way.visits.push({ origin, when });
      return [{ when, way }];
    };
    entry(this.#watched, probes, () => probes.flatMap(prepare));
  }

  /** Counts the ways that some watched code takes.  @returns whether one of them is rare */
  note(world: Interpretation, probes: readonly Probe[], isInError: boolean): boolean {
    const taken = new Set<Way>();
    const visit = (one: Watched): void => {
      if (!isRare(one, isInError) || ("way" in one && taken.has(one.way)) || !world.holds(one.when)) return;
      if ("way" in one) taken.add(one.way);
      else
        for (const data of one.loop.run(world).iterations)
          world.with(one.loop.variables, data, () => one.inner.forEach(visit));
    };
    this.#watched.get(probes)!.forEach(visit);
    const isNew = [...taken].some((way) => !isInError || !way.isTakenInError);
    for (const way of taken) {
      if (isInError) way.isTakenInError = true;
      else if (way.count++ === 0) this.newlyTaken.push(way);
    }
    return isNew;
  }
}

/** Runs every loop of some code, before the real code is tried.  @throws TooMuchWork if that would take long; Unprovable */
export function requireQuick(world: Interpretation, probes: readonly Probe[]): void {
  for (const probe of probes) {
    if (
      probe.kind === "extent" &&
      (ifExact(() => world.value(probe.amount) as number) ?? Infinity) > probe.most
    )
      throw probe.refusal?.() ?? new TooMuchWork();
    if (probe.kind !== "loop" || !world.holds(probe.when)) continue;
    for (const data of probe.loop.run(world).iterations)
      world.with(probe.loop.variables, data, () => requireQuick(world, probe.probes));
  }
}

/** Whether a loop hands a list on to its next iteration. */
export const mayGrowLists = (probes: readonly Probe[]): boolean =>
  probes.some(
    (one) =>
      one.kind === "loop" &&
      (one.loop.handed.some(({ before }) => blankDatum(before.sort) instanceof Sequence) ||
        mayGrowLists(one.probes)),
  );

/** The extents that the bounds alone decide. */
export function extentsOfBounds(probes: readonly Probe[]): Extent[] {
  const all = (some: readonly Probe[]): Extent[] =>
    some.flatMap((one) => (one.kind === "loop" ? all(one.probes) : one.kind === "extent" ? [one] : []));
  const different = new Map(all(probes).map((one) => [`${one.amount.id} ${one.most}`, one]));
  return [...different.values()].filter(
    ({ amount, refusal }) => refusal === undefined && amount.free.length === 0 && !dependsOnState([amount]),
  );
}

/** Which branches of the model's code the compared states have taken. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import { ConcreteSequence, defaultDatumOfSort } from "../logic/data.ts";
import type { SymbolicLoop } from "../logic/loop.ts";
import { dependsOnState } from "../logic/smt-lib.ts";
import { tryWithSafeIntegers } from "../logic/sums.ts";
import { FALSE, type Term } from "../logic/term.ts";
import { TooMuchWork } from "../logic/work.ts";
import type {
  BranchWatchpoint,
  CodeLocation,
  TranslationWatchpoint,
  WorkSizeWatchpoint,
} from "../values/execution.ts";

/** Code that runs in a state: `"state"` stands for the claims about it, and an action for its steps. The action `undefined` is `init`. */
export type StateCodeOrigin = "state" | { readonly action: string | undefined };
export type CoveredCodeOrigin = "system" | StateCodeOrigin;

/** One way that some code can go: a {@link BranchWatchpoint} with all its occurrences in the formulas, and how often it was covered. */
export interface BranchCoverageEntry {
  readonly key: string;
  readonly place: CodeLocation;
  readonly outcome: string;
  readonly of: BranchWatchpoint["of"];
  /** Some conditions under which it goes that way. They may have the variables of loops. */
  readonly visits: { readonly origin: CoveredCodeOrigin; readonly when: Term }[];
  /** How often a comparison has gone that way, without an error. */
  count: number;
  /** Whether a comparison that ended in an error has gone that way. Some ways always end in one. */
  isTakenInError: boolean;
  /** Whether the solver has found that no state goes that way. */
  isImpossible?: boolean;
  /** Whether it is watched however often it was taken. */
  isFollowed?: boolean;
}

export const branchKey = ({ place, outcome }: BranchWatchpoint): string => `${place.key} ${outcome}`;

/** A way counts as rare, and is watched, until so many comparisons have taken it. */
const ENOUGH = 6;
/** A function that many formulas call is only watched in some. */
const MAX_VISITS = 24;

type Watched =
  | { readonly when: Term; readonly way: BranchCoverageEntry }
  | { readonly when: Term; readonly loop: SymbolicLoop; readonly inner: readonly Watched[] };

const isWitnessedError = ({ of, isTakenInError }: BranchCoverageEntry): boolean =>
  of === "error" && isTakenInError;

export const isRareBranch = (way: BranchCoverageEntry): boolean =>
  (way.count < ENOUGH && !isWitnessedError(way)) || way.isFollowed === true;

export const isMissedBranch = (way: BranchCoverageEntry): boolean =>
  way.count === 0 && !isWitnessedError(way);

/** Whether code may go a rare way there. */
const isRare = (one: Watched, isInError: boolean): boolean =>
  "way" in one
    ? isRareBranch(one.way) && (isInError || one.way.of !== "error")
    : one.inner.some((inner) => isRare(inner, isInError));

/** Whether the comparisons that `code` makes go some way. */
export function takesBranch(way: BranchCoverageEntry, code: () => void): boolean {
  const { count } = way;
  way.isFollowed = true;
  code();
  way.isFollowed = false;
  return way.count > count;
}

export class BranchCoverage {
  /** The ways that were taken for the first time, until somebody notes where. */
  readonly newlyTaken: BranchCoverageEntry[] = [];
  readonly #ways = new Map<string, BranchCoverageEntry>();
  readonly #watched = new Map<readonly TranslationWatchpoint[], readonly Watched[]>();

  /** The ways whose conditions do not simplify to false. */
  get ways(): BranchCoverageEntry[] {
    return [...this.#ways.values()].filter(({ visits }) => visits.length > 0);
  }

  /** Registers the branches of some code, so that {@link note} can count them. */
  watch(origin: CoveredCodeOrigin, watchpoints: readonly TranslationWatchpoint[]): void {
    const prepare = (watchpoint: TranslationWatchpoint): Watched[] => {
      if (watchpoint.kind === "loop")
        return [{ ...watchpoint, inner: watchpoint.watchpoints.flatMap(prepare) }];
      if (watchpoint.kind !== "branch") return [];
      // A hypothesis leaves out the states in which its claim throws, so each such error needs a witness. Goals must exclude the others.
      if (watchpoint.of === "error" && origin !== "state") return [];
      const key = branchKey(watchpoint);
      const { place, outcome, of } = watchpoint;
      const way = getOrCreate(this.#ways, key, () => ({
        key,
        place,
        outcome,
        of,
        visits: [],
        count: 0,
        isTakenInError: false,
      }));
      const when = way.visits.length < MAX_VISITS ? watchpoint.when() : FALSE;
      if (when === FALSE) return [];
      way.visits.push({ origin, when });
      return [{ when, way }];
    };
    getOrCreate(this.#watched, watchpoints, () => watchpoints.flatMap(prepare));
  }

  /** Counts the ways that some watched code takes.  @returns whether one of them is rare */
  note(world: Interpretation, watchpoints: readonly TranslationWatchpoint[], isInError: boolean): boolean {
    const taken = new Set<BranchCoverageEntry>();
    const visit = (one: Watched): void => {
      if (!isRare(one, isInError) || ("way" in one && taken.has(one.way)) || !world.holds(one.when)) return;
      if ("way" in one) taken.add(one.way);
      else
        for (const data of one.loop.run(world).iterations)
          world.with(one.loop.variables, data, () => one.inner.forEach(visit));
    };
    this.#watched.get(watchpoints)!.forEach(visit);
    const isNew = [...taken].some((way) => !isInError || !way.isTakenInError);
    for (const way of taken) {
      if (isInError) way.isTakenInError = true;
      else if (way.count++ === 0) this.newlyTaken.push(way);
    }
    return isNew;
  }
}

/** Runs every loop of some code, before the real code is tried.  @throws TooMuchWork if that would take long; Unprovable */
export function requireQuickLoops(
  world: Interpretation,
  watchpoints: readonly TranslationWatchpoint[],
): void {
  for (const watchpoint of watchpoints) {
    if (
      watchpoint.kind === "extent" &&
      (tryWithSafeIntegers(() => world.value(watchpoint.amount) as number) ?? Infinity) > watchpoint.most
    )
      throw watchpoint.refusal?.() ?? new TooMuchWork();
    if (watchpoint.kind !== "loop" || !world.holds(watchpoint.when)) continue;
    for (const data of watchpoint.loop.run(world).iterations)
      world.with(watchpoint.loop.variables, data, () => requireQuickLoops(world, watchpoint.watchpoints));
  }
}

/** Whether a loop hands a list on to its next iteration. */
export const mayGrowLists = (watchpoints: readonly TranslationWatchpoint[]): boolean =>
  watchpoints.some(
    (one) =>
      one.kind === "loop" &&
      (one.loop.handed.some(({ before }) => defaultDatumOfSort(before.sort) instanceof ConcreteSequence) ||
        mayGrowLists(one.watchpoints)),
  );

/** The extents that the bounds alone decide. They tell whether a size is too slow before any state is tried. */
export function boundsOnlyWorkWatchpoints(
  watchpoints: readonly TranslationWatchpoint[],
): WorkSizeWatchpoint[] {
  const all = (some: readonly TranslationWatchpoint[]): WorkSizeWatchpoint[] =>
    some.flatMap((one) => (one.kind === "loop" ? all(one.watchpoints) : one.kind === "extent" ? [one] : []));
  const different = new Map(all(watchpoints).map((one) => [`${one.amount.id} ${one.most}`, one]));
  return [...different.values()].filter(
    ({ amount, refusal }) => refusal === undefined && amount.free.length === 0 && !dependsOnState([amount]),
  );
}

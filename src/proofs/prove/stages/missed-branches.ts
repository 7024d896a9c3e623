/** Has the solver find sizes and states for the branches that random states have missed, and compares the translation there. */

import { assumptionText, assumptionTextsAbout } from "../../../base/explanations/assumptions.ts";
import { type Assignments, assignmentsText } from "../../../modelling/model/assignments.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { distinctByJson, hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { type BranchCoverageEntry, isMissedBranch, type StateCodeOrigin } from "../check/coverage.ts";
import { isChosenFromType, tryModelCode } from "../check/plain-steps.ts";
import { MAX_RANDOM_LIST_LENGTH } from "../check/random-values.ts";
import type { TranslationCheck } from "../check/translation-check.ts";
import type { StepSample, TranslationTrialAtSize } from "../check/trial.ts";
import { and, atMost, or } from "../logic/formulas.ts";
import { freeVariablesToConstants, skolemize } from "../logic/goals.ts";
import { CARDINALITY_FACT_LEVELS } from "../logic/sizes.ts";
import { literal, type Term } from "../logic/term.ts";
import { matchesConcreteValue } from "../values/concrete.ts";
import { messageWithLocation } from "../values/execution.ts";
import type { ParameterizedModelTranslation, ProofContext } from "./all-sizes.ts";
import type { BranchCoverageWitness, SmallInstanceInduction } from "./small-size.ts";

/** The solver's steps to find a size, and a state there. */
const STEPS = { size: 150_000, state: 1_000_000 };
/** The most branches and thresholds for which a size is sought, the most sizes tried, and the most actions tried for a branch. */
const MAX = { branches: 48, thresholds: 256, sizes: 12, origins: 3 };

/** The order in which the kinds of branches are sought, the lowest first. */
const PRIORITY = { condition: 0, loop: 0, error: 1, value: 2, threshold: 3 };

/** Uses a small size, unless the model is too large to be written out there. */
export type SmallInstanceRunner = <T>(
  instance: Instance,
  use: (size: SmallInstanceInduction) => Promise<T>,
) => Promise<T | undefined>;

export class UncoveredBranchSearch {
  readonly #check: TranslationCheck;
  readonly #all: ParameterizedModelTranslation;
  readonly #setting: ProofContext;
  readonly #at: SmallInstanceRunner;

  constructor(
    check: TranslationCheck,
    all: ParameterizedModelTranslation,
    setting: ProofContext,
    at: SmallInstanceRunner,
  ) {
    this.#check = check;
    this.#all = all;
    this.#setting = setting;
    this.#at = at;
  }

  /**
   * @param bounds those of the search
   * @returns assumptions that exclude the runs which need larger numbers than the check can try
   * @throws Difference
   */
  async seek(bounds: Assignments): Promise<string[]> {
    const check = this.#check;
    const { pace } = this.#setting;
    const ways = check.missed
      .filter((way) => !way.isTakenInError || originsOf(way).length > 0)
      .sort((one, other) => PRIORITY[one.of] - PRIORITY[other.of]);
    // Mostly these are loops that cannot be empty and errors that cannot happen, and one question settles all of a kind.
    for (const kind of ["loop", "error", "threshold"]) {
      const alike = ways.filter(({ of }) => of === kind);
      if (alike.length > 1) await this.#sizeFor(alike, bounds);
    }
    // A size that is written out answers sooner than the formulas for all sizes.
    await this.#seekAt(bounds, ways);
    const left = ways
      .filter(isSought)
      .filter(({ of }, i) => i < (of === "threshold" ? MAX.thresholds : MAX.branches));
    const sizes = await Promise.all(left.map((way) => this.#sizeFor([way], bounds)));
    const tried = [bounds];
    for (const [i, size] of sizes.entries()) {
      if (!isSought(left[i]!) || tried.some((other) => hasSameJsonText(other, size))) continue;
      if (tried.push(size) > MAX.sizes) break;
      await pace.run(() => check.sampleAt(size));
      await this.#seekAt(size, ways);
    }
    await pace.run(() => check.sampleExtremes(() => !ways.some(isUnpassed)));
    return this.#assumptions(ways, new Map(left.map((way, i) => [way, sizes[i]!])));
  }

  /** @param sizes those that the solver has found for some of the ways */
  async #assumptions(
    ways: readonly BranchCoverageEntry[],
    sizes: ReadonlyMap<BranchCoverageEntry, Assignments>,
  ): Promise<string[]> {
    const branches: string[] = [];
    const thresholds = new Set<string>();
    for (const way of ways.filter(isSought)) {
      const size = sizes.get(way);
      const isBeyond =
        (isUnpassed(way) && !this.#hasTriedAbove(way)) || (size && (await this.#needsTooLarge(way, size)));
      if (!isBeyond) continue;
      if (way.of === "threshold") thresholds.add(way.place.locate() ?? "a function without a file");
      else
        branches.push(
          assumptionText("large-branch", {
            sizes: assignmentsText(size!),
            place: messageWithLocation(way.place, way.outcome),
          }),
        );
    }
    return [...branches, ...assumptionTextsAbout("large-number", [...thresholds])];
  }

  /**
   * Whether the check has tried sizes and lists beyond all numbers in a way's conditions. If so, large numbers are not why it is missed.
   */
  #hasTriedAbove({ visits }: BranchCoverageEntry): boolean {
    const most = Math.max(...visits.map(({ when }) => when.magnitude));
    const isAbove = (size: Assignments): boolean =>
      this.#setting.scope.free.every((name) => size[name]! > most);
    return most < MAX_RANDOM_LIST_LENGTH && this.#check.tried.some(isAbove);
  }

  /** Whether the check has not tried `size`, and the code cannot go this way at or below any size that it has tried. */
  async #needsTooLarge(way: BranchCoverageEntry, size: Assignments): Promise<boolean> {
    const check = this.#check;
    const { system } = this.#all;
    const { scope } = this.#setting;
    if (check.tried.some((one) => hasSameJsonText(one, size))) return false;
    const isUpTo = (most: Assignments): Term =>
      and(...scope.free.map((name) => atMost(system.bounds.get(name)!, literal(most[name]!))));
    return (await this.#ask([way], or(...check.tried.map(isUpTo)))).outcome === "unsat";
  }

  /** Asks for bounds at which the code goes one of some ways. */
  #ask(ways: readonly BranchCoverageEntry[], ...conditions: readonly Term[]) {
    const visits = ways.flatMap((way) => way.visits);
    const { system } = this.#all;
    const { scope, queries } = this.#setting;
    return queries.ask(
      [
        system.setup.term,
        skolemize(or(...visits.map(({ when }) => freeVariablesToConstants(when)))),
        ...conditions,
      ],
      { steps: STEPS.size, level: CARDINALITY_FACT_LEVELS.counts, options: { "smt.mbqi": true } },
      scope.free.map((name) => system.bounds.get(name)!),
    );
  }

  /** Bounds at which the code may go one of some ways. If the solver cannot tell, they are somewhat larger ones. */
  async #sizeFor(ways: readonly BranchCoverageEntry[], bounds: Assignments): Promise<Assignments> {
    if (!ways.some(isSought)) return bounds;
    const { scope } = this.#setting;
    const { outcome, values } = await this.#ask(ways);
    for (const way of ways) way.isImpossible = outcome === "unsat";
    const free = scope.free.map((name, i) => [name, outcome === "sat" ? values[i] : bounds[name]! + 2]);
    return { ...bounds, ...Object.fromEntries(free) };
  }

  async #seekAt(bounds: Assignments, ways: readonly BranchCoverageEntry[]): Promise<void> {
    const { pace } = this.#setting;
    const origins = distinctByJson(ways.filter(isSought).flatMap(originsOf));
    const trial = origins.length === 0 ? undefined : await pace.run(() => this.#check.trialAt(bounds));
    if (trial === undefined) return;
    const seekIn = async (
      size: SmallInstanceInduction,
      origin: StateCodeOrigin,
      mayFail: boolean,
    ): Promise<void> => {
      const isOpen = (way: BranchCoverageEntry): boolean =>
        isSought(way) &&
        (mayFail ? !way.isTakenInError : way.of !== "error") &&
        originsOf(way).some((one) => hasSameJsonText(one, origin));
      for (let sought = ways.filter(isOpen); sought.length > 0;) {
        const found = await size.seek(origin, {
          keys: sought.map(({ key }) => key),
          mayFail,
          steps: STEPS.state,
        });
        if (found === undefined) return;
        await pace.run(() => trial.compare(sampleOf(trial, origin, found)));
        sought = sought.filter((way) => isOpen(way) && !found.keys.includes(way.key));
      }
    };
    await this.#at(trial.instance, async (size) => {
      for (const mayFail of [false, true]) for (const origin of origins) await seekIn(size, origin, mayFail);
    });
  }
}

const isSought = (way: BranchCoverageEntry): boolean => isMissedBranch(way) && !way.isImpossible;

const isUnpassed = (way: BranchCoverageEntry): boolean =>
  way.of === "threshold" && isSought(way) && !way.isTakenInError;

/** The code in which a state for a branch is sought. Claims about a state also run after each action, but seeking there adds nothing. */
function originsOf({ visits }: BranchCoverageEntry): StateCodeOrigin[] {
  const all = distinctByJson(visits.flatMap(({ origin }) => (origin === "system" ? [] : [origin])));
  return all.includes("state") ? ["state"] : all.slice(0, MAX.origins);
}

function sampleOf(
  { instance, comparison: { plain } }: TranslationTrialAtSize,
  origin: StateCodeOrigin,
  found: BranchCoverageWitness,
): StepSample {
  if (origin === "state") return { state: found.state };
  const state = origin.action === undefined ? instance.root.initial : found.state;
  const picks = plain.transition(origin.action).parameters.map(([, domain], i) => {
    const value = tryModelCode(() => domain.type!.taken(found.parameters[i], ""));
    if (isChosenFromType(domain)) return "value" in value ? value.value : domain.type!.initial;
    const offered = plain.offered(state, domain, undefined);
    const values = "value" in offered ? offered.value : [];
    return Math.max(
      0,
      values.findIndex((real) => matchesConcreteValue(found.parameters[i], real)),
    );
  });
  return { state, step: { action: origin.action, picks } };
}

/**
 * Checks a translation on the model that it was made from. It evaluates the formulas for all sizes in concrete states, and
 * compares them with the plain implementation. That is a test: it can show that the translation is wrong, but not that it is right.
 */

import { Random } from "../../../base/random.ts";
import { type Assignments, sumOfAssignedValues } from "../../../modelling/model/assignments.ts";
import { type Instance, stateAndParameterTypes } from "../../../modelling/model/instance.ts";
import { distinctByJson } from "../../../modelling/schema/plain/same.ts";
import type { TranslationTest } from "../../../verdicts/judge/proof.ts";
import { tryWithSafeIntegers } from "../logic/sums.ts";
import { subterms, type Term } from "../logic/term.ts";
import { runWithinWorkBudget, workStepsSpent } from "../logic/work.ts";
import type { SymbolicStore } from "../state/store.ts";
import type { Obligation } from "../system/obligations.ts";
import type { FormulaWithHazards } from "../system/symbolic-system.ts";
import { messageWithLocation, type WorkSizeWatchpoint } from "../values/execution.ts";
import type { ViolatingStep } from "./comparison-context.ts";
import {
  BranchCoverage,
  type BranchCoverageEntry,
  boundsOnlyWorkWatchpoints,
  type CoveredCodeOrigin,
  isMissedBranch,
  isRareBranch,
} from "./coverage.ts";
import { AssumedFactTester } from "./facts.ts";
import { requireKnownFields } from "./mistakes.ts";
import { OperandCollector } from "./operand-comparison.ts";
import { countStateCells, instantiateAndCompareSystem, requireDeclaredOrdersKept } from "./same-system.ts";
import { translationCheckSizes } from "./sizes.ts";
import { interpretationAtBounds, type ModelTranslation } from "./translation.ts";
import { type TranslationTestBench, TranslationTrialAtSize } from "./trial.ts";

/** The steps of evaluation for all sizes together. Ten million take a second or two. */
const EFFORT = {
  least: 1_200_000,
  forEachTerm: 150,
  forEachCell: 1500,
  most: 20_000_000,
  ofExtremes: 10_000_000,
};
const ROUNDS_OF_EXTREMES = 64;
/** The steps that are charged for one state besides its formulas, and the least that are charged for a step of the real code. */
const STEPS_OF_ROUND = 2000;
const STEPS_OF_PLAIN = 30;
/** The share of the effort for varying the witnesses of common branches, and the largest share that one witness gets. */
const VARYING = { common: 1 / 4, each: 1 / 12 };
const MAX_SIZES = 64;
/** A size is left out if its states have more than so many values beyond those of a state of the search. */
const MAX_CELLS = 3000;
const MAX_STEPS_TO_BUILD = 3_000_000;

export class TranslationCheck {
  readonly #bench: TranslationTestBench;
  readonly #instance: Instance;
  readonly sizes: readonly Assignments[];
  /** The sizes that the numbers in the code call for. */
  readonly sizesOfNumbers: readonly Assignments[];
  /** The small sizes at which a type or a budget is invalid, each with the reason. */
  readonly unbuilt: string[] = [];
  readonly #invalid = new Set<string>();
  readonly #trials = new Map<string, TranslationTrialAtSize | undefined>();
  /** Collects the operands in the code of `system`. */
  readonly #operands = new OperandCollector();
  readonly #formulas: readonly FormulaWithHazards[];
  readonly #extents: readonly WorkSizeWatchpoint[];
  readonly #stepsOfSize: number;
  /** How many values a state of the search has. */
  readonly #cells: number;

  /** @param instance the model at the bounds of the search.  @param share the fraction of the usual effort to spend */
  constructor(translation: ModelTranslation, instance: Instance, share = 1) {
    const { system, obligations, steps } = translation;
    const coverage = new BranchCoverage();
    const actions = [...steps.keys()];
    const code: (readonly [CoveredCodeOrigin, FormulaWithHazards])[] = [
      ["system", system.setup],
      ...obligations.before.map(([, formula]) => ["state", formula] as const),
      ...actions.map((action) => [{ action }, obligations.step(action)] as const),
      ...actions.flatMap((action) => steps.get(action)!.map(({ formula }) => [{ action }, formula] as const)),
    ];
    const inStates = code.flatMap(([origin, formula]) => (origin === "system" ? [] : [formula]));
    this.#formulas = [system.setup, ...inStates];
    requireDeclaredOrdersKept([...stateAndParameterTypes(instance), ...system.namedTypes], this.#formulas);
    requireKnownFields(instance, inStates);
    for (const action of actions)
      for (const { watchpoints } of obligations.step(action).parameters)
        coverage.watch({ action }, watchpoints);
    for (const [origin, { watchpoints }] of code) coverage.watch(origin, watchpoints);
    const ofStates = [
      system.setup.term,
      ...[system.setup, ...obligations.before.map(([, one]) => one)].flatMap(termsIn),
    ];
    const ofSteps = actions.map((action) => [action, steps.get(action)!.flatMap(termsOfObligation)] as const);
    const formulas = [
      ...ofStates,
      ...ofSteps.flatMap(([, terms]) => terms),
      ...actions.flatMap((action) => writtenIn(obligations.step(action).after)),
      ...coverage.ways.flatMap(({ visits }) => visits.map(({ when }) => when)),
    ];
    const terms = subterms(formulas);
    const folded = terms.flatMap(({ details: { value } }) => (typeof value === "number" ? [value] : []));
    const all = [...code.flatMap(([, one]) => [...one.constants]), ...folded];
    const constants = [...new Map(all.map((one) => [String(one), one])).values()];
    const numbers = constants.filter((one) => typeof one === "number");
    this.#extents = boundsOnlyWorkWatchpoints(
      [...code.map(([, one]) => one), ...actions.flatMap((one) => obligations.step(one).parameters)].flatMap(
        ({ watchpoints }) => watchpoints,
      ),
    );
    const known = new Set<Term>();
    const stateFacts = new AssumedFactTester(ofStates, known);
    this.#bench = {
      translation,
      coverage,
      constants,
      random: new Random(0),
      facts: {
        ofStates: stateFacts,
        ofSteps: new Map(ofSteps.map(([action, own]) => [action, new AssumedFactTester(own, known)])),
      },
      compared: new Set(),
      breaches: [],
      enabled: new Set(),
      counts: { states: 0, steps: 0 },
      witnesses: [],
    };
    this.#instance = instance;
    const sizes = translationCheckSizes(translation, instance, { formulas, numbers });
    [this.sizes, this.sizesOfNumbers] = [sizes.all.slice(0, MAX_SIZES), sizes.ofNumbers];
    this.#cells = countStateCells(system.root, interpretationAtBounds(translation, instance.bounds));
    const effort = Math.min(
      EFFORT.most,
      EFFORT.least + EFFORT.forEachTerm * terms.length + EFFORT.forEachCell * this.#cells,
    );
    this.#stepsOfSize = (share * effort) / this.sizes.length;
  }

  /** The failing steps that were met in states that satisfy all claims, those at small sizes first. */
  get breaches(): ViolatingStep[] {
    return this.#bench.breaches.toSorted(
      (a, b) => sumOfAssignedValues(a.instance.bounds) - sumOfAssignedValues(b.instance.bounds),
    );
  }

  /** Whether some compared state satisfies all claims, and enables `action`. */
  hasEnabled(action: string): boolean {
    return this.#bench.enabled.has(action);
  }

  /** Looks for a breach at smaller bounds than the least so far, by halving the distance to those of the search. */
  narrowBreach(): void {
    for (const name of this.#bench.translation.scope.free) {
      const least = (): Assignments => this.breaches[0]!.instance.bounds;
      for (let low = this.#instance.bounds[name]!; least()[name]! - low > 1;) {
        const middle = Math.floor((low + least()[name]!) / 2);
        const bounds = { ...least(), [name]: middle };
        if (this.breaches[0]!.action === undefined) this.trialAt(bounds)?.compareStarts();
        this.sampleAt(bounds);
        if (least()[name]! > middle) low = middle;
      }
    }
  }

  /** The sizes at which states were compared. */
  get tried(): Assignments[] {
    return [...this.#trials.values()].flatMap((trial) => (trial?.hasCompared ? [trial.instance.bounds] : []));
  }

  /** The ways of the model's own code that no comparison has taken, or only one that ended in an error. */
  get missed(): BranchCoverageEntry[] {
    return this.#bench.coverage.ways.filter((way) => isMissedBranch(way) && way.place.isOfModel());
  }

  /** Compares random states at one size.  @throws Difference */
  sampleAt(bounds: Assignments): void {
    const trial = this.trialAt(bounds);
    for (
      let end = workStepsSpent() + this.#stepsOfSize;
      trial !== undefined && workStepsSpent() < end;
      end -= STEPS_OF_ROUND
    )
      trial.round();
  }

  /** Compares states with empty and full parts, at the sizes that the numbers in the code call for.  @throws Difference */
  sampleExtremes(isDone: () => boolean): void {
    const end = workStepsSpent() + EFFORT.ofExtremes;
    for (let round = 0; round < ROUNDS_OF_EXTREMES; round++)
      for (const bounds of [this.#instance.bounds, ...this.sizesOfNumbers]) {
        if (isDone() || workStepsSpent() > end) return;
        this.trialAt(bounds)?.extremeRound();
      }
  }

  /**
   * Compares variations of the first sample that took each rare branch, and then those of other branches, the latest first.
   * @throws Difference
   */
  varyWitnesses(): void {
    const effort = this.#stepsOfSize * this.sizes.length;
    const all = this.#bench.witnesses.filter(
      ({ way }) => way.place.isOfModel() && way.visits.some(({ origin }) => origin !== "system"),
    );
    const rare = all.filter(({ way }) => isRareBranch(way));
    const steps = effort * Math.min(VARYING.each, 1 / rare.length);
    // One sample is often the witness of many ways, and its first variations go most of them.
    for (const one of rare) one.trial.vary(one, isRareBranch(one.way) ? steps : VARYING.common * steps);
    const end = workStepsSpent() + VARYING.common * effort;
    for (const one of all.toReversed())
      if (!rare.includes(one) && workStepsSpent() < end) one.trial.vary(one, effort * VARYING.each);
  }

  /** The comparisons at one size; `undefined` if the model refuses these bounds, or is too large there.  @throws Difference */
  trialAt(bounds: Assignments): TranslationTrialAtSize | undefined {
    const key = JSON.stringify(bounds);
    const { translation, coverage } = this.#bench;
    if (!this.#trials.has(key)) {
      const ifSmall = <T>(code: () => T) =>
        runWithinWorkBudget(MAX_STEPS_TO_BUILD, () => tryWithSafeIntegers(code));
      const instance = ifSmall(() =>
        instantiateAndCompareSystem(translation, this.#instance, {
          bounds,
          coverage,
          operands: this.#operands,
          unbuilt: this.unbuilt,
          invalid: this.#invalid,
        }),
      );
      // Each instance settles the order of fields in shared types anew, so the test is repeated at each size.
      if (instance !== undefined) requireDeclaredOrdersKept(stateAndParameterTypes(instance), this.#formulas);
      const world = interpretationAtBounds(translation, bounds);
      const amounts =
        instance && countStateCells(translation.system.root, world) <= this.#cells + MAX_CELLS
          ? ifSmall(() => this.#extents.map(({ amount }) => world.value(amount) as number))
          : undefined;
      const isQuick = amounts?.every((amount, i) => amount <= this.#extents[i]!.most);
      this.#trials.set(
        key,
        isQuick
          ? new TranslationTrialAtSize(this.#bench, instance!, Math.max(STEPS_OF_PLAIN, ...amounts!))
          : undefined,
      );
    }
    return this.#trials.get(key);
  }

  /** The other sizes at which a type or a budget turns invalid, each with the reason. */
  get invalidFrom(): string[] {
    return [...this.#invalid].filter((size) => !this.unbuilt.includes(size));
  }

  /** The conjuncts, properties and actions that were compared in no state. */
  get uncompared(): string[] {
    const { compared, enabled, translation } = this.#bench;
    const { obligations, steps } = translation;
    const all = [...steps.values()].flat().filter(({ claim }) => claim !== "");
    const seen = new Set(all.flatMap(({ claim, formula }) => (compared.has(formula) ? [claim] : [])));
    return distinctByJson([
      ...all.flatMap(({ claim, action }) => (enabled.has(action!) && !seen.has(claim) ? [claim] : [])),
      ...obligations.before.flatMap(([{ name }, formula]) => (compared.has(formula) ? [] : [name])),
      ...[...steps.keys()].flatMap((action) =>
        compared.has(obligations.step(action)) ? [] : [action ?? "init"],
      ),
    ]);
  }

  get summary(): TranslationTest {
    const { coverage, counts } = this.#bench;
    // The summary leaves out impossible counts of iterations, such as none for a loop over a quorum, and errors that did not happen.
    const isWay = ({ of, isImpossible }: BranchCoverageEntry): boolean =>
      of === "condition" || (of === "loop" && !isImpossible);
    const untaken = this.missed.filter((way) => !way.isTakenInError && isWay(way));
    return {
      sizes: this.tried.length,
      ...counts,
      branches: coverage.ways.filter((way) => way.place.isOfModel() && isWay(way)).length,
      untaken: [...new Set(untaken.map(({ place, outcome }) => messageWithLocation(place, outcome)))],
    };
  }
}

const termsIn = ({ term, hazards }: FormulaWithHazards): Term[] => [
  term,
  ...hazards.flatMap(({ when, surely }) => [when, surely]),
];

const termsOfObligation = ({ premise, goal, hypotheses }: Obligation): Term[] => [
  premise,
  goal,
  ...hypotheses.map(({ term }) => term),
];

const writtenIn = (store: SymbolicStore): Term[] =>
  [...store.written.keys()].flatMap((leaf) => store.terms(leaf));

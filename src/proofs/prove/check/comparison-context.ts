/** The size, the state and the step that are being compared. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { isThrownByEngine } from "../../../modelling/model/stack.ts";
import { thrownText } from "../../../modelling/model/thrown.ts";
import type { Interpretation } from "../evaluate/interpretation.ts";
import type { Term } from "../logic/term.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import {
  type CodeLocation,
  type ExecutionHazard,
  type HazardsAndWatchpoints,
  type TranslationWatchpoint,
  Unprovable,
} from "../values/execution.ts";
import { type BranchCoverage, mayGrowLists, requireQuickLoops } from "./coverage.ts";
import { hasLargeNumbers } from "./random-values.ts";
import {
  Difference,
  interpretationAtBounds,
  type ModelTranslation,
  type TranslationCheckPoint,
} from "./translation.ts";

/** A step that goes wrong, from a state that satisfies all claims. No true proof has one. */
export interface ViolatingStep {
  readonly instance: Instance;
  readonly action: string | undefined;
  readonly what: string;
  readonly occasion: TranslationCheckPoint;
}

/** What the comparisons of all sizes have found, short of a difference. */
export interface TranslationCheckFindings {
  readonly coverage: BranchCoverage;
  /** The formulas and obligations that were compared at least once. */
  readonly compared: Set<object>;
  /** The first of each action at each size. */
  readonly breaches: ViolatingStep[];
  /** The actions that a state has enabled which satisfies all claims. */
  readonly enabled: Set<string>;
}

/** What the formulas say of errors. After a `limit` they do not say what the code does. */
export type PredictedErrors =
  { readonly kind: "none" | "limit" } | { readonly kind: "throws"; readonly hazard: ExecutionHazard };

type Code = Pick<HazardsAndWatchpoints, "hazards" | "watchpoints">;

/** A hazard of a loop may quantify over all numbers, so it cannot always be evaluated. */
const MAX_STEPS_OF_HAZARD = 5000;
const MAX_DOUBLINGS = 16;

export class TranslationCheckContext {
  readonly instance: Instance;
  readonly world: Interpretation;
  readonly findings: TranslationCheckFindings;
  state: object;
  stepText: (() => string) | undefined;
  /** Whether the state or the step has gone a way that few others have. */
  isRare = false;
  #mayLoopLong = false;
  readonly #fillsMemory = new Map<readonly TranslationWatchpoint[], boolean>();

  constructor(translation: ModelTranslation, instance: Instance, findings: TranslationCheckFindings) {
    this.instance = instance;
    this.world = interpretationAtBounds(translation, instance.bounds);
    this.findings = findings;
    this.state = instance.root.initial;
  }

  enter(state: object): void {
    [this.state, this.stepText, this.isRare] = [state, undefined, false];
    this.#mayLoopLong = hasLargeNumbers([state, this.instance.bounds]);
  }

  begin(stepText: () => string, hasLargeParameters: boolean): void {
    [this.stepText, this.isRare] = [stepText, false];
    this.#mayLoopLong ||= hasLargeParameters;
  }

  get occasion(): TranslationCheckPoint {
    const { bounds, root } = this.instance;
    return { bounds, root, state: this.state, step: this.stepText?.() };
  }

  differ(place: CodeLocation, what: string): never {
    throw new Difference(place, what, this.occasion);
  }

  /** Some code has thrown, and the formulas have no error.  @throws Unprovable if it has built an invalid type; else Difference */
  unforeseen(place: CodeLocation, code: string, error: unknown): never {
    const what = `${code} throws ${thrownText(error)}`;
    // A value outside its type has a class of its own.
    if (error?.constructor === RangeError && isThrownByEngine(error)) throw new Unprovable(place, what);
    return this.differ(place, `${what}, and the formulas have no error`);
  }

  /** Whether some code may double a list too often at this size. */
  mayFillMemory(watchpoints: readonly TranslationWatchpoint[]): boolean {
    const isLarge = (): boolean => Math.max(...Object.values(this.instance.bounds)) > MAX_DOUBLINGS;
    return getOrCreate(this.#fillsMemory, watchpoints, () => isLarge() && mayGrowLists(watchpoints));
  }

  /**
   * The trouble that the formulas predict for some code. Ask this before the real code runs.
   * @throws Difference if the solver is told something else of a hazard
   */
  troubleIn({ hazards, watchpoints }: Code): PredictedErrors {
    const { world } = this;
    if (this.#mayLoopLong || this.mayFillMemory(watchpoints)) requireQuickLoops(world, watchpoints);
    const met = hazards.filter(({ happens }) => world.holds(happens));
    const seems = (term: Term): boolean | undefined =>
      runWithinWorkBudget(MAX_STEPS_OF_HAZARD, () => world.holds(term));
    const [first] = met;
    if (first === undefined) {
      const stray = hazards.find(({ surely, happens }) => surely !== happens && seems(surely));
      if (stray !== undefined)
        this.differ(stray.place, `the solver is told of an error that does not happen: ${stray.message}`);
      return { kind: "none" };
    }
    if (hazards.every(({ when }) => seems(when) === false))
      this.differ(first.place, `the solver is not told of an error: ${first.message}`);
    return met.every(({ kind }) => kind === "throws") ? { kind: "throws", hazard: first } : { kind: "limit" };
  }

  /** Notes that some code was compared, and which ways it went. */
  note(code: Code, { kind }: PredictedErrors): void {
    if (this.findings.coverage.note(this.world, code.watchpoints, kind !== "none")) this.isRare = true;
    if (kind !== "limit") this.findings.compared.add(code);
  }
}

/**
 * Proves a model by induction for all values of its free bounds, after a search has found no violation. Start reading the prover here.
 *
 * The interpreter in `code` runs the model's own functions on symbolic values (`values`, `state`, `loops`), which gives formulas (`logic`).
 * `system` states the obligations about them, with the ADO's rules from `ado`, and `solver` puts each to Z3. `check` tests the translation:
 * it evaluates the formulas in concrete states (`evaluate`), and compares the results with the real code. This file orders the `stages`.
 * The solver first looks for a counterexample to induction at the size of the search, unless that is large, and then tries each obligation
 * at all sizes. If some stay open, it looks for a counterexample at nearby sizes. Then the translation is checked, and for what is still
 * open the solver tries harder, and looks at larger sizes.
 *
 * The verdict is "proved" only if every obligation is evident or proved by the solver, and the check has found no difference. A
 * counterexample is reported only once the real code has confirmed it. Code that the interpreter cannot follow is refused.
 */

import { assumptionText, assumptionTextsAbout } from "../../base/explanations/assumptions.ts";
import { type Assignments, assignmentsText, sumOfAssignedValues } from "../../modelling/model/assignments.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import {
  blankProof,
  type InductionCounterexample,
  type OpenObligation,
  type Proof,
} from "../../verdicts/judge/proof.ts";
import { assumptionsAboutCode } from "./check/mistakes.ts";
import { Difference, entryFunctionLocation } from "./check/translation.ts";
import { TranslationCheck } from "./check/translation-check.ts";
import { runWithinWorkBudget } from "./logic/work.ts";
import { type ProofTask, proofCacheKey } from "./proof-task.ts";
import { QUICK_STRATEGIES, type SolverStrategy, THOROUGH_STRATEGIES } from "./solver/strategies.ts";
import { unprovedCorollaryMessage, unprovedObligationAdvice } from "./stages/advice.ts";
import { ParameterizedModelTranslation } from "./stages/all-sizes.ts";
import { solverDifficultyAdvice } from "./stages/difficulty.ts";
import { digestOfFormulas } from "./stages/digest.ts";
import { UncoveredBranchSearch } from "./stages/missed-branches.ts";
import { ConcreteInductionCheck, MAX_CONCRETE_CHECK_STEPS } from "./stages/plain-induction.ts";
import {
  LARGER_INSTANCE_BOUND_INCREMENTS,
  SmallInstanceInduction,
  smallInstancesToTry,
  TooLarge,
} from "./stages/small-size.ts";
import { untranslatableProperties } from "./stages/uncovered.ts";
import type { Obligation } from "./system/obligations.ts";
import { NO_CODE_LOCATION, Unprovable } from "./values/execution.ts";

/** A query that proves an obligation, or one that fails to. */
export interface SolverScript {
  readonly name: string;
  readonly text: string;
}

const ALL = [...QUICK_STRATEGIES, ...THOROUGH_STRATEGIES];
const CHECKING = "checking the translation";

/** The solver's steps for one action at a small size: at first, and once an obligation is open. */
const SMALL_STEPS = { first: 2_000_000, later: 4_000_000 };
/** The most steps of translation for writing out a small size: to refute an obligation, and to seek a state for a branch. */
const WRITING = { refute: 30_000_000, seek: 400_000 };
/** How many of the breaches that the check has met are tried as counterexamples. */
const MAX_CONFIRMED = 4;
/**
 * The limits of a second opinion on a finished proof: how many sizes it tries, by how much they must exceed the size of the search, and how
 * many steps the solver gets for an action.
 */
const SECOND_OPINION = { sizes: 6, beyond: 16, steps: 500_000 };

export class Prover {
  /** The actions that no state enables, as far as the solver can tell. */
  readonly neverEnabled: string[] = [];
  readonly #task: ProofTask;
  /** The sizes that have proved too large to write out. No state is sought at or beyond them, except at the size of the search. */
  readonly #large: Instance[] = [];
  #all: ParameterizedModelTranslation | undefined;
  /** The size of the search, which several stages use. */
  #first: SmallInstanceInduction | undefined;
  /** For each free bound, the largest value at which a counterexample to the open obligations was sought. */
  readonly #soughtUpTo: { [bound: string]: number } = {};
  /** The properties outside the proof whose code could not be followed. */
  #unread: readonly string[] = [];
  /** Assumptions that exclude the sizes with a branch that the check cannot reach. */
  #beyondCheck: readonly string[] = [];
  #stage = "translating";

  constructor(task: ProofTask) {
    this.#task = task;
  }

  /** The current stage and the number of proved obligations, for the progress line. */
  get progress(): string {
    const [total, open] = [this.#all?.attempts.size ?? 0, this.#all?.open.length ?? 0];
    return total === 0 ? this.#stage : `${total - open} of ${total} obligations proved, ${this.#stage}`;
  }

  get #open(): OpenObligation[] {
    const all = this.#all;
    return all?.open.map((one) => ({ name: one.name, errors: [], advice: firstAdvice(all, one) })) ?? [];
  }

  /** What a proof with these options does not show, to follow "assuming that". */
  get assumptions(): string[] {
    const parts = this.#task.scope.assumeInRange ? (this.#all?.overflowing ?? []) : [];
    return [
      ...assumptionTextsAbout("in-range", parts),
      ...assumptionTextsAbout("unread-properties", this.#unread),
      ...this.#beyondCheck,
      ...(this.#all ? assumptionsAboutCode(this.#all, this.#task.instance) : []),
      assumptionText("exact-arithmetic"),
    ];
  }

  get scripts(): SolverScript[] {
    const { attempts = [], lemmas } = this.#all ?? {};
    return [
      ...(lemmas?.replies ?? []).map(({ script }) => ({ name: "a lemma about a loop", text: script })),
      ...[...attempts].flatMap(([{ name }, attempt]) =>
        (attempt?.replies ?? []).map(({ script }) => ({ name, text: script })),
      ),
    ];
  }

  /** @throws Difference; Error if the solver breaks */
  async prove(): Promise<Proof> {
    const { scope, signal } = this.#task;
    const ending = await this.#runStages().catch((error): Partial<Proof> => {
      if (error instanceof Unprovable) return { verdict: "refused", refusal: error.message };
      if (error instanceof Difference || !signal.aborted) throw error;
      return { open: this.#open };
    });
    const attempts = [...(this.#all?.attempts.values() ?? [])];
    const recalled = attempts.filter(
      (one) => one?.isProved && one.replies.every(({ isRecalled }) => isRecalled),
    );
    const figures = { obligations: attempts.length, recalled: recalled.length };
    return { ...blankProof(scope), unlimited: this.#all?.unlimited ?? [], ...figures, ...ending };
  }

  async #runStages(): Promise<Partial<Proof>> {
    const { instance, pace, queries, isHasty } = this.#task;
    const all = await pace.run(() => new ParameterizedModelTranslation(instance.model, this.#task));
    this.#all = all;
    const wasPristine = await this.#isPristine();
    // The note of an earlier proof only spares the search for counterexamples: each obligation still needs an answer of its own.
    const key = isHasty ? undefined : proofCacheKey(this.#task);
    const wasProved = key !== undefined && queries.memory.get(key) !== undefined;
    const early = wasProved || isHasty ? undefined : await this.#refuteAtFirstSize(all.actions);
    if (early !== undefined) return refutationFrom(early);

    await this.#tryAll(all, wasProved ? ALL : QUICK_STRATEGIES);
    if (isHasty && all.open.length > 0) {
      const late = await this.#refuteAtFirstSize(all.open.flatMap(({ action }) => action ?? []));
      return late === undefined ? { open: this.#open } : refutationFrom(late);
    }
    const near = await this.#refuteOpen(all, "near");
    if (near !== undefined) return refutationFrom(near);

    this.#stage = CHECKING;
    const check = await pace.run(() => new TranslationCheck(all, instance));
    for (const bounds of check.sizes) await pace.run(() => check.sampleAt(bounds));
    this.#stage = "trying harder";
    if (check.breaches.length === 0) await all.tryOpen(ALL);
    this.#stage = CHECKING;
    if (all.open.length === 0) {
      const missed = new UncoveredBranchSearch(check, all, this.#task, (at, use) =>
        this.#atSmallSize(at, use, WRITING.seek),
      );
      this.#beyondCheck = await missed.seek(instance.bounds);
      await pace.run(() => check.varyWitnesses());
    }
    // A sampled state may be far larger than a counterexample needs to be.
    const sampled = await this.#confirmBreach(check, all);
    const far =
      (await this.#refuteOpen(all, "far", sampled?.bounds)) ??
      sampled ??
      (await this.#refuteAtNumbers(check, all));
    if (far !== undefined) return refutationFrom(far);
    if (all.open.length > 0) {
      this.#stage = "working out advice";
      const open = await Promise.all(all.open.map((one) => this.#explain(all, one)));
      return { open, soughtUpTo: this.#soughtUpTo };
    }

    await Promise.all(all.actions.map((action) => this.#noteIfNeverEnabled(all, check, action)));
    const untested = check.uncompared.filter((name) => !this.neverEnabled.includes(name));
    if (untested.length > 0)
      throw new Unprovable(
        NO_CODE_LOCATION,
        `the check of the translation found no state in which to compare ${untested.join(", ")}: let the least bounds give smaller states and shorter loops`,
      );
    await this.#requireUnchanged(wasPristine);
    if (key !== undefined) queries.memory.set(key, "proved");
    return {
      verdict: "proved",
      leftOut: [...(await all.leftOut()), ...check.unbuilt],
      ...(check.invalidFrom.length > 0 && { invalidFrom: check.invalidFrom }),
      translation: check.summary,
    };
  }

  async #tryAll(all: ParameterizedModelTranslation, strategies: readonly SolverStrategy[]): Promise<void> {
    const { tell } = this.#task;
    this.#stage = "stating the obligations";
    await all.stateObligations();
    for (const claim of all.failedCorollaries) tell?.(unprovedCorollaryMessage(claim));
    this.#stage = "proving";
    await all.tryOpen(strategies, (name) => tell?.(`still open, trying harder: ${name}`));
  }

  async #explain(all: ParameterizedModelTranslation, one: Obligation): Promise<OpenObligation> {
    const { instance, queries } = this.#task;
    const isLayered = one.hypotheses.some(({ isAside }) => isAside);
    const lacking = isLayered
      ? await this.#atSmallSize(instance, (size) => size.missingHypotheses(one, SMALL_STEPS.later))
      : [];
    return {
      name: one.name,
      errors: await all.errorsOf(one),
      advice: [...firstAdvice(all, one), ...(await unprovedObligationAdvice(one, lacking ?? [], queries))],
    };
  }

  /** Whether the model now gives the formulas that it gave before any of its code had run, if those are known. */
  async #isPristine(): Promise<boolean> {
    const { instance, pace, pristineDigest } = this.#task;
    if (pristineDigest === undefined) return true;
    return (await pace.run(() => digestOfFormulas(instance.model, this.#task))) === pristineDigest;
  }

  /**
   * Refuses a model whose formulas have changed since it was loaded. Code that no translation covers has run too, such as `system` at other
   * values of a fixed bound, and may have changed what the model's functions close over.
   * @param wasPristine whether the formulas were unchanged when the proof began, since a later change may undo an earlier one
   */
  async #requireUnchanged(wasPristine: boolean): Promise<void> {
    const { instance, scope, pace } = this.#task;
    this.#unread = await pace.run(() => untranslatableProperties(instance.model, scope));
    if (!wasPristine || !(await this.#isPristine()))
      throw new Unprovable(
        NO_CODE_LOCATION,
        "the model is not the same once it has run: let it change no variable or object outside the state, at any bounds, and let its file do the same whenever it is loaded",
      );
  }

  #refuteAtFirstSize(actions: readonly string[]): Promise<InductionCounterexample | undefined> {
    const { instance } = this.#task;
    return this.#atSmallSize(instance, async (size) => {
      // The solver would spend its steps on reading a large size.
      if (size.isLarge) return undefined;
      this.#stage = seekingText(instance);
      return size.refuteActions(actions, SMALL_STEPS.first);
    });
  }

  /** Looks for a counterexample to the open obligations at small sizes.  @param than only sizes smaller than these are tried */
  async #refuteOpen(
    { open }: ParameterizedModelTranslation,
    reach: "near" | "far",
    than?: Assignments,
  ): Promise<InductionCounterexample | undefined> {
    const { instance, scope } = this.#task;
    for (const other of open.length === 0 ? [] : smallInstancesToTry(instance, scope.free, reach)) {
      if (than !== undefined && sumOfAssignedValues(other.bounds) >= sumOfAssignedValues(than)) continue;
      this.#stage = seekingText(other);
      const found = await this.#atSmallSize(other, async (size) => {
        const own = await size.refuteObligations(open, SMALL_STEPS.later);
        for (const name of scope.free)
          this.#soughtUpTo[name] = Math.max(this.#soughtUpTo[name] ?? -Infinity, other.bounds[name]!);
        return own;
      });
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /**
   * Looks for a counterexample at the sizes that large numbers in the code call for, since such a number hides a branch from the size of
   * the search. Random states seldom satisfy all conjuncts there. If no obligation is open, this is a second opinion: a size that is
   * written out needs none of the facts and hypotheses for all sizes.
   */
  async #refuteAtNumbers(
    check: TranslationCheck,
    all: ParameterizedModelTranslation,
  ): Promise<InductionCounterexample | undefined> {
    const { instance, scope, pace } = this.#task;
    const { open, actions } = all;
    const [beyond, refute] =
      open.length > 0
        ? [
            Math.max(...LARGER_INSTANCE_BOUND_INCREMENTS),
            (size: SmallInstanceInduction) => size.refuteObligations(open, SMALL_STEPS.later),
          ]
        : [
            SECOND_OPINION.beyond,
            (size: SmallInstanceInduction) => size.refuteActions(actions, SECOND_OPINION.steps),
          ];
    const isLarge = (bounds: Assignments): boolean =>
      scope.free.some((name) => bounds[name]! > instance.bounds[name]! + beyond);
    const chosen = check.sizesOfNumbers.filter(isLarge).slice(0, SECOND_OPINION.sizes);
    for (const bounds of chosen.sort((a, b) => sumOfAssignedValues(a) - sumOfAssignedValues(b))) {
      const trial = await pace.run(() => check.trialAt(bounds));
      const found = trial && (await this.#atSmallSize(trial.instance, refute, WRITING.seek));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /**
   * Turns a breach, a failing step that the check of the translation has met, into a counterexample to induction.
   * @throws Difference if the solver has proved that there is none
   */
  async #confirmBreach(
    check: TranslationCheck,
    all: ParameterizedModelTranslation,
  ): Promise<InductionCounterexample | undefined> {
    const { scope, pace } = this.#task;
    const [first] = check.breaches;
    if (first === undefined) return undefined;
    if (all.open.length === 0) {
      const place = entryFunctionLocation(all.obligations.step(first.action));
      throw new Difference(place, `${first.what}, and all obligations are proved`, first.occasion);
    }
    await pace.run(() => check.narrowBreach());
    for (const { instance, action, occasion } of check.breaches.slice(0, MAX_CONFIRMED)) {
      const plain = new ConcreteInductionCheck(instance, scope, all.unlimited);
      const found = await pace.run(() =>
        action === undefined
          ? plain.atStart()
          : runWithinWorkBudget(MAX_CONCRETE_CHECK_STEPS, () => plain.from(occasion.state!, action)),
      );
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Writes the model out at the size of `instance`, and passes that to `use`.  @returns `undefined` if it is too large there */
  async #atSmallSize<T>(
    instance: Instance,
    use: (size: SmallInstanceInduction) => Promise<T>,
    maxSteps = WRITING.refute,
  ): Promise<T | undefined> {
    const { scope, pace, instance: first } = this.#task;
    const isAtLeast = (other: Instance): boolean =>
      scope.free.every((name) => instance.bounds[name]! >= other.bounds[name]!);
    const isFirst = scope.free.every((name) => instance.bounds[name] === first.bounds[name]);
    if (!isFirst && this.#large.some(isAtLeast)) return undefined;
    try {
      const setting = { ...this.#task, maxSteps, unlimited: this.#all!.unlimited };
      const size =
        (isFirst && this.#first) || (await pace.run(() => new SmallInstanceInduction(instance, setting)));
      if (isFirst) this.#first = size;
      if (maxSteps === WRITING.refute && (await pace.run(() => size.isLarge))) this.#large.push(instance);
      return await use(size);
    } catch (error) {
      if (!(error instanceof TooLarge)) throw error;
      this.#large.push(instance);
      return undefined;
    }
  }

  /**
   * Adds `action` to {@link neverEnabled} unless some plain state satisfies the hypotheses and enables it. From contradictory hypotheses
   * everything follows, so without such a state its obligations may be vacuous.
   */
  async #noteIfNeverEnabled(
    all: ParameterizedModelTranslation,
    check: TranslationCheck,
    action: string,
  ): Promise<void> {
    const isMet = this.#task.seen.includes(action) || check.hasEnabled(action);
    if (await all.isContradictory(action)) {
      if (isMet || (await this.#findsEnabled(action, ["near"])))
        throw new Error(`the formulas say that ${action} is never enabled, but it is`);
    } else if (isMet || (await this.#findsEnabled(action, ["near", "far"]))) return;
    this.neverEnabled.push(action);
  }

  async #findsEnabled(action: string, reaches: readonly ("near" | "far")[]): Promise<boolean> {
    const { instance, scope } = this.#task;
    for (const reach of reaches)
      for (const other of smallInstancesToTry(instance, scope.free, reach))
        if (await this.#atSmallSize(other, (size) => size.enables(action, SMALL_STEPS.later))) return true;
    return false;
  }
}

const seekingText = ({ bounds }: Instance): string =>
  ["seeking a counterexample", assignmentsText(bounds)].filter(Boolean).join(" at ");

/** The advice that needs no solver. */
const firstAdvice = (all: ParameterizedModelTranslation, one: Obligation): string[] => [
  ...(all.failedCorollaries.includes(one.claim) ? [unprovedCorollaryMessage(one.claim)] : []),
  ...solverDifficultyAdvice(all, one),
];

const refutationFrom = (counterexample: InductionCounterexample): Partial<Proof> => ({
  verdict: counterexample.trace.first.isAssumed ? "not inductive" : "violated",
  counterexample,
});

/**
 * Proves a model by induction, after a search has found nothing. Start reading the prover here.
 *
 * The solver first looks for a counterexample to induction at the size of the search, unless that is large, and then tries
 * each obligation at all sizes. If some stay open, it looks for a counterexample at nearby sizes. Then the formulas are checked
 * against the model's own code, and for what is still open the solver tries harder, and looks at larger sizes.
 */

import { createHash } from "node:crypto";
import { assume, assumeOf } from "../explain/assumptions.ts";
import { type Assignments, assignmentsText, totalOf } from "../model/assignments.ts";
import type { Instance } from "../model/instance.ts";
import {
  blankProof,
  type InductionCounterexample,
  type OpenObligation,
  type Proof,
} from "../verdict/proof.ts";
import { assumedOf } from "./check/mistakes.ts";
import { Difference, startOf } from "./check/translation.ts";
import { TranslationCheck } from "./check/translation-check.ts";
import { withinSteps } from "./logic/work.ts";
import { QUICK, type Strategy, THOROUGH } from "./solver/strategies.ts";
import { adviceFor, notImplied } from "./stages/advice.ts";
import { AllSizes, type Setting } from "./stages/all-sizes.ts";
import { digestOfFormulas } from "./stages/digest.ts";
import { MissedBranches } from "./stages/missed-branches.ts";
import { MAX_PLAIN_STEPS, PlainInduction } from "./stages/plain-induction.ts";
import { FAR, SmallSize, smallSizes, TooLarge } from "./stages/small-size.ts";
import { unreadProperties } from "./stages/uncovered.ts";
import type { Obligation } from "./system/obligations.ts";
import { NOWHERE, Unprovable } from "./values/execution.ts";

export interface ProofTask extends Setting {
  /** The model at the bounds of the search. */
  readonly instance: Instance;
  /** The actions and faults that the search has seen. Its states satisfy the hypotheses. */
  readonly seen: readonly string[];
  /** That of a copy of the model that has never run, if there is one. */
  readonly pristineDigest: string | undefined;
  /** Aborted by a limit or an interrupt. */
  readonly signal: AbortSignal;
  /** For conjuncts that were tested at small sizes: the quick strategies come first, and no others follow. */
  readonly isHasty?: boolean;
  /** Hears at once of each corollary that does not follow, and each obligation that the quick strategies leave open. */
  readonly tell?: (text: string) => void;
}

/** A query that proves an obligation, or one that fails to. */
export interface Script {
  readonly name: string;
  readonly text: string;
}

const ALL = [...QUICK, ...THOROUGH];
const CHECKING = "checking the translation";

/** The solver's steps for one action at a small size: at first, and once an obligation is open. */
const SMALL_STEPS = { first: 2_000_000, later: 4_000_000 };
/** The steps for writing out a small size: to refute an obligation, and to seek a state for a branch. */
const WRITING = { refute: 30_000_000, seek: 400_000 };
const MAX_CONFIRMED = 4;
/** At how many sizes, how far beyond the first, and with how many steps for an action. */
const SECOND_OPINION = { sizes: 6, beyond: 16, steps: 500_000 };

export class Prover {
  /** The actions that no state enables, as far as the solver can tell. */
  readonly neverEnabled: string[] = [];
  readonly #task: ProofTask;
  /** The sizes beyond which no state is sought. */
  readonly #large: Instance[] = [];
  #all: AllSizes | undefined;
  /** The size of the search, which several stages use. */
  #first: SmallSize | undefined;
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

  /** What it is doing, and how far it has come. */
  get progress(): string {
    const [total, open] = [this.#all?.attempts.size ?? 0, this.#all?.open.length ?? 0];
    return total === 0 ? this.#stage : `${total - open} of ${total} obligations proved, ${this.#stage}`;
  }

  get #open(): OpenObligation[] {
    const all = this.#all;
    return all?.open.map((one) => ({ name: one.name, errors: [], advice: aboutCorollary(all, one) })) ?? [];
  }

  /** What a proof with these options does not show, to follow "assuming that". */
  get assumptions(): string[] {
    const parts = this.#task.scope.assumeInRange ? (this.#all?.overflowing ?? []) : [];
    return [
      ...assumeOf("in-range", parts),
      ...assumeOf("unread-properties", this.#unread),
      ...this.#beyondCheck,
      ...(this.#all ? assumedOf(this.#all, this.#task.instance) : []),
      assume("exact-arithmetic"),
    ];
  }

  get scripts(): Script[] {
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
    const ending = await this.#stages().catch((error): Partial<Proof> => {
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

  async #stages(): Promise<Partial<Proof>> {
    const { instance, pace, queries, isHasty } = this.#task;
    const all = await pace.run(() => new AllSizes(instance.model, this.#task));
    this.#all = all;
    const wasPristine = await this.#isPristine();
    // This only spares the search for counterexamples: each obligation still needs an answer of its own.
    const key = isHasty ? undefined : keyOf(this.#task);
    const wasProved = key !== undefined && queries.memory.get(key) !== undefined;
    const early = wasProved || isHasty ? undefined : await this.#refuteAtFirstSize(all.actions);
    if (early !== undefined) return refutedBy(early);

    await this.#tryAll(all, wasProved ? ALL : QUICK);
    if (isHasty && all.open.length > 0) {
      const late = await this.#refuteAtFirstSize(all.open.flatMap(({ action }) => action ?? []));
      return late === undefined ? { open: this.#open } : refutedBy(late);
    }
    const near = await this.#refuteOpen(all, "near");
    if (near !== undefined) return refutedBy(near);

    this.#stage = CHECKING;
    const check = await pace.run(() => new TranslationCheck(all, instance));
    for (const bounds of check.sizes) await pace.run(() => check.sampleAt(bounds));
    this.#stage = "trying harder";
    if (check.breaches.length === 0) await all.tryOpen(ALL);
    this.#stage = CHECKING;
    if (all.open.length === 0) {
      const missed = new MissedBranches(check, all, this.#task, (at, use) => this.#at(at, use, WRITING.seek));
      this.#beyondCheck = await missed.seek(instance.bounds);
      await pace.run(() => check.varyWitnesses());
    }
    // A sampled state may be far larger than a counterexample needs to be.
    const sampled = await this.#confirm(check, all);
    const far =
      (await this.#refuteOpen(all, "far", sampled?.bounds)) ??
      sampled ??
      (await this.#refuteAtNumbers(check, all));
    if (far !== undefined) return refutedBy(far);
    if (all.open.length > 0) {
      this.#stage = "working out advice";
      const open = await Promise.all(all.open.map((one) => this.#explain(all, one)));
      return { open, soughtUpTo: this.#soughtUpTo };
    }

    await Promise.all(all.actions.map((action) => this.#requireEnabled(all, check, action)));
    const untested = check.uncompared.filter((name) => !this.neverEnabled.includes(name));
    if (untested.length > 0)
      throw new Unprovable(
        NOWHERE,
        `the check of the translation found no state in which to compare ${untested.join(", ")}: let the least bounds give smaller states and shorter loops`,
      );
    await this.#requireUnchanged(wasPristine);
    if (key !== undefined) queries.memory.set(key, "proved");
    return {
      verdict: "proved",
      leftOut: [...(await all.leftOut()), ...check.unbuilt],
      translation: check.summary,
    };
  }

  async #tryAll(all: AllSizes, strategies: readonly Strategy[]): Promise<void> {
    const { tell } = this.#task;
    this.#stage = "stating the obligations";
    await all.state();
    for (const claim of all.failedCorollaries) tell?.(notImplied(claim));
    this.#stage = "proving";
    await all.tryOpen(strategies, (name) => tell?.(`still open, trying harder: ${name}`));
  }

  async #explain(all: AllSizes, one: Obligation): Promise<OpenObligation> {
    const { instance, queries } = this.#task;
    const isLayered = one.hypotheses.some(({ isAside }) => isAside);
    const lacking = isLayered
      ? await this.#at(instance, (size) => size.lackedBy(one, SMALL_STEPS.later))
      : [];
    return {
      name: one.name,
      errors: await all.errorsOf(one),
      advice: [...aboutCorollary(all, one), ...(await adviceFor(one, lacking ?? [], queries))],
    };
  }

  /** Whether the model now gives the formulas that it gave before any of its code had run, if those are known. */
  async #isPristine(): Promise<boolean> {
    const { instance, pace, pristineDigest } = this.#task;
    if (pristineDigest === undefined) return true;
    return (await pace.run(() => digestOfFormulas(instance.model, this.#task))) === pristineDigest;
  }

  /**
   * Code that no translation covers has run too, such as `system` at other values of a fixed bound.
   * @param wasPristine as it was when the proof began, since a later change may undo an earlier one
   */
  async #requireUnchanged(wasPristine: boolean): Promise<void> {
    const { instance, scope, pace } = this.#task;
    this.#unread = await pace.run(() => unreadProperties(instance.model, scope));
    if (!wasPristine || !(await this.#isPristine()))
      throw new Unprovable(
        NOWHERE,
        "the model is not the same once it has run: let it change no variable or object outside the state, at any bounds, and let its file do the same whenever it is loaded",
      );
  }

  #refuteAtFirstSize(actions: readonly string[]): Promise<InductionCounterexample | undefined> {
    const { instance } = this.#task;
    return this.#at(instance, async (size) => {
      // The solver would spend its steps on reading a large size.
      if (size.isLarge) return undefined;
      this.#stage = seekingAt(instance);
      return size.refuteActions(actions, SMALL_STEPS.first);
    });
  }

  /** Looks for a counterexample to the open obligations.  @param than only sizes smaller than these are tried */
  async #refuteOpen(
    { open }: AllSizes,
    reach: "near" | "far",
    than?: Assignments,
  ): Promise<InductionCounterexample | undefined> {
    const { instance, scope } = this.#task;
    for (const other of open.length === 0 ? [] : smallSizes(instance, scope.free, reach)) {
      if (than !== undefined && totalOf(other.bounds) >= totalOf(than)) continue;
      this.#stage = seekingAt(other);
      const found = await this.#at(other, async (size) => {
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
   * A second opinion where a large number in the code hides a branch from the first size. Random states seldom satisfy all
   * conjuncts there, and a size that is written out needs none of the facts and hypotheses for all sizes.
   */
  async #refuteAtNumbers(
    check: TranslationCheck,
    all: AllSizes,
  ): Promise<InductionCounterexample | undefined> {
    const { instance, scope, pace } = this.#task;
    const { open, actions } = all;
    const [beyond, refute] =
      open.length > 0
        ? [Math.max(...FAR), (size: SmallSize) => size.refuteObligations(open, SMALL_STEPS.later)]
        : [SECOND_OPINION.beyond, (size: SmallSize) => size.refuteActions(actions, SECOND_OPINION.steps)];
    const isLarge = (bounds: Assignments): boolean =>
      scope.free.some((name) => bounds[name]! > instance.bounds[name]! + beyond);
    const chosen = check.sizesOfNumbers.filter(isLarge).slice(0, SECOND_OPINION.sizes);
    for (const bounds of chosen.sort((a, b) => totalOf(a) - totalOf(b))) {
      const trial = await pace.run(() => check.trialAt(bounds));
      const found = trial && (await this.#at(trial.instance, refute, WRITING.seek));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** The counterexample in a state that the check has met.  @throws Difference if the solver has proved that there is none */
  async #confirm(check: TranslationCheck, all: AllSizes): Promise<InductionCounterexample | undefined> {
    const [{ scope, pace }, [first]] = [this.#task, check.breaches];
    if (first === undefined) return undefined;
    if (all.open.length === 0) {
      const place = startOf(all.obligations.step(first.action));
      throw new Difference(place, `${first.what}, and all obligations are proved`, first.occasion);
    }
    await pace.run(() => check.narrow());
    for (const { instance, action, occasion } of check.breaches.slice(0, MAX_CONFIRMED)) {
      const plain = new PlainInduction(instance, scope, all.unlimited);
      const found = await pace.run(() =>
        action === undefined
          ? plain.atStart()
          : withinSteps(MAX_PLAIN_STEPS, () => plain.from(occasion.state!, action)),
      );
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Uses a small size, unless the model is too large to be written out there. */
  async #at<T>(
    instance: Instance,
    use: (size: SmallSize) => Promise<T>,
    maxSteps = WRITING.refute,
  ): Promise<T | undefined> {
    const { scope, pace, instance: first } = this.#task;
    const isAtLeast = (other: Instance): boolean =>
      scope.free.every((name) => instance.bounds[name]! >= other.bounds[name]!);
    const isFirst = scope.free.every((name) => instance.bounds[name] === first.bounds[name]);
    if (!isFirst && this.#large.some(isAtLeast)) return undefined;
    try {
      const setting = { ...this.#task, maxSteps, unlimited: this.#all!.unlimited };
      const size = (isFirst && this.#first) || (await pace.run(() => new SmallSize(instance, setting)));
      if (isFirst) this.#first = size;
      if (maxSteps === WRITING.refute && (await pace.run(() => size.isLarge))) this.#large.push(instance);
      return await use(size);
    } catch (error) {
      if (!(error instanceof TooLarge)) throw error;
      this.#large.push(instance);
      return undefined;
    }
  }

  /** From contradictory hypotheses everything follows. So each action needs a plain state that satisfies them and enables it. */
  async #requireEnabled(all: AllSizes, check: TranslationCheck, action: string): Promise<void> {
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
      for (const other of smallSizes(instance, scope.free, reach))
        if (await this.#at(other, (size) => size.enables(action, SMALL_STEPS.later))) return true;
    return false;
  }
}

const seekingAt = ({ bounds }: Instance): string =>
  ["seeking a counterexample", assignmentsText(bounds)].filter(Boolean).join(" at ");

/** Under which the memory notes that these formulas were proved. */
const keyOf = ({ pristineDigest, scope }: ProofTask): string | undefined =>
  pristineDigest &&
  createHash("sha256").update(pristineDigest).update(JSON.stringify(scope)).digest("base64url");

const aboutCorollary = ({ failedCorollaries }: AllSizes, { claim }: Obligation): string[] =>
  failedCorollaries.includes(claim) ? [notImplied(claim)] : [];

const refutedBy = (counterexample: InductionCounterexample): Partial<Proof> => ({
  verdict: counterexample.trace.first.isAssumed ? "not inductive" : "violated",
  counterexample,
});

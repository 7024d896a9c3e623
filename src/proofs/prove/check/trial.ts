/**
 * Looks for states in which to compare a translation, at one size. Reachable states pass guards and conjuncts, and so get deep
 * into the code; random ones fail them in every way; and changes to a state that has taken a rare branch find more of them.
 */

import type { Random } from "../../../base/random.ts";
import type { Instance, Transition } from "../../../modelling/model/instance.ts";
import { InexactNumber, UNSAFE_INTEGER_MESSAGE } from "../logic/sums.ts";
import { runWithinWorkBudget, spendWorkSteps, UnboundedWork, workStepsSpent } from "../logic/work.ts";
import { Unprovable } from "../values/execution.ts";
import { StepTranslationCheck } from "./comparison.ts";
import type { TranslationCheckFindings } from "./comparison-context.ts";
import { type BranchCoverageEntry, takesBranch } from "./coverage.ts";
import type { AssumedFactTester } from "./facts.ts";
import { hasLargeParameterPicks, type ParameterPicks, randomParameterPicks } from "./plain-steps.ts";
import { hasLargeNumbers, RandomValues } from "./random-values.ts";
import { entryFunctionLocation, type ModelTranslation, mayLoopForever } from "./translation.ts";

/** A state, and perhaps a step from it. For `init`, the state is the initial one. */
export interface StepSample {
  readonly state: object;
  readonly step?: { readonly action: string | undefined; readonly picks: ParameterPicks };
}

/** The first sample that has taken some way. */
export interface BranchWitness {
  readonly way: BranchCoverageEntry;
  readonly trial: TranslationTrialAtSize;
  readonly sample: StepSample;
}

/** What the trials of all sizes share. */
export interface TranslationTestBench extends TranslationCheckFindings {
  readonly translation: ModelTranslation;
  readonly random: Random;
  /** The numbers that the model's code mentions, and its arrays of several. */
  readonly constants: readonly (number | readonly number[])[];
  /** The facts behind the claims about a state, and the further facts behind each action. */
  readonly facts: {
    readonly ofStates: AssumedFactTester;
    readonly ofSteps: ReadonlyMap<string | undefined, AssumedFactTester>;
  };
  readonly counts: { states: number; steps: number };
  /** In the order in which they were found, so those of rare ways come last. */
  readonly witnesses: BranchWitness[];
}

const MAX_STEPS = 600_000;
/** How many actions are compared in each state. */
const MAX_ACTIONS = 4;
/** How many choices are tried to find one that is enabled. */
const TRIES = 8;
const STARTS = 32;
const LONGEST_WALK = 60;
/** How often each field and parameter of a witness is changed. */
const VARIATIONS = 24;

/** The code goes through finitely many values. To leave such states out would hide a misreading. */
const UNBOUNDED =
  "the formulas for this code list infinitely many values, so they cannot be compared with it: please report this";

export class TranslationTrialAtSize {
  readonly instance: Instance;
  readonly comparison: StepTranslationCheck;
  /** Whether some state took little enough work. */
  hasCompared = false;
  readonly #bench: TranslationTestBench;
  readonly #weight: number;
  readonly #values: RandomValues;
  readonly #rare: StepSample[] = [];
  /** Steps of random runs that wait to be compared, and how many there have been of each action. */
  readonly #walked: StepSample[] = [];
  readonly #taken = new Map<Transition, number>();
  /** The end of a random run. */
  #reached: object | undefined;
  /** The state after the latest step that was compared. */
  #latest: object;
  #rounds = 0;

  /** @param weight the steps that a plain step counts as.  @throws Difference, as its methods do */
  constructor(bench: TranslationTestBench, instance: Instance, weight: number) {
    this.instance = instance;
    this.comparison = new StepTranslationCheck(bench.translation, instance, bench);
    this.#bench = bench;
    this.#weight = weight;
    this.#values = new RandomValues(bench.random, [
      0,
      1,
      ...bench.constants,
      ...Object.values(instance.bounds),
    ]);
    this.#latest = instance.root.initial;
  }

  /** Compares one more state, with some steps. */
  round(): void {
    const { random } = this.#bench;
    if (this.#rounds++ % 16 === 0) {
      this.#start(this.#picks(this.instance.root.initial, undefined));
      this.compare({ state: this.#latest });
    }
    const walked = this.#walked.pop();
    if (walked !== undefined) return void this.compare(walked);
    const seed = this.#rare.length > 0 && random.oneIn(3) ? random.pick(this.#rare) : undefined;
    const state = seed === undefined || random.oneIn(4) ? this.#nextState() : this.#changed(seed.state);
    if (!this.compare({ state })) return;
    if (seed?.step?.action !== undefined) this.#step(state, seed.step.action, seed.step.picks);
    this.#someSteps(state);
  }

  /** Like {@link round}, for a state whose numbers and lengths are all at one of their ends. */
  extremeRound(): void {
    this.#rounds++;
    const state = runWithinWorkBudget(MAX_STEPS, () =>
      this.#asState(this.#values.extreme(this.instance.root)),
    );
    if (state !== undefined && this.compare({ state })) this.#someSteps(state);
  }

  /** Compares some choices of `init`. Unlike a round, it does not prefer those that succeed. */
  compareStarts(): void {
    for (let i = 0; i < STARTS; i++) this.#start(this.#anyPicks(this.instance.init));
  }

  #start(picks: ParameterPicks): void {
    this.compare({ state: this.instance.root.initial, step: { action: undefined, picks } });
  }

  #someSteps(state: object): void {
    const actions = [...this.#bench.translation.steps.keys()].filter((action) => action !== undefined);
    for (let i = 0; i < Math.min(actions.length, MAX_ACTIONS); i++) {
      const action = actions[(this.#rounds * MAX_ACTIONS + i) % actions.length]!;
      this.#step(state, action, this.#picks(state, action));
    }
  }

  /** @returns whether that took little enough work */
  compare({ state, step }: StepSample): boolean {
    const isEntered = this.#testing(this.#bench.facts.ofStates, { state }, () =>
      this.comparison.enter(state),
    );
    if (!isEntered) return false;
    this.hasCompared = true;
    this.#bench.counts.states++;
    if (step !== undefined) this.#step(state, step.action, step.picks);
    return true;
  }

  /**
   * Compares more samples that go the way of one. A first one is often all zeros, on which a misread branch does no harm.
   * So each field and each parameter gets other values, and keeps those with which the code still goes that way.
   */
  vary({ way, sample }: BranchWitness, steps: number): void {
    const end = workStepsSpent() + steps;
    const changes = this.#changesOf(sample);
    for (let i = 0, latest = sample; i < VARIATIONS * changes.length && workStepsSpent() < end; i++) {
      const next = changes[i % changes.length]!(latest);
      if (takesBranch(way, () => this.compare(next))) latest = next;
    }
  }

  #changesOf({ step }: StepSample): ((sample: StepSample) => StepSample)[] {
    const { random } = this.#bench;
    const values = this.#values;
    const isInit = step !== undefined && step.action === undefined;
    const ofFields = (isInit ? [] : this.instance.root.fields).map(([name, type]) => (sample: StepSample) => {
      const value = random.oneIn(2) ? values.of(type) : values.changed(type, Reflect.get(sample.state, name));
      return { ...sample, state: this.#asState({ ...sample.state, [name]: value }) };
    });
    const ofPicks = (step?.picks ?? []).map((_, i) => ({ state, step: own }: StepSample) => {
      const other = this.#anyPicks(this.comparison.plain.transition(own!.action));
      return { state, step: { ...own!, picks: own!.picks.with(i, other[i]) } };
    });
    return [...ofFields, ...ofPicks];
  }

  #step(state: object, action: string | undefined, picks: ParameterPicks): void {
    const isDone = this.#testing(
      this.#bench.facts.ofSteps.get(action)!,
      { state, step: { action, picks } },
      () => {
        this.#latest = this.comparison.step(action, picks) ?? this.#latest;
      },
    );
    if (isDone) this.#bench.counts.steps++;
  }

  /** Makes a comparison, and then spends half as much work on facts. */
  #testing(facts: AssumedFactTester, sample: StepSample, compare: () => void): boolean {
    const { scene } = this.comparison;
    const start = workStepsSpent();
    const { random, translation, coverage, witnesses } = this.#bench;
    const code = sample.step ? translation.obligations.step(sample.step.action) : translation.system.setup;
    const isDone = runWithinWorkBudget(MAX_STEPS, () => {
      spendWorkSteps(this.#weight);
      try {
        compare();
      } catch (error) {
        if (error instanceof InexactNumber)
          throw new Unprovable(entryFunctionLocation(code), UNSAFE_INTEGER_MESSAGE);
        throw error instanceof UnboundedWork ? new Unprovable(entryFunctionLocation(code), UNBOUNDED) : error;
      }
      return true;
    });
    for (const way of coverage.newlyTaken.splice(0)) witnesses.push({ way, trial: this, sample });
    if (!isDone) return false;
    if (scene.isRare) this.#rare.push(sample);
    const end = workStepsSpent() + (workStepsSpent() - start) / 2;
    const largest = Math.max(1, ...Object.values(this.instance.bounds));
    for (let i = 0; i < facts.count && (i < 2 || workStepsSpent() < end); i++) {
      const symbol = facts.testNext({ world: scene.world, random, values: this.#values, largest });
      if (symbol !== undefined)
        scene.differ(entryFunctionLocation(code), `a fact about the symbol "${symbol.name}" is false`);
    }
    return true;
  }

  #nextState(): object {
    const { random } = this.#bench;
    const sources = [
      () => this.#walk(),
      () => this.#changed(this.#walk()),
      () => this.#changed(this.#latest),
      () => this.#latest,
      () => this.#asState(this.#values.of(this.instance.root)),
      () => this.#asState(this.#values.of(this.instance.root)),
    ];
    return random.pick(sources)();
  }

  /** A proof does not count faults, so none is spent. */
  #asState(data: unknown): object {
    const { root } = this.instance;
    return root.from(
      { ...(data as object), ...("spent" in root.initial && { spent: root.initial.spent }) },
      "",
    );
  }

  #changed(state: object): object {
    this.#values.near(state);
    const next = this.#asState(this.#values.changed(this.instance.root, state));
    return this.#bench.random.oneIn(2) ? next : this.#changed(next);
  }

  /** Goes on with a random run, on the plain implementation alone. */
  #walk(): object {
    const { random } = this.#bench;
    const { root, transitions, init } = this.instance;
    if (random.oneIn(4)) this.#reached = undefined;
    this.#reached ??= this.#enabledStep(root.initial, init)?.after;
    for (let left = random.below(LONGEST_WALK); left > 0 && this.#reached && transitions.length > 0; left--) {
      const transition = random.pick(transitions);
      const isTried = transition.budget === undefined || random.oneIn(4);
      const step = isTried ? this.#enabledStep(this.#reached, transition) : undefined;
      if (step === undefined) continue;
      const count = (this.#taken.get(transition) ?? 0) + 1;
      this.#taken.set(transition, count);
      // A few steps of each action, however seldom it is enabled.
      if (Number.isInteger(Math.log2(count) / 2))
        this.#walked.push({ state: this.#reached, step: { action: transition.name, picks: step.picks } });
      this.#reached = step.after;
    }
    return this.#reached ?? root.initial;
  }

  #picks(state: object, action: string | undefined): ParameterPicks {
    const transition = this.comparison.plain.transition(action);
    this.#values.near(state);
    const enabled = this.#bench.random.oneIn(4) ? undefined : this.#enabledStep(state, transition);
    return enabled?.picks ?? this.#anyPicks(transition);
  }

  #anyPicks(transition: Transition): ParameterPicks {
    return randomParameterPicks(transition, this.#values, this.#bench.random);
  }

  /** Nothing limits the real code here, and it may loop up to any number in the state, so large ones are left out. */
  #enabledStep(state: object, transition: Transition): { picks: ParameterPicks; after: object } | undefined {
    const step = this.#bench.translation.obligations.step(
      transition === this.instance.init ? undefined : transition.name,
    );
    if (mayLoopForever(step) || hasLargeNumbers([state, this.instance.bounds])) return undefined;
    if (this.comparison.scene.mayFillMemory(step.watchpoints)) return undefined;
    for (let left = transition.parameters.length === 0 ? 1 : TRIES; left > 0; left--) {
      spendWorkSteps(this.#weight);
      const picks = this.#anyPicks(transition);
      const after = hasLargeParameterPicks(transition, picks)
        ? undefined
        : this.comparison.plain.after(state, transition, picks);
      if (after !== undefined) return { picks, after };
    }
    return undefined;
  }
}

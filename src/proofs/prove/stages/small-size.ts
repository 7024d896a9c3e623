/** Induction at one small size, where every array is written out. Formulas have no quantifiers here, so the solver can find states. */

import { setImmediate } from "node:timers/promises";
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { type Instance, instantiateUnpacked } from "../../../modelling/model/instance.ts";
import { distinctByJson, hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import type { InductionCounterexample } from "../../../verdicts/judge/proof.ts";
import { branchKey, type StateCodeOrigin } from "../check/coverage.ts";
import { and, not, or } from "../logic/formulas.ts";
import { freeVariablesToConstants } from "../logic/goals.ts";
import { FALSE, subterms, type Term, TRUE } from "../logic/term.ts";
import { runWithinWorkBudget } from "../logic/work.ts";
import { solverAssertionsForGoal } from "../solver/discharge.ts";
import { collectSystemClaims } from "../system/claims.ts";
import { type Obligation, ObligationGenerator } from "../system/obligations.ts";
import { SymbolicSystem } from "../system/symbolic-system.ts";
import {
  type BranchWatchpoint,
  type ExecutionHazard,
  executeSymbolically,
  noHazardGoal,
  type TranslationWatchpoint,
  Unprovable,
} from "../values/execution.ts";
import type { Value } from "../values/value.ts";
import type { ProofContext } from "./all-sizes.ts";
import { ConcreteInductionCheck } from "./plain-induction.ts";
import { solverValueReaderFor, tryConvertToState } from "./plain-state.ts";

/** A set with a large domain has at least so many slots for elements, and more than any bound. */
const MIN_SLOTS = 4;

const MAX_TERMS = 10_000;
const MAX_TERMS_WITH_INTEGERS = 300;
/** A branch may occur many times in the formulas, as in a loop. Only so many of its occurrences are sought. */
const MAX_VISITS = 200;

const EFFORT = { mayUseBits: true, options: { auto_config: true } };

export interface SmallInstanceContext extends ProofContext {
  /** The parts of the state whose lack of room is only a limit of this size, and no error. */
  readonly unlimited: readonly string[];
  /** The most steps for writing out the claims, or those about one action. */
  readonly maxSteps: number;
}

/** A state and parameters with which the code takes the branches that have these keys. */
export interface BranchCoverageWitness {
  readonly state: object;
  readonly parameters: readonly unknown[];
  readonly keys: readonly string[];
}

/** Branches to take: those with these keys, and without an error unless the code `mayFail`. */
interface Sought {
  readonly keys: readonly string[];
  readonly mayFail: boolean;
  readonly steps: number;
}

/** The model cannot be written out at a small size. That is no reason to refuse it. */
export class TooLarge extends Error {
  override readonly name = "TooLarge";
}

export class SmallInstanceInduction {
  readonly #plain: ConcreteInductionCheck;
  readonly #root: Instance["root"];
  readonly #setting: SmallInstanceContext;
  readonly #system: SymbolicSystem;
  readonly #obligations: ObligationGenerator;
  readonly #contents: Value;
  readonly #steps = new Map<string | undefined, readonly Obligation[]>();

  /** @throws TooLarge, as its methods do */
  constructor(instance: Instance, setting: SmallInstanceContext) {
    const { model, bounds } = instance;
    const { scope } = setting;
    const slots = Math.max(MIN_SLOTS, ...scope.free.map((name) => Math.min(bounds[name]!, 9) + 1));
    this.#setting = setting;
    const system = this.#writeOut(
      () => new SymbolicSystem(model, { fixed: { ...scope.fixed, ...bounds }, slots }),
    );
    this.#plain = new ConcreteInductionCheck(instance, scope, setting.unlimited);
    this.#root = instance.root;
    this.#system = system;
    this.#obligations = this.#writeOut(
      () => new ObligationGenerator(system, collectSystemClaims(system, scope.properties), scope),
    );
    this.#contents = this.#writeOut(
      () => executeSymbolically(true, () => system.draft(system.arbitrary).contents()).result,
    );
  }

  #writeOut<T>(code: () => T): T {
    try {
      const result = runWithinWorkBudget(this.#setting.maxSteps, code);
      if (result !== undefined) return result;
    } catch (error) {
      if (!(error instanceof Unprovable)) throw error;
    }
    throw new TooLarge();
  }

  /** Whether its formulas are so large that those of a larger size would take too long. */
  get isLarge(): boolean {
    return (
      subterms(this.#writeOut(() => this.#obligations.hypotheses([])).map(({ term }) => term)).length >
      MAX_TERMS
    );
  }

  #ofStep(action: string | undefined): readonly Obligation[] {
    return getOrCreate(this.#steps, action, () => this.#writeOut(() => this.#obligations.ofStep(action, [])));
  }

  /** A counterexample to induction with a step of one of `actions`, if the solver finds one within `steps` for each. */
  refuteActions(actions: readonly string[], steps: number): Promise<InductionCounterexample | undefined> {
    return firstFound(distinctByJson(actions), (action) => this.#refute(action, steps));
  }

  /** Like {@link refuteActions}, for some obligations, which may also be about the first states. */
  refuteObligations(
    some: readonly Obligation[],
    steps: number,
  ): Promise<InductionCounterexample | undefined> {
    const names = some.map(({ name }) => name);
    const atStart = () => this.#plain.atStart();
    return firstFound(distinctByJson(some.map(({ action }) => action)), (action) =>
      action === undefined ? this.#setting.pace.run(atStart) : this.#refute(action, steps, names),
    );
  }

  /** @param names the obligations to refute; by default all but those that say that a test has no error, which are large */
  async #refute(
    action: string,
    steps: number,
    names?: readonly string[],
  ): Promise<InductionCounterexample | undefined> {
    const all = await this.#setting.pace.run(() => this.#ofStep(action));
    const chosen = all.filter(
      ({ name, claim, hazards, isEvident }) =>
        !isEvident && (names?.includes(name) ?? (claim === "" || hazards.length === 0)),
    );
    const isLimit = ({ kind }: ExecutionHazard): boolean =>
      kind === "limit" || (kind === "room" && this.#setting.unlimited.length > 0);
    const limits = [
      ...this.#obligations.step(action).hazards,
      ...chosen.flatMap(({ hazards }) => hazards),
    ].filter(isLimit);
    const fails = or(...chosen.map(({ premise, goal }) => and(premise, not(goal))));
    return this.#find(and(fails, noHazardGoal(limits)), steps, (state) => this.#plain.from(state, action));
  }

  /**
   * The claims that an obligation needs, but that `restsOn` hides from it. Without one of them, it fails in a state that satisfies all
   * other claims.
   */
  async missingHypotheses({ name, action }: Obligation, steps: number): Promise<string[]> {
    const { queries, pace } = this.#setting;
    const own = (await pace.run(() => this.#ofStep(action))).find((one) => one.name === name);
    if (own === undefined) return [];
    const assertions = solverAssertionsForGoal(own, { name, steps, uses: () => true });
    const fails = async (...more: readonly Term[]): Promise<boolean> =>
      (await queries.ask([...assertions, ...more], { ...EFFORT, steps })).outcome === "sat";
    if (!(await fails())) return [];
    const lacking = new Set<string>();
    for (const { claim, term, isAside, isAhead, isMinor } of own.hypotheses) {
      if (!isAside || isAhead || isMinor) continue;
      if (await fails(term)) assertions.push(term);
      else lacking.add(claim!.name);
    }
    return [...lacking];
  }

  /** Whether some state satisfies the hypotheses and enables `action`. */
  async enables(action: string, steps: number): Promise<boolean> {
    const { term, hazards } = await this.#setting.pace.run(() =>
      this.#writeOut(() => this.#obligations.step(action)),
    );
    const confirm = (state: object) => this.#plain.enables(state, action) || undefined;
    return (await this.#find(and(term, noHazardGoal(hazards)), steps, confirm)) ?? false;
  }

  /** Finds a state that satisfies the hypotheses and `condition`. The minor hypotheses are added only if `confirm` rejects it. */
  async #find<T>(
    condition: Term,
    steps: number,
    confirm: (state: object) => T | undefined,
  ): Promise<T | undefined> {
    const { queries, pace } = this.#setting;
    const [all, reader] = this.#writeOut(
      () => [this.#obligations.hypotheses([]), solverValueReaderFor([this.#contents])] as const,
    );
    for (const hypotheses of condition === FALSE ? [] : [all.filter(({ isMinor }) => !isMinor), all]) {
      const assertions = [this.#system.setup.term, ...hypotheses.map(({ term }) => term), condition];
      const { outcome, values } = await queries.ask(assertions, { ...EFFORT, steps }, reader.watched);
      if (outcome !== "sat") break;
      const state = tryConvertToState(this.#root, reader.read(values)[0]);
      const found = state && (await pace.run(() => confirm(state)));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Finds any state of the model's types in which the code takes one of some branches. */
  async seek(origin: StateCodeOrigin, sought: Sought): Promise<BranchCoverageWitness | undefined> {
    const { queries, pace } = this.#setting;
    const taken = await pace.run(() => this.#writeOut(() => this.#branchConditions(origin, sought)));
    const parameters = origin === "state" ? [] : this.#obligations.step(origin.action).parameters;
    const reader = this.#writeOut(() =>
      solverValueReaderFor([this.#contents, ...parameters.map(({ value }) => value), ...taken]),
    );
    const assertions = [this.#system.setup.term, or(...taken)];
    if (or(...taken) === FALSE) return undefined;
    // Rare branches are often about sums, which overflow in bit vectors. But without those, large formulas take too long.
    const mayUseBits = subterms(assertions).length > MAX_TERMS_WITH_INTEGERS;
    const { outcome, values } = await queries.ask(
      assertions,
      { ...EFFORT, mayUseBits, steps: sought.steps },
      reader.watched,
    );
    const [data, ...rest] = outcome === "sat" ? reader.read(values) : [];
    const state = data && tryConvertToState(this.#root, data);
    const keys = sought.keys.filter((_, i) => rest[parameters.length + i]);
    return state && keys.length > 0
      ? { state, parameters: rest.slice(0, parameters.length), keys }
      : undefined;
  }

  /** For each key, the condition that the code takes that branch. */
  #branchConditions(origin: StateCodeOrigin, { keys, mayFail }: Sought): Term[] {
    const visits = new Map(keys.map((key) => [key, [] as Term[]]));
    const look = (
      premise: Term,
      watchpoints: readonly TranslationWatchpoint[],
      hazards: readonly ExecutionHazard[],
    ): void => {
      for (const branch of branchesIn(watchpoints)) {
        const own = visits.get(branchKey(branch));
        const when =
          own !== undefined && own.length < MAX_VISITS ? freeVariablesToConstants(branch.when()) : FALSE;
        if (when !== FALSE) own!.push(and(premise, when, mayFail ? TRUE : noHazardGoal(hazards)));
      }
    };
    if (origin === "state") {
      for (const [, { watchpoints, hazards, presumed = [] }] of this.#obligations.before)
        look(TRUE, watchpoints, [...hazards, ...presumed]);
    } else {
      const step = this.#obligations.step(origin.action);
      for (const { watchpoints, hazards } of [...step.parameters, step]) look(TRUE, watchpoints, hazards);
      const isInBody = [...visits.values()].every((own) => own.length > 0);
      for (const { watchpoints, hazards, presumed = [] } of new Set(
        isInBody
          ? []
          : this.#ofStep(origin.action)
              .slice(2)
              .map(({ formula }) => formula),
      ))
        look(step.term, watchpoints, [...step.hazards, ...hazards, ...presumed]);
    }
    return [...visits.values()].map((own) => or(...own));
  }
}

/** Starts `attempt` for all items.  @returns the result for the earliest item that has one, in whatever order they finish */
async function firstFound<I, T>(
  items: readonly I[],
  attempt: (item: I) => Promise<T | undefined>,
): Promise<T | undefined> {
  const tries: Promise<T | undefined>[] = [];
  for (const item of items) {
    tries.push(attempt(item));
    // A later try may fail while an earlier one is awaited.
    tries.at(-1)!.catch(() => {});
    // The solver's threads start on it while this thread translates the next.
    await setImmediate();
  }
  for (const one of tries) if ((await one) !== undefined) return one;
  return undefined;
}

const branchesIn = (watchpoints: readonly TranslationWatchpoint[]): BranchWatchpoint[] =>
  watchpoints.flatMap((watchpoint) =>
    watchpoint.kind === "loop"
      ? branchesIn(watchpoint.watchpoints)
      : watchpoint.kind === "branch"
        ? [watchpoint]
        : [],
  );

/** Sizes at which to look for a state, small ones first: that of `instance` with those next to it, or else larger ones. */
export function* smallInstancesToTry(
  instance: Instance,
  free: readonly string[],
  reach: "near" | "far",
): Generator<Instance> {
  const { model, bounds, budgets } = instance;
  const moved = (names: readonly string[], by: number): Assignments => ({
    ...bounds,
    ...Object.fromEntries(names.map((name) => [name, Math.max(model.bounds[name]!.min, bounds[name]! + by)])),
  });
  const each = (by: number): Assignments[] => free.map((name) => moved([name], by));
  const all =
    reach === "near"
      ? [bounds, ...each(1), ...each(-1), ...each(-Infinity)]
      : [...(free.length > 1 ? [moved(free, 1)] : []), ...LARGER_INSTANCE_BOUND_INCREMENTS.flatMap(each)];
  for (const other of distinctByJson(all)) {
    try {
      yield hasSameJsonText(other, bounds) ? instance : instantiateUnpacked(model, other, budgets);
    } catch {
      // A model throws for bounds that make no sense together.
    }
  }
}

/** By how much each bound is raised for the far sizes of {@link smallInstancesToTry}. */
export const LARGER_INSTANCE_BOUND_INCREMENTS = [2, 3, 4, 5, 6];

/** Induction at one small size. Formulas have no quantifiers here, so the solver can find states. */

import type { Assignments } from "../../model/assignments.ts";
import { type Instance, instanceAt } from "../../model/instance.ts";
import type { InductionCounterexample, ProofScope } from "../../verdict/proof.ts";
import { and, not, or } from "../logic/formulas.ts";
import { FALSE, subterms, type Term } from "../logic/term.ts";
import type { Queries } from "../solver/queries.ts";
import { claimsOf } from "../system/claims.ts";
import { isDefined, Obligations } from "../system/obligations.ts";
import { SymbolicSystem } from "../system/symbolic-system.ts";
import type { Hazard } from "../values/execution.ts";
import { PlainInduction } from "./plain-induction.ts";
import { type StateReader, stateReader } from "./plain-state.ts";

/** A set with a large domain has at least so many slots for elements, and more than any bound. */
const LEAST_SLOTS = 4;

const MOST_TERMS = 10_000;

const EFFORT = { mayUseBits: true, options: { auto_config: true } };

export interface SmallSetting {
  readonly scope: ProofScope;
  readonly queries: Queries;
  /** Whether a list without room is an error at all sizes, and not only a limit of this one. */
  readonly isRoomChecked: boolean;
}

export class SmallSize {
  readonly plain: PlainInduction;
  readonly #setting: SmallSetting;
  readonly #system: SymbolicSystem;
  readonly #obligations: Obligations;
  readonly #reader: StateReader;

  /** @throws Unprovable, as its methods do */
  constructor(instance: Instance, setting: SmallSetting) {
    const { model, bounds } = instance;
    const { scope } = setting;
    const slots = Math.max(LEAST_SLOTS, ...scope.free.map((name) => Math.min(bounds[name]!, 9) + 1));
    this.plain = new PlainInduction(instance, scope);
    this.#setting = setting;
    this.#system = new SymbolicSystem(model, { fixed: bounds, slots });
    this.#obligations = new Obligations(this.#system, claimsOf(this.#system, scope.properties));
    this.#reader = stateReader(this.#system, instance);
  }

  /** Whether its formulas are so large that those of a larger size would take too long. */
  get isLarge(): boolean {
    return subterms(this.#obligations.hypotheses([]).map(({ term }) => term)).length > MOST_TERMS;
  }

  /**
   * A counterexample to induction with a step of `action`, if the solver finds one within `steps`.
   * @param names the obligations to refute; by default all but those that say that a test has no error, which are large
   */
  async refute(
    action: string,
    steps: number,
    names?: readonly string[],
  ): Promise<InductionCounterexample | undefined> {
    const all = this.#obligations.ofStep(action, []);
    const chosen = all.filter(
      ({ name, claim, hazards }) => names?.includes(name) ?? (claim === "" || hazards.length === 0),
    );
    const isLimit = ({ kind }: Hazard): boolean =>
      kind === "limit" || (kind === "room" && !this.#setting.isRoomChecked);
    const limits = [
      ...this.#obligations.step(action).hazards,
      ...chosen.flatMap(({ hazards }) => hazards),
    ].filter(isLimit);
    const fails = or(...chosen.map(({ premise, goal }) => and(premise, not(goal))));
    return this.#find(and(fails, isDefined(limits)), steps, (state) => this.plain.from(state, action));
  }

  /** Whether some state satisfies the hypotheses and enables `action`. */
  async enables(action: string, steps: number): Promise<boolean> {
    const { term, hazards } = this.#obligations.step(action);
    const confirm = (state: object) => this.plain.enables(state, action) || undefined;
    return (await this.#find(and(term, isDefined(hazards)), steps, confirm)) ?? false;
  }

  /** Finds a state that satisfies the hypotheses and `condition`. The minor hypotheses are added only if `confirm` rejects it. */
  async #find<T>(
    condition: Term,
    steps: number,
    confirm: (state: object) => T | undefined,
  ): Promise<T | undefined> {
    const all = this.#obligations.hypotheses([]);
    for (const hypotheses of condition === FALSE ? [] : [all.filter(({ isMinor }) => !isMinor), all]) {
      const assertions = [this.#system.setup.term, ...hypotheses.map(({ term }) => term), condition];
      const { outcome, values } = await this.#setting.queries.ask(
        assertions,
        { ...EFFORT, steps },
        this.#reader.watched,
      );
      if (outcome !== "sat") break;
      const state = this.#reader.read(values);
      const found = state && confirm(state);
      if (found !== undefined) return found;
    }
    return undefined;
  }
}

/** Sizes at which to look for a state, small ones first: that of `instance` with those next to it, or else larger ones. */
export function* smallSizes(
  instance: Instance,
  free: readonly string[],
  reach: "near" | "far",
): Generator<Instance> {
  const { model, bounds } = instance;
  const moved = (names: readonly string[], by: number): Assignments => ({
    ...bounds,
    ...Object.fromEntries(names.map((name) => [name, Math.max(model.bounds[name]!.min, bounds[name]! + by)])),
  });
  const each = (by: number): Assignments[] => free.map((name) => moved([name], by));
  const all =
    reach === "near"
      ? [bounds, ...each(1), ...each(-1), ...each(-Infinity)]
      : [...(free.length > 1 ? [moved(free, 1)] : []), ...FAR.flatMap(each)];
  for (const other of new Map(all.map((one) => [JSON.stringify(one), one])).values()) {
    try {
      yield instanceAt(instance, other);
    } catch {
      // A model throws for bounds that make no sense together.
    }
  }
}

/** By how much each bound is raised. */
const FAR = [2, 3, 4, 5, 6];

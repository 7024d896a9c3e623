/** Single steps of the plain implementation, with a given choice of parameters. */

import type { Random } from "../../../base/random.ts";
import { Breach, PURITY_BREACH_MESSAGES } from "../../../modelling/model/audit/breach.ts";
import type { Instance, Transition } from "../../../modelling/model/instance.ts";
import {
  ReusableDraft,
  rebindChoiceToDraft,
  type StepLabel,
  statePartValue,
  stepLabelOf,
} from "../../../modelling/model/plain.ts";
import type { Domain } from "../../../modelling/schema/domain.ts";
import { runDiscardingModelReports, runRethrowingSwallowed } from "../../../modelling/schema/drafts/alarm.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { spendOneWorkStep } from "../logic/work.ts";
import { hasLargeNumbers, type RandomValues } from "./random-values.ts";

/** For each parameter: a value of its type if it {@link isChosenFromType}, and otherwise a position among its choices. */
export type ParameterPicks = readonly unknown[];

/** Whether a parameter is chosen among the values of a type, which may be too many to list. */
export const isChosenFromType = ({ within, type }: Domain<unknown>): boolean =>
  within === undefined && type !== undefined;

export const randomParameterPicks = (
  { parameters }: Transition,
  values: RandomValues,
  random: Random,
): ParameterPicks =>
  parameters.map(([, domain]) =>
    isChosenFromType(domain) ? domain.type!.taken(values.of(domain.type!), "") : random.below(2 ** 20),
  );

export const hasLargeParameterPicks = ({ parameters }: Transition, picks: ParameterPicks): boolean =>
  hasLargeNumbers(picks.filter((_, i) => isChosenFromType(parameters[i]![1])));

/** What plain code has given, or thrown. */
export type ValueOrThrown<T> = { readonly value: T } | { readonly error: unknown };

/** Runs code of the model, on a state that need not be reachable. */
export function tryModelCode<T>(code: () => T): ValueOrThrown<T> {
  spendOneWorkStep();
  try {
    return { value: runDiscardingModelReports(() => runRethrowingSwallowed(code)) };
  } catch (error) {
    return { error };
  }
}

export class ConcreteStepRunner {
  readonly #instance: Instance;
  readonly #stage: ReusableDraft;

  constructor(instance: Instance) {
    this.#instance = instance;
    this.#stage = new ReusableDraft(instance);
  }

  /** `init` for `undefined`. */
  transition(action: string | undefined): Transition {
    const { init, transitions } = this.#instance;
    return action === undefined ? init : transitions.find(({ name }) => name === action)!;
  }

  /** The values that a parameter can have. For one that is of a type, that is `pick` or nothing. */
  offered(state: object, domain: Domain<unknown>, pick: unknown): ValueOrThrown<readonly unknown[]> {
    return tryModelCode(() => {
      const draft = this.#stage.show(state);
      if (isChosenFromType(domain)) return domain.numbering!.passes?.(draft, pick) === false ? [] : [pick];
      return domain.choices(domain.within && statePartValue(this.#stage.root, state, domain.within), draft);
    });
  }

  /** The state after a step, or `undefined` if it is not enabled. Faults are not counted. */
  run(state: object, transition: Transition, values: readonly unknown[]): ValueOrThrown<object | undefined> {
    return tryModelCode(() => {
      const draft = this.#stage.show(state);
      const answer = transition.body(
        draft,
        rebindChoiceToDraft(draft, transition, choiceOf(transition, values)),
      );
      const after = this.#stage.state;
      if (answer === false && !hasSameJsonText(after, state))
        throw new Breach(`the body ${PURITY_BREACH_MESSAGES.wrote}`);
      if (answer === false) return undefined;
      return transition.budget === undefined ? after : { ...after, spent: Reflect.get(state, "spent") };
    });
  }

  /** The state after the step that some picks lead to, unless there is none or it throws. */
  after(state: object, transition: Transition, picks: ParameterPicks): object | undefined {
    const values: unknown[] = [];
    for (const [i, [, domain]] of transition.parameters.entries()) {
      const offered = this.offered(state, domain, picks[i]);
      if (!("value" in offered) || offered.value.length === 0) return undefined;
      values.push(offered.value[pickedChoiceIndex(domain, picks[i], offered.value.length)]);
    }
    const result = this.run(state, transition, values);
    return "value" in result ? result.value : undefined;
  }
}

/** Which of so many offered values a pick means. */
export const pickedChoiceIndex = (domain: Domain<unknown>, pick: unknown, count: number): number =>
  isChosenFromType(domain) ? 0 : (pick as number) % count;

const choiceOf = ({ parameters }: Transition, values: readonly unknown[]) =>
  Object.fromEntries(parameters.map(([name], i) => [name, values[i]]));

export const stepLabelFromValues = (transition: Transition, values: readonly unknown[]): StepLabel =>
  stepLabelOf(transition, choiceOf(transition, values));

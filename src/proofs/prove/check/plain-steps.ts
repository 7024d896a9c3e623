/** Single steps of the plain implementation, with a given choice of parameters. */

import type { Random } from "../../../base/random.ts";
import { BROKEN, Breach } from "../../../modelling/model/audit/breach.ts";
import type { Instance, Transition } from "../../../modelling/model/instance.ts";
import { choiceOn, labelOf, partWithin, Stage, type StepLabel } from "../../../modelling/model/plain.ts";
import type { Domain } from "../../../modelling/schema/domain.ts";
import { muted, rethrowSwallowed } from "../../../modelling/schema/drafts/alarm.ts";
import { isSame } from "../../../modelling/schema/plain/same.ts";
import { tick } from "../logic/work.ts";
import { hasLargeNumbers, type RandomValues } from "./random-values.ts";

/** For each parameter: a value of its type if it {@link isOfType}, and otherwise a position among its choices. */
export type Picks = readonly unknown[];

/** Whether a parameter is chosen among the values of a type, which may be too many to list. */
export const isOfType = ({ within, type }: Domain<unknown>): boolean =>
  within === undefined && type !== undefined;

export const anyPicks = ({ parameters }: Transition, values: RandomValues, random: Random): Picks =>
  parameters.map(([, domain]) =>
    isOfType(domain) ? domain.type!.taken(values.of(domain.type!), "") : random.below(2 ** 20),
  );

export const hasLargePicks = ({ parameters }: Transition, picks: Picks): boolean =>
  hasLargeNumbers(picks.filter((_, i) => isOfType(parameters[i]![1])));

/** What plain code has given, or thrown. */
export type Result<T> = { readonly value: T } | { readonly error: unknown };

/** Runs code of the model, on a state that need not be reachable. */
export function attempt<T>(code: () => T): Result<T> {
  tick();
  try {
    return { value: muted(() => rethrowSwallowed(code)) };
  } catch (error) {
    return { error };
  }
}

export class PlainSteps {
  readonly #instance: Instance;
  readonly #stage: Stage;

  constructor(instance: Instance) {
    this.#instance = instance;
    this.#stage = new Stage(instance);
  }

  /** `init` for `undefined`. */
  transition(action: string | undefined): Transition {
    const { init, transitions } = this.#instance;
    return action === undefined ? init : transitions.find(({ name }) => name === action)!;
  }

  /** The values that a parameter can have. For one that is of a type, that is `pick` or nothing. */
  offered(state: object, domain: Domain<unknown>, pick: unknown): Result<readonly unknown[]> {
    return attempt(() => {
      const draft = this.#stage.show(state);
      if (isOfType(domain)) return domain.numbering!.passes?.(draft, pick) === false ? [] : [pick];
      return domain.choices(domain.within && partWithin(this.#stage.root, state, domain.within), draft);
    });
  }

  /** The state after a step, or `undefined` if it is not enabled. Faults are not counted. */
  run(state: object, transition: Transition, values: readonly unknown[]): Result<object | undefined> {
    return attempt(() => {
      const draft = this.#stage.show(state);
      const answer = transition.body(draft, choiceOn(draft, transition, choiceOf(transition, values)));
      const after = this.#stage.state;
      if (answer === false && !isSame(after, state)) throw new Breach(`the body ${BROKEN.wrote}`);
      if (answer === false) return undefined;
      return transition.budget === undefined ? after : { ...after, spent: Reflect.get(state, "spent") };
    });
  }

  /** The state after the step that some picks lead to, unless there is none or it throws. */
  after(state: object, transition: Transition, picks: Picks): object | undefined {
    const values: unknown[] = [];
    for (const [i, [, domain]] of transition.parameters.entries()) {
      const offered = this.offered(state, domain, picks[i]);
      if (!("value" in offered) || offered.value.length === 0) return undefined;
      values.push(offered.value[positionOf(domain, picks[i], offered.value.length)]);
    }
    const result = this.run(state, transition, values);
    return "value" in result ? result.value : undefined;
  }
}

/** Which of so many offered values a pick means. */
export const positionOf = (domain: Domain<unknown>, pick: unknown, count: number): number =>
  isOfType(domain) ? 0 : (pick as number) % count;

const choiceOf = ({ parameters }: Transition, values: readonly unknown[]) =>
  Object.fromEntries(parameters.map(([name], i) => [name, values[i]]));

export const labelWith = (transition: Transition, values: readonly unknown[]): StepLabel =>
  labelOf(transition, choiceOf(transition, values));

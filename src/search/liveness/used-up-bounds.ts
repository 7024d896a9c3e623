/**
 * Detects runs that stop only because a bound is used up, for example when no ballots are left or time is over. Such a
 * run says nothing about the system. The test raises each bound by one: a step that only the larger model can take was
 * cut off by the bound.
 */

import { registerModelVariant } from "../../modelling/model/audit/row-watch.ts";
import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import { type Instance, instantiate } from "../../modelling/model/instance.ts";
import {
  enabledSteps,
  initialStates,
  isSameState,
  type PlainStep,
  stepsOfTransition,
} from "../../modelling/model/plain.ts";
import type { Lasso } from "./lasso.ts";

interface Larger {
  /** The start of the explanation: `ballots=2 is used up: with ballots=3`. */
  readonly text: string;
  readonly instance: Instance;
  /** Whether both instances represent a state by the same plain data. */
  readonly hasSameStates: boolean;
}

export class BoundExhaustionCheck {
  readonly #instance: Instance;
  readonly #larger: readonly Larger[];

  constructor(instance: Instance) {
    this.#instance = instance;
    this.#larger = Object.keys(instance.bounds).flatMap((name) => largerBy(instance, name) ?? []);
  }

  /** Names a bound that is used up in the lasso's loop, and a step that it prevents; `undefined` if there is none. */
  on({ path, loopSteps }: Lasso): string | undefined {
    const from = path.steps.length - loopSteps;
    for (const { text, instance } of this.#larger) {
      let own = path.first;
      let state = sameStart(this.#instance, instance, path.first);
      for (let number = 0; state !== undefined; number++) {
        const cutOff = number < from ? undefined : this.#cutOff(own, instance, state);
        if (cutOff !== undefined) return `${text}, ${cutOff} could happen`;
        const step = path.steps[number];
        if (step === undefined) break;
        own = step.after;
        state = stepWithSameLabel(instance, state, step)?.after;
      }
    }
    return undefined;
  }

  /** Whether a bound is used up in a state. Without a path, this can only try instances that have the same states. */
  in(words: Int32Array): boolean {
    const { root, address } = this.#instance;
    const state = root.load(words, address);
    const nodes = blackBoxOf(this.#instance);
    return this.#larger.some(({ instance, hasSameStates }) => {
      if (!hasSameStates) return false;
      const same = (nodes && blackBoxOf(instance)?.adopt(state, nodes)) ?? state;
      return this.#cutOff(state, instance, same) !== undefined;
    });
  }

  /** A fair step that only the larger instance can take; any action's step if the smaller instance is deadlocked. */
  #cutOff(own: object, larger: Instance, state: object): string | undefined {
    const known = changes(this.#instance, own);
    const isEnd = known.every(({ isFault }) => isFault);
    return changes(larger, state).find(
      ({ label, isFault, isFair }) =>
        (isFair || (isEnd && !isFault)) && known.every((other) => other.label !== label),
    )?.label;
  }
}

/**
 * The instance with one bound raised by one, if runs can use that bound up. A bound that adds nodes, or anything else
 * that exists from the start, is a size instead: the runs of a larger system say nothing about a smaller one.
 */
function largerBy(smaller: Instance, name: string): Larger | undefined {
  const { model, bounds, budgets, root } = smaller;
  const bound = model.bounds[name]!;
  const next = bounds[name]! + 1;
  if (bound.runsOut === false) return undefined;
  try {
    const wider = { ...model, bounds: { ...model.bounds, [name]: { ...bound, max: next } } };
    const instance = instantiate(registerModelVariant(model, wider), { ...bounds, [name]: next }, budgets);
    const hasSameStates = isSameState(root.initial, instance.root.initial);
    const isSize = !hasSameStates || actorsOf(instance) !== actorsOf(smaller);
    if (isSize && bound.runsOut !== true) return undefined;
    return { text: `${name}=${next - 1} is used up: with ${name}=${next}`, instance, hasSameStates };
  } catch {
    // The model rejects the larger bound.
    return undefined;
  }
}

/** How many nodes the parameters of its actions name. */
function actorsOf({ transitions }: Instance): number {
  const domains = transitions.flatMap(({ parameters }) => parameters.map(([, domain]) => domain));
  const names = domains.flatMap((domain) => {
    const { numbering } = domain;
    if (numbering === undefined || domain.nodesIn(numbering.value(0)).length === 0) return [];
    return Array.from({ length: numbering.count }, (_, i) => domain.nodesIn(numbering.value(i))).flat();
  });
  return new Set(names).size;
}

/** The initial state of `larger` that corresponds to `first`. */
function sameStart(instance: Instance, larger: Instance, first: object): object | undefined {
  const number = initialStates(instance).findIndex((state) => isSameState(state, first));
  return initialStates(larger)[number];
}

function stepWithSameLabel(instance: Instance, state: object, { label }: PlainStep): PlainStep | undefined {
  const transition = instance.transitions.find(({ name }) => name === label.action);
  return (
    transition &&
    [...stepsOfTransition(instance, transition, state)].find((step) => step.label.text === label.text)
  );
}

function changes(
  instance: Instance,
  state: object,
): { readonly label: string; readonly isFault: boolean; readonly isFair: boolean }[] {
  return [...enabledSteps(instance, state)].flatMap(({ label, after }) => {
    if (isSameState(after, state)) return [];
    const { budget, fairness } = instance.transitions.find(({ name }) => name === label.action)!;
    return [{ label: label.text, isFault: budget !== undefined, isFair: fairness !== undefined }];
  });
}

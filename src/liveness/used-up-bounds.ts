/**
 * Runs that only stop because a bound is used up: there are no ballots left, or time is over. Such a run says nothing of the
 * system. It is found out by trying the next larger bound: what could happen there, and cannot here, was cut off.
 */

import { type Instance, instantiate } from "../model/instance.ts";
import { initialStates, isSameState, type PlainStep, steps, stepsOf } from "../model/plain.ts";
import type { EndlessRun } from "./endless-run.ts";

interface Larger {
  /** `with ballots=3, prepare(by: n1) could happen`, but for the step. */
  readonly text: string;
  readonly instance: Instance;
  /** Whether its states are the same plain data. */
  readonly hasSameStates: boolean;
}

export class UsedUpBounds {
  readonly #instance: Instance;
  readonly #larger: readonly Larger[];

  constructor(instance: Instance) {
    this.#instance = instance;
    this.#larger = Object.keys(instance.bounds).flatMap((name) => largerBy(instance, name) ?? []);
  }

  /** Why the loop of a run cannot be relied on: which bound is used up in it, and what could happen if it were not. */
  on({ path, loopSteps }: EndlessRun): string | undefined {
    const from = path.steps.length - loopSteps;
    for (const { text, instance } of this.#larger) {
      let [own, state] = [path.first, sameStart(this.#instance, instance, path.first)];
      for (let number = 0; state !== undefined; number++) {
        const cutOff = number < from ? undefined : this.#cutOff(own, instance, state);
        if (cutOff !== undefined) return `${text}, ${cutOff} could happen`;
        const step = path.steps[number];
        if (step === undefined) break;
        own = step.after;
        state = taken(instance, state, step)?.after;
      }
    }
    return undefined;
  }

  /** Whether a bound is used up in a state, as far as that shows without a way there. */
  in(words: Int32Array): boolean {
    const { root, address } = this.#instance;
    const state = root.load(words, address);
    return this.#larger.some(
      ({ instance, hasSameStates }) => hasSameStates && this.#cutOff(state, instance, state) !== undefined,
    );
  }

  /** A step that has to happen in the larger model, if it can, and cannot in this one; any step where this one is at its end. */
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
 * The model with a bound that is larger by one, if runs can use it up. One that gives it more nodes, or more of anything else that
 * is there from the start, is a size: larger models have other runs, which say nothing of those of smaller ones.
 */
function largerBy(smaller: Instance, name: string): Larger | undefined {
  const { model, bounds, budgets, root } = smaller;
  const [bound, next] = [model.bounds[name]!, bounds[name]! + 1];
  if (bound.runsOut === false) return undefined;
  try {
    const wider = { ...model, bounds: { ...model.bounds, [name]: { ...bound, max: next } } };
    const instance = instantiate(wider, { ...bounds, [name]: next }, budgets);
    const hasSameStates = isSameState(root.initial, instance.root.initial);
    const isSize = !hasSameStates || actorsOf(instance) !== actorsOf(smaller);
    if (isSize && bound.runsOut !== true) return undefined;
    return { text: `${name}=${next - 1} is used up: with ${name}=${next}`, instance, hasSameStates };
  } catch {
    // There is no such model.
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

/** The first state that the same choice gives. */
function sameStart(instance: Instance, larger: Instance, first: object): object | undefined {
  const number = initialStates(instance).findIndex((state) => isSameState(state, first));
  return initialStates(larger)[number];
}

function taken(instance: Instance, state: object, { label }: PlainStep): PlainStep | undefined {
  const transition = instance.transitions.find(({ name }) => name === label.action);
  return (
    transition && [...stepsOf(instance, transition, state)].find((step) => step.label.text === label.text)
  );
}

function changes(
  instance: Instance,
  state: object,
): { readonly label: string; readonly isFault: boolean; readonly isFair: boolean }[] {
  return [...steps(instance, state)].flatMap(({ label, after }) => {
    if (isSameState(after, state)) return [];
    const { budget, fairness } = instance.transitions.find(({ name }) => name === label.action)!;
    return [{ label: label.text, isFault: budget !== undefined, isFair: fairness !== undefined }];
  });
}

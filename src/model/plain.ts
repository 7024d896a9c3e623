/**
 * The reference implementation, which runs a model on plain data, one choice at a time. It is slow and simple.
 * Counterexamples are replayed here before they are shown, and tests compare it with the packed implementation.
 */

import { attentive, type Reading } from "../schema/attentive.ts";
import { type AnyType, Misread } from "../schema/drafts/type.ts";
import { choosing } from "../schema/drafts/unit.ts";
import { isSame } from "../schema/plain/same.ts";
import type { Domain } from "../schema/received.ts";
import { withPartsOf } from "../schema/same-parts.ts";
import { strictValues } from "../schema/strict-values.ts";
import { RecordPlace } from "../schema/types/record.ts";
import type { Instance, Transition } from "./instance.ts";
import { thrownText } from "./thrown.ts";

/** The readable name of a step. */
export interface StepLabel {
  readonly action: string;
  /** The chosen value of each parameter. */
  readonly choice: { readonly [parameter: string]: unknown };
  /** `promise(message: prepare{ballot: 1}, at: n2)` */
  readonly text: string;
}

export interface PlainStep {
  readonly label: StepLabel;
  readonly after: object;
}

/** An action that threw, named with its choice and the state it was in. */
export class ActionError extends Error {
  override readonly name = "ActionError";
  readonly label: StepLabel;
  readonly state: object;
  constructor(label: StepLabel, state: object, cause: unknown) {
    super(`${label.text} threw ${thrownText(cause)}`, { cause });
    this.label = label;
    this.state = state;
  }
}

/** Whether two plain states are equal. */
export function isSameState(a: object, b: object): boolean {
  return isSame(a, b);
}

/** The first states, in the order of the choices of `init`; no more than `most` of them. */
export function initialStates(instance: Instance, most = Infinity): object[] {
  const states: object[] = [];
  for (const { after } of stepsOf(instance, instance.init, instance.root.initial))
    if (states.push(after) >= most) break;
  return states;
}

/** Every enabled step of a state, those that change nothing included, in the order of actions and choices. */
export function* steps(instance: Instance, state: object): Generator<PlainStep> {
  const stage = stageOf(instance);
  for (const transition of instance.transitions) yield* runAll(stage, transition, state);
}

/** Whether no action, faults aside, changes a state. */
export function isEnd(instance: Instance, state: object): boolean {
  for (const transition of instance.transitions) {
    if (transition.budget !== undefined) continue;
    for (const { after } of stepsOf(instance, transition, state))
      if (!isSameState(after, state)) return false;
  }
  return true;
}

/** Every enabled step of one transition. Calls `onTry` before trying each choice. */
export function stepsOf(
  instance: Instance,
  transition: Transition,
  state: object,
  onTry?: (label: StepLabel) => void,
): Generator<PlainStep> {
  return runAll(stageOf(instance), transition, state, onTry);
}

/** The draft of a plain state that a property or body receives. Writes go to `slot`. */
export function draftOf(instance: Pick<Instance, "root">, slot: { state: object }): unknown {
  const whole = {
    get: () => slot.state,
    set: (state: object) => {
      slot.state = state;
    },
  };
  return instance.root.plain(whole, "");
}

/** Reuses one draft for many states, because creating a draft takes longer than running a body. */
export class Stage {
  readonly root: Instance["root"];
  /** The draft's current state, including writes. */
  state: object;
  #shown: object;
  readonly #draft: unknown;

  /** @param reading if given, invalid reads of the state throw. */
  constructor(instance: Instance, reading?: Reading) {
    this.root = instance.root;
    this.state = this.#shown = instance.root.initial;
    const draft = draftOf(instance, this);
    this.#draft = reading ? attentive(instance.root, draft, reading) : draft;
  }

  /** The invalid read that made a body throw `cause` in the current state, or else `cause` itself. */
  reason(transition: Transition, choice: StepLabel["choice"], cause: unknown): unknown {
    if (!(cause instanceof TypeError)) return cause;
    const reading: Reading = {};
    try {
      const draft = attentive(this.root, draftOf(this, { state: this.#shown }), reading);
      transition.body(draft, strictValues(this.root).within(choice));
    } catch (again) {
      if (again instanceof Misread) return again;
    }
    return reading.stray ?? cause;
  }

  /** Points the draft at `state`, and returns it. */
  show(state: object): unknown {
    this.state = this.#shown = state;
    return this.#draft;
  }
}

const stages = new WeakMap<Instance, Stage>();

/** The shared stage of an instance. Call `show` before each use. */
function stageOf(instance: Instance): Stage {
  const stage = stages.get(instance) ?? new Stage(instance);
  stages.set(instance, stage);
  return stage;
}

/** A choice of an action's parameters, with the successor state; `undefined` if the action is not enabled. */
export interface Attempt {
  readonly label: StepLabel;
  readonly after: object | undefined;
}

/** Every choice of the parameters of an action in a state, in order. */
export function* attempts(instance: Instance, state: object, transition: Transition): Generator<Attempt> {
  const stage = stageOf(instance);
  for (const { choice, after } of tryAll(stage, transition, state))
    yield { label: labelOf(transition, choice), after };
}

/** The values that each parameter of an action can have in a state, as printed. */
export function openChoices(
  instance: Instance,
  state: object,
  { name: action, parameters }: Transition,
): [string, string[]][] {
  const stage = stageOf(instance);
  return parameters.map(([name, domain]) => [
    name,
    [...choices(stage, { name: action, parameters: [[name, domain]] }, state)].map((choice) =>
      domain.print(choice[name]),
    ),
  ]);
}

function* runAll(
  stage: Stage,
  transition: Transition,
  state: object,
  onTry?: (label: StepLabel) => void,
): Generator<PlainStep> {
  for (const { choice, after } of tryAll(stage, transition, state, onTry)) {
    if (after !== undefined) yield { label: labelOf(transition, choice), after };
  }
}

/** The names of the parameters whose values can be anything, even parts of the state. */
export function computedParameters({ parameters }: Transition): string[] {
  return parameters.filter(([, { type, within }]) => (type ?? within) === undefined).map(([name]) => name);
}

function* tryAll(
  stage: Stage,
  transition: Transition,
  state: object,
  onTry?: (label: StepLabel) => void,
): Generator<{ readonly choice: StepLabel["choice"]; readonly after: object | undefined }> {
  const mayHoldParts = computedParameters(transition).length > 0;
  for (const choice of choices(stage, transition, state)) {
    onTry?.(labelOf(transition, choice));
    let enabled: unknown;
    try {
      const draft = stage.show(state);
      enabled = transition.body(draft, mayHoldParts ? withPartsOf(draft, choice) : choice);
      if (enabled instanceof Promise) throw new TypeError("a body cannot be async");
    } catch (cause) {
      throw new ActionError(labelOf(transition, choice), state, stage.reason(transition, choice, cause));
    }
    yield { choice, after: enabled === false ? undefined : stage.state };
  }
}

export function labelOf(
  transition: Transition,
  choice: { readonly [parameter: string]: unknown },
): StepLabel {
  return {
    action: transition.name,
    choice,
    // Most steps are never printed, and the message that one receives can be long.
    get text() {
      const shown = transition.parameters.map(([name, domain]) => `${name}: ${domain.print(choice[name])}`);
      return `${transition.name}(${shown.join(", ")})`;
    },
  };
}

/** Every choice of the parameters of an action in a state. */
export function* choices(
  stage: Pick<Stage, "root" | "state" | "show">,
  { name: action, parameters }: Pick<Transition, "name" | "parameters">,
  state: object,
): Generator<StepLabel["choice"]> {
  const [first, ...rest] = parameters;
  if (first === undefined) {
    yield {};
    return;
  }
  const [name, domain] = first;
  for (const value of valuesOf(stage, action, name, domain, state)) {
    for (const others of choices(stage, { name: action, parameters: rest }, state))
      yield { [name]: value, ...others };
  }
}

/** @throws ActionError, because model code may compute the values of a parameter */
function valuesOf(
  stage: Pick<Stage, "root" | "state" | "show">,
  action: string,
  name: string,
  domain: Domain<unknown>,
  state: object,
): readonly unknown[] {
  const current = domain.within === undefined ? undefined : partWithin(stage.root, state, domain.within);
  try {
    const values = domain.choices(current, stage.show(state));
    if (stage.state !== state) choosing();
    return values;
  } catch (cause) {
    throw new ActionError({ action, choice: {}, text: `${action}(${name}: …)` }, state, cause);
  }
}

/** The plain value of the part `within` of a state. */
export function partWithin(type: AnyType, value: unknown, within: AnyType): unknown {
  if (type === within) return value;
  if (!(type instanceof RecordPlace)) return undefined;
  for (const [name, field] of type.fields) {
    const found = partWithin(field, (value as { [name: string]: unknown })[name], within);
    if (found !== undefined) return found;
  }
  return undefined;
}

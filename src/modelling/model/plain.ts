/**
 * The reference implementation, which runs a model on plain data, one choice at a time. It is slow and simple.
 * Counterexamples are replayed here before they are shown, and tests compare it with the packed implementation.
 */

import type { Domain } from "../schema/domain.ts";
import { runDiscardingModelReports, runRethrowingSwallowed } from "../schema/drafts/alarm.ts";
import { throwWriteWhileChoosing } from "../schema/drafts/code-unit.ts";
import { StateMisuse } from "../schema/drafts/errors.ts";
import type { AnySchemaType } from "../schema/drafts/type.ts";
import { hasSameJsonText } from "../schema/plain/same.ts";
import { type RunUnwatched, rebindStatePartsToDraft } from "../schema/same-parts.ts";
import { MutableRecordType } from "../schema/types/record.ts";
import type { DraftObserver } from "./audit/strict/draft-observer.ts";
import { strictDraft } from "./audit/strict/strict-draft.ts";
import { StrictValueViews } from "./audit/strict/strict-values.ts";
import { blameAction, type FailureBlame } from "./blame.ts";
import type { ParameterValues } from "./choice.ts";
import type { Instance, Transition } from "./instance.ts";
import { thrownText } from "./thrown.ts";

/** The readable name of a step. */
export interface StepLabel {
  readonly action: string;
  /** The chosen value of each parameter. */
  readonly choice: ParameterValues;
  /** `promise(message: prepare{ballot: 1}, at: n2)` */
  readonly text: string;
}

/** An action with the values of its parameters. It identifies a step independently of the state. */
export interface ActionWithChoice {
  /** Index of the instance's transition. */
  readonly action: number;
  readonly choice: StepLabel["choice"];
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
  readonly blame: FailureBlame;

  constructor(label: StepLabel, state: object, cause: unknown) {
    super(`${label.text} threw ${thrownText(cause)}`, { cause });
    this.label = label;
    this.state = state;
    this.blame = blameAction("exception", label.action);
  }
}

/** Whether two plain states are equal. */
export function isSameState(a: object, b: object): boolean {
  return hasSameJsonText(a, b);
}

/** The first states, in the order of the choices of `init`; no more than `most` of them. */
export function initialStates(instance: Instance, most = Infinity): object[] {
  const states: object[] = [];
  for (const { after } of stepsOfTransition(instance, instance.init, instance.root.initial))
    if (states.push(after) >= most) break;
  return states;
}

/** Every enabled step of a state, those that change nothing included, in the order of actions and choices. */
export function* enabledSteps(instance: Instance, state: object): Generator<PlainStep> {
  const stage = stageOf(instance);
  for (const transition of instance.transitions) yield* runAll(stage, transition, state);
}

/** Whether no action, faults aside, changes a state. */
export function isTerminal(instance: Instance, state: object): boolean {
  for (const transition of instance.transitions) {
    if (transition.budget !== undefined) continue;
    for (const { after } of stepsOfTransition(instance, transition, state))
      if (!isSameState(after, state)) return false;
  }
  return true;
}

/** Every enabled step of one transition. Calls `onTry` before trying each choice. */
export function stepsOfTransition(
  instance: Instance,
  transition: Transition,
  state: object,
  onTry?: (label: StepLabel) => void,
): Generator<PlainStep> {
  return runAll(stageOf(instance), transition, state, onTry);
}

/** The draft of a plain state that a property or body receives. Writes go to `slot`. */
export function plainDraftOf(instance: Pick<Instance, "root">, slot: { state: object }): unknown {
  const whole = {
    get: () => slot.state,
    set: (state: object) => {
      slot.state = state;
    },
  };
  return instance.root.plain(whole, "");
}

/** Reuses one draft for many states, because creating a draft takes longer than running a body. */
export class ReusableDraft {
  readonly root: Instance["root"];
  /** The draft's current state, including writes. */
  state: object;
  #shown: object;
  readonly #draft: unknown;

  /** @param observer if given, the draft is a strict one that reports to it. */
  constructor(instance: Instance, observer?: DraftObserver) {
    this.root = instance.root;
    this.state = this.#shown = instance.root.initial;
    const draft = plainDraftOf(instance, this);
    this.#draft = observer ? strictDraft(instance.root, draft, observer) : draft;
  }

  /** The invalid read that made a body throw `cause` in the current state, or else `cause` itself. */
  reason(transition: Transition, choice: StepLabel["choice"], cause: unknown): unknown {
    if (!(cause instanceof TypeError)) return cause;
    let missing: (() => Error) | undefined;
    const observer: DraftObserver = {
      missing(error) {
        missing = error;
      },
    };
    try {
      const draft = strictDraft(this.root, plainDraftOf(this, { state: this.#shown }), observer);
      const values = new StrictValueViews(this.root);
      runRethrowingSwallowed(() =>
        transition.body(
          draft,
          transition.makeChoice(choice, (value) => values.within(value)),
        ),
      );
    } catch (again) {
      if (again instanceof StateMisuse) return again;
    }
    return missing === undefined ? cause : runDiscardingModelReports(missing);
  }

  /** Calls `look` while the draft shows `state`. */
  whileShowing<T>(state: object, look: () => T): T {
    const current = this.state;
    const shown = this.#shown;
    this.show(state);
    try {
      return look();
    } finally {
      [this.state, this.#shown] = [current, shown];
    }
  }

  /** Points the draft at `state`, and returns it. */
  show(state: object): unknown {
    this.state = this.#shown = state;
    return this.#draft;
  }
}

const stages = new WeakMap<Instance, ReusableDraft>();

/** The shared stage of an instance. Call `show` before each use. */
function stageOf(instance: Instance): ReusableDraft {
  const stage = stages.get(instance) ?? new ReusableDraft(instance);
  stages.set(instance, stage);
  return stage;
}

/** A choice of an action's parameters, with the successor state; `undefined` if the action is not enabled. */
export interface TriedStep {
  readonly label: StepLabel;
  readonly after: object | undefined;
}

/** Every choice of the parameters of an action in a state, in order, but those whose error `isLeftOut`. */
export function* attemptActionSteps(
  instance: Instance,
  state: object,
  transition: Transition,
  isLeftOut?: (error: unknown) => boolean,
): Generator<TriedStep> {
  const stage = stageOf(instance);
  for (const { choice, after } of tryAll(stage, transition, state, undefined, isLeftOut))
    yield { label: stepLabelOf(transition, choice, { stage, state }), after };
}

/** The values that each parameter of an action can have in a state, as printed. One without values guards all later ones. */
export function printedParameterValues(
  instance: Instance,
  state: object,
  { name: action, parameters }: Transition,
): [string, string[]][] {
  const stage = stageOf(instance);
  let isGuarded = false;
  return parameters.map(([name, domain]) => {
    const values = isGuarded ? [] : valuesOf(stage, action, [name, domain], state, undefined);
    isGuarded = values.length === 0;
    return [name, Array.from(values, (value) => domain.print(value))];
  });
}

function* runAll(
  stage: ReusableDraft,
  transition: Transition,
  state: object,
  onTry?: (label: StepLabel) => void,
): Generator<PlainStep> {
  for (const { choice, after } of tryAll(stage, transition, state, onTry)) {
    if (after !== undefined) yield { label: stepLabelOf(transition, choice, { stage, state }), after };
  }
}

/** Whether the values of a parameter can be anything, even parts of the state. */
export function isUntypedParameter([, { type, within }]: Transition["parameters"][number]): boolean {
  return (type ?? within) === undefined;
}

/** The choice that a body gets when it runs on `draft`: a chosen part of the state is replaced by that part of `draft`. */
export function rebindChoiceToDraft(
  draft: unknown,
  { parameters, makeChoice }: Transition,
  choice: StepLabel["choice"],
  shown?: (value: unknown) => unknown,
  unwatched?: RunUnwatched,
): unknown {
  return makeChoice(
    parameters.some(isUntypedParameter) ? rebindStatePartsToDraft(draft, { ...choice }, unwatched) : choice,
    shown,
  );
}

function* tryAll(
  stage: ReusableDraft,
  transition: Transition,
  state: object,
  onTry?: (label: StepLabel) => void,
  isLeftOut?: (error: unknown) => boolean,
): Generator<{ readonly choice: StepLabel["choice"]; readonly after: object | undefined }> {
  for (const choice of parameterChoices(stage, transition, state)) {
    onTry?.(stepLabelOf(transition, choice, { stage, state }));
    let enabled: unknown;
    try {
      const draft = stage.show(state);
      const own = rebindChoiceToDraft(draft, transition, choice);
      enabled = runRethrowingSwallowed(() => {
        const answer: unknown = transition.body(draft, own);
        if (answer instanceof Promise) throw new TypeError("a body cannot be async");
        return answer;
      });
    } catch (cause) {
      if (isLeftOut?.(cause)) continue;
      throw new ActionError(
        stepLabelOf(transition, choice, { stage, state }),
        state,
        stage.reason(transition, choice, cause),
      );
    }
    yield { choice, after: enabled === false ? undefined : stage.state };
  }
}

/** @param origin where the choice was made. A chosen part of the state is a live draft, and the label shows the value that it had there. */
export function stepLabelOf(
  transition: Transition,
  choice: ParameterValues,
  origin?: { readonly stage: ReusableDraft; readonly state: object },
): StepLabel {
  return {
    action: transition.name,
    choice,
    // Most steps are never printed, and the message that one receives can be long.
    get text() {
      const print = (): string[] =>
        transition.parameters.map(([name, domain]) => `${name}: ${domain.print(choice[name])}`);
      const shown = origin ? origin.stage.whileShowing(origin.state, print) : print();
      return `${transition.name}(${shown.join(", ")})`;
    },
  };
}

/** Every choice of the parameters of an action in a state. The tests of `where` get each value mapped by `shown`. */
export function* parameterChoices(
  stage: Pick<ReusableDraft, "root" | "state" | "show">,
  { name: action, parameters }: Pick<Transition, "name" | "parameters">,
  state: object,
  shown?: (value: unknown) => unknown,
): Generator<StepLabel["choice"]> {
  // Compute all values first, because a caller may run bodies on the stage between two choices.
  const values: (readonly unknown[])[] = [];
  for (const parameter of parameters) {
    values.push(valuesOf(stage, action, parameter, state, shown));
    if (values.at(-1)!.length === 0) return;
  }
  const at = parameters.map(() => 0);
  for (let moved = 0; moved >= 0;) {
    const choice: { [parameter: string]: unknown } = {};
    for (let i = 0; i < at.length; i++) choice[parameters[i]![0]] = values[i]!.at(at[i]!);
    yield choice;
    for (moved = at.length - 1; moved >= 0 && ++at[moved]! === values[moved]!.length; moved--) at[moved] = 0;
  }
}

/** @throws ActionError, because model code may compute the values of a parameter */
function valuesOf(
  stage: Pick<ReusableDraft, "root" | "state" | "show">,
  action: string,
  [name, domain]: readonly [string, Domain<unknown>],
  state: object,
  shown: ((value: unknown) => unknown) | undefined,
): readonly unknown[] {
  const current = domain.within === undefined ? undefined : statePartValue(stage.root, state, domain.within);
  try {
    const values = runRethrowingSwallowed(() => domain.choices(current, stage.show(state), shown));
    if (stage.state !== state) throwWriteWhileChoosing();
    return values;
  } catch (cause) {
    throw new ActionError({ action, choice: {}, text: `${action}(${name}: …)` }, state, cause);
  }
}

/** The plain value of the part `within` of a state. */
export function statePartValue(type: AnySchemaType, value: unknown, within: AnySchemaType): unknown {
  if (type === within) return value;
  if (!(type instanceof MutableRecordType)) return undefined;
  for (const [name, field] of type.fields) {
    const found = statePartValue(field, (value as { [name: string]: unknown })[name], within);
    if (found !== undefined) return found;
  }
  return undefined;
}

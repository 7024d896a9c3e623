/** Replays a trace by its step labels, on the plain implementation of the current model. */

import { auditStates, runWithPatchedBuiltIns } from "../../modelling/model/audit/audit.ts";
import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import {
  type Instance,
  propertiesNamed,
  type Transition,
  unreducedInstanceOf,
} from "../../modelling/model/instance.ts";
import { BoundsError, type Model } from "../../modelling/model/model.ts";
import {
  attemptActionSteps,
  initialStates,
  type PlainStep,
  plainDraftOf,
  printedParameterValues,
  type TriedStep,
} from "../../modelling/model/plain.ts";
import {
  type Always,
  isLivenessProperty,
  isWitness,
  type Property,
  unqualifiedEventName,
} from "../../modelling/model/property.ts";
import { violationReasonAt } from "../../modelling/model/violation.ts";
import { formatPrintedField, printedFields } from "../../modelling/schema/fields.ts";
import { lassoViolationText } from "../../search/liveness/describe-run.ts";
import { FairnessConstraints } from "../../search/liveness/fairness.ts";
import { checkLasso } from "../../search/liveness/lasso.ts";
import { explainViolation } from "../../specifications/refine/explain-violation.ts";
import { abstractViewOf, refinementEventsOfStep } from "./abstraction.ts";
import { propertyNamed } from "./document-trace.ts";
import { matchesRecordedState, RecordedStateComparer } from "./recorded-states.ts";
import type { DocumentedStep } from "./trace.ts";
import type { TraceDocument } from "./trace-document.ts";
import { readTrackingDraft } from "./watched-draft.ts";

/** The bounds at which to replay a trace. If `model` cannot be rebuilt at the trace's bounds, those that it fixes are left out. */
export function boundsForReplay(
  model: Model,
  { bounds }: Pick<TraceDocument, "bounds">,
): TraceDocument["bounds"] {
  try {
    if (model.at?.(bounds, {}) !== undefined) return bounds;
  } catch (error) {
    if (!(error instanceof BoundsError)) throw error;
  }
  const isFixed = (name: string): boolean => {
    const bound = Object.hasOwn(model.bounds, name) ? model.bounds[name] : undefined;
    return bound !== undefined && bound.min === bound.max;
  };
  return Object.fromEntries(Object.entries(bounds).filter(([name]) => !isFixed(name)));
}

/** The fault budgets of a trace, without zero budgets for faults that the instance does not have. */
export function faultBudgetsForReplay(
  { budgets }: Instance,
  { faults }: Pick<TraceDocument, "faults">,
): TraceDocument["faults"] {
  return Object.fromEntries(
    Object.entries(faults).filter(([name, budget]) => budget > 0 || Object.hasOwn(budgets, name)),
  );
}

/** The result of a replay. */
export interface Replay {
  /** The trace still shows its violation or witness; it replays but no longer shows it; or it cannot be replayed. */
  readonly outcome: "fails" | "holds" | "diverges";
  /** The step at which it fails or diverges, 0 for the first state; `null` where it holds. */
  readonly step: number | null;
  /** The violation, if any; `null` for a witness. For a lasso that now holds, why it no longer violates the property. */
  readonly why: string | null;
  /** For a violation of a built-in rule: what happened, and then what the rule demands. */
  readonly explanation?: readonly string[];
  /** Why a step cannot be taken, where the trace diverges. */
  readonly refusal: StepRefusalReason | null;
  /** The earliest state that differs from the recorded one, concretely or in its abstract view. */
  readonly difference: { readonly step: number; readonly fields: readonly string[] } | null;
}

/** Why a step cannot be taken. */
export type StepRefusalReason =
  /** The model starts in no such state. */
  | { readonly kind: "first state" }
  | { readonly kind: "no action"; readonly action: string }
  /** The action's parameters differ from those of the recorded step. */
  | {
      readonly kind: "other parameters";
      readonly label: string;
      readonly missing: readonly string[];
      readonly unknown: readonly string[];
    }
  /** A parameter cannot have the value it had. */
  | {
      readonly kind: "no choice";
      readonly label: string;
      readonly parameter: string;
      readonly choices: readonly string[];
      /** If the value names an actor (`c2: …`), that actor's fields, each as `path: value`. */
      readonly standing?: readonly string[];
    }
  /** The body returned `false` after reading these fields, each as `path: value`. */
  | { readonly kind: "guard"; readonly label: string; readonly read: readonly string[] };

/** The number of leading steps to inspect for invalid reads of the state. */
const INSPECTED_STEPS = 64;

/**
 * Takes the steps of a stored trace on an instance, and reports whether its property still fails.
 * @throws ActionError where a body throws; Misread where the property misreads a state; RangeError if the model has no such property.
 */
export function replay(instance: Instance, document: TraceDocument): Replay {
  return replayWithFallback(instance, document).answer;
}

/**
 * Replays a trace, falling back to the model with all steps if it diverges. Also returns the instance used.
 * @throws as `replay` does
 */
export function replayWithFallback(
  instance: Instance,
  document: TraceDocument,
): { readonly answer: Replay; readonly instance: Instance } {
  const found = { answer: runWithPatchedBuiltIns(() => replaySteps(instance, document)), instance };
  if (found.answer.outcome === "diverges" && blackBoxOf(instance)?.forgoSymmetry())
    return replayWithFallback(instance, document);
  const whole = found.answer.outcome === "diverges" ? unreducedInstanceOf(instance) : undefined;
  if (whole === undefined) return found;
  const answer = replaySteps(whole, document);
  return answer.outcome === "diverges" ? found : { answer, instance: whole };
}

function replaySteps(instance: Instance, document: TraceDocument): Replay {
  const { first, steps } = document.trace;
  const property = propertyNamed(instance, document.property.name);
  if (property === undefined) throw new RangeError(`the model has no property ${document.property.name}`);
  const question = { instance, document, property };
  const recorded = new RecordedStateComparer(instance, property);
  const isGiven = first.isAssumed ?? first.isLogged ?? false;
  const starts = isGiven ? assumedStates(instance, first.state) : initialStates(instance);
  // If there is only one first state, use it even if it differs from the recorded one.
  const start =
    starts.find((state) => matchesRecordedState(instance, first.state, state)) ??
    (starts.length === 1 ? starts[0] : undefined);
  if (start === undefined) {
    const difference = isGiven
      ? null
      : { step: 0, fields: recorded.differences(first.fields, starts[0] ?? {}) };
    return { ...UNANSWERED, outcome: "diverges", step: 0, refusal: { kind: "first state" }, difference };
  }
  let difference = recorded.compare(0, first, start);
  let state = start;
  const wrong = isGiven ? undefined : findingAt(question, 0, undefined, start);
  const taken: PlainStep[] = [];
  const failsWith = (why: string | null): Replay => {
    const explained =
      why !== null &&
      explainViolation(
        instance,
        property,
        why,
        { first: start, steps: taken, isAssumed: first.isAssumed },
        abstractViewOf,
      );
    return { ...UNANSWERED, outcome: "fails", step: taken.length, why, ...explained, difference };
  };
  if (wrong !== undefined) return failsWith(wrong);
  for (const [i, step] of steps.entries()) {
    if (i < INSPECTED_STEPS) auditStates(instance, [state], [[document.property.name, property]]);
    const next = takeRecordedStep(instance, state, step);
    if ("kind" in next) {
      return { ...UNANSWERED, outcome: "diverges", step: i + 1, refusal: next, difference };
    }
    const before = state;
    taken.push(next);
    state = next.after;
    difference ??= recorded.compare(i + 1, step, state);
    const why = findingAt(question, i + 1, { state: before, action: step.action }, state);
    if (why !== undefined) return failsWith(why);
  }
  if (isLivenessProperty(property)) {
    const loopSteps = steps.length - (document.trace.loop?.from ?? steps.length);
    const path = { first: start, steps: taken };
    const run = checkLasso(instance, new FairnessConstraints(instance), property, path, loopSteps);
    if (typeof run === "string") return { ...UNANSWERED, outcome: "holds", why: run, difference };
    const why = lassoViolationText(run);
    return { ...UNANSWERED, outcome: "fails", step: steps.length, why, difference };
  }
  return { ...UNANSWERED, outcome: "holds", difference };
}

/** The state in which a counterexample to induction begins, unless the model's types or conjuncts exclude it by now. */
function assumedStates(instance: Instance, recorded: object): object[] {
  try {
    const after = instance.root.from(recorded, "");
    const conjuncts = propertiesNamed(instance, instance.conjuncts).map(
      ([, test]) => test as Always<unknown>,
    );
    return conjuncts.some((test) => violationReasonAt(instance, test, { before: undefined, after }))
      ? []
      : [after];
  } catch {
    return [];
  }
}

const UNANSWERED = { step: null, why: null, refusal: null, difference: null } as const;

interface Question {
  readonly instance: Instance;
  readonly document: TraceDocument;
  readonly property: Property<unknown>;
}

/**
 * Why the state after step `number` violates the property; `null` if it is the last state and still a witness; otherwise
 * `undefined`.
 */
function findingAt(
  { instance, document, property }: Question,
  number: number,
  before: { readonly state: object; readonly action: string } | undefined,
  after: object,
): string | null | undefined {
  const { name, verdict } = document.property;
  if (verdict === "violated") {
    if (property.kind === "sometimes" || isLivenessProperty(property)) return undefined;
    return violationReasonAt(instance, property, { before: before?.state, after }, abstractViewOf);
  }
  if (number < document.trace.steps.length) return undefined;
  if (property.kind === "sometimes")
    return isWitness(property, plainDraftOf(instance, { state: after })) ? null : undefined;
  if (property.kind !== "refines" || before === undefined) return undefined;
  const event = unqualifiedEventName(name);
  const { state, action } = before;
  return refinementEventsOfStep(instance, property, action, { before: state, after }).includes(event)
    ? null
    : undefined;
}

/**
 * Takes the step that has a recorded step's label, or says why it cannot. Of several, it prefers one that reaches the recorded
 * state.
 */
function takeRecordedStep(
  instance: Instance,
  state: object,
  step: DocumentedStep,
): StepRefusalReason | PlainStep {
  const transition = instance.transitions.find(({ name }) => name === step.action);
  if (transition === undefined) return { kind: "no action", action: step.action };
  const named = [...attemptActionSteps(instance, state, transition)].filter(
    ({ label }) => label.text === step.label,
  );
  const enabled = named.flatMap(({ label, after }) => (after === undefined ? [] : [{ label, after }]));
  const taken = enabled.find(({ after }) => matchesRecordedState(instance, step.state, after)) ?? enabled[0];
  if (taken !== undefined) return taken;
  const [refused] = named;
  if (refused !== undefined)
    return { kind: "guard", label: step.label, read: fieldsReadByStep(instance, state, transition, refused) };
  return parameterMismatch(transition, step) ?? missingChoice(instance, state, transition, step);
}

function parameterMismatch(
  { parameters }: Transition,
  { label }: DocumentedStep,
): StepRefusalReason | undefined {
  const given = parametersIn(label);
  const known = parameters.map(([name]) => name);
  const missing = known.filter((name) => !given.includes(name));
  const unknown = given.filter((name) => !known.includes(name));
  return missing.length + unknown.length === 0
    ? undefined
    : { kind: "other parameters", label, missing, unknown };
}

/** The parameter names in a label such as `send(to: n1, message: vote{ballot: 1})`. Values may contain colons. */
function parametersIn(label: string): string[] {
  const names: string[] = [];
  let depth = 0;
  for (const [part, name] of label.matchAll(
    /"(?:[^"\\]|\\.)*"|[([{]|[)\]}]|(?<=\(|, )([^\s,:"()[\]{}]+): /g,
  )) {
    if (/^[([{]/.test(part)) depth++;
    else if (/^[)\]}]/.test(part)) depth--;
    else if (name !== undefined && depth === 1) names.push(name);
  }
  return names;
}

/** The fields that a body reads before it returns. */
export function fieldsReadByStep(
  instance: Instance,
  state: object,
  { body }: Transition,
  { label }: TriedStep,
): string[] {
  return statePartsReadBy(instance, state, (draft) => body(draft, label.choice));
}

/** The parts of a state that some code reads, each as `path: value`. */
export function statePartsReadBy(
  instance: Instance,
  state: object,
  code: (draft: unknown) => unknown,
): string[] {
  const read = new Map<string, string>();
  code(readTrackingDraft(instance, { state }, { read: (path, value) => read.set(path, value) }));
  return [...read].map(([path, value]) => `${path}: ${value}`);
}

/** Finds the first parameter that can no longer take the value in the step's label. */
function missingChoice(
  instance: Instance,
  state: object,
  transition: Transition,
  { label }: DocumentedStep,
): StepRefusalReason {
  const open = printedParameterValues(instance, state, transition);
  const isOpen = ([parameter, values]: [string, string[]], i: number): boolean => {
    const next = open[i + 1]?.[0];
    return values.some((value) =>
      label.includes(
        `${i === 0 ? "(" : ", "}${parameter}: ${value}${next === undefined ? ")" : `, ${next}: `}`,
      ),
    );
  };
  const [parameter, choices] = open.find((entry, i) => !isOpen(entry, i)) ?? open[0] ?? ["", []];
  const standing = actorFields(instance, state, label, parameter);
  return { kind: "no choice", label, parameter, choices, ...(standing.length > 0 && { standing }) };
}

/** The fields of a step's actor, if the parameter names one: `move: c2: …`. */
function actorFields(instance: Instance, state: object, label: string, parameter: string): string[] {
  const value = label.slice(label.indexOf(`${parameter}: `) + parameter.length + 2);
  const actor = /^(\w+): /.exec(value)?.[1];
  if (actor === undefined) return [];
  return printedFields(instance.root, state)
    .filter(({ path }) => path.split(/[.[\]]+/).includes(actor))
    .map(formatPrintedField);
}

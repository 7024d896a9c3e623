/** Explains why an event cannot come next: for each action that it could be, what prevents the step. */

import type { Instance } from "../../modelling/model/instance.ts";
import { attemptActionSteps, type PlainStep, printedParameterValues } from "../../modelling/model/plain.ts";
import { fieldsReadByStep, type StepRefusalReason, statePartsReadBy } from "../trace/replay.ts";
import { type CandidateAction, EventStepMatcher, STUTTER_STEP } from "./known-steps.ts";
import type { MappedLogEvent } from "./log.ts";
import { type EventInterpretation, isStepSequence, type Known } from "./mapping.ts";

export interface LogEventRefusal {
  readonly event: MappedLogEvent;
  readonly refusals: readonly (StepRefusalReason | StateMismatchRefusal)[];
}

/**
 * The step is enabled, but its result disagrees with the event. For an event without a step, the current state
 * disagrees.
 */
export interface StateMismatchRefusal {
  readonly kind: "other state";
  /** Empty for an event without a step. */
  readonly label: string;
  /** What the mapping says is wrong with that state. */
  readonly why?: string;
  /** The fields that `after` read, if it gives no reason. */
  readonly read?: readonly string[];
}

/** Explains for each of the events why it cannot happen in `state`. */
export function explainLogEventRefusals(
  instance: Instance,
  state: object,
  events: readonly MappedLogEvent[],
): readonly LogEventRefusal[] {
  const steps = new EventStepMatcher(instance);
  return events.map((event) => ({
    event,
    refusals: event.known.flatMap((reading) => refusalsOfReading(steps, state, reading, event.place)),
  }));
}

/** A sequence of steps is explained by the first that is refused. */
function refusalsOfReading(
  steps: EventStepMatcher,
  state: object,
  reading: EventInterpretation,
  place: string,
): (StepRefusalReason | StateMismatchRefusal)[] {
  if (isStepSequence(reading)) {
    const list = steps.stepsIn(reading, state);
    const { trails, stuck } = steps.through(list, state, place);
    if (stuck === undefined)
      return [otherState(steps, trails[0]!.last?.step ?? { label: STUTTER_STEP, after: state }, reading)];
    const which = list.length === 1 ? "" : `step ${stuck.index + 1} of ${list.length}: `;
    return refusalsOfReading(steps, stuck.state, list[stuck.index]!, place).map((refusal) =>
      "label" in refusal && refusal.label !== "" ? { ...refusal, label: which + refusal.label } : refusal,
    );
  }
  return reading.action === null
    ? [otherState(steps, { label: STUTTER_STEP, after: state }, reading)]
    : steps.candidatesOf(reading, place).map((way) => refusalOf(steps, state, way, reading));
}

function refusalOf(
  steps: EventStepMatcher,
  state: object,
  { transition, only }: CandidateAction,
  known: Known,
): StepRefusalReason | StateMismatchRefusal {
  const { instance } = steps;
  const tried = [...attemptActionSteps(instance, state, only)];
  const taken = tried.find(({ after }) => after !== undefined);
  if (taken !== undefined) return otherState(steps, { label: taken.label, after: taken.after! }, known);
  const [refused] = tried;
  if (refused !== undefined)
    return {
      kind: "guard",
      label: refused.label.text,
      read: fieldsReadByStep(instance, state, transition, refused),
    };
  // Blame the first parameter that has no matching value.
  const open = printedParameterValues(instance, state, only);
  const [parameter] = open.find(([, values]) => values.length === 0) ?? open[0]!;
  const choices = new Map(printedParameterValues(instance, state, transition)).get(parameter)!;
  return { kind: "no choice", label: transition.name + knownText(known), parameter, choices };
}

function otherState(
  steps: EventStepMatcher,
  { label, after }: PlainStep,
  known: EventInterpretation,
): StateMismatchRefusal {
  const answer = steps.answerAfter(known, after);
  if (typeof answer === "string" && answer !== "")
    return { kind: "other state", label: label.text, why: answer };
  const read = statePartsReadBy(steps.instance, after, (draft) => known.after?.(draft));
  return { kind: "other state", label: label.text, read };
}

/** Prints the known parameters of a step: `(to: 2)`. */
function knownText({ with: given = {} }: Known): string {
  const shown = Object.entries(given).flatMap(([name, value]) => {
    const text = typeof value === "function" ? undefined : JSON.stringify(value);
    return text === undefined ? [] : [`${name}: ${text}`];
  });
  return shown.length === 0 ? "" : `(${shown.join(", ")})`;
}

/** Why an event cannot come next: for each action that it could be, what refused. */

import type { Instance } from "../model/instance.ts";
import { attempts, openChoices, type PlainStep } from "../model/plain.ts";
import { type Refusal, readBy } from "../trace/replay.ts";
import { type Candidate, KnownSteps, NO_STEP } from "./known-steps.ts";
import type { ModelEvent } from "./log.ts";
import type { Known } from "./mapping.ts";

export interface EventRefusal {
  readonly event: ModelEvent;
  readonly refusals: readonly (Refusal | OtherState)[];
}

/** The step can be taken, and leads to another state than the event says; without a step, the state is another already. */
export interface OtherState {
  readonly kind: "other state";
  /** Empty without a step. */
  readonly label: string;
  /** What the mapping says is wrong with that state. */
  readonly why?: string;
}

/** Why none of some events can come next in a state. */
export function refusalsOf(
  instance: Instance,
  state: object,
  events: readonly ModelEvent[],
): readonly EventRefusal[] {
  const steps = new KnownSteps(instance);
  return events.map((event) => ({
    event,
    refusals: event.known.flatMap((known) =>
      known.action === null
        ? otherState(steps, { label: NO_STEP, after: state }, known)
        : steps.candidatesOf(known, event.place).map((way) => refusalOf(steps, state, way, known)),
    ),
  }));
}

function refusalOf(
  steps: KnownSteps,
  state: object,
  { transition, only }: Candidate,
  known: Known,
): Refusal | OtherState {
  const { instance } = steps;
  const tried = [...attempts(instance, state, only)];
  const taken = tried.find(({ after }) => after !== undefined);
  if (taken !== undefined) return otherState(steps, { label: taken.label, after: taken.after! }, known);
  const [refused] = tried;
  if (refused !== undefined)
    return {
      kind: "guard",
      label: refused.label.text,
      read: readBy(instance, state, transition, refused),
    };
  // The first parameter that cannot have a value that is known of it.
  const open = openChoices(instance, state, only);
  const [parameter] = open.find(([, values]) => values.length === 0) ?? open[0]!;
  const choices = new Map(openChoices(instance, state, transition)).get(parameter)!;
  return { kind: "no choice", label: transition.name + knownText(known), parameter, choices };
}

function otherState(steps: KnownSteps, { label, after }: PlainStep, known: Known): OtherState {
  const answer = steps.answerAfter(known, after);
  const why = typeof answer === "string" && answer !== "" ? answer : undefined;
  return { kind: "other state", label: label.text, ...(why !== undefined && { why }) };
}

/** `(to: 2)`: what is known of the parameters of a step. */
function knownText({ with: given = {} }: Known): string {
  const shown = Object.entries(given).flatMap(([name, value]) => {
    const text = typeof value === "function" ? undefined : JSON.stringify(value);
    return text === undefined ? [] : [`${name}: ${text}`];
  });
  return shown.length === 0 ? "" : `(${shown.join(", ")})`;
}

/**
 * Reorders the path of a program so that it can be read call by call. A search interleaves the pulls, invocations and pushes of
 * different clients in whatever order it met them. Steps change places only if the same state follows, so the path is still a run of the
 * model, with the same length and the same end.
 */

import type { Instance } from "../../modelling/model/instance.ts";
import { ActionError, isSameState, type PlainStep, stepsOfTransition } from "../../modelling/model/plain.ts";
import type { Property } from "../../modelling/model/property.ts";
import type { StepSummary } from "../../modelling/model/step-summary.ts";
import { violationReasonAt } from "../../modelling/model/violation.ts";
import type { PlainDataPath } from "../../search/explore/paths/find-paths.ts";
import type { Interruptible } from "../../search/explore/paths/interruptible.ts";
import { theoremOfInstance } from "../../systems/language/theorem/theorem-of.ts";
import { isContinuationOfAdoCall } from "./call-rows.ts";
import { stepSummarizerOf } from "./summarize-steps.ts";

/** A step with the summary that it had in the original path. Its client and its operation stay the same when it moves. */
type StepWithSummary = PlainStep & { readonly summary: StepSummary };
type Continues = (step: StepSummary, next: StepSummary) => boolean;

/** The work grows with the square of the length, and nobody reads a longer trace from end to end. */
const MAX_STEPS = 300;
/** The most ways in which moved steps are followed. They differ in what their pulls adopt. */
const MAX_WAYS = 8;

const continuesProcedure: Continues = (step, next) => step.actor === next.actor && next.call === undefined;

/** The path with the steps of each call together, and then the calls of each procedure, wherever the order does not matter. */
export function* makeCallStepsContiguous(
  instance: Instance,
  path: PlainDataPath,
  property: Property<unknown>,
): Interruptible<PlainDataPath> {
  const theorem = theoremOfInstance(instance)?.compiled;
  if (theorem === undefined || theorem.protocol !== undefined || path.steps.length > MAX_STEPS) return path;
  const summarize = stepSummarizerOf(instance, undefined)!;
  const stateBefore = (i: number): object => path.steps[i - 1]?.after ?? path.first;
  let steps = path.steps.map(
    (step, i): StepWithSummary => ({ ...step, summary: summarize(stateBefore(i), step).summary }),
  );
  for (const continues of [isContinuationOfAdoCall, continuesProcedure])
    for (let end = 1; end < steps.length; end++) {
      yield;
      steps = closeGap({ instance, property, first: path.first }, steps, end, continues) ?? steps;
    }
  return { first: path.first, steps: steps.map(({ label, after }) => ({ label, after })) };
}

interface Setting {
  readonly instance: Instance;
  readonly property: Property<unknown>;
  readonly first: object;
}

/**
 * The steps without the gap that follows the first `end` of them, if the client of the last one goes on only later. Either its next
 * steps move before the gap, or its previous ones move behind it. `undefined` if there is no such gap, or the order matters.
 */
function closeGap(
  setting: Setting,
  steps: readonly StepWithSummary[],
  end: number,
  continues: Continues,
): StepWithSummary[] | undefined {
  const isLinked = (i: number): boolean => continues(steps[i - 1]!.summary, steps[i]!.summary);
  const { summary } = steps[end - 1]!;
  // A late request arrives without its client.
  const next = steps.findIndex(
    (one, i) => i >= end && one.summary.actor === summary.actor && one.label.action !== "arrive",
  );
  if (next <= end || !continues(summary, steps[next]!.summary)) return undefined;
  let start = end - 1;
  while (start > 0 && isLinked(start)) start--;
  let stop = next + 1;
  while (stop < steps.length && isLinked(stop)) stop++;
  return exchange(setting, steps, [end, next, stop]) ?? exchange(setting, steps, [start, end, next]);
}

/** The steps with those from `from` to `middle` behind those from `middle` to `to`, if the same state follows. */
function exchange(
  { instance, property, first }: Setting,
  steps: readonly StepWithSummary[],
  [from, middle, to]: readonly [number, number, number],
): StepWithSummary[] | undefined {
  let ways: StepWithSummary[][] = [[]];
  for (const step of [...steps.slice(middle, to), ...steps.slice(from, middle)])
    ways = ways
      .flatMap((way) => {
        const state = (way.at(-1) ?? steps[from - 1])?.after ?? first;
        return takeAgain(instance, state, step).map((taken) => [...way, taken]);
      })
      .slice(0, MAX_WAYS);
  const violates = ({ after }: StepWithSummary): boolean =>
    property.kind === "always" &&
    violationReasonAt(instance, property, { before: undefined, after }) !== undefined;
  const found = ways.find(
    (way) => isSameState(way.at(-1)!.after, steps[to - 1]!.after) && !way.slice(0, -1).some(violates),
  );
  return found && [...steps.slice(0, from), ...found, ...steps.slice(to)];
}

/** The outcomes of the same operation in another state. */
function takeAgain(
  instance: Instance,
  state: object,
  { label, summary }: StepWithSummary,
): StepWithSummary[] {
  const transition = instance.transitions.find(({ name }) => name === label.action)!;
  const withoutAnswer = (text: string): string => text.split(" = ")[0]!;
  try {
    return [...stepsOfTransition(instance, transition, state)]
      .filter((step) => withoutAnswer(step.label.text) === withoutAnswer(label.text))
      .map((step) => ({ ...step, summary }));
  } catch (error) {
    // A search that stops at a violation may not have met an error of the program that lies in this other order.
    if (error instanceof ActionError) return [];
    throw error;
  }
}

/** Turns a path into a trace, with the changes, abstract view and events of each step. */

import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { initialStates, isSameState, plainDraftOf } from "../../modelling/model/plain.ts";
import type { Property } from "../../modelling/model/property.ts";
import { stateDiffLines } from "../../modelling/schema/diff.ts";
import { formatPrintedField, printedFields } from "../../modelling/schema/fields.ts";
import { rebindStatePartsToDraft } from "../../modelling/schema/same-parts.ts";
import type { PlainDataPath } from "../../search/explore/paths/find-paths.ts";
import { type Interruptible, runToCompletion } from "../../search/explore/paths/interruptible.ts";
import { replaceOwnerNamePrefix } from "../../specifications/refine/node-names.ts";
import { observedNodeTypeOf } from "../../specifications/refine/observer-parts.ts";
import { abstractViewLines, adoOwnerNamePrefix, refinementEventsOfStep } from "./abstraction.ts";
import { observerViolationIn } from "./objections.ts";
import { markOvertakenMessages, stepSummarizerOf } from "./summarize-steps.ts";
import type { Trace, TraceStep } from "./trace.ts";

/** The trace of a path, with the abstract level of `property` where it has one. */
export function describePath(instance: Instance, path: PlainDataPath, property?: Property<unknown>): Trace {
  return runToCompletion(describePathInterruptibly(instance, path, property));
}

/** The interruptible form of {@link describePath}. */
export function* describePathInterruptibly(
  instance: Instance,
  path: PlainDataPath,
  property?: Property<unknown>,
): Interruptible<Trace> {
  const refines = property?.kind === "refines" ? property : undefined;
  const prefix = adoOwnerNamePrefix(instance, property, path);
  const print = (state: object): readonly string[] | null =>
    refines
      ? abstractViewLines(instance, refines, state).map((line) => replaceOwnerNamePrefix(line, prefix))
      : null;
  let before = path.first;
  const starts = initialStates(instance, MAX_FIRST_STATES);
  const summarize = stepSummarizerOf(instance, refines);
  const first = {
    state: before,
    view: print(before),
    chosen: chosenFields(instance, before, starts),
    ...(summarize && starts.length === 1 && isSameState(starts[0]!, before) && { isOnly: true as const }),
  };
  const steps: TraceStep[] = [];
  const wrongAt = path.steps
    .slice(0, -1)
    .findIndex(({ after }) => observerViolationIn(instance, after) !== undefined);
  for (const [i, { label, after }] of path.steps.entries()) {
    yield;
    const notes = blackBoxOf(instance)?.notesOn(before, label) ?? [];
    steps.push({
      action: label.action,
      // A chosen part of the state is a live draft, which would show whatever state a body ran on last.
      choice: rebindStatePartsToDraft(plainDraftOf(instance, { state: before }), label.choice),
      label: label.text,
      state: after,
      view: print(after),
      changes: stateDiffLines(instance.root, before, after),
      events: refines ? refinementEventsOfStep(instance, refines, label.action, { before, after }) : [],
      ...(notes.length > 0 && { notes }),
      ...(i === wrongAt && { firstWrong: observerViolationIn(instance, after)! }),
      ...summarize?.(before, { label, after }),
    });
    before = after;
  }
  return { first, steps: markOvertakenMessages(steps) };
}

/** How many first states are enumerated to find the fields in which they differ. A model may have too many to list them all. */
const MAX_FIRST_STATES = 64;

/** The fields of `first` that differ from their defaults or from one of `starts`, each as `path: value`. */
function chosenFields(instance: Instance, first: object, starts: readonly object[]): string[] {
  const others = [instance.root.initial, ...starts];
  const [own, ...lines] = [first, ...others].map((state) =>
    printedFields(instance.root, state).map(formatPrintedField),
  );
  const chosen = own!.filter((line, i) => lines.some((other) => other[i] !== line));
  // The observer's field follows from the others.
  return observedNodeTypeOf(instance) ? chosen.filter((line) => !line.startsWith("ado: ")) : chosen;
}

/** Where in a model's file a run went wrong, found by doing once more, on plain data, what threw. */

import { inspect } from "../../model/inspect.ts";
import { type Instance, propertiesNamed } from "../../model/instance.ts";
import { ActionError, draftOf, initialStates, steps } from "../../model/plain.ts";
import { isOfRuns, type Property } from "../../model/property.ts";
import { violationAt } from "../../model/violation.ts";
import { Misread } from "../../schema/drafts/type.ts";
import type { Failure, Run } from "../../verdict/run.ts";
import { locate } from "../process/stack.ts";
import type { PlannedRun } from "./plan.ts";

/** The run with the place of its failure, where that is known. */
export function withPlace(run: Run, { instance, properties }: PlannedRun): Run {
  const { failure } = run;
  // What does not end is not to be begun again.
  if (failure === null || !failure.message.includes(" threw ")) return run;
  const place = placeOf(instance, failure, properties);
  if (place === undefined) return run;
  return { ...run, failure: { ...failure, message: `${failure.message} (${place})` } };
}

function placeOf(
  instance: Instance,
  { message, state, step }: Failure,
  properties: readonly string[],
): string | undefined {
  if (state === null) return undefined;
  try {
    const asked = propertiesNamed(instance, properties).find(([name]) =>
      message.startsWith(`property ${name} threw `),
    );
    if (asked !== undefined) askAgain(instance, asked[1], state, step);
    else if (message.startsWith(`${instance.init.name}(`)) initialStates(instance);
    else for (const _ of steps(instance, state));
    inspect(instance, state, asked === undefined ? [] : [asked]);
    return undefined;
  } catch (error) {
    return locate(error instanceof ActionError || error instanceof Misread ? (error.cause ?? error) : error);
  }
}

/** About the state and, where a step was asked about, about the steps of that name. */
function askAgain(instance: Instance, property: Property<unknown>, state: object, step: string | null): void {
  if (property.kind === "sometimes" || isOfRuns(property)) {
    const draft = draftOf(instance, { state });
    property.test(draft);
    if (property.kind === "leadsTo") property.from(draft);
    return;
  }
  violationAt(instance, property, { before: undefined, after: state });
  if (step === null) return;
  for (const { label, after } of steps(instance, state))
    if (label.text === step) violationAt(instance, property, { before: state, after });
}

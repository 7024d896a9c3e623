/** Finds the line of a model at which a run failed, by repeating the failing call on plain data. */

import { auditStates, runWithPurityGuards } from "../../modelling/model/audit/audit.ts";
import type { BlameSubject } from "../../modelling/model/blame.ts";
import { declarationSiteOf } from "../../modelling/model/declared.ts";
import { runsClientCode } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { enabledSteps, initialStates, plainDraftOf } from "../../modelling/model/plain.ts";
import { isLivenessProperty, type Property } from "../../modelling/model/property.ts";
import { userCodeLocation } from "../../modelling/model/stack.ts";
import { violationReasonAt } from "../../modelling/model/violation.ts";
import { ProgramError } from "../../systems/language/syntax/errors.ts";
import { failureFromMessage, type Run, type ToolOrModelFailure } from "./run.ts";

/** The depth of stack traces: proxies and libraries put many frames between a mistake and the model's own line. */
const STACK_CALLS = 50;

/** Only the text of an error comes back from a worker, and state that leaks need not do so a second time. */
const THROWN_BY_HOST = / threw HostError: (.*)/s;

/** The run with the place of its failure: the line that threw, or else the declaration of the action or property. */
export function locateFailure(run: Run, instance: Instance): Run {
  const { failure } = run;
  if (failure?.blame === undefined) return run;
  const { kind, subject } = failure.blame;
  const thrown = kind === "exception" ? thrownAgain(instance, failure, subject) : undefined;
  const [, problem] = (runsClientCode(instance) && THROWN_BY_HOST.exec(failure.message)) || [];
  if (problem !== undefined) return { ...run, failure: failureOfClients(problem, thrown) };
  if (thrown instanceof ProgramError) {
    const { message: programError, place } = thrown;
    return { ...run, failure: { ...failure, programError, ...(place && { place }) } };
  }
  const place = userCodeLocation(thrown) ?? userCodeLocation(declarationIn(instance, subject));
  if (place === undefined) return run;
  return { ...run, failure: { ...failure, message: `${failure.message} (${place})`, place } };
}

/** The step or property that first meets a problem of the clients or their services has no part in it, so it is not named. */
function failureOfClients(problem: string, thrown: unknown): ToolOrModelFailure {
  const place = userCodeLocation((thrown as Error | undefined)?.cause ?? thrown);
  return place === undefined
    ? failureFromMessage(problem)
    : { ...failureFromMessage(`${problem} (${place})`), place };
}

const propertyIn = (
  { properties }: Instance,
  subject: BlameSubject,
): Instance["properties"][number] | undefined =>
  properties.find(([name]) => subject.kind === "property" && name === subject.name);

function declarationIn(instance: Instance, subject: BlameSubject): unknown {
  const property = propertyIn(instance, subject);
  if (property !== undefined) return declarationSiteOf(property[1]);
  return [instance.init, ...instance.transitions].find(({ name }) => name === subject.name)?.declaration;
}

/** Repeats the failing call, and returns the error that it throws, or that error's cause. */
function thrownAgain(
  instance: Instance,
  { state, step }: ToolOrModelFailure,
  subject: BlameSubject,
): unknown {
  if (state === null) return undefined;
  const asked = propertyIn(instance, subject);
  const isFirst = subject.kind === "action" && subject.name === instance.init.name;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = STACK_CALLS;
  try {
    runWithPurityGuards(() => {
      if (asked !== undefined) askAgain(instance, asked[1], state, step);
      else if (isFirst) initialStates(instance);
      else for (const _ of enabledSteps(instance, state));
    });
    auditStates(instance, [state], asked ? [asked] : [], isFirst ? [instance.init] : instance.transitions);
    return undefined;
  } catch (error) {
    const inner = error instanceof Error && error.cause instanceof Error ? error.cause : error;
    // The frames below this function belong to the caller of the check, not to the model.
    const callers = { stack: "" };
    Error.captureStackTrace(callers, thrownAgain);
    if (inner instanceof Error) inner.stack = inner.stack?.split(callers.stack.split("\n")[1]!)[0] ?? "";
    return inner;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Evaluates a property on the state and, if `step` is given, on the steps with that label. */
function askAgain(instance: Instance, property: Property<unknown>, state: object, step: string | null): void {
  if (property.kind === "sometimes" || isLivenessProperty(property)) {
    const draft = plainDraftOf(instance, { state });
    property.test(draft);
    if (property.kind === "leadsTo") property.from(draft);
    return;
  }
  violationReasonAt(instance, property, { before: undefined, after: state });
  if (step === null) return;
  for (const { label, after } of enabledSteps(instance, state))
    if (label.text === step) violationReasonAt(instance, property, { before: state, after });
}

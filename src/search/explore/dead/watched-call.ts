/** Generates calls of action bodies that a watcher follows, and can repeat. */

import { originalFunctionText } from "../../../modelling/model/audit/sensors.ts";
import type { ParameterValues } from "../../../modelling/model/choice.ts";
import { bodyCallSource, type PlainDataActionRerunner } from "../steps/body-call.ts";

/** A call of a body with one choice. */
export interface ActionBodyCall {
  readonly action: number;
  /** The parameters of the current call. */
  readonly choice: ParameterValues;
  /** Calls the body again, on the state that the words hold now. */
  again(draft: unknown): unknown;
}

export interface ActionCallWatcher {
  /** Whether the watcher wants to hear of the next call, and of the current one even if the action is not enabled. */
  readonly isAlert: boolean;
  beforeBody(call: ActionBodyCall): void;
  /** @returns `answer` */
  afterBody(call: ActionBodyCall, answer: unknown, draft: unknown): unknown;
}

/** Like `bodyCallSource`, for the transition with the index `action`. */
export function watchedCallSource(
  runs: PlainDataActionRerunner,
  watcher: ActionCallWatcher,
  { action, choice, before }: { readonly action: number; readonly choice: string; readonly before: string },
): string {
  const { unit, instance } = runs;
  const source = bodyCallSource(runs, instance.transitions[action]!, choice, before);
  const call = unit.define(
    `again ${choice}`,
    "call",
    (name) =>
      `const ${name} = { action: ${action}, choice: ${choice}, again(draft) { let given; return ${source}; } };`,
  );
  const calls = unit.bind(watcher, "calls");
  return `(${calls}.isAlert === true && ${calls}.beforeBody(${call}), given = ${source},
    given !== false || ${calls}.isAlert === true ? ${calls}.afterBody(${call}, given, draft) : given)`;
}

/** A body that runs on values which no reachable state has may loop for ever. It is stopped after so many reads. */
export const MAX_READS_PER_ACTION_CALL = 100_000;

/** How long code may run on a value that no real state need have. */
export const SPECULATIVE_RUN_MILLISECONDS = 4000;

/** The test of a query is tried on each message of a type that has at most so many. */
export const MAX_ENUMERATED_MESSAGES = 1024;

const HARMLESS = /=>|[=!<>]==?|\.(includes|has|get|at)\(|\b(if|return)\s*\(|^(function\b)?[\w$\s]*\(/g;
const MAY_CHANGE = /=|\+\+|--|`|\bdelete\b|\[native|[\w$\]).]\s*\(/;
const knownTests = new Map<string, boolean>();

/** Whether the source of a test shows that it changes nothing, so that calling it for further elements does no harm. */
export function isSideEffectFree(test: (element: never) => unknown): boolean {
  const text = Function.prototype.toString.call(test);
  let is = knownTests.get(text);
  if (is === undefined) {
    const source = originalFunctionText(test);
    is = !/<<|>>/.test(source) && !MAY_CHANGE.test(source.replace(HARMLESS, " ; "));
    knownTests.set(text, is);
  }
  return is;
}

/** Explains why the calls of a program's clients are not linearizable. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { isSameState, stepsOfTransition } from "../../../modelling/model/plain.ts";
import type { StepsToViolation } from "../../../modelling/model/violation.ts";
import {
  type CallFormatter,
  explainWrongResult,
} from "../../../specifications/history/linearizability/explain-answer.ts";
import type { Operation } from "../../../specifications/history/operations/history.ts";
import type { Value as HistoryValue } from "../../../specifications/history/operations/value.ts";
import type { CompiledAdo } from "../compile/flow.ts";
import {
  adoAsSequentialObject,
  decodeCallArguments,
  encodeSpecificationCall,
} from "../compile/specification.ts";
import { isAborted, isFail, printValue, type Value } from "../compile/values.ts";
import type { CallBeginOrEndEvent } from "./attempts.ts";
import { callResultText, type LinearizabilityObserver, type StateReadByClaim } from "./call-observer.ts";

const SPELLING: CallFormatter = {
  argumentsOf: ({ args }) => decodeCallArguments(args).map(printValue),
  result: (value) => callResultText(value as unknown as Value),
};

/** The sentences for the first call on `approach` that `specification` does not explain; `undefined` without all its steps. */
export function explainNonlinearizableCall(
  specification: CompiledAdo,
  observer: LinearizabilityObserver,
  instance: Instance,
  approach: StepsToViolation,
): string[] | undefined {
  const events = eventsOn(observer, instance, approach);
  const last = events?.at(-1);
  if (events === undefined || last?.ended === undefined) return undefined;
  if (isAborted(last.ended))
    return [
      `c${last.me}'s ${last.procedure} aborted, but the answers of other calls show that it took effect.`,
      "A call that aborts must have no effect (linearizable).",
    ];
  const operations = operationsOf(specification, events);
  const wrong = operations.get(keyOf(last));
  if (wrong?.kind !== "complete") return undefined;
  const object = adoAsSequentialObject(specification);
  const objects = specification.initialStates.map((initial) => ({ ...object, initial }));
  return explainWrongResult({ history: [...operations.values()], wrong, objects }, SPELLING);
}

/** A state keeps what the calls so far allow, and not the calls. So each step is taken again while the observer listens. */
function eventsOn(
  observer: LinearizabilityObserver,
  instance: Instance,
  { first, steps }: StepsToViolation,
): CallBeginOrEndEvent[] | undefined {
  const events: CallBeginOrEndEvent[] = [];
  const forget = (): void => observer.recordEvent(undefined);
  let before = first;
  for (const { label, after } of steps) {
    const transition = instance.transitions.find(({ name }) => name === label?.action);
    if (transition === undefined) return undefined;
    for (const step of stepsOfTransition(instance, transition, before, forget)) {
      if (step.label.text !== label!.text || !isSameState(step.after, after)) continue;
      if (observer.lastEvent !== undefined) events.push(observer.lastEvent);
      break;
    }
    if (typeof (after as StateReadByClaim).seen === "string") return events;
    before = after;
  }
  return undefined;
}

const keyOf = ({ me, call }: CallBeginOrEndEvent): string => `${me} ${call}`;

/** A call that gives up stays pending, and one that aborts is left out. */
function operationsOf(
  specification: CompiledAdo,
  events: readonly CallBeginOrEndEvent[],
): Map<string, Operation> {
  const operations = new Map<string, Operation>();
  for (const [i, event] of events.entries()) {
    const { me, procedure, began, ended } = event;
    const key = keyOf(event);
    if (began !== undefined) {
      const call = encodeSpecificationCall(specification, procedure, began, event);
      operations.set(key, { kind: "pending", client: `c${me}`, ...call, invoked: 2 * i });
    }
    if (ended === undefined) continue;
    const call = operations.get(key)!;
    const end = 2 * i + 1;
    if (isAborted(ended)) operations.delete(key);
    else if (isFail(ended)) operations.set(key, { ...call, kind: "pending", abandoned: end });
    else
      operations.set(key, {
        ...call,
        kind: "complete",
        returned: end,
        result: ended as unknown as HistoryValue,
      });
  }
  return operations;
}

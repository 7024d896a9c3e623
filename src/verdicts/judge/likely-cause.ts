/**
 * Guesses what has caused a violation, so that a report can show one trace for the many signatures of one bug. A guess decides only
 * what is printed. Which violations pass depends on their signatures alone.
 */

import { blackBoxOf } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { Trace } from "../trace/trace.ts";
import { type Trail, trailPrefixesOf } from "../triage/trail.ts";

/**
 * The steps of a run that go wrong, as a clause; `undefined` if none stands out. Among nodes, these are the steps in which one takes
 * something back. Otherwise they are the requests or messages that a fault strikes, whichever fault that is.
 * @param trail the same run as the trace. It has the roles of a program's steps.
 */
export function likelyCauseOf(instance: Instance, trace: Trace, trail: Trail): string | undefined {
  const nodes = blackBoxOf(instance);
  if (nodes === undefined) return struckText(struckRequests(trail));
  const setbacks = trace.steps.flatMap((step, i) => {
    const setback = nodes.setbackIn((trace.steps[i - 1] ?? trace.first).state, step, step.state);
    return setback === undefined ? [] : `${setback} on ${nodes.inputKindOf(step.choice) ?? step.action}`;
  });
  if (setbacks.length > 0) return `a node ${listOf(setbacks)}`;
  const faults = instance.transitions.flatMap(({ name, budget }) => (budget === undefined ? [] : name));
  return struckText(
    trace.steps.flatMap(({ action, choice }) => (faults.includes(action) && nodes.inputKindOf(choice)) || []),
  );
}

const struckRequests = (trail: Trail): string[] =>
  trailPrefixesOf(trail).flatMap(({ role }) =>
    role?.fault === undefined || role.method === undefined ? [] : `${role.method} in ${role.procedure}`,
  );

const struckText = (names: readonly string[]): string | undefined =>
  names.length === 0 ? undefined : `a fault strikes ${listOf(names)}`;

const listOf = (names: readonly string[]): string => [...new Set(names)].sort().join(" and ");

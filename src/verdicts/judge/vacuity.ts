/** Finds the actions, faults, events and witnesses that a complete run is missing. */

import type { Instance } from "../../modelling/model/instance.ts";
import { qualifiedEventName } from "../../modelling/model/property.ts";
import type { Exploration } from "../../search/explore/explore.ts";
import type { Coverage, PropertyResult } from "./run.ts";

/** The message for each kind of missing item. */
export const vacuityMessages = {
  action: (name: string) => `action ${name} never happened`,
  fault: (name: string) => `fault ${name} never happened`,
  event: (name: string) => `event ${name} was never seen`,
  witness: (name: string) => `${name} was never witnessed`,
  beginning: (name: string) => `${name} never began: no reachable state passes its first test`,
};

const IS_MISSING = "is expected, and there is none";

export const NO_COUNTEREXAMPLE_MESSAGE = "a counterexample is expected, and there is none";

export const missingViolationMessage = (name: string): string => `the violation ${name} ${IS_MISSING}`;

export const isMissingViolationMessage = (vacuity: string): boolean => vacuity.endsWith(IS_MISSING);

export function findVacuity(
  instance: Instance,
  { coverage, events: seen }: { readonly coverage: Coverage; readonly events: Exploration["events"] },
  results: readonly PropertyResult[],
): string[] {
  const absent = instance.transitions.flatMap(({ name, mayBeAbsent }) => (mayBeAbsent ? [name] : []));
  const never = (kind: "action" | "fault", counts: { readonly [name: string]: number }): string[] =>
    Object.entries(counts)
      .filter(([name, count]) => count === 0 && !absent.includes(name))
      .map(([name]) => vacuityMessages[kind](name));
  const unseen = instance.properties.flatMap(([name, property]) => {
    if (property.kind !== "refines" || !results.some((result) => result.name === name)) return [];
    const { events, witnesses = [] } = property.specification;
    return events
      .filter((event) => !witnesses.includes(event))
      .filter((event) => !seen[qualifiedEventName(name, event)])
      .map(vacuityMessages.event);
  });
  const unwitnessed = results.flatMap(({ name, kind, verdict }) =>
    verdict === "vacuous" ? [vacuityMessages[kind === "leadsTo" ? "beginning" : "witness"](name)] : [],
  );
  const hasNoCounterexample =
    instance.model.expected === "violated" && results.every(({ verdict }) => verdict !== "violated");
  return [
    ...(hasNoCounterexample ? [NO_COUNTEREXAMPLE_MESSAGE] : []),
    ...never("action", coverage.actions),
    ...never("fault", coverage.faults),
    ...unseen,
    ...unwitnessed,
  ];
}

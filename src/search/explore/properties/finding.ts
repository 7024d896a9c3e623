/** Violations and witnesses as the search records them, and the order that chooses one of several. */

import { compareStates, type Instance } from "../../../modelling/model/instance.ts";
import { qualifiedEventName } from "../../../modelling/model/property.ts";

/** A packed state or step that violates or witnesses a property. A step adds its action and the state it leads to. */
export interface Finding {
  readonly property: string;
  readonly depth: number;
  readonly state: Int32Array;
  readonly step: { readonly action: number; readonly after: Int32Array } | undefined;
}

/** What the properties have found so far, in a form that can be sent between threads. */
export interface ViolationsAndWitnesses {
  /** The least violation of each violated property. */
  readonly violations: readonly Finding[];
  /** The least first witness of each `sometimes` property, and of each event as `property/event`. */
  readonly witnesses: readonly Finding[];
  /**
   * How many steps showed each event, as `property/event`. For an outcome, the steps of its action that are not
   * stutters count −1.
   */
  readonly events: { readonly [event: string]: number };
}

/** The key that counts the terminal states on which an `atEnd` property was evaluated: an event with an empty name. */
export const terminalStateCountKey = (property: string): string => qualifiedEventName(property, "");

/**
 * The key that counts a detail reported by steps: an event of no property. The empty detail marks steps that were not
 * counted.
 */
export const stepDetailCountKey = (what: string): string => qualifiedEventName("", what);

/** The key that is above 0 once a property has compared a log or an answer with a view. Unlike an event, it has no slash. */
export const VIEW_COMPARISON_COUNT_KEY = "compared";

/** Receives a finding. */
export type FindingCallback = (finding: Omit<Finding, "property">) => void;

/** The count of one event of a specification. */
export interface EventCounter {
  readonly tally: { times: number };
  /** The least depth at which a step has shown the event. */
  firstDepth: number;
  /** Receives each step that may be the event's first occurrence. */
  readonly witnessed: FindingCallback;
}

/** Keeps a finding if it is the least of its property. */
export function keepShallowestFinding(
  instance: Instance,
  findings: Map<string, Finding>,
  finding: Finding,
): void {
  const known = findings.get(finding.property);
  if (known === undefined || compareFindings(instance, finding, known) < 0)
    findings.set(finding.property, finding);
}

/** Orders findings by depth, action and states, so that the choice does not depend on which worker found them. */
export function compareFindings(instance: Instance, a: Finding, b: Finding): number {
  return (
    a.depth - b.depth ||
    (a.step?.action ?? -1) - (b.step?.action ?? -1) ||
    compareStates(instance, a.state, b.state) ||
    (a.step && b.step ? compareStates(instance, a.step.after, b.step.after) : 0)
  );
}

/** The least finding of each property. */
export function shallowestFindingPerProperty(instance: Instance, findings: readonly Finding[]): Finding[] {
  const least = new Map<string, Finding>();
  for (const finding of findings) keepShallowestFinding(instance, least, finding);
  return [...least.values()];
}

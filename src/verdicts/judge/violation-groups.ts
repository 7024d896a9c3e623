/** Groups the new violations of a run that seem to be one bug. Only reports use the groups, so none of them lets a violation pass. */

import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import { isPropertyOnlySignature } from "../triage/signature.ts";
import type { Violation } from "./violations.ts";

/** Its first violation stands for the others. */
export type ViolationGroup = readonly [Violation, ...Violation[]];

/** The violations that are not known, in the order in which they were met. One without a cause is a group of its own. */
export function groupNewViolations(violations: readonly Violation[]): ViolationGroup[] {
  const groups: [Violation, ...Violation[]][] = [];
  for (const violation of violations.filter(({ isKnown }) => !isKnown)) {
    const group = groups.find(([first]) => standsFor(first, violation));
    if (group === undefined) groups.push([violation]);
    else group.push(violation);
  }
  return groups;
}

function standsFor(first: Violation, other: Violation): boolean {
  if (first.cause === undefined || first.cause !== other.cause) return false;
  // What shows only behind another violation has no symptom of its own.
  return isPropertyOnlySignature(other.signature) || hasSameJsonText(symptomOf(first), symptomOf(other));
}

const symptomOf = ({ signature: { property, reason, exception, nth, procedures } }: Violation) =>
  [property, reason, exception, nth, procedures].map((part) => part ?? null);

/** The distinct violations of a run, and which of them are known. */

import type { Assignments } from "../../modelling/model/assignments.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import type { Property } from "../../modelling/model/property.ts";
import type { Trace } from "../trace/trace.ts";
import { matchesAnySignature, type ViolationSignature, violationId } from "../triage/signature.ts";

/** One of the distinct violations of a run. */
export interface Violation {
  /** Its name, which follows from its signature. */
  readonly id: string;
  readonly signature: ViolationSignature;
  readonly kind: Property<unknown>["kind"];
  /** Whether it passes: the file of known violations has it, or the configuration expects it. */
  readonly isKnown: boolean;
  readonly why: string | null;
  readonly explanation?: readonly string[];
  /** A run that shows it; `null` if it was known before, or a limit has stopped the run first. */
  readonly trace: Trace | null;
  /** What seems to go wrong in its trace, if anything stands out. Reports group violations by it, and no verdict depends on it. */
  readonly cause?: string;
  /** Where it was found. In a sweep, these differ from one violation to the next. */
  readonly bounds: Assignments;
  readonly faults: Assignments;
  readonly repeat: string;
}

/** What a run has learnt about the violations that a file lists for its target. Each list has their ids. */
export interface KnownViolationsSummary {
  readonly file: string;
  /** A complete check has not met these, although its bounds are at least those at which they were found. */
  readonly gone: readonly string[];
  /** The run has neither met these nor ruled them out. */
  readonly unmet: readonly string[];
  /** With `--accept`, those that were added to the file. Those that are gone were then removed from it. */
  readonly accepted?: readonly string[];
}

/** The violations that do not fail a run. */
export interface ToleratedViolations {
  readonly signatures: readonly ViolationSignature[];
  /** The ids and the properties of those that a configuration expects. */
  readonly expected?: readonly string[];
}

export const violationMatchesName = (signature: ViolationSignature, name: string): boolean =>
  name === signature.property || name === violationId(signature);

export const isToleratedViolation = (
  signature: ViolationSignature,
  { signatures, expected = [] }: ToleratedViolations,
): boolean =>
  matchesAnySignature(signature, signatures) ||
  expected.some((name) => violationMatchesName(signature, name));

/** Whether there is any violation that a search must go past. */
export const hasKnownViolations = (known: ToleratedViolations | undefined): boolean =>
  known !== undefined && known.signatures.length + (known.expected?.length ?? 0) > 0;

/** Whether a search of an instance has all runs that the model has at other bounds and faults. */
export function subsumesBounds(
  { model, bounds, budgets }: Instance,
  other: Pick<Violation, "bounds" | "faults">,
): boolean {
  const isIncluded = (name: string): boolean => {
    const { isRestriction, runsOut, isOptional, isCutOff } = model.bounds[name] ?? {};
    // A run leaves out what is off.
    const own = bounds[name] ?? 0;
    const then = other.bounds[name] ?? 0;
    if (isRestriction) return own === 0 || (then > 0 && own >= then);
    // A feature that is switched on may make it another system.
    return (runsOut || isCutOff) && !(isOptional && then === 0) ? own >= then : own === then;
  };
  return (
    Object.keys({ ...bounds, ...other.bounds }).every(isIncluded) &&
    Object.entries(other.faults).every(([name, budget]) => (budgets[name] ?? 0) >= budget)
  );
}

/** Words the reason of a trace for people. Files and JSON keep the reason as it was found. */

import { DEFAULT_VIOLATION_MESSAGE } from "../../modelling/model/violation.ts";
import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";

/** A counterexample to induction does not show that its property does not hold, so it gets another default reason. */
export function displayedViolationReason(
  why: string | null,
  { trace }: Pick<TraceDocument, "trace">,
): string | null {
  return trace.first.isAssumed && why === DEFAULT_VIOLATION_MESSAGE ? "its test fails after this step" : why;
}

export function withDisplayedReason(document: TraceDocument): TraceDocument {
  const { property } = document;
  return { ...document, property: { ...property, why: displayedViolationReason(property.why, document) } };
}

/** The reason for a diagram, which has no other place to tell that its first state is assumed. */
export function traceDiagramCaption(document: TraceDocument): string | null {
  const { name, why: whole } = document.property;
  const parts = splitViolationReason(name, whole ?? "");
  const why = displayedViolationReason(parts.sequel.length === 0 ? whole : parts.sentence, document);
  return document.trace.first.isAssumed ? `not inductive, from a state that no run need reach: ${why}` : why;
}

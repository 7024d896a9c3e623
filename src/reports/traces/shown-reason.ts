/** Words the reason of a trace for people. Files and JSON keep the reason as it was found. */

import { NO_REASON } from "../../modelling/model/violation.ts";
import { reasonParts } from "../../verdicts/trace/reason-parts.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";

/** A counterexample to induction does not show that its property does not hold, so it gets another default reason. */
export function shownReason(why: string | null, { trace }: Pick<TraceDocument, "trace">): string | null {
  return trace.first.isAssumed && why === NO_REASON ? "its test fails after this step" : why;
}

export function withShownReason(document: TraceDocument): TraceDocument {
  const { property } = document;
  return { ...document, property: { ...property, why: shownReason(property.why, document) } };
}

/** The reason for a diagram, which has no other place to tell that its first state is assumed. */
export function captionOf(document: TraceDocument): string | null {
  const { name, why: whole } = document.property;
  const parts = reasonParts(name, whole ?? "");
  const why = shownReason(parts.sequel.length === 0 ? whole : parts.sentence, document);
  return document.trace.first.isAssumed ? `not inductive, from a state that no run need reach: ${why}` : why;
}

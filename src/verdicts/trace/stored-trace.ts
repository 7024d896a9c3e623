/** Converts a trace document to and from its stored form, which uses patches if it is long. This also runs in the browser. */

import type { PrintedField } from "../../modelling/schema/fields.ts";
import {
  decodeStepsFromPatches,
  encodeStepsAsPatches,
  isLongTrace,
  type PatchEncodedTrace,
} from "./patched-trace.ts";
import type { DocumentedStep, DocumentedTrace } from "./trace.ts";
import type { TraceDocument } from "./trace-document.ts";

const PARTS = ["state", "view", "tree", "fields", "objects"] as const;

/** The format version of a trace with patches. */
export const LONG_TRACE_VERSION = 2;

/** A trace of more than 1,000 steps or 4,000,000 values. Each step patches an object with `state`, `view`, `tree`, `objects` and all `fields`. */
export interface PatchedTraceDocument extends Omit<TraceDocument, "version" | "trace"> {
  readonly version: typeof LONG_TRACE_VERSION;
  readonly trace: PatchEncodedTrace<DocumentedTrace["first"], DocumentedStep, (typeof PARTS)[number]>;
}

export type StoredTrace = TraceDocument | PatchedTraceDocument;

export function toStoredTrace(document: TraceDocument): StoredTrace {
  if (!isLongTrace(document.trace)) return document;
  const { first, steps, ...rest } = document.trace;
  let fields = first.fields;
  const whole = steps.map((step) => {
    fields = withChanges(fields, step.fields);
    return { ...step, fields };
  });
  return {
    ...document,
    version: LONG_TRACE_VERSION,
    trace: { first, steps: encodeStepsAsPatches({ first, steps: whole }, PARTS), ...rest },
  };
}

/** The document with the whole state in each step. @throws RangeError if a patch does not fit */
export function fromStoredTrace(document: StoredTrace): TraceDocument {
  if (document.version === 1) return document;
  const { first, steps, ...rest } = document.trace;
  let before = first.fields;
  const whole = decodeStepsFromPatches<DocumentedStep, (typeof PARTS)[number]>({ first, steps }, PARTS).map(
    (step) => {
      const fields = step.fields.filter((field, i) => field !== before[i]);
      before = step.fields;
      return { ...step, fields };
    },
  );
  return { ...document, version: 1, trace: { first, steps: whole, ...rest } };
}

function withChanges(
  all: readonly PrintedField[],
  changed: readonly PrintedField[],
): readonly PrintedField[] {
  if (changed.length === 0) return all;
  const now = new Map(changed.map((field) => [field.path, field]));
  return all.map((field) => now.get(field.path) ?? field);
}

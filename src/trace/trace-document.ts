/** A trace as a file: all that is needed to read it without its model, and to run it again with it. */

import type { Property } from "../model/property.ts";
import type { Shape } from "../schema/shape.ts";
import type { DocumentedTrace } from "./trace.ts";

export const TRACE_FORMAT = "muchado-trace";
export const TRACE_VERSION = 1;

/** Plain data: what JSON can hold, so that a document is the same in every encoding. */
export interface TraceDocument {
  readonly format: typeof TRACE_FORMAT;
  readonly version: typeof TRACE_VERSION;
  readonly tool: { readonly name: string; readonly version: string };
  /** The model as it was named: a name of the catalog, or a file, with what follows the colon. */
  readonly target: string;
  readonly bounds: { readonly [name: string]: number };
  /** How often each fault may occur. */
  readonly faults: { readonly [name: string]: number };
  /** Where the trace comes from a random run. */
  readonly seed: number | null;
  readonly property: {
    readonly name: string;
    readonly kind: Property<unknown>["kind"];
    /** A witness of a `sometimes` property `holds`. */
    readonly verdict: "violated" | "holds";
    /** What is wrong, in a sentence; `null` for a witness. */
    readonly why: string | null;
    /** Only where the model is there to be violated. */
    readonly isExpected?: true;
  };
  /** The command that finds the trace again. */
  readonly repeat: string;
  /** The printed names of all nodes that the state knows of, in its order; a trace may name others. */
  readonly nodes: readonly string[];
  /** What a state is made of: how to read `state`. */
  readonly shape: Shape;
  readonly trace: DocumentedTrace;
}

/** Whether a trace is there to be followed, and neither violates nor witnesses anything: the run that explains a log. */
export function isJustRun({ property: { name, kind, verdict } }: Pick<TraceDocument, "property">): boolean {
  return verdict === "holds" && kind !== "sometimes" && !name.includes("/");
}

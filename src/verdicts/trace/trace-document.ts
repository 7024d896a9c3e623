/** The trace file format: everything needed to view a trace without its model, and to replay it with the model. */

import type { Property } from "../../modelling/model/property.ts";
import type { StateShape } from "../../modelling/schema/shape.ts";
import type { DocumentedTrace } from "./trace.ts";

export const TRACE_FORMAT = "muchado-trace";
export const TRACE_VERSION = 1;

/** Contains only JSON values, so that it is the same in every encoding. */
export interface TraceDocument {
  readonly format: typeof TRACE_FORMAT;
  readonly version: typeof TRACE_VERSION;
  readonly tool: { readonly name: string; readonly version: string };
  /** The target as given: a catalog name, or a file with its optional `:name`. */
  readonly target: string;
  readonly bounds: { readonly [name: string]: number };
  /** How often each fault may occur. */
  readonly faults: { readonly [name: string]: number };
  /** The seed, if the trace comes from a random run. */
  readonly seed: number | null;
  readonly property: {
    readonly name: string;
    readonly kind: Property<unknown>["kind"];
    /** A witness of a `sometimes` property `holds`. */
    readonly verdict: "violated" | "holds";
    /** What is wrong, in a sentence; `null` for a witness. */
    readonly why: string | null;
    /** For a violation of a built-in rule: what happened, and then what the rule demands. Released versions did not write it. */
    readonly explanation?: readonly string[];
    /** Set if the model expects a violation. */
    readonly isExpected?: true;
  };
  /** The command that finds the trace again. */
  readonly repeat: string;
  /** The printed names of all nodes that the state knows of, in its order; a trace may name others. */
  readonly nodes: readonly string[];
  /** The structure of each `state`. */
  readonly shape: StateShape;
  /** The structure of each `choice`, by action and parameter. Released versions did not write it. */
  readonly parameters?: { readonly [action: string]: { readonly [parameter: string]: StateShape } };
  readonly trace: DocumentedTrace;
}

/** Whether a trace is neither a counterexample nor a witness, like the run that explains a log. */
export function isPlainRunTrace({
  property: { name, kind, verdict },
}: Pick<TraceDocument, "property">): boolean {
  return verdict === "holds" && kind !== "sometimes" && !name.includes("/");
}

/**
 * A trace shows a counterexample or a witness: a first state, steps, and perhaps a loop. This file defines its shape.
 *
 * `describe-path.ts` builds a trace from the bare states that a search returns, and `--json` prints it. For files and pages,
 * `document-trace.ts` adds the details that diagrams need; a run that writes neither does not pay for them. The result is a trace
 * document (`trace-document.ts`), which `trace-bytes.ts` encodes and `space-time.ts` lays out. A document contains only JSON values,
 * and all that is needed to view the trace without its model. `replay.ts` takes its steps again on the model as it is now.
 */

import type { NodeInput } from "../../modelling/model/black-box.ts";
import type { AdoCacheTree, AdoObjectDrawing } from "../../modelling/model/property.ts";
import type { SourceLine, StepSummary } from "../../modelling/model/step-summary.ts";
import type { PrintedField } from "../../modelling/schema/fields.ts";
import type { LassoLoop } from "../../search/liveness/describe-run.ts";

/** A path through the state space. Each state is plain data and comes with its printed forms. */
export interface Trace<First = FirstState, Step = TraceStep> {
  readonly first: First;
  readonly steps: readonly Step[];
  /** The cycle of an infinite run; absent from a finite trace. */
  readonly loop?: LassoLoop;
}

export interface TraceState {
  readonly state: object;
  /** The abstract state, line by line, if the property has one. */
  readonly view: readonly string[] | null;
}

export interface FirstState extends TraceState {
  /** The fields that differ from their defaults or between first states, each as `path: value`. */
  readonly chosen?: readonly string[];
  /** Set if the steps have summaries and the model has no other first state. */
  readonly isOnly?: true;
  /** Set in a counterexample to induction, which begins in a state that may be unreachable. */
  readonly isAssumed?: true;
  /** Set in the run of a log whose mapping took the first state from the log. */
  readonly isLogged?: true;
}

export const firstStateLabel = ({ isAssumed }: Pick<FirstState, "isAssumed">): string =>
  isAssumed ? "assumed state" : "first state";

export interface TraceStep extends TraceState {
  readonly action: string;
  readonly choice: { readonly [parameter: string]: unknown };
  /** `promise(message: prepare{ballot: 1}, at: n2)` */
  readonly label: string;
  /** Fields that changed, each as `path: before → after`. */
  readonly changes: readonly string[];
  /** Abstract events that explain the step; empty for a stutter. */
  readonly events: readonly string[];
  /** What a black-box node writes and what its crash loses, each as `what: value`; absent if there is nothing to tell. */
  readonly notes?: readonly string[];
  /** `property: reason`, on the first step to which the observer objects, unless that is the last step. */
  readonly firstWrong?: string;
  /** Set on all steps of black-box nodes, of a program, or of a refinement. */
  readonly summary?: StepSummary;
  /** Where the client stands that takes a step of a program; absent from the steps of a protocol below it. */
  readonly source?: SourceLine;
}

/** A trace with the details for tables and diagrams. */
export type DocumentedTrace = Trace<FirstState & StateWithDisplayDetails, DocumentedStep>;

/** A state with the details for tables and drawings. */
export interface StateWithDisplayDetails extends TraceState {
  /** The printed fields: all of them in the first state, only the changed ones in later states. */
  readonly fields: readonly PrintedField[];
  /** The abstract state as a tree, if the property has one. */
  readonly tree: AdoCacheTree | null;
  /** The abstract objects that a program runs on; absent if there are none. */
  readonly objects?: readonly AdoObjectDrawing[];
  /** What black-box nodes got on the way into this state; absent in other models. */
  readonly inputs?: readonly NodeInput[];
}

/** A step with the details for a space-time diagram. */
export interface DocumentedStep extends TraceStep, StateWithDisplayDetails {
  readonly isFault: boolean;
  /** The printed names of the nodes that took the step. Diagrams put the action's name on the first. */
  readonly nodes: readonly string[];
  readonly transfers: readonly Transfer[];
}

/** What a step did to one message of one network. */
export interface Transfer {
  readonly kind: "sent" | "received" | "lost" | "duplicated";
  /** The field that holds the network. */
  readonly network: string;
  /** As printed: `prepare{ballot: 1}`. */
  readonly message: string;
  /** The same number for a message's sending, its copies and all its receipts. @minimum 1 */
  readonly id: number;
  /** The node at this end, if the model tells. */
  readonly node: string | null;
}

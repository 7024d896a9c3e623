/** How a system words its own steps, so that a trace can give each of them one line. */

import type { PlainStep } from "./plain.ts";

/** A step in a few words: who, what, and its effect. */
export interface StepSummary {
  /** The node or client that takes it. */
  readonly actor?: string;
  /** What happens: `vote from n2`, `lk.pull()`. Absent if the label says it. */
  readonly cause?: string;
  /** `leads term 2`, `push: commits [v1]` */
  readonly effects: readonly string[];
  /** In a program, the call that begins with the step, unless it also ends there without an operation. */
  readonly call?: string;
  /** In a program, the operation that gets its answer. */
  readonly operation?: {
    readonly kind: "pull" | "invoke" | "push";
    readonly object: string;
    readonly answer: string;
    /** What the line of its call says of it, which may be nothing. Absent over a protocol, and in traces of earlier versions. */
    readonly brief?: readonly string[];
    /** The call that fails with this pull, as in `catalog.list()`. */
    readonly request?: string;
  };
}

/** A line of a program. */
export interface SourceLine {
  /** As the user has named it, but never an absolute path. */
  readonly file: string;
  /** @minimum 1 */
  readonly line: number;
  /** Without its indentation. */
  readonly text: string;
}

/** Words a step that is taken in the plain state `before`. */
export type StepSummarizer = (
  before: object,
  step: PlainStep,
) => { readonly summary: StepSummary; readonly source?: SourceLine };

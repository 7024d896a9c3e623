/** The input that all reporters of `muchado ci` share: the outcome, with source locations and traces. */

import type { SuiteOutcome } from "../../verdicts/gate/outcome.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { configurationText } from "../runs/run-text.ts";

export interface CiReport {
  readonly outcome: SuiteOutcome;
  /** For each run of the outcome, in its order. */
  readonly sources: readonly RunLocationsAndTraces[];
  readonly startedAt: Date;
  /**
   * The configuration file, which locates complaints that have no other file. Its path is written like {@link
   * RunLocationsAndTraces.file}.
   */
  readonly configuration: string;
}

/** The source locations of a run's model, and its full traces. */
export interface RunLocationsAndTraces {
  /** The path from the repository root, with `/` between folders; `undefined` for a model outside the repository. */
  readonly file: string | undefined;
  /** The line at fault if no action is: a line of a log. */
  readonly line?: number;
  /** The known locations of the bodies of its actions and faults. */
  readonly actions: { readonly [action: string]: FileLocation };
  /** One for each property that is violated. */
  readonly traces: readonly TraceDocument[];
}

export interface FileLocation {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly column: number;
}

/** `multi-paxos (nodes=3, ballots=2; faults: crash=1)` */
export function runTitle(run: Pick<Run, "target" | "bounds" | "faults">): string {
  return run.target + configurationText(run);
}

import type { TerminalStyler } from "./paint.ts";

/** How a run is laid out as text. */
export interface TextReportOptions {
  /** The terminal width; `undefined` disables wrapping. */
  readonly width: number | undefined;
  readonly paint: TerminalStyler;
  /** Whether to tell how often each action, fault and event happened. */
  readonly hasCoverage: boolean;
  /** Whether to print every assumption of a pass, and every field of a trace. */
  readonly isVerbose?: boolean;
  /** Whether a pass takes one line, warnings aside. */
  readonly isQuiet?: boolean;
  /** Whether the run's first counterexample is kept for `show` and `replay`. */
  readonly isKept?: boolean;
  /** Where traces are written, by the names of their properties. */
  readonly traceFiles?: ReadonlyMap<string, string>;
}

/** The JSON document that answers a command: all runs, and what they come to together. */

import { isLong, toPatches } from "../trace/patched-trace.ts";
import type { Composed } from "./compose.ts";
import type { Run, Verdict } from "./run.ts";

export interface Document {
  readonly tool: { readonly name: string; readonly version: string };
  readonly verdict: Verdict;
  readonly exitCode: number;
  readonly runs: readonly Run[];
  /** What follows from some of the runs together, if anything does. */
  readonly composed?: readonly Composed[];
}

/** A run as its document tells it: in a long trace, states are differences. */
export function toldRun(run: Run): object {
  const properties = run.properties.map((result) => {
    const { trace } = result;
    if (trace === null || !isLong(trace)) return result;
    return { ...result, trace: { ...trace, steps: toPatches(trace, ["state", "view"]) } };
  });
  return { ...run, properties };
}

/** Likewise of all runs of a document. */
export function toldDocument<D extends { readonly runs: readonly Run[] }>(document: D): object {
  return { ...document, runs: document.runs.map(toldRun) };
}

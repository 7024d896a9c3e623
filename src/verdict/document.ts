/** The JSON result of a command: all runs and their combined verdict. */

import type { PatchedTrace } from "../trace/patched-trace.ts";
import { fromPatches, isLong, toPatches } from "../trace/patched-trace.ts";
import type { Composed } from "./compose.ts";
import type { Run, Verdict } from "./run.ts";

export interface Document {
  readonly tool: { readonly name: string; readonly version: string };
  readonly verdict: Verdict;
  readonly exitCode: number;
  readonly runs: readonly Run[];
  /** Theorems that follow from pairs of runs, if any. */
  readonly composed?: readonly Composed[];
}

/** The JSON form of a run, in which long traces have patches instead of states. */
export function runToJson(run: Run): object {
  const properties = run.properties.map((result) => {
    const { trace } = result;
    if (trace === null || !isLong(trace)) return result;
    return { ...result, trace: { ...trace, steps: toPatches(trace, ["state", "view"]) } };
  });
  return { ...run, properties };
}

/** The JSON form of a document with several runs. */
export function documentToJson<D extends { readonly runs: readonly Run[] }>(document: D): object {
  return { ...document, runs: document.runs.map(runToJson) };
}

type Trace = NonNullable<Run["properties"][number]["trace"]>;
type LongTrace = PatchedTrace<Trace["first"], Trace["steps"][number], "state" | "view">;

/** The inverse of {@link runToJson}: restores the states of long traces. */
export function runFromJson(run: Run): Run {
  const properties = run.properties.map((result) => {
    if (!result.trace?.steps.some((step) => "patch" in step)) return result;
    const { first, steps } = result.trace as unknown as LongTrace;
    return { ...result, trace: { ...result.trace, steps: fromPatches({ first, steps }, ["state", "view"]) } };
  });
  return { ...run, properties };
}

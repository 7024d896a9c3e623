/** The JSON result of a command: all runs and their combined verdict. */

import type { PatchEncodedStep, PatchEncodedTrace } from "../trace/patched-trace.ts";
import { decodeStepsFromPatches, encodeStepsAsPatches, isLongTrace } from "../trace/patched-trace.ts";
import type { FirstState, Trace, TraceStep } from "../trace/trace.ts";
import type { ComposedTheorem } from "./compose.ts";
import type { PropertyResult, Run, Verdict } from "./run.ts";
import type { Violation } from "./violations.ts";

export interface ResultsDocument {
  readonly tool: { readonly name: string; readonly version: string };
  readonly verdict: Verdict;
  readonly exitCode: number;
  readonly runs: readonly Run[];
  /** Theorems that follow from pairs of runs, if any. */
  readonly composed?: readonly ComposedTheorem[];
}

/** A trace. Each step of a long one has a JSON Patch in the place of its `state` and its `view`. */
interface TraceJson extends Trace<FirstState, TraceStep | PatchEncodedStep<TraceStep, "state" | "view">> {}

interface PropertyJson extends Omit<PropertyResult, "trace"> {
  /** The counterexample or witness. It is a shortest one, except with `order` and in simulations. */
  readonly trace: TraceJson | null;
}

/** One of the distinct violations of a run. */
interface ViolationJson extends Omit<Violation, "trace"> {
  /** A run that shows it; `null` if it was known before, or a limit has stopped the run first. */
  readonly trace: TraceJson | null;
}

/** The result of searching, simulating or proving one model. */
export interface RunJson extends Omit<Run, "properties" | "violations"> {
  readonly properties: readonly PropertyJson[];
  /** Each distinct violation. Present only with `--all`, or if some violations are known or named as expected. */
  readonly violations?: readonly ViolationJson[];
}

type Traced = { readonly trace: Trace | null };

export function runToJson(run: Run): RunJson {
  const patched = <T extends Traced>(result: T) => {
    const { trace } = result;
    if (trace === null || !isLongTrace(trace)) return result;
    return { ...result, trace: { ...trace, steps: encodeStepsAsPatches(trace, ["state", "view"]) } };
  };
  const { properties, violations } = run;
  return {
    ...run,
    properties: properties.map(patched),
    ...(violations && { violations: violations.map(patched) }),
  };
}

export const resultsDocumentToJson = (document: ResultsDocument) => ({
  ...document,
  runs: document.runs.map(runToJson),
});

type LongTrace = PatchEncodedTrace<FirstState, TraceStep, "state" | "view">;

/** The inverse of {@link runToJson}: restores the states of long traces. */
export function runFromJson(run: Run): Run {
  const restored = <T extends Traced>(result: T): T => {
    if (!result.trace?.steps.some((step) => "patch" in step)) return result;
    const { first, steps } = result.trace as unknown as LongTrace;
    return {
      ...result,
      trace: { ...result.trace, steps: decodeStepsFromPatches({ first, steps }, ["state", "view"]) },
    };
  };
  const { properties, violations } = run;
  return {
    ...run,
    properties: properties.map(restored),
    ...(violations && { violations: violations.map(restored) }),
  };
}

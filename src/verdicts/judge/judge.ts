/**
 * `verdict` turns findings into a {@link Run}, the plain data from which all reports are made (`run.ts`). After a search,
 * `check-liveness.ts` decides the liveness properties, and `build-traces.ts` rebuilds the traces of the others. This file puts their
 * results together with coverage (`coverage.ts`) and vacuity (`vacuity.ts`). Simulations and recorded histories have their own
 * `judge-*.ts` files.
 *
 * The verdict on a search is "holds" only if the search was complete, nothing failed, and no property is violated or undecided. Every
 * trace is replayed on plain data first. One that does not replay makes the run fail, and is never shown as a counterexample.
 */

import { runAssumptionFields } from "../../base/explanations/assumptions.ts";
import { formatCount } from "../../base/format-count.ts";
import { foreignCodeRemarksIn } from "../../modelling/model/foreign-code.ts";
import { unrequestedFaultNames } from "../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed, systemOf } from "../../modelling/model/instance.ts";
import type { ModelRunRemarks } from "../../modelling/model/model.ts";
import { witnessNamesOf } from "../../modelling/model/property.ts";
import { growingFields } from "../../search/explore/breadth-first/growing-field.ts";
import type { Exploration, FinishedSearch } from "../../search/explore/explore.ts";
import { type Interruptible, runToCompletion } from "../../search/explore/paths/interruptible.ts";
import { uncomparedViewWarnings } from "../../specifications/refine/uncompared-views.ts";
import { blankRunResult, type Circumstances, warnOfSmallBounds } from "./blank-run.ts";
import { buildTraces } from "./build-traces.ts";
import { checkLiveness } from "./check-liveness.ts";
import { coverageOf } from "./coverage.ts";
import { idTruthinessWarnings } from "./ids-as-truth.ts";
import type { PropertyResultsWithFailure } from "./judge-properties.ts";
import { reductionReportFields, unprovedAssumptionTexts } from "./reductions.ts";
import type { PropertyResult, Run, Verdict } from "./run.ts";
import { findVacuity } from "./vacuity.ts";

/**
 * The verdict of a search, with its traces rebuilt and replayed on plain data. A trace that does not replay becomes a
 * failure of the run. Exceptions from properties propagate.
 */
export function judge(instance: Instance, exploration: Exploration, circumstances: Circumstances): Run {
  return runToCompletion(judgeInterruptibly(instance, exploration, circumstances));
}

/** The interruptible form of {@link judge}. An interruption keeps the verdict and omits unfinished traces. */
export function* judgeInterruptibly(
  instance: Instance,
  exploration: Exploration,
  circumstances: Circumstances,
): Interruptible<Run> {
  const found = { instance, exploration };
  const liveness = yield* checkLiveness(found, circumstances);
  const traces = yield* buildTraces(found, circumstances);
  return assembleRun(found, { liveness, traces }, circumstances);
}

/** Puts the result of a run together from the results of its properties. */
export function assembleRun(
  { instance, exploration }: FinishedSearch,
  {
    liveness,
    traces,
  }: { readonly liveness: PropertyResultsWithFailure; readonly traces: PropertyResultsWithFailure },
  circumstances: Circumstances,
): Run {
  const { ending, events, states, transitions, bytes, memory } = exploration;
  const isComplete = ending === "complete";
  const coverage = coverageOf(instance, exploration);
  const failure = traces.failure ?? liveness.failure;
  const results = inDeclaredOrder(instance, circumstances, [liveness, traces]);
  const verdict = overallVerdict(results, isComplete && failure === null);
  const account = accountOf(instance, exploration);
  const remarks = [...(account?.remarks ?? []), ...idTruthinessWarnings(instance)];
  const assumptions = unprovedAssumptionTexts(instance, exploration, results, remarks);
  // Without a bound on times, the objects of a program grow for long even in a search that ends.
  const mayNameGrowth = verdict === "inconclusive" && instance.model.unbounded === undefined;
  const growing = mayNameGrowth ? growingFields(instance, memory) : [];
  const isCut = !isComplete && ending !== "violation" && ending !== "fault";
  const blank = blankRunResult(instance, circumstances);
  const isUncompared = verdict === "holds" && !exploration.hasCompared;
  const warnings = [
    ...(blank.warnings ?? []),
    ...(isUncompared ? uncomparedViewWarnings(instance, circumstances.properties) : []),
    ...(isCut ? lostProgressOf(exploration) : []),
  ];
  const run: Run = {
    ...blank,
    ...(warnings.length > 0 && { warnings }),
    ...reductionReportFields(instance, exploration),
    ...(failure === null && runAssumptionFields(assumptions)),
    ...(verdict === "holds" && otherFaultsOf(instance)),
    verdict,
    limit: isCut ? ending : verdict === "holds" ? null : (liveness.limit ?? traces.limit),
    ...(growing.length > 0 && { growing }),
    vacuous: isComplete
      ? [
          ...vacuityOfEmptySearch(exploration),
          ...findVacuity(instance, { coverage, events }, results),
          ...(account?.vacuous ?? []),
        ]
      : [],
    failure,
    properties: results,
    ...((account !== undefined || remarks.length > 0) && { remarks }),
    ...(account?.usedUp?.length && { usedUp: account.usedUp }),
    ...(account?.unchanged?.length && { unchanged: account.unchanged }),
    states,
    transitions,
    // The depth is negative if the search stopped before its first state.
    depth: Math.max(0, exploration.depth),
    bytes,
    coverage,
  };
  return warnOfSmallBounds(run, instance);
}

/** Merges the results of several stages. If a trace did not replay in one of them, no result is trusted. */
function inDeclaredOrder(
  instance: Instance,
  { properties }: Circumstances,
  stages: readonly PropertyResultsWithFailure[],
): PropertyResult[] {
  if (stages.some(({ hasDisagreed }) => hasDisagreed)) return [];
  const names = propertiesNamed(instance, properties).flatMap(([name, one]) => [
    name,
    ...witnessNamesOf(name, one),
  ]);
  const results = stages.flatMap((stage) => stage.results);
  return results.sort((a, b) => names.indexOf(a.name) - names.indexOf(b.name));
}

/** The model's own summary of a run; available only if the run took every step and counted all its notes. */
function accountOf(instance: Instance, { ending, told, order }: Exploration): ModelRunRemarks | undefined {
  if (ending !== "complete" || order !== undefined) return undefined;
  const system = systemOf(instance);
  const own = told[""] === 0 ? instance.account?.(told) : undefined;
  const foreign = system ? foreignCodeRemarksIn(system) : [];
  const all = (part: "vacuous" | "remarks"): string[] => [
    ...new Set([own, ...foreign].flatMap((one) => one?.[part] ?? [])),
  ];
  return foreign.length === 0 ? own : { ...own, vacuous: all("vacuous"), remarks: all("remarks") };
}

function otherFaultsOf(instance: Instance): Pick<Run, "otherFaults"> {
  const otherFaults = unrequestedFaultNames(instance);
  return otherFaults.length > 0 ? { otherFaults } : {};
}

/** Explains why a search that a limit has stopped reports fewer states than it once had. */
function lostProgressOf({ states, earlierStates = 0 }: Exploration): string[] {
  return earlierStates > states
    ? [
        `the search had reached ${formatCount(earlierStates)} states when it had to begin again; the figures are those of its last attempt`,
      ]
    : [];
}

function vacuityOfEmptySearch({ states }: Exploration): string[] {
  return states === 0 ? ["there is no first state"] : [];
}

function overallVerdict(results: readonly PropertyResult[], isComplete: boolean): Verdict {
  if (results.some(({ verdict }) => verdict === "violated")) return "violated";
  const isDecided = results.every(({ verdict }) => verdict !== "inconclusive");
  return isComplete && isDecided ? "holds" : "inconclusive";
}

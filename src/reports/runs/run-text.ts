/**
 * The part `reports` turns results into text and documents. It writes to no stream or file itself: its functions return strings
 * or plain data, which the caller prints or stores.
 *
 * This file formats a run for a terminal: the verdict first, then its reasons, then the command that repeats the run. It takes
 * counterexamples from `reports/traces`, and what weakens the verdict from `reports/caveats`. The other folders serve several runs,
 * pipelines, exported traces, histories and `explain`. `reports/text` has what they share, such as `printable`, which escapes a
 * model's text so that it cannot control a terminal or a CI log.
 */

import { assignmentsText } from "../../modelling/model/assignments.ts";
import type { GrowingField } from "../../search/explore/breadth-first/growing-field.ts";
import type { ProofVerdict } from "../../verdicts/judge/proof.ts";
import {
  hasOnlyKnownViolations,
  isRunUndecided,
  type LogFigures,
  type PropertyResult,
  type Run,
  undecidedProperties,
} from "../../verdicts/judge/run.ts";
import {
  assumptionReferenceLines,
  briefCaveatLines,
  CAVEATS_REPORT_BUDGET,
  PASSING_RUN_REPORT_BUDGET,
  remainingReportBudget,
} from "../caveats/brief-lines.ts";
import { caveatsOf, nonAssumptionRemarks, propertyRemarks, untriedFaultLines } from "../caveats/caveats.ts";
import { bytesText, compactNumberText, countWithNoun, durationText, formatCount } from "../text/figures.ts";
import { limitReachedText } from "../text/limit-text.ts";
import { escapeUnprintable, printableLines } from "../text/printable.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { wrapText } from "../text/wrap.ts";
import { traceFileHintLines, violationLines } from "../traces/violation-text.ts";
import { coverageLines } from "./coverage-lines.ts";
import { inferredConjunctLines } from "./inference-text.ts";
import { knownViolationLines, nothingViolatedText } from "./known-text.ts";
import { proofReportLines, proofScopeText, proofStatisticsText } from "./proof-text.ts";
import { briefDeadValueAdvice, reductionLines, reductionsText } from "./reduction-lines.ts";
import { sweepReportLines, sweepStatisticsText, sweepSummaryUnlessViolated } from "./sweep-text.ts";

/**
 * The word that heads a run's report. It refines the verdict: `failed` if an error left no verdict, `vacuous` if the run
 * holds only vacuously, `refuted` if a counterexample was expected, and `false` if all its properties are `sometimes` and
 * none has a witness. It is `known` if a complete search has met only known violations. A sweep that ends with its table is
 * `swept`. A proof has verdicts of its own.
 */
type RunStatus = SearchStatus | ProofVerdict;
type SearchStatus =
  "holds" | "refuted" | "known" | "vacuous" | "false" | "violated" | "swept" | "inconclusive" | "failed";

export const STATUS_COLOURS: { readonly [S in RunStatus]: "good" | "bad" | "doubtful" } = {
  holds: "good",
  proved: "good",
  refuted: "good",
  known: "good",
  swept: "good",
  vacuous: "doubtful",
  false: "bad",
  violated: "bad",
  inconclusive: "doubtful",
  "not inductive": "doubtful",
  unknown: "doubtful",
  refused: "bad",
  failed: "bad",
};

/**
 * One run: a line with the verdict and the figures, then indented lines. Unless `isVerbose`, its assumptions are only named, and a
 * pass fits {@link PASSING_RUN_REPORT_BUDGET}, or one line if `isQuiet`.
 */
export function runReportText(run: Run, options: TextReportOptions): string {
  const { paint, width = Infinity, isVerbose = false, isQuiet = false } = options;
  const status = runStatusOf(run);
  const isPass = status === "holds" || status === "proved";
  const isOneLine = isPass && isQuiet && !isVerbose && run.known === undefined;
  const target = escapeUnprintable(run.target);
  const head = `${status} ${target}${configurationText(run)}: ${figures(run, isVerbose)}`;
  const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
  const wrapped = (lines: readonly string[]): string[] =>
    indented(lines.flatMap((line) => wrapText(escapeUnprintable(line), width - 2, 2)));
  const body = isOneLine ? [] : bodyLines(run, status, options);
  const recalled = run.isRecalled ? [RECALLED] : [];
  const caveats = isOneLine ? [] : caveatLines(run, [head, ...body, ...recalled], options);
  const lines = [
    (isOneLine
      ? [head, ...(run.isRecalled ? ["as certified"] : []), ...caveatsOf(run)].join("; ")
      : wrapText(head, width, 4).join("\n")
    ).replace(
      `${status} ${target}`,
      () => `${paint[STATUS_COLOURS[status]](status)} ${paint.strong(target)}`,
    ),
    ...indented(body),
    ...indented(run.proof && isInduction(run) ? inferredConjunctLines(run.proof, options) : []),
    ...indented(
      run.sweep ? sweepReportLines(run, run.sweep).flatMap((line) => wrapText(line, width - 2, 4)) : [],
    ),
    ...(run.warnings ?? []).map((warning) => `  warning: ${escapeUnprintable(warning)}`),
    ...wrapped(isOneLine ? [] : [...recalled, ...caveats]),
    ...violationLines(run, options),
    ...wrapped(knownViolationLines(run)),
    ...indented(run.simulation ? simulationLines(run.simulation, run) : []),
    ...indented(status === "violated" && !run.proof && !isVerbose ? undecidedBriefly(run) : []),
    ...(options.hasCoverage ? coverageLines(run.coverage) : []),
    ...(isVerbose || !(isPass || status === "swept" || status === "known")
      ? [paint.faint(`  repeat: ${escapeUnprintable(run.repeat)}`)]
      : []),
  ];
  return `${lines.join("\n")}\n`;
}

const RECALLED = "as certified: neither the model nor Muchado has changed since (--fresh searches again)";

/** What the verdict means, without an indent. */
function bodyLines(run: Run, status: RunStatus, options: TextReportOptions): string[] {
  const { proof } = run;
  if (proof === undefined || !isInduction(run)) return statusLines(run, status as SearchStatus, options);
  const file = options.traceFiles?.get(proof.counterexample?.name ?? "");
  return [...proofReportLines(run, proof, options), ...traceFileHintLines(file, options.paint)];
}

/**
 * What a run leaves out and rests on, not yet printable.
 * @param above the other lines of its report, which take up room
 */
function caveatLines(
  run: Run,
  above: readonly string[],
  { isVerbose, traceFiles }: TextReportOptions,
): string[] {
  const status = runStatusOf(run);
  const isViolated = run.verdict === "violated";
  // A witness is one with any faults, so only a claim needs more to be tried.
  const untried = status === "holds" && run.properties.some(isHeldClaim) ? untriedFaultLines(run) : [];
  if (isVerbose) {
    const remarks =
      isViolated || status === "failed" ? [] : [...propertyRemarks(run), ...nonAssumptionRemarks(run)];
    return [...remarks, ...untried, ...reductionLines(run), ...assumptionReferenceLines(run)];
  }
  const advice = run.reductionAdvice === undefined ? [] : [run.reductionAdvice];
  if (status === "failed") return advice;
  // A violation rests on no assumption, but the properties that hold beside it do.
  if (isViolated)
    return [...advice, ...(run.properties.some(isHeldClaim) ? assumptionReferenceLines(run) : [])];
  const spellings = briefDeadValueAdvice(run);
  if (status !== "holds")
    return [...advice, ...spellings, ...briefCaveatLines(run, CAVEATS_REPORT_BUDGET, [])];
  const seen = isWitnessNeeded(run, traceFiles) ? [] : witnesses(run.properties);
  return [
    ...untried,
    ...spellings,
    ...briefCaveatLines(
      run,
      remainingReportBudget(PASSING_RUN_REPORT_BUDGET, [...above, ...untried, ...spellings]),
      [...advice, ...seen],
    ),
  ];
}

const isHeldClaim = ({ kind, verdict }: PropertyResult): boolean =>
  verdict === "holds" && kind !== "sometimes";

/** Whether the witnesses of a pass are all that it has checked, or were written to files. Otherwise they are a note like any other. */
const isWitnessNeeded = ({ properties }: Run, files: TextReportOptions["traceFiles"]): boolean =>
  !properties.some(isHeldClaim) || properties.some(({ name }) => files?.has(name));

/** Whether the verdict is that of a proof, and not that of its search. */
const isInduction = ({ proof, verdict, failure }: Partial<Run>): boolean =>
  proof !== undefined && verdict !== "violated" && failure === null;

export function runStatusOf(run: Run): RunStatus {
  const { verdict, expected, vacuous, failure, properties, proof } = run;
  if (failure !== null) return "failed";
  if (isInduction(run)) return vacuous.length === 0 ? proof!.verdict : "vacuous";
  if (hasOnlyKnownViolations(run) && isRunUndecided(run)) return "inconclusive";
  if (verdict === "violated" && expected === "violated") return "refuted";
  if (hasOnlyKnownViolations(run)) return vacuous.length === 0 ? "known" : "vacuous";
  if (verdict === "inconclusive" && !isRunUndecided(run)) return "swept";
  if (verdict !== "holds" || vacuous.length === 0) return verdict;
  // The missing witnesses must be the only vacuity: no action may be missing, for instance.
  const isFalse =
    vacuous.length === properties.length &&
    properties.every((one) => one.verdict === "vacuous" && one.kind === "sometimes");
  return isFalse ? "false" : "vacuous";
}

/** A smaller run is dominated by the start of its workers, so no rate is printed. */
const MIN_STATES_FOR_RATE = 10_000;

/** ` (nodes=3, ballots=2; faults: crash=1)` */
export function configurationText(run: Pick<Run, "bounds" | "faults"> & Partial<Run>): string {
  const { bounds, unbounded = [], faults, proof } = run;
  const scope = isInduction(run) ? proofScopeText(proof!, faults) : undefined;
  if (scope !== undefined) return scope && ` (${escapeUnprintable(scope)})`;
  const struck = assignmentsText(faults);
  const sizes = [assignmentsText(bounds), ...unbounded.map((name) => `${name}=any`)]
    .filter(Boolean)
    .join(", ");
  const parts = [sizes, struck && `faults: ${struck}`].filter((part) => part !== "");
  return parts.length === 0 ? "" : ` (${escapeUnprintable(parts.join("; "))})`;
}

/** `2 of 6 events, no step filled in, 1.6 s` */
export function logStatisticsText({ events, explained, filled }: LogFigures, seconds: number): string {
  const all =
    explained === events
      ? countWithNoun(events, "event")
      : `${formatCount(explained)} of ${countWithNoun(events, "event")}`;
  return `${all}, ${filled === 0 ? "no step" : countWithNoun(filled, "step")} filled in, ${durationText(seconds)}`;
}

function figures(run: Run, isVerbose: boolean): string {
  const { states, transitions, depth, seconds, bytes: used, workers, simulation, log, reductions } = run;
  const time = durationText(seconds) + (isVerbose ? ` with ${countWithNoun(workers, "worker")}` : "");
  if (simulation !== undefined) {
    return [
      `seed ${simulation.seed}`,
      `${countWithNoun(simulation.runs, "run")} of at most ${countWithNoun(simulation.maxSteps, "step")} (${simulation.strategy})`,
      `${countWithNoun(states - simulation.runs, "step")} taken`,
      `${formatCount(transitions)} looked at`,
      `longest run ${depth}`,
      time,
    ].join(", ");
  }
  const sweep = sweepSummaryUnlessViolated(run);
  if (sweep !== undefined && run.failure === null) return sweepStatisticsText(sweep);
  if (log !== undefined) return logStatisticsText(log, seconds);
  // A violation that the solver has found may be at other bounds than the search.
  if (isInduction(run) || run.proof?.solver) return proofStatisticsText(run.proof!, seconds);
  return [
    countWithNoun(states, "state"),
    countWithNoun(transitions, "step"),
    `depth ${depth}`,
    time,
    ...(isVerbose && states >= MIN_STATES_FOR_RATE
      ? [`${compactNumberText(states / seconds)} states/s`]
      : []),
    ...(isVerbose ? [bytesText(used)] : []),
    ...(!isVerbose && reductions.length > 0 ? [reductionsText(run)] : []),
  ].join(", ");
}

function statusLines(run: Run, status: SearchStatus, { traceFiles, isVerbose }: TextReportOptions): string[] {
  const { failure, theorem, limit, growing = [], vacuous, properties } = run;
  switch (status) {
    case "failed":
      return failureLines(failure!);
    case "holds":
      return [
        ...theoremLines(theorem, properties),
        ...(isVerbose || isWitnessNeeded(run, traceFiles) ? witnesses(properties, traceFiles) : []),
      ];
    case "vacuous":
      return [
        `${nothingViolatedText(run)}, but this run says less than it seems to:`,
        ...vacuous.map((what) => `vacuous: ${escapeUnprintable(what)}`),
      ];
    case "false":
      return [
        `false within these bounds, for no reachable state is a witness: ${escapeUnprintable(theorem ?? properties.map(({ name }) => name).join(", "))}`,
      ];
    case "swept":
      return [];
    case "inconclusive":
      if (run.sweep) return [];
      if (properties.some(({ why, isKnown }) => why !== null && !isKnown)) return unsettledLines(properties);
      return [
        `${limitReachedText(limit)}: ${nothingViolatedText(run)} so far, which says nothing of the rest`,
        ...growing.map((field) => `still growing: ${growingText(field)}`),
      ];
    case "known":
      return ["within these bounds, all violations are known"];
    case "refuted":
      return ["violated, as a counterexample should be:"];
    case "violated":
      return run.proof || !isVerbose ? [] : undecidedPropertyLines(run);
  }
}

/** Lists the properties that a violated run left undecided, and how to decide them. */
export function undecidedPropertyLines(run: Run): string[] {
  const names = stoppedProperties(run).map(escapeUnprintable).join(", ");
  const end =
    run.limit === null
      ? "the search ended with the first violation; --all goes on"
      : limitReachedText(run.limit);
  return [...(names === "" ? [] : [`undecided: ${names} (${end})`]), ...unsettledLines(run.properties)];
}

/** Only counts them, since the violation matters more. */
function undecidedBriefly(run: Run): string[] {
  const { length } = stoppedProperties(run);
  const others = length === 1 ? "one other property" : `${formatCount(length)} other properties`;
  const end = run.limit === null ? "--all goes on" : limitReachedText(run.limit);
  return [...(length === 0 ? [] : [`undecided: ${others} (${end})`]), ...unsettledLines(run.properties)];
}

/** The properties that are undecided only because the search has stopped. A simulation or a sweep past violations decides none. */
function stoppedProperties(run: Run): readonly string[] {
  if (run.simulation !== undefined || (run.sweep && run.violations)) return [];
  return undecidedProperties(run).filter(
    (name) => !run.properties.some((one) => one.name === name && one.why),
  );
}

/** What a complete search could not decide, and why. */
function unsettledLines(properties: readonly PropertyResult[]): string[] {
  return properties.flatMap(({ name, verdict, why }) =>
    verdict === "inconclusive" && why !== null
      ? [`undecided: ${escapeUnprintable(name)} (${escapeUnprintable(why)})`]
      : [],
  );
}

function theoremLines(theorem: string | null, properties: readonly PropertyResult[]): string[] {
  if (theorem !== null) return [`within these bounds: ${escapeUnprintable(theorem)}`];
  if (properties.length === 0) return ["no property was checked: the states were only counted"];
  const names = properties
    .filter(({ kind }) => kind !== "sometimes")
    .map(({ name }) => escapeUnprintable(name));
  return names.length === 0 ? [] : [`within these bounds: ${names.join(", ")}`];
}

function witnesses(properties: readonly PropertyResult[], files?: TextReportOptions["traceFiles"]): string[] {
  const seen = properties.flatMap(({ name, kind, trace, missingSteps }) => {
    const steps = trace?.steps.length ?? missingSteps;
    if (kind !== "sometimes" || steps === undefined) return [];
    const file = files?.get(name);
    const where = file === undefined ? "" : `: ${escapeUnprintable(file)}`;
    return [`${escapeUnprintable(name)} (after ${countWithNoun(steps, "step")}${where})`];
  });
  return seen.length === 0 ? [] : [`witnessed: ${seen.join(", ")}`];
}

/** `clock (5 at depth 5, 10 at depth 10; its range is 0..1000000)`, `log (5 elements at depth 5, 10 at depth 10; at most 500)` */
function growingText({ field, unit, least, most, levels }: GrowingField): string {
  const sizes = levels
    .filter(({ depth }) => depth > 0)
    .map(
      ({ depth, size }, i) => `${size}${unit !== "number" && i === 0 ? ` ${unit}` : ""} at depth ${depth}`,
    );
  const declared = unit === "number" ? `; its range is ${least}..${most}` : `; at most ${most}`;
  return `${escapeUnprintable(field)} (${sizes.join(", ")}${most === null ? "" : declared})`;
}

/** The findings of a simulation other than violations. */
function simulationLines(
  { failingRun, stepsBeforeShrinking, unseen }: NonNullable<Run["simulation"]>,
  { properties }: Run,
): string[] {
  const shrunk =
    stepsBeforeShrinking === null ? "" : `, after ${countWithNoun(stepsBeforeShrinking, "step")}, and shrunk`;
  return [
    ...(failingRun === null ? [] : [`found in run ${failingRun}${shrunk}`]),
    ...witnesses(properties),
    ...unseen.map((what) => `not seen: ${escapeUnprintable(what)}`),
  ];
}

function failureLines({ message, programError, step, fields, way }: NonNullable<Run["failure"]>): string[] {
  return [
    `${programError ? "the program has an error" : "the tool or the model is at fault"}, so there is no verdict:`,
    ...printableLines(programError ?? message),
    ...(step === null ? [] : [`at the step: ${escapeUnprintable(step)}`]),
    ...(fields === null ? [] : ["in the state:", ...fields.map((field) => `  ${escapeUnprintable(field)}`)]),
    ...(way === null || way.length === 0
      ? []
      : [
          `reached by ${countWithNoun(way.length, "step")}:`,
          ...way.map((label, i) => `  ${i + 1}  ${escapeUnprintable(label)}`),
        ]),
  ];
}

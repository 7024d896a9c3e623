/**
 * The module `report` turns results into text and documents. It writes to no stream or file itself: its functions return strings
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
  hasOnlyKnown,
  type LogFigures,
  lacksAnswer,
  type PropertyResult,
  type Run,
  undecidedProperties,
} from "../../verdicts/judge/run.ts";
import {
  briefLines,
  ROOM_OF_CAVEATS,
  ROOM_OF_PASS,
  referenceLines,
  roomAfter,
} from "../caveats/brief-lines.ts";
import { caveatsOf, propertyRemarks, remarksOf, untriedLines } from "../caveats/caveats.ts";
import { bytesText, count, durationText, plural, roundedFigure } from "../text/figures.ts";
import { limitText } from "../text/limit-text.ts";
import { printable, printableLines } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { wrap } from "../text/wrap.ts";
import { fileLines, violationLines } from "../traces/violation-text.ts";
import { coverageLines } from "./coverage-lines.ts";
import { inferredLines } from "./inference-text.ts";
import { knownLines, nothingViolatedText } from "./known-text.ts";
import { proofFigures, proofLines, scopeText } from "./proof-text.ts";
import { briefDeadValueAdvice, reductionLines, reductionsText } from "./reduction-lines.ts";
import { sweepFigures, sweepLines, sweepWithoutViolation } from "./sweep-text.ts";

/**
 * The word that heads a run's report. It refines the verdict: `failed` if an error left no verdict, `vacuous` if the run
 * holds only vacuously, `refuted` if a counterexample was expected, and `false` if all its properties are `sometimes` and
 * none has a witness. It is `known` if a complete search has met only known violations. A sweep that ends with its table is
 * `swept`. A proof has verdicts of its own.
 */
type RunStatus = SearchStatus | ProofVerdict;
type SearchStatus =
  | "holds"
  | "refuted"
  | "known"
  | "vacuous"
  | "false"
  | "violated"
  | "swept"
  | "inconclusive"
  | "failed";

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
 * pass fits {@link ROOM_OF_PASS}, or one line if `isQuiet`.
 */
export function runText(run: Run, options: TextOptions): string {
  const { paint, width = Infinity, isVerbose = false, isQuiet = false } = options;
  const status = statusOf(run);
  const isPass = status === "holds" || status === "proved";
  const isOneLine = isPass && isQuiet && !isVerbose && run.known === undefined;
  const target = printable(run.target);
  const head = `${status} ${target}${configurationText(run)}: ${figures(run, isVerbose)}`;
  const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
  const wrapped = (lines: readonly string[]): string[] =>
    indented(lines.flatMap((line) => wrap(printable(line), width - 2, 2)));
  const body = isOneLine ? [] : bodyLines(run, status, options);
  const recalled = run.isRecalled ? [RECALLED] : [];
  const caveats = isOneLine ? [] : caveatLines(run, [head, ...body, ...recalled], options);
  const lines = [
    (isOneLine
      ? [head, ...(run.isRecalled ? ["as certified"] : []), ...caveatsOf(run)].join("; ")
      : wrap(head, width, 4).join("\n")
    ).replace(
      `${status} ${target}`,
      () => `${paint[STATUS_COLOURS[status]](status)} ${paint.strong(target)}`,
    ),
    ...indented(body),
    ...indented(run.proof && isInduction(run) ? inferredLines(run.proof, options) : []),
    ...indented(run.sweep ? sweepLines(run, run.sweep).flatMap((line) => wrap(line, width - 2, 4)) : []),
    ...(run.warnings ?? []).map((warning) => `  warning: ${printable(warning)}`),
    ...wrapped(isOneLine ? [] : [...recalled, ...caveats]),
    ...violationLines(run, options),
    ...wrapped(knownLines(run)),
    ...indented(run.simulation ? simulationLines(run.simulation, run) : []),
    ...indented(status === "violated" && !run.proof && !isVerbose ? undecidedBriefly(run) : []),
    ...(options.hasCoverage ? coverageLines(run.coverage) : []),
    ...(isVerbose || !(isPass || status === "swept" || status === "known")
      ? [paint.faint(`  repeat: ${printable(run.repeat)}`)]
      : []),
  ];
  return `${lines.join("\n")}\n`;
}

const RECALLED = "as certified: neither the model nor Muchado has changed since (--fresh searches again)";

/** What the verdict means, without an indent. */
function bodyLines(run: Run, status: RunStatus, options: TextOptions): string[] {
  const { proof } = run;
  if (proof === undefined || !isInduction(run)) return statusLines(run, status as SearchStatus, options);
  const file = options.traceFiles?.get(proof.counterexample?.name ?? "");
  return [...proofLines(run, proof, options), ...fileLines(file, options.paint)];
}

/**
 * What a run leaves out and rests on, not yet printable.
 * @param above the other lines of its report, which take up room
 */
function caveatLines(run: Run, above: readonly string[], { isVerbose, traceFiles }: TextOptions): string[] {
  const status = statusOf(run);
  const isViolated = run.verdict === "violated";
  // A witness is one with any faults, so only a claim needs more to be tried.
  const untried = status === "holds" && run.properties.some(isHeldClaim) ? untriedLines(run) : [];
  if (isVerbose) {
    const remarks = isViolated || status === "failed" ? [] : [...propertyRemarks(run), ...remarksOf(run)];
    return [...remarks, ...untried, ...reductionLines(run), ...referenceLines(run)];
  }
  const advice = run.reductionAdvice === undefined ? [] : [run.reductionAdvice];
  if (status === "failed") return advice;
  // A violation rests on no assumption, but the properties that hold beside it do.
  if (isViolated) return [...advice, ...(run.properties.some(isHeldClaim) ? referenceLines(run) : [])];
  const spellings = briefDeadValueAdvice(run);
  if (status !== "holds") return [...advice, ...spellings, ...briefLines(run, ROOM_OF_CAVEATS, [])];
  const seen = isWitnessNeeded(run, traceFiles) ? [] : witnesses(run.properties);
  return [
    ...untried,
    ...spellings,
    ...briefLines(run, roomAfter(ROOM_OF_PASS, [...above, ...untried, ...spellings]), [...advice, ...seen]),
  ];
}

const isHeldClaim = ({ kind, verdict }: PropertyResult): boolean =>
  verdict === "holds" && kind !== "sometimes";

/** Whether the witnesses of a pass are all that it has checked, or were written to files. Otherwise they are a note like any other. */
const isWitnessNeeded = ({ properties }: Run, files: TextOptions["traceFiles"]): boolean =>
  !properties.some(isHeldClaim) || properties.some(({ name }) => files?.has(name));

/** Whether the verdict is that of a proof, and not that of its search. */
const isInduction = ({ proof, verdict, failure }: Partial<Run>): boolean =>
  proof !== undefined && verdict !== "violated" && failure === null;

export function statusOf(run: Run): RunStatus {
  const { verdict, expected, vacuous, failure, properties, proof } = run;
  if (failure !== null) return "failed";
  if (isInduction(run)) return vacuous.length === 0 ? proof!.verdict : "vacuous";
  if (hasOnlyKnown(run) && lacksAnswer(run)) return "inconclusive";
  if (verdict === "violated" && expected === "violated") return "refuted";
  if (hasOnlyKnown(run)) return vacuous.length === 0 ? "known" : "vacuous";
  if (verdict === "inconclusive" && !lacksAnswer(run)) return "swept";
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
  const scope = isInduction(run) ? scopeText(proof!, faults) : undefined;
  if (scope !== undefined) return scope && ` (${printable(scope)})`;
  const struck = assignmentsText(faults);
  const sizes = [assignmentsText(bounds), ...unbounded.map((name) => `${name}=any`)]
    .filter(Boolean)
    .join(", ");
  const parts = [sizes, struck && `faults: ${struck}`].filter((part) => part !== "");
  return parts.length === 0 ? "" : ` (${printable(parts.join("; "))})`;
}

/** `2 of 6 events, no step filled in, 1.6 s` */
export function logFiguresText({ events, explained, filled }: LogFigures, seconds: number): string {
  const all =
    explained === events ? plural(events, "event") : `${count(explained)} of ${plural(events, "event")}`;
  return `${all}, ${filled === 0 ? "no step" : plural(filled, "step")} filled in, ${durationText(seconds)}`;
}

function figures(run: Run, isVerbose: boolean): string {
  const { states, transitions, depth, seconds, bytes: used, workers, simulation, log, reductions } = run;
  const time = durationText(seconds) + (isVerbose ? ` with ${plural(workers, "worker")}` : "");
  if (simulation !== undefined) {
    return [
      `seed ${simulation.seed}`,
      `${plural(simulation.runs, "run")} of at most ${plural(simulation.maxSteps, "step")} (${simulation.strategy})`,
      `${plural(states - simulation.runs, "step")} taken`,
      `${count(transitions)} looked at`,
      `longest run ${depth}`,
      time,
    ].join(", ");
  }
  const sweep = sweepWithoutViolation(run);
  if (sweep !== undefined && run.failure === null) return sweepFigures(sweep);
  if (log !== undefined) return logFiguresText(log, seconds);
  // A violation that the solver has found may be at other bounds than the search.
  if (isInduction(run) || run.proof?.solver) return proofFigures(run.proof!, seconds);
  return [
    plural(states, "state"),
    plural(transitions, "step"),
    `depth ${depth}`,
    time,
    ...(isVerbose && states >= MIN_STATES_FOR_RATE ? [`${roundedFigure(states / seconds)} states/s`] : []),
    ...(isVerbose ? [bytesText(used)] : []),
    ...(!isVerbose && reductions.length > 0 ? [reductionsText(run)] : []),
  ].join(", ");
}

function statusLines(run: Run, status: SearchStatus, { traceFiles, isVerbose }: TextOptions): string[] {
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
        ...vacuous.map((what) => `vacuous: ${printable(what)}`),
      ];
    case "false":
      return [
        `false within these bounds, for no reachable state is a witness: ${printable(theorem ?? properties.map(({ name }) => name).join(", "))}`,
      ];
    case "swept":
      return [];
    case "inconclusive":
      if (run.sweep) return [];
      if (properties.some(({ why, isKnown }) => why !== null && !isKnown)) return unsettledLines(properties);
      return [
        `${limitText(limit)}: ${nothingViolatedText(run)} so far, which says nothing of the rest`,
        ...growing.map((field) => `still growing: ${growingText(field)}`),
      ];
    case "known":
      return ["within these bounds, all violations are known"];
    case "refuted":
      return ["violated, as a counterexample should be:"];
    case "violated":
      return run.proof || !isVerbose ? [] : undecidedLines(run);
  }
}

/** Lists the properties that a violated run left undecided, and how to decide them. */
export function undecidedLines(run: Run): string[] {
  const names = stoppedProperties(run).map(printable).join(", ");
  const end =
    run.limit === null ? "the search ended with the first violation; --all goes on" : limitText(run.limit);
  return [...(names === "" ? [] : [`undecided: ${names} (${end})`]), ...unsettledLines(run.properties)];
}

/** Only counts them, since the violation matters more. */
function undecidedBriefly(run: Run): string[] {
  const { length } = stoppedProperties(run);
  const others = length === 1 ? "one other property" : `${count(length)} other properties`;
  const end = run.limit === null ? "--all goes on" : limitText(run.limit);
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
    verdict === "inconclusive" && why !== null ? [`undecided: ${printable(name)} (${printable(why)})`] : [],
  );
}

function theoremLines(theorem: string | null, properties: readonly PropertyResult[]): string[] {
  if (theorem !== null) return [`within these bounds: ${printable(theorem)}`];
  if (properties.length === 0) return ["no property was checked: the states were only counted"];
  const names = properties.filter(({ kind }) => kind !== "sometimes").map(({ name }) => printable(name));
  return names.length === 0 ? [] : [`within these bounds: ${names.join(", ")}`];
}

function witnesses(properties: readonly PropertyResult[], files?: TextOptions["traceFiles"]): string[] {
  const seen = properties.flatMap(({ name, kind, trace, missingSteps }) => {
    const steps = trace?.steps.length ?? missingSteps;
    if (kind !== "sometimes" || steps === undefined) return [];
    const file = files?.get(name);
    const where = file === undefined ? "" : `: ${printable(file)}`;
    return [`${printable(name)} (after ${plural(steps, "step")}${where})`];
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
  return `${printable(field)} (${sizes.join(", ")}${most === null ? "" : declared})`;
}

/** The findings of a simulation other than violations. */
function simulationLines(
  { failingRun, stepsBeforeShrinking, unseen }: NonNullable<Run["simulation"]>,
  { properties }: Run,
): string[] {
  const shrunk =
    stepsBeforeShrinking === null ? "" : `, after ${plural(stepsBeforeShrinking, "step")}, and shrunk`;
  return [
    ...(failingRun === null ? [] : [`found in run ${failingRun}${shrunk}`]),
    ...witnesses(properties),
    ...unseen.map((what) => `not seen: ${printable(what)}`),
  ];
}

function failureLines({ message, programError, step, fields, way }: NonNullable<Run["failure"]>): string[] {
  return [
    `${programError ? "the program has an error" : "the tool or the model is at fault"}, so there is no verdict:`,
    ...printableLines(programError ?? message),
    ...(step === null ? [] : [`at the step: ${printable(step)}`]),
    ...(fields === null ? [] : ["in the state:", ...fields.map((field) => `  ${printable(field)}`)]),
    ...(way === null || way.length === 0
      ? []
      : [
          `reached by ${plural(way.length, "step")}:`,
          ...way.map((label, i) => `  ${i + 1}  ${printable(label)}`),
        ]),
  ];
}

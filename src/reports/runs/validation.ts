/** Formats the result of `muchado validate` as text and as JSON. */

import {
  EXIT_ERROR,
  EXIT_INCONCLUSIVE,
  EXIT_INTERRUPTED,
  EXIT_USAGE,
  EXIT_VACUOUS,
  EXIT_VIOLATED,
} from "../../verdicts/judge/exit-codes.ts";
import type { LogEventRefusal, StateMismatchRefusal } from "../../verdicts/validate/refusals.ts";
import type { Validation } from "../../verdicts/validate/validate.ts";
import { countWithNoun, formatCount } from "../text/figures.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { disabledStepReasonLines, truncateLines } from "./replay-text.ts";
import { configurationText, logStatisticsText } from "./run-text.ts";

/** What a report needs besides the validation itself. */
export interface LogValidationReportContext {
  readonly tool: { readonly name: string; readonly version: string };
  readonly log: string;
  readonly target: string;
  readonly seconds: number;
  readonly exitCode: number;
  readonly repeat: string;
  /** Where the run was written, if it was. */
  readonly file?: string | undefined;
}

const COLOURS = { explained: "good", "not explained": "bad", inconclusive: "doubtful" } as const;

/** The maximum number of rejected actions that are listed for one event. */
const MAX_REFUSALS = 8;
const LONGEST_EVENT = 200;
const LOGGED_ADVICE =
  "Far fewer steps are tried if the mapping lists the actions that the log always shows, as `logged`.";
const WITH_ADVICE = "Far fewer steps are tried if the mapping says more of each event, in `with` or `after`.";

export function logValidationText(
  validation: Validation,
  { log, target, seconds, repeat, file }: LogValidationReportContext,
  paint: TerminalStyler,
): string {
  const { verdict, events, others, sorted, violations, instance } = validation;
  const violated = violations.length > 0 && verdict === "explained";
  const passed =
    events === 0 && verdict === "explained" ? paint.doubtful("vacuous") : paint[COLOURS[verdict]](verdict);
  const head = violated ? paint.bad("explained, and violated") : passed;
  const where = `${paint.strong(escapeUnprintable(target))}${configurationText({ bounds: instance.bounds, faults: {} })}`;
  const lines = [
    `${head} ${escapeUnprintable(log)} by ${where}: ${logStatisticsText(validation, seconds)}`,
    ...(others > 0 ? [`  ${countWithNoun(others, "more event")} ignored by the mapping`] : []),
    ...(events === 0 ? ["  there was nothing to explain: does the mapping know the events?"] : []),
    ...(sorted.length > 0
      ? [
          `  the lines of ${countWithNoun(sorted.length, "node")} were out of order, and were sorted by vector clock`,
        ]
      : []),
    ...violations.flatMap(({ property, why, explanation: [happened = why, ...rule] = [], event }) => [
      `  ${paint.bad(escapeUnprintable(property))}: ${escapeUnprintable(happened)}`,
      ...rule.map((line) => `    ${escapeUnprintable(line)}`),
      `    ${event === undefined ? "in the first state" : `after ${escapeUnprintable(event.place)}`}`,
    ]),
    ...endLines(validation).map((line) => `  ${line}`),
    ...(file === undefined ? [] : [paint.faint(`  run: muchado show ${escapeUnprintable(file)}`)]),
    paint.faint(`  repeat: ${escapeUnprintable(repeat)}`),
  ];
  return `${lines.join("\n")}\n`;
}

const OUTCOMES = new Map([
  [0, "passed"],
  [EXIT_VIOLATED, "not explained or violated"],
  [EXIT_INCONCLUSIVE, "inconclusive"],
  [EXIT_VACUOUS, "vacuous"],
  [EXIT_USAGE, "unreadable"],
  [EXIT_ERROR, "stopped by a fault of the model"],
  [EXIT_INTERRUPTED, "interrupted"],
]);

/** A summary line that counts independent logs by their exit codes. */
export function logBatchSummaryText(exitCodes: readonly number[]): string {
  const parts = [...OUTCOMES].flatMap(([code, outcome]) => {
    const number = exitCodes.filter((other) => other === code).length;
    return number === 0 ? [] : [`${formatCount(number)} ${outcome}`];
  });
  return `${countWithNoun(exitCodes.length, "log")}: ${parts.join(", ")}\n`;
}

/** Why there is no run of the model, or not yet one, in lines. */
export const logRejectionText = (validation: Validation): string => endLines(validation).join("\n");

/** Where the run ends, and why it does. */
function endLines(validation: Validation): string[] {
  const { verdict, limit, isExhaustive, isCutByBack, refusals, explained, unlogged, limits } = validation;
  if (verdict === "explained") return [];
  const ways = `at most ${countWithNoun(limits.fill, "more step")} filled in`;
  const back = Math.min(limits.back, Math.max(1, explained));
  const last = back === 1 ? "the last event" : `the last ${countWithNoun(back, "event")}`;
  const earlier = isCutByBack ? " Of earlier choices, only some were revised: raise --back." : "";
  const advised = `raise --max-states, or lower ${unlogged.length > 0 ? "--fill or " : ""}--back`;
  const searched =
    isExhaustive || isCutByBack
      ? `No run of the model gets further with ${ways}, or other ways through ${last}.${earlier}`
      : `This run gets no further with ${ways}. Of other ways through ${last}, only some were tried: ${advised}.`;
  const ending =
    verdict === "not explained"
      ? searched
      : limit === "places"
        ? `There were too many ways to look at all: ${advised}.`
        : `It was ${limit === "time" ? "stopped at the limit of time" : "interrupted"}.`;
  const advice =
    verdict === "inconclusive" && refusals.length > 0
      ? [unlogged.length > 0 ? LOGGED_ADVICE : WITH_ADVICE]
      : [];
  return [...refusals.flatMap(eventLines), ending, ...advice];
}

function eventLines({ event, refusals }: LogEventRefusal): string[] {
  const text = escapeUnprintable(
    withBigIntegers(event.value, (digits) => `\0${digits}`).replace(/"\\u0000(-?\d+)"/g, "$1"),
  );
  const shown = text.length > LONGEST_EVENT ? `${text.slice(0, LONGEST_EVENT)}…` : text;
  const left = refusals.length - MAX_REFUSALS;
  return [
    `${escapeUnprintable(event.place)} cannot come next: ${shown}`,
    ...refusals
      .slice(0, MAX_REFUSALS)
      .flatMap((refusal) =>
        refusal.kind === "other state"
          ? otherStateLines(refusal).map((line) => `  ${line}`)
          : disabledStepReasonLines(refusal).map((line) => `  ${line}`),
      ),
    ...(left > 0 ? [`  and ${countWithNoun(left, "more action")}`] : []),
  ];
}

/** An event as JSON, with a string in the place of each integer that a reader of JSON would round. */
const withBigIntegers = (value: unknown, textOf: (integer: bigint) => string): string =>
  JSON.stringify(value, (_, part: unknown) => (typeof part === "bigint" ? textOf(part) : part));

function otherStateLines({ label, why, read = [] }: StateMismatchRefusal): string[] {
  const what =
    label === ""
      ? "without a step, the state is another"
      : `${escapeUnprintable(label)} leads to another state`;
  const reason = why !== undefined ? `: ${escapeUnprintable(why)}` : read.length > 0 ? ", which has" : "";
  return [`${what} than the event says${reason}`, ...truncateLines(read).map((line) => `  ${line}`)];
}

/** What `muchado validate --json` prints. */
export function logValidationDocument(
  { instance, run, limits, limit, refusals, violations, ...answer }: Validation,
  { tool, log, target, seconds, exitCode, repeat }: LogValidationReportContext,
) {
  return {
    tool,
    log,
    target,
    /** Those that were given or that the log needs, and the model's defaults. */
    bounds: instance.bounds,
    /** Whether the log is a run of the model. Violations stand beside it. */
    verdict: answer.verdict,
    /** What ended the search before the verdict was known. */
    limit,
    /** The events that have to be explained. */
    events: answer.events,
    /** The events that the mapping ignores. */
    others: answer.others,
    /** How many events of the log the run has. */
    explained: answer.explained,
    /** How many of its steps the log does not show. */
    filled: answer.filled,
    /** Whether it is not explained, and all other ways back to the first event were tried. @optional */
    exhaustive: answer.isExhaustive,
    /** The events that could come next, and cannot. Each has its `file:line`. */
    end: refusals.map(({ event, refusals }) => ({
      place: event.place,
      /** As it stands in the log. Integers beyond 2^53 stand as strings. */
      event: event.value === undefined ? null : JSON.parse(withBigIntegers(event.value, String)),
      refusals,
    })),
    violations: violations.map(({ property, why, explanation, event }) => ({
      property,
      why,
      ...(explanation && { explanation }),
      /** The event after which it is violated; `null` for a first state. */
      place: event?.place ?? null,
    })),
    /** The run, or the end of a long one. A step without a place was filled in. */
    steps: run.steps.map(({ label, event }) => ({ label: label.text, place: event?.place ?? null })),
    /** How many steps come before these. */
    forgotten: run.forgotten,
    limits: { fill: limits.fill, back: limits.back, states: limits.places, skew: limits.skew },
    seconds,
    repeat,
    exitCode,
  };
}

/** Formats the result of `muchado replay`. */

import { ASSUMED_STATE_NOTE, unprovedStepText } from "../../verdicts/trace/assumed-state.ts";
import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import type { Replay, StepRefusalReason } from "../../verdicts/trace/replay.ts";
import { isPlainRunTrace, type TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { countWithNoun } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { violationReasonLines } from "../traces/reason-lines.ts";
import { displayedViolationReason } from "../traces/shown-reason.ts";
import { type TraceTextOptions, traceLines, violationAftermathLines } from "../traces/trace-text.ts";
import { configurationText } from "./run-text.ts";

/** The maximum number of lines of a list. */
const MAX_LINES = 12;

/** @param target the model the trace was run on, as it was named. */
export function replayText(
  replay: Replay,
  document: TraceDocument,
  { target, ...options }: TraceTextOptions & { readonly target: string },
): string {
  const { paint } = options;
  const { bounds, faults } = document;
  const where = `${paint.strong(escapeUnprintable(target))}${configurationText({ bounds, faults })}`;
  const linesOf = { fails: failingLines, holds: holdingLines, diverges: divergingLines }[replay.outcome];
  return `${[...linesOf(replay, document, { ...options, where }), ...differenceLines(replay)].join("\n")}\n`;
}

interface Heading extends TraceTextOptions {
  /** The model and its bounds. */
  readonly where: string;
}

const isWitness = (property: TraceDocument["property"]): boolean =>
  property.verdict === "holds" && !isPlainRunTrace({ property });

function failingLines(
  { step, why, explanation, difference }: Replay,
  { property, trace }: TraceDocument,
  heading: Heading,
): string[] {
  const { where, paint } = heading;
  const name = escapeUnprintable(property.name);
  const all = trace.steps.length;
  if (isWitness(property))
    return [`${paint.good("still a witness")} of ${name}: ${where}, after ${countWithNoun(all, "step")}`];
  const shown = displayedViolationReason(why, { trace }) ?? "";
  const { sentence, sequel } = splitViolationReason(property.name, shown);
  const reason = { name: property.name, why: shown, ...(explanation && { explanation }) };
  // The stored steps are true of the model only as long as it does what it did. Any edit may move their lines.
  const unplaced = { ...trace, steps: trace.steps.map(({ source: _, ...one }) => one) };
  const steps =
    difference === null && step === all
      ? traceLines(unplaced, heading, property.kind === "refines" ? sentence : undefined)
      : [];
  const when = step !== null && step < all ? `already at step ${step} of ${all}` : `at step ${step}`;
  return [
    `${paint.bad("still fails")}: ${where}, ${when}`,
    ...violationReasonLines(reason, heading),
    ...(trace.first.isAssumed
      ? [
          `  not inductive: ${escapeUnprintable(unprovedStepText(trace, property.name))}`,
          `  ${ASSUMED_STATE_NOTE}`,
        ]
      : []),
    ...[...steps, ...violationAftermathLines(sequel, heading)].map((line) => `  ${line}`),
  ];
}

function holdingLines(
  { why }: Replay,
  { property, trace }: TraceDocument,
  { where, paint }: Heading,
): string[] {
  const [verdict, finding] = isWitness(property)
    ? [paint.doubtful("no longer a witness"), "is not seen at the end"]
    : [paint.good(isPlainRunTrace({ property }) ? "can be followed" : "no longer fails"), "holds in each"];
  const steps = trace.steps.length === 1 ? "its step" : `all ${trace.steps.length} steps`;
  const rest =
    why === null ? `and ${escapeUnprintable(property.name)} ${finding}` : `but ${escapeUnprintable(why)}`;
  return [`${verdict}: ${where}`, `  ${steps} can be taken, ${rest}`];
}

function divergingLines(
  { step, refusal }: Replay,
  { trace }: TraceDocument,
  { where, paint }: Heading,
): string[] {
  const reason =
    trace.first.isAssumed && step === 0
      ? ["the model's conjuncts or types now exclude the assumed state"]
      : disabledStepReasonLines(refusal!);
  return [
    `${paint.doubtful("diverges")}: ${where}, at step ${step} of ${trace.steps.length}`,
    ...reason.map((line) => `  ${line}`),
  ];
}

function differenceLines({ difference }: Replay): string[] {
  if (difference === null) return [];
  const { step, fields } = difference;
  const shown =
    fields.length === 0 ? ["in a way that does not show when they are printed"] : truncateLines(fields);
  return [
    step === 0 ? "  the first state differs:" : `  from step ${step} on, the states differ:`,
    ...shown.map((line) => `    ${line}`),
  ];
}

/** Why a step cannot be taken, followed by what its guard read or by the available choices. */
export function disabledStepReasonLines(refusal: StepRefusalReason): string[] {
  switch (refusal.kind) {
    case "first state":
      return ["the model does not start in the first state of the trace"];
    case "no action":
      return [`${escapeUnprintable(refusal.action)}: there is no such action or fault`];
    case "other parameters":
      return [
        `${escapeUnprintable(refusal.label)} cannot be taken: ${[
          ...refusal.missing.map((name) => `it does not say what ${escapeUnprintable(name)} is`),
          ...refusal.unknown.map((name) => `there is no parameter ${escapeUnprintable(name)}`),
        ].join(", and ")}`,
      ];
    case "no choice":
      return choiceLines(refusal);
    case "guard":
      return [
        `${escapeUnprintable(refusal.label)} cannot be taken: its guard refuses${refusal.read.length === 0 ? "" : ", having read"}`,
        ...truncateLines(refusal.read).map((line) => `  ${line}`),
      ];
  }
}

function choiceLines({
  label,
  parameter,
  choices,
  standing = [],
}: StepRefusalReason & { kind: "no choice" }): string[] {
  const open = `${escapeUnprintable(parameter)} can be ${choices.length === 0 ? "nothing here" : "only"}`;
  const begin = `${escapeUnprintable(label)} cannot be taken: `;
  return [
    ...(standing.length === 0
      ? [`${begin}${open}`]
      : [`${begin}the state has`, ...truncateLines(standing).map((line) => `  ${line}`), open]),
    ...truncateLines(choices).map((choice) => `  ${choice}`),
  ];
}

export function truncateLines(lines: readonly string[]): string[] {
  const shown = lines.slice(0, MAX_LINES).map(escapeUnprintable);
  return lines.length > MAX_LINES ? [...shown, `and ${lines.length - MAX_LINES} more`] : shown;
}

/** What `muchado replay --json` prints. */
export function replayDocument(
  answer: Replay,
  { bounds, faults, property: { name, verdict } }: TraceDocument,
  { tool, target, exitCode }: Pick<TraceDocument, "tool" | "target"> & { readonly exitCode: number },
) {
  return { tool, target, bounds, faults, property: { name, verdict }, ...answer, exitCode };
}

/** Formats a trace file for `muchado show`: a heading, the steps, and the commands that repeat it. */

import { ASSUMED_STATE_NOTE, unprovedStepText } from "../../verdicts/trace/assumed-state.ts";
import { fairnessLines } from "../../verdicts/trace/describe-loop.ts";
import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import { isPlainRunTrace, type TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { countWithNoun } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { quoteShellWord } from "../text/shell-word.ts";
import { extractDataLossCheckCommand } from "../traces/loss-command.ts";
import { violationReasonLines } from "../traces/reason-lines.ts";
import { withDisplayedReason } from "../traces/shown-reason.ts";
import { hasStepSummaries, stepSummaryLines } from "../traces/step-lines.ts";
import { selectTraceStates, type TraceSelection } from "../traces/trace-selection.ts";
import {
  displayedStateLines,
  type TraceTextOptions,
  violatingStepNumber,
  violationAftermathLines,
} from "../traces/trace-text.ts";
import { configurationText } from "./run-text.ts";

export interface ShowTraceOptions extends TraceTextOptions, TraceSelection {
  /** The file that the document is from; `undefined` for the last violation. */
  readonly file: string | undefined;
}

export function showTraceText(stored: TraceDocument, options: ShowTraceOptions): string {
  const document = withDisplayedReason(stored);
  const { paint, file } = options;
  const { target, property, seed, repeat, trace } = document;
  const { isAssumed } = trace.first;
  const violated = isAssumed
    ? paint.doubtful("not inductive")
    : property.isExpected
      ? paint.good("refuted")
      : paint.bad("violated");
  const holds = isPlainRunTrace(document) ? "run" : "witness";
  const what = property.verdict === "violated" ? violated : paint.good(holds);
  const length = `after ${countWithNoun(trace.steps.length, "step")}`;
  const why =
    property.why ?? (isPlainRunTrace(document) ? "not violated by this run" : `a witness ${length}`);
  const loss = extractDataLossCheckCommand({ ...property, why }, repeat);
  const lines = [
    `${what} ${paint.strong(escapeUnprintable(target))}${configurationText(document)}, ${length}`,
    ...violationReasonLines(loss.reason, options, property.verdict === "violated" ? "bad" : "good"),
    ...(isAssumed
      ? [`  ${escapeUnprintable(unprovedStepText(trace, property.name))}`, `  ${ASSUMED_STATE_NOTE}`]
      : []),
    ...(seed === null ? [] : [`  found at random, with seed ${seed}`]),
    ...selectedLines(document, options),
    ...violationAftermathLines(splitViolationReason(property.name, why).sequel, options).map(
      (line) => `  ${line}`,
    ),
    ...fairnessLines(trace).map((line) => `  ${escapeUnprintable(line)}`),
    ...loss.lines,
    paint.faint(`  repeat: ${escapeUnprintable(repeat)}`),
    paint.faint(
      `  replay: muchado replay${file === undefined ? "" : ` ${escapeUnprintable(quoteShellWord(file))}`}`,
    ),
  ];
  return `${lines.join("\n")}\n`;
}

/** The selected steps of a stored trace: a line for each, unless fields are asked for or the steps have no summaries. */
function selectedLines(document: TraceDocument, options: TraceTextOptions & TraceSelection): string[] {
  const { property, trace } = document;
  const { isVerbose, isFull, only, from, to } = options;
  const wrongAt = property.verdict === "violated" ? violatingStepNumber(trace) : undefined;
  // The first state has no summary, so an excerpt of nothing else shows its fields.
  const isBrief = !isVerbose && !isFull && only === undefined && to > 0 && hasStepSummaries(trace);
  const lines = isBrief
    ? stepSummaryLines(trace, { from, to, wrongAt }, options)
    : displayedStateLines(selectTraceStates(document, options), options);
  return lines.map((line) => `  ${line}`);
}

/** Formats a trace file for `muchado show`: a heading, the steps, and the commands that repeat it. */

import { ASSUMED_STATE_NOTE, unprovedStepText } from "../../verdicts/trace/assumed-state.ts";
import { fairnessLines } from "../../verdicts/trace/describe-loop.ts";
import { reasonParts } from "../../verdicts/trace/reason-parts.ts";
import { isJustRun, type TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import { shellWord } from "../text/shell-word.ts";
import { withLossCommand } from "../traces/loss-command.ts";
import { reasonLines } from "../traces/reason-lines.ts";
import { withShownReason } from "../traces/shown-reason.ts";
import { hasSummaries, stepLines } from "../traces/step-lines.ts";
import { selectStates, type TraceSelection } from "../traces/trace-selection.ts";
import { sequelLines, shownStateLines, type TraceOptions, violatingStep } from "../traces/trace-text.ts";
import { configurationText } from "./run-text.ts";

export interface ShowOptions extends TraceOptions, TraceSelection {
  /** The file that the document is from; `undefined` for the last violation. */
  readonly file: string | undefined;
}

export function showText(stored: TraceDocument, options: ShowOptions): string {
  const document = withShownReason(stored);
  const { paint, file } = options;
  const { target, property, seed, repeat, trace } = document;
  const { isAssumed } = trace.first;
  const violated = isAssumed
    ? paint.doubtful("not inductive")
    : property.isExpected
      ? paint.good("refuted")
      : paint.bad("violated");
  const holds = isJustRun(document) ? "run" : "witness";
  const what = property.verdict === "violated" ? violated : paint.good(holds);
  const length = `after ${plural(trace.steps.length, "step")}`;
  const why = property.why ?? (isJustRun(document) ? "not violated by this run" : `a witness ${length}`);
  const loss = withLossCommand({ ...property, why }, repeat);
  const lines = [
    `${what} ${paint.strong(printable(target))}${configurationText(document)}, ${length}`,
    ...reasonLines(loss.reason, options, property.verdict === "violated" ? "bad" : "good"),
    ...(isAssumed
      ? [`  ${printable(unprovedStepText(trace, property.name))}`, `  ${ASSUMED_STATE_NOTE}`]
      : []),
    ...(seed === null ? [] : [`  found at random, with seed ${seed}`]),
    ...selectedLines(document, options),
    ...sequelLines(reasonParts(property.name, why).sequel, options).map((line) => `  ${line}`),
    ...fairnessLines(trace).map((line) => `  ${printable(line)}`),
    ...loss.lines,
    paint.faint(`  repeat: ${printable(repeat)}`),
    paint.faint(`  replay: muchado replay${file === undefined ? "" : ` ${printable(shellWord(file))}`}`),
  ];
  return `${lines.join("\n")}\n`;
}

/** The selected steps of a stored trace: a line for each, unless fields are asked for or the steps have no summaries. */
function selectedLines(document: TraceDocument, options: TraceOptions & TraceSelection): string[] {
  const { property, trace } = document;
  const { isVerbose, isFull, only, from, to } = options;
  const wrongAt = property.verdict === "violated" ? violatingStep(trace) : undefined;
  // The first state has no summary, so an excerpt of nothing else shows its fields.
  const isBrief = !isVerbose && !isFull && only === undefined && to > 0 && hasSummaries(trace);
  const lines = isBrief
    ? stepLines(trace, { from, to, wrongAt }, options)
    : shownStateLines(selectStates(document, options), options);
  return lines.map((line) => `  ${line}`);
}

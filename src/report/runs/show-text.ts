/** Formats a trace file for `muchado show`: a heading, the steps, and the commands that repeat it. */

import { ASSUMPTION, unshownBy } from "../../trace/assumed-state.ts";
import { fairnessOf } from "../../trace/describe-loop.ts";
import { reasonParts } from "../../trace/reason-parts.ts";
import { isJustRun, type TraceDocument } from "../../trace/trace-document.ts";
import { plural } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import { shellWord } from "../text/shell-word.ts";
import { withShownReason } from "../traces/shown-reason.ts";
import { type Selection, select } from "../traces/trace-selection.ts";
import { sequelLines, shownLines, type TraceOptions } from "../traces/trace-text.ts";
import { configuration } from "./run-text.ts";

export interface ShowOptions extends TraceOptions, Selection {
  /** The file that the document is from. */
  readonly file: string;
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
  const { sentence, details, sequel } = reasonParts(
    property.name,
    property.why ?? (isJustRun(document) ? "not violated by this run" : `a witness ${length}`),
  );
  const lines = [
    `${what} ${paint.strong(printable(target))}${configuration(document)}, ${length}`,
    `  ${paint[property.verdict === "violated" ? "bad" : "good"](printable(property.name))}: ${printable(sentence)}`,
    ...details.map((line) => `    ${printable(line)}`),
    ...(isAssumed ? [`  ${printable(unshownBy(trace, property.name))}`, `  ${ASSUMPTION}`] : []),
    ...(seed === null ? [] : [`  found at random, with seed ${seed}`]),
    ...shownLines(select(document, options), options).map((line) => `  ${line}`),
    ...sequelLines(sequel, options).map((line) => `  ${line}`),
    ...fairnessOf(trace).map((line) => `  ${printable(line)}`),
    paint.faint(`  repeat: ${printable(repeat)}`),
    paint.faint(`  replay: muchado replay ${printable(shellWord(file))}`),
  ];
  return `${lines.join("\n")}\n`;
}

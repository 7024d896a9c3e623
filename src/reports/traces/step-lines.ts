/** Prints a trace with one line for each step: who, what, and its effect. */

import type { SourceLine, StepSummary } from "../../modelling/model/step-summary.ts";
import { groupStepsIntoRows } from "../../verdicts/trace/call-rows.ts";
import { loopMarkerLines } from "../../verdicts/trace/describe-loop.ts";
import { firstStateLabel, type Trace, type TraceStep } from "../../verdicts/trace/trace.ts";
import { escapeUnprintable } from "../text/printable.ts";
import type { TextReportOptions } from "../text/text-options.ts";
import { wrapText } from "../text/wrap.ts";

/** A longer cause pushes its own effects to the right, and not those of all steps. */
const WIDEST_ALIGNED_CAUSE = 48;
/** Effects that would have less room than this begin on a line of their own. */
const MIN_EFFECT_WIDTH = 30;
const MIN_WIDTH = 40;
/** The changes of a program's call can be long, so its lines have this width even where no terminal sets one. */
const CALL_WIDTH = 100;
/** The indent that the caller adds to each line, and that of continuation lines. */
const INDENT = 2;
const HANG = 2;

/** Which part of a trace is printed. */
export interface TraceExcerpt {
  /** The first and the last step; 0 is the first state. */
  readonly from?: number;
  readonly to?: number;
  /** The step that violates the property, if one does. */
  readonly wrongAt?: number | undefined;
}

/** One line before it is wrapped: a step, or the steps of a call. */
interface Row {
  readonly number: string;
  readonly actor: string;
  readonly place: string;
  readonly cause: string;
  readonly effects: readonly string[];
  readonly isWrong: boolean;
  /** Lines to print below it. */
  readonly remarks: readonly string[];
}

type Summarized = TraceStep & { readonly summary: StepSummary };

/** Traces of releases have no summaries. A counterexample to induction needs every field, since no run explains its state. */
export function hasStepSummaries({ first, steps }: Trace): boolean {
  return !first.isAssumed && steps.length > 0 && steps.every(({ summary }) => summary !== undefined);
}

/** The lines of a trace that {@link hasStepSummaries}. */
export function stepSummaryLines(
  trace: Trace,
  excerpt: TraceExcerpt,
  options: Pick<TextReportOptions, "width" | "paint">,
): string[] {
  const rows = rowsOf(trace, excerpt);
  const widest = (text: (row: Row) => string, most = Infinity): number =>
    rows.reduce((width, row) => (text(row).length > most ? width : Math.max(width, text(row).length)), 0);
  const numbers = widest((row) => row.number);
  const actors = widest((row) => row.actor);
  const places = widest((row) => row.place);
  const width = options.width ?? (places > 0 ? CALL_WIDTH : undefined);
  const causes = widest((row) => row.cause, WIDEST_ALIGNED_CAUSE);
  return rows.flatMap((row) => {
    const who = row.actor === "" ? [] : [row.actor.padEnd(actors), row.place.padEnd(places)];
    const columns = [row.number.padStart(numbers), ...who];
    const head = `${columns.filter((column) => column !== "").join("  ")}  `;
    // A step that nobody takes begins in the column of the actors, and its effects line up all the same.
    const saved =
      row.actor === "" ? [actors, places].reduce((sum, width) => sum + (width && width + 2), 0) : 0;
    return linesOf(row, { head, margin: numbers + 2 + HANG, causes: causes + saved }, { ...options, width });
  });
}

function rowsOf(trace: Trace, { from = 0, to = Infinity, wrongAt }: TraceExcerpt): Row[] {
  const steps = trace.steps as readonly Summarized[];
  const remarksOn = (number: number): string[] => {
    const { firstWrong } = steps[number - 1]!;
    return [
      ...(firstWrong === undefined ? [] : [`✗ first goes wrong: ${firstWrong}`]),
      ...loopMarkerLines(trace, number),
    ];
  };
  const calls = groupStepsIntoRows(steps, {
    from: Math.max(1, from),
    to: Math.min(to, steps.length),
    endsRow: (number) => remarksOn(number).length > 0,
  });
  // The report names the file of a program, but not that of a client's code.
  const files = new Set(steps.flatMap(({ source }) => source?.file ?? []));
  const isOneFile = files.size === 1 && !/\.([cm]?[jt]sx?|py)$/.test([...files][0]!);
  const rows = calls.map(
    ({ first, last, actor = "", source, cause, effects }): Row => ({
      number: first === last ? `${first}` : `${first}–${last}`,
      actor: escapeUnprintable(actor),
      place:
        source === undefined
          ? ""
          : escapeUnprintable(isOneFile ? `:${source.line}` : sourceLocationText(source)),
      cause: escapeUnprintable(cause),
      effects: effects.map(escapeUnprintable),
      isWrong: last === wrongAt,
      remarks: remarksOn(last).map(escapeUnprintable),
    }),
  );
  return [...(from === 0 ? firstRows(trace) : []), ...rows];
}

/** The first state is worth a row only if it is one of several, or if a loop leads back to it. */
function firstRows(trace: Trace): Row[] {
  const { first } = trace;
  const remarks = [...(first.isOnly ? [] : (first.chosen ?? [])), ...loopMarkerLines(trace, 0)].map(
    escapeUnprintable,
  );
  const row = {
    number: "0",
    actor: "",
    place: "",
    cause: firstStateLabel(first),
    effects: [],
    isWrong: false,
  };
  return remarks.length === 0 ? [] : [{ ...row, remarks }];
}

/** `bank.ado:27`. A bundled program may be built without the name of its file. */
export const sourceLocationText = ({ file, line }: SourceLine): string =>
  file === "" ? `line ${line}` : `${file}:${line}`;

/** The columns before the cause, the indent of further lines, and the width of the column of causes. */
interface Layout {
  readonly head: string;
  readonly margin: number;
  readonly causes: number;
}

/** Wraps between effects, and within one only if it is too long for a line. */
function wrapEffects(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const effect of text.split(/(?<=;) /)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + effect.length <= width)
      lines[lines.length - 1] = `${last} ${effect}`;
    else lines.push(...wrapText(last === undefined ? effect : " ".repeat(HANG) + effect, width, 2 * HANG));
  }
  return lines;
}

function linesOf(
  { cause, effects, isWrong, remarks }: Row,
  { head, margin, causes }: Layout,
  { width, paint }: Pick<TextReportOptions, "width" | "paint">,
): string[] {
  const room = Math.max(MIN_WIDTH, (width ?? Infinity) - INDENT);
  const indented = (text: string, indent: number): string[] =>
    wrapText(text, Math.max(MIN_EFFECT_WIDTH, room - indent), HANG).map((line) => " ".repeat(indent) + line);
  const tint = (line: string): string => (isWrong ? paint.bad(line) : line);
  const told = `${isWrong ? "✗" : " "} ${effects.join("; ")}`.trimEnd();
  const left = `${head}${cause.padEnd(causes)} `;
  const below = remarks.flatMap((remark) => indented(remark, margin));
  if (left.length + Math.min(told.length, MIN_EFFECT_WIDTH) <= room) {
    const [first, ...more] = wrapEffects(told, Math.max(room - left.length, 1));
    return [
      ...[(left + first).trimEnd(), ...more.map((line) => " ".repeat(left.length) + line)].map(tint),
      ...below,
    ];
  }
  const lines = [
    ...wrapText(head + cause, room, margin + HANG),
    ...(told === "" ? [] : indented(told.trimStart(), margin)),
  ];
  return [...lines.map(tint), ...below];
}

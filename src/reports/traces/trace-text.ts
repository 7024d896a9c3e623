/** Prints a trace: each step with its changes, and the abstract level beside or below it. `step-lines.ts` has the brief form. */

import { fairnessLines, loopMarkerLines } from "../../verdicts/trace/describe-loop.ts";
import { firstStateLabel, type Trace, type TraceStep } from "../../verdicts/trace/trace.ts";
import { formatCount } from "../text/figures.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { wrapText } from "../text/wrap.ts";
import { hasStepSummaries, sourceLocationText, stepSummaryLines } from "./step-lines.ts";

/** The minimum width for printing the abstract level beside the concrete one. */
const WIDTH_FOR_TWO_COLUMNS = 100;
const SEPARATOR = " │ ";
/** The indent of continuation lines, and the minimum line width. */
const HANG = 2;
const MIN_WIDTH = 40;
/** The indent that the caller adds to each line. */
const INDENT = 2;
/** The most changes that a step lists, unless every field is asked for. */
const MAX_CHANGES = 12;

export interface TraceTextOptions {
  /** The terminal width; `undefined` disables wrapping. */
  readonly width: number | undefined;
  readonly paint: TerminalStyler;
  /** Whether to print every changed field, even of steps that have a summary. */
  readonly isVerbose?: boolean;
}

/** A line, and how it is painted. */
interface Line {
  readonly text: string;
  readonly style?: keyof TerminalStyler;
}

/** A state that is shown, with the step that led there. */
export interface DisplayedTraceState {
  /** The number of steps from the first state. */
  readonly number: number;
  /** The label of the step. */
  readonly label: string;
  /** The lines that describe the state. */
  readonly fields: readonly string[];
  readonly events: readonly string[];
  /** The abstract state, or `null`. It is printed only if it differs from the one shown before. */
  readonly view: readonly string[] | null;
  /** The violation in this state, if any. */
  readonly wrong?: { readonly level: "concrete" | "abstract"; readonly what: string };
}

/** A step on both levels, before wrapping. */
interface Row {
  readonly number: string;
  readonly label: string;
  readonly concrete: readonly Line[];
  readonly events: readonly Line[];
  readonly view: readonly string[];
}

/** Prints a whole trace. `why` is the violation on the abstract level at its end. */
export function traceLines(trace: Trace, options: TraceTextOptions, why?: string): string[] {
  const { first, steps } = trace;
  const fairness = fairnessLines(trace).map(escapeUnprintable);
  if (!options.isVerbose && hasStepSummaries(trace))
    return [...stepSummaryLines(trace, { wrongAt: violatingStepNumber(trace) }, options), ...fairness];
  const told = (number: number, fields: readonly string[]) => [...fields, ...loopMarkerLines(trace, number)];
  const start: DisplayedTraceState = {
    number: 0,
    label: firstStateLabel(first),
    fields: told(0, first.chosen ?? []),
    events: [],
    view: first.view,
  };
  const rest = steps.map((step, i): DisplayedTraceState => {
    const { label, events, view } = step;
    const shown = {
      number: i + 1,
      label,
      fields: told(i + 1, stepChangeLines(step, options.isVerbose || first.isAssumed)),
      events,
      view,
      ...firstWrongStepAnnotation(step),
    };
    if (why === undefined || i + 1 < steps.length) return shown;
    return { ...shown, wrong: { level: "abstract", what: why } };
  });
  return [...displayedStateLines([start, ...rest], options), ...fairness];
}

/** The step of a counterexample that violates the property. No single step of an endless run does. */
export const violatingStepNumber = ({ steps, loop }: Trace): number | undefined =>
  loop ? undefined : steps.length;

/**
 * The source, changes and notes of a step, without the message that a black-box node takes, which the label shows.
 * @param isWhole whether to list the changes however many they are
 */
export function stepChangeLines(
  { label, changes, notes = [], source }: TraceStep,
  isWhole = false,
): string[] {
  const isInLabel = (change: string): boolean => {
    const [, taken] = /^network\[n\d+\]: − (\w+→n\d+ .*)$/s.exec(change) ?? [];
    return (
      taken !== undefined && (label === `receive(message: ${taken})` || label.includes(` in ${taken} after `))
    );
  };
  const all = changes.filter((change) => !isInLabel(change));
  const more = all.length - MAX_CHANGES;
  const cut = `and ${formatCount(more)} more changes, which --verbose lists`;
  return [
    ...(source === undefined ? [] : [`${sourceLocationText(source)}: ${source.text}`]),
    ...(isWhole || more <= 1 ? all : [...all.slice(0, MAX_CHANGES), cut]),
    ...notes,
  ];
}

export function firstWrongStepAnnotation({ firstWrong }: TraceStep): Pick<DisplayedTraceState, "wrong"> {
  return firstWrong === undefined
    ? {}
    : { wrong: { level: "concrete", what: `first goes wrong: ${firstWrong}` } };
}

/** The lines of a reason that tell what happens after the last step, to be printed below it. */
export function violationAftermathLines(
  sequel: readonly string[],
  { width, paint }: TraceTextOptions,
): string[] {
  const room = Math.max(MIN_WIDTH, (width ?? Infinity) - 2 * INDENT);
  const lines = sequel.map(escapeUnprintable).flatMap((line) => {
    const margin = " ".repeat(Math.min(line.length - line.trimStart().length, room / 4));
    return wrapText(line.trimStart(), room - margin.length, HANG).map((part) => `  ${margin}${part}`);
  });
  return lines.length === 0 ? [] : [paint.bad("from here on:"), ...lines];
}

export function displayedStateLines(
  shown: readonly DisplayedTraceState[],
  { width, paint }: TraceTextOptions,
): string[] {
  const rows = rowsOf(shown);
  const room = (width ?? 0) - INDENT - SEPARATOR.length;
  const whole = Math.max(MIN_WIDTH, (width ?? Infinity) - INDENT);
  const hasView = shown.some(({ view }) => view !== null);
  if (!hasView || room + INDENT + SEPARATOR.length < WIDTH_FOR_TWO_COLUMNS) {
    return rows
      .flatMap((row) => [...concrete(row, whole), ...below(row, whole)])
      .map((line) => paintLine(line, paint));
  }
  const left = Math.floor(room * 0.55);
  const heading = beside(
    [{ text: "concrete", style: "faint" }],
    [{ text: "abstract", style: "faint" }],
    left,
    paint,
  );
  return [
    ...heading,
    ...rows.flatMap((row) => beside(concrete(row, left), abstract(row, room - left), left, paint)),
  ];
}

function rowsOf(shown: readonly DisplayedTraceState[]): Row[] {
  const digits = String(shown.at(-1)?.number ?? 0).length;
  let known: string | undefined;
  return shown.map(({ number, label, fields, events, view, wrong }): Row => {
    const told = view?.join("\n");
    const isNew = told !== known;
    known = told;
    const mark: Line[] =
      wrong === undefined ? [] : [{ text: `✗ ${escapeUnprintable(wrong.what)}`, style: "bad" }];
    const isAbstract = wrong?.level === "abstract";
    return {
      number: String(number).padStart(digits),
      label: escapeUnprintable(label),
      concrete: [
        ...fields.map((field): Line => ({ text: escapeUnprintable(field) })),
        ...(isAbstract ? [] : mark),
      ],
      events: [
        ...events.map((event): Line => ({ text: escapeUnprintable(event), style: "good" })),
        ...(isAbstract ? mark : []),
      ],
      view: isNew ? (view ?? []).map(escapeUnprintable) : [],
    };
  });
}

function concrete({ number, label, concrete }: Row, width: number): Line[] {
  const margin = " ".repeat(number.length + 2);
  const [first, ...more] = wrapText(label, width - margin.length);
  return [
    { text: `${number}  ${first}`, style: "strong" },
    ...more.map((text): Line => ({ text: margin + text, style: "strong" })),
    ...concrete.flatMap(({ text, ...style }) =>
      wrapText(text, width - margin.length - 2, HANG).map(
        (part): Line => ({ text: `${margin}  ${part}`, ...style }),
      ),
    ),
  ];
}

function abstract({ events, view }: Row, width: number): Line[] {
  return [
    ...events.flatMap(({ text, ...style }) =>
      wrapText(text, width, HANG).map((part): Line => ({ text: part, ...style })),
    ),
    ...view.flatMap((line) => wrapText(line, width - 2, HANG)).map((text): Line => ({ text: `  ${text}` })),
  ];
}

/** The abstract level under the concrete one. */
function below(row: Row, width: number): Line[] {
  const margin = " ".repeat(row.number.length + 2);
  return abstract(row, width - margin.length - 2).map(({ text, ...style }) => ({
    text: `${margin}│ ${text}`,
    ...style,
  }));
}

/** Puts two columns side by side, padding the left one to `width`. */
function beside(
  left: readonly Line[],
  right: readonly Line[],
  width: number,
  paint: TerminalStyler,
): string[] {
  return Array.from({ length: Math.max(left.length, right.length) }, (_, i) => {
    const { text, ...style } = left[i] ?? { text: "" };
    const filled = paintLine({ text: text.padEnd(width), ...style }, paint) + SEPARATOR;
    return right[i] === undefined ? filled.trimEnd() : filled + paintLine(right[i], paint);
  });
}

function paintLine({ text, style }: Line, paint: TerminalStyler): string {
  return style === undefined ? text : paint[style](text);
}

/** Prints a trace with one line for each step: who, what, and its effect. */

import type { SourceLine, StepSummary } from "../../model/step-summary.ts";
import { loopMarkerLines } from "../../trace/describe-loop.ts";
import { firstLabel, type Trace, type TraceStep } from "../../trace/trace.ts";
import { printable } from "../text/printable.ts";
import type { TextOptions } from "../text/text-options.ts";
import { wrap } from "../text/wrap.ts";

/** A longer cause pushes its own effects to the right, and not those of all steps. */
const WIDEST_ALIGNED_CAUSE = 48;
/** Effects that would have less room than this begin on a line of their own. */
const MIN_EFFECT_WIDTH = 30;
const MIN_WIDTH = 40;
/** The indent that the caller adds to each line, and that of continuation lines. */
const INDENT = 2;
const HANG = 2;

/** Which part of a trace is printed. */
export interface Excerpt {
  /** The first and the last step; 0 is the first state. */
  readonly from?: number;
  readonly to?: number;
  /** The step that violates the property, if one does. */
  readonly wrongAt?: number | undefined;
}

/** One line before it is wrapped: a step, or the three steps of a call. */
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
export function hasSummaries({ first, steps }: Trace): boolean {
  return !first.isAssumed && steps.length > 0 && steps.every(({ summary }) => summary !== undefined);
}

/** The lines of a trace that {@link hasSummaries}. */
export function stepLines(
  trace: Trace,
  excerpt: Excerpt,
  options: Pick<TextOptions, "width" | "paint">,
): string[] {
  const rows = rowsOf(trace, excerpt);
  const widest = (text: (row: Row) => string, most = Infinity): number =>
    rows.reduce((width, row) => (text(row).length > most ? width : Math.max(width, text(row).length)), 0);
  const [numbers, actors, places] = [
    widest((row) => row.number),
    widest((row) => row.actor),
    widest((row) => row.place),
  ];
  const causes = widest((row) => row.cause, WIDEST_ALIGNED_CAUSE);
  return rows.flatMap((row) => {
    const who = row.actor === "" ? [] : [row.actor.padEnd(actors), row.place.padEnd(places)];
    const columns = [row.number.padStart(numbers), ...who];
    const head = `${columns.filter((column) => column !== "").join("  ")}  `;
    // A step that nobody takes begins in the column of the actors, and its effects line up all the same.
    const saved =
      row.actor === "" ? [actors, places].reduce((sum, width) => sum + (width && width + 2), 0) : 0;
    return linesOf(row, { head, margin: numbers + 2 + HANG, causes: causes + saved }, options);
  });
}

function rowsOf(trace: Trace, { from = 0, to: wanted = Infinity, wrongAt }: Excerpt): Row[] {
  const to = Math.min(wanted, trace.steps.length);
  const steps = trace.steps as readonly Summarized[];
  const rows = from === 0 ? firstRows(trace) : [];
  const remarksOn = (number: number): string[] => {
    const { firstWrong } = steps[number - 1]!;
    return [
      ...(firstWrong === undefined ? [] : [`✗ first goes wrong: ${firstWrong}`]),
      ...loopMarkerLines(trace, number),
    ];
  };
  for (let first = Math.max(1, from), last = first; first <= to; first = last + 1) {
    const three = steps.slice(first - 1, Math.min(to, first + 2));
    const call = asOneCall(three);
    const isJoined =
      call !== undefined && [first, first + 1].every((number) => remarksOn(number).length === 0);
    last = isJoined ? first + 2 : first;
    const { summary, source, label } = isJoined ? call : three[0]!;
    const { actor = "", call: begun, cause = label, operation, effects } = summary;
    rows.push({
      number: isJoined ? `${first}–${last}` : `${first}`,
      actor: printable(actor),
      place: source === undefined ? "" : printable(placeText(source)),
      cause: printable(`${begun ? `${begun}: ` : ""}${cause}${operation ? ` = ${operation.answer}` : ""}`),
      effects: effects.map(printable),
      isWrong: last === wrongAt,
      remarks: remarksOn(last).map(printable),
    });
  }
  return rows;
}

/** The first state is worth a row only if it is one of several, or if a loop leads back to it. */
function firstRows(trace: Trace): Row[] {
  const { first } = trace;
  const remarks = [...(first.isOnly ? [] : (first.chosen ?? [])), ...loopMarkerLines(trace, 0)].map(
    printable,
  );
  const row = { number: "0", actor: "", place: "", cause: firstLabel(first), effects: [], isWrong: false };
  return remarks.length === 0 ? [] : [{ ...row, remarks }];
}

/** The pull, invocation and push of one client on one object as one step; `undefined` for any other steps. */
function asOneCall(steps: readonly Summarized[]): Summarized | undefined {
  const [pull, invoke, push] = steps.map(({ summary }) => summary);
  if (
    pull?.operation?.kind !== "pull" ||
    invoke?.operation?.kind !== "invoke" ||
    push?.operation?.kind !== "push"
  )
    return undefined;
  const isSameCall = ({ actor, call, operation }: StepSummary): boolean =>
    actor === pull.actor && call === undefined && operation?.object === pull.operation?.object;
  if (!isSameCall(invoke) || !isSameCall(push)) return undefined;
  const [invoked, pushed] = [invoke.operation.answer, push.operation.answer];
  const effects = [
    `after pull = ${pull.operation.answer}`,
    ...pull.effects,
    ...(pushed === invoked || pushed.startsWith(`${invoked}, `) ? [] : [`invocation = ${invoked}`]),
    ...invoke.effects,
    ...push.effects,
  ];
  return { ...steps[1]!, summary: { ...pull, cause: invoke.cause!, operation: push.operation, effects } };
}

/** `bank.ado:27`. A bundled program may be built without the name of its file. */
export const placeText = ({ file, line }: SourceLine): string =>
  file === "" ? `line ${line}` : `${file}:${line}`;

/** The columns before the cause, the indent of further lines, and the width of the column of causes. */
interface Layout {
  readonly head: string;
  readonly margin: number;
  readonly causes: number;
}

function linesOf(
  { cause, effects, isWrong, remarks }: Row,
  { head, margin, causes }: Layout,
  { width, paint }: Pick<TextOptions, "width" | "paint">,
): string[] {
  const room = Math.max(MIN_WIDTH, (width ?? Infinity) - INDENT);
  const indented = (text: string, indent: number): string[] =>
    wrap(text, Math.max(MIN_EFFECT_WIDTH, room - indent), HANG).map((line) => " ".repeat(indent) + line);
  const tint = (line: string): string => (isWrong ? paint.bad(line) : line);
  const told = `${isWrong ? "✗" : " "} ${effects.join("; ")}`.trimEnd();
  const left = `${head}${cause.padEnd(causes)} `;
  const below = remarks.flatMap((remark) => indented(remark, margin));
  if (left.length + Math.min(told.length, MIN_EFFECT_WIDTH) <= room) {
    const [first, ...more] = wrap(told, Math.max(room - left.length, 1), 2 * HANG);
    return [
      ...[(left + first).trimEnd(), ...more.map((line) => " ".repeat(left.length) + line)].map(tint),
      ...below,
    ];
  }
  const lines = [
    ...wrap(head + cause, room, margin + HANG),
    ...(told === "" ? [] : indented(told.trimStart(), margin)),
  ];
  return [...lines.map(tint), ...below];
}

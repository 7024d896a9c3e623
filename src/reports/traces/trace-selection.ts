/** Selects the part of a trace to show: a range of steps, one field, and either whole states or changes. */

import { formatPrintedField } from "../../modelling/schema/fields.ts";
import { loopMarkerLines } from "../../verdicts/trace/describe-loop.ts";
import { splitViolationReason } from "../../verdicts/trace/reason-parts.ts";
import {
  type DocumentedStep,
  firstStateLabel,
  type StateWithDisplayDetails,
} from "../../verdicts/trace/trace.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { type DisplayedTraceState, firstWrongStepAnnotation, stepChangeLines } from "./trace-text.ts";
import { adoObjectLines, cacheTreeLines } from "./tree-text.ts";

export interface TraceSelection {
  /** Whether to show all fields of each state instead of only the changes. */
  readonly isFull: boolean;
  /** Whether to show every change, even of a step that has a summary or very many. */
  readonly isVerbose?: boolean;
  /** The field or subtree of the state to show; `undefined` shows all. */
  readonly only: string | undefined;
  /** The first and the last step that is shown; 0 is the first state. */
  readonly from: number;
  readonly to: number;
}

/** The selected states. Omits a state in which the selected field is unchanged, unless it is the last. */
export function selectTraceStates(
  { property, trace }: TraceDocument,
  { isFull, isVerbose, only, from, to }: TraceSelection,
): DisplayedTraceState[] {
  const { first, steps } = trace;
  const isIn = (text: string): boolean => only === undefined || startsWithFieldPath(text, only);
  const fields = new Map<string, string>();
  const states = [first, ...steps];
  const all = states.map((state, number): DisplayedTraceState & { readonly hasChange: boolean } => {
    for (const field of state.fields) fields.set(field.path, formatPrintedField(field));
    const step = number === 0 ? undefined : (state as DocumentedStep);
    const changes = (step?.changes ?? first.chosen ?? []).filter(isIn);
    const told =
      step === undefined || only !== undefined
        ? changes
        : stepChangeLines(step, isVerbose || first.isAssumed);
    return {
      number,
      label: step === undefined ? firstStateLabel(first) : stepHeading(step),
      fields: [
        ...(isFull ? wholeState(fields, step === undefined ? [] : changes, isIn) : told.map(withCallOnce)),
        ...(isFull && only === undefined ? (step?.notes ?? []) : []),
        ...loopMarkerLines(trace, number),
      ],
      events: step?.events ?? [],
      view: abstractLines(state, number === 0 ? undefined : states[number - 1]),
      hasChange: number === 0 || changes.length > 0,
      ...(step && firstWrongStepAnnotation(step)),
      ...(number === steps.length && property.why !== null && { wrong: wrongIn(property, property.why) }),
    };
  });
  return all.filter(
    ({ number, hasChange }) =>
      number >= from && number <= to && (only === undefined || hasChange || number === steps.length),
  );
}

/** The lines of the abstract level: a tree, or the objects of a program that changed. */
function abstractLines(
  { tree, objects, view }: StateWithDisplayDetails,
  before: StateWithDisplayDetails | undefined,
): readonly string[] | null {
  if (tree !== null) return cacheTreeLines(tree);
  if (objects === undefined) return view;
  const known = new Set((before?.objects ?? []).map((object) => adoObjectLines(object).join("\n")));
  return objects.map(adoObjectLines).flatMap((lines) => (known.has(lines.join("\n")) ? [] : lines));
}

/** The paths of all fields of a state. */
export function stateFieldPaths({ trace }: TraceDocument): string[] {
  return trace.first.fields.map(({ path }) => path);
}

/** Whether `text` starts with the path `whole` or a path inside it. */
export function startsWithFieldPath(text: string, whole: string): boolean {
  return text.startsWith(whole) && /^($|[.[:])/.test(text.slice(whole.length));
}

/** Shortens the change of a client that stays in its call: `clients.c1: in set(k = 1) before lk.pull() → lk.acquire()`. */
function withCallOnce(change: string): string {
  return change.replace(/^(clients\.c\d+: (in .*?\) before ).* → )\2/, "$1");
}

/** A step with its node: `n1: promise(at: n1)`, or in a program `c1: lk.pull() = OK`. */
function stepHeading({ label, nodes, isFault }: DocumentedStep): string {
  const [node] = nodes;
  const who = [...(isFault ? ["fault"] : []), ...(node === undefined ? [] : [node])].join(" at ");
  const [, client, move] = /^\w+\(move: (c\d+): (.*)\)$/.exec(label) ?? [];
  return who === "" ? label : `${who}: ${client === node ? (move ?? label) : label}`;
}

/** Prints all fields, and marks each changed one with its old value or, for a compound field, its changes. */
function wholeState(
  fields: ReadonlyMap<string, string>,
  changes: readonly string[],
  isIn: (text: string) => boolean,
): string[] {
  return [...fields].flatMap(([path, whole]) => {
    const own = changes.filter((change) => startsWithFieldPath(change, path));
    const text = whole.slice(path.length + ": ".length);
    if (own.length === 0) return isIn(whole) ? [`  ${whole}`] : [];
    const [first] = own;
    const saysAll = own.length === 1 && first!.startsWith(`${path}: `) && first!.endsWith(` → ${text}`);
    return saysAll ? [`• ${first}`] : [`• ${whole}`, ...own.map((change) => `    ${change}`)];
  });
}

function wrongIn(
  { kind, name }: TraceDocument["property"],
  why: string,
): NonNullable<DisplayedTraceState["wrong"]> {
  const { sentence, sequel } = splitViolationReason(name, why);
  const what = sequel.length === 0 ? why : sentence;
  return kind === "refines" ? { level: "abstract", what } : { level: "concrete", what: `${name}: ${what}` };
}

/** Joins the steps of a program's trace into rows, one for each call on an object. The terminal and the page show the same rows. */

import type { StepSummary } from "../../modelling/model/step-summary.ts";
import type { TraceStep } from "./trace.ts";

/** Steps that are shown as one. Other steps than those of programs have a row each. */
export interface GroupedTraceRow extends Pick<TraceStep, "source"> {
  /** The numbers of its first and its last step, from 1. */
  readonly first: number;
  readonly last: number;
  readonly actor: string | undefined;
  readonly cause: string;
  readonly effects: readonly string[];
}

/** What the rows are made of. */
export type SummarizedStep = Pick<TraceStep, "action" | "label" | "source"> & {
  readonly summary: StepSummary;
};

/** Whether `next` goes on with the call on an object that `step` has begun: it pulls after a `call`, then invokes, and then pushes. */
export function isContinuationOfAdoCall(step: StepSummary, next: StepSummary): boolean {
  if (step.actor !== next.actor || next.call !== undefined || next.operation === undefined) return false;
  if (step.operation === undefined) return step.call !== undefined;
  const { kind, object, answer } = step.operation;
  if (object !== next.operation.object) return false;
  if (kind === "pull") return next.operation.kind === "invoke" && !answer.startsWith("FAIL");
  return kind === "invoke" && next.operation.kind === "push";
}

export interface TraceRowOptions {
  /** The first and the last step to show. */
  readonly from?: number;
  readonly to?: number;
  /** Whether something is to be said about the state after a step, so that its row must end there. */
  endsRow(step: number): boolean;
}

export function groupStepsIntoRows(
  steps: readonly SummarizedStep[],
  { from = 1, to = steps.length, endsRow }: TraceRowOptions,
): GroupedTraceRow[] {
  const rows: GroupedTraceRow[] = [];
  const sent = new RequestsOnTheirWay(steps);
  for (let first = from, last = first; first <= to; first = ++last) {
    while (last < to && !endsRow(last) && isJoined(steps[last - 1]!, steps[last]!)) last++;
    const own = steps.slice(first - 1, last);
    const sentAt = sent.stepOf(first);
    const words = wordsOf(own);
    const late = sentAt !== undefined && {
      actor: undefined,
      cause: `late ${words.cause} of step ${sentAt} arrives`,
    };
    rows.push({ first, last, ...words, ...late });
  }
  return rows;
}

/** Over a protocol, an operation may begin in one step and end in another. Those stay apart. */
const isJoined = (step: SummarizedStep, next: SummarizedStep): boolean =>
  isContinuationOfAdoCall(step.summary, next.summary) &&
  (step.summary.operation !== undefined || step.action === "call");

function wordsOf(steps: readonly SummarizedStep[]): Omit<GroupedTraceRow, "first" | "last"> {
  const named = steps.find(({ summary }) => summary.operation?.kind === "invoke") ?? steps.at(-1)!;
  const { actor, cause = named.label, operation } = named.summary;
  const call = steps[0]!.summary.call;
  const isOnlyCall = named.action === "call";
  const operations = steps.flatMap(({ summary }) => summary.operation ?? []);
  const isUnpushed = operations.at(-1)?.kind === "invoke" && !operation!.answer.startsWith("FAIL");
  return {
    actor,
    ...(named.source && { source: named.source }),
    cause: `${call === undefined || isOnlyCall ? "" : `${call}: `}${operation?.request ?? cause}`,
    effects: [
      ...operations.flatMap((one) => answerWords(one, operations.length === 1)),
      ...(isUnpushed ? ["not committed yet"] : []),
      ...steps.flatMap(({ summary }) => summary.effects),
    ],
  };
}

/** What a row says of an operation's answer. The state that a pull adopts is worth showing only if the pull stands alone. */
function answerWords(
  { kind, answer, brief }: NonNullable<StepSummary["operation"]>,
  isAlone: boolean,
): readonly string[] {
  if (kind === "pull" && !isAlone) return [];
  return brief ?? (isAlone || kind === "push" ? [answer] : []);
}

/** Pairs each arrival of a late request with the step that sent it. Equal requests arrive in the order of their sending. */
class RequestsOnTheirWay {
  readonly #sentAt = new Map<number, number>();

  constructor(steps: readonly SummarizedStep[]) {
    const waiting: { readonly number: number; readonly summary: StepSummary }[] = [];
    for (const [i, { action, summary }] of steps.entries()) {
      if (action === "late" && summary.operation?.request !== undefined)
        waiting.push({ number: i + 1, summary });
      if (action !== "arrive") continue;
      const at = waiting.findIndex(
        (one) => one.summary.actor === summary.actor && one.summary.operation!.request === summary.cause,
      );
      if (at >= 0) this.#sentAt.set(i + 1, waiting.splice(at, 1)[0]!.number);
    }
  }

  /** The step that sent the request which arrives in this one, if one does. */
  stepOf(arrival: number): number | undefined {
    return this.#sentAt.get(arrival);
  }
}

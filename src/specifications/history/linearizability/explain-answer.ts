/**
 * Explains in sentences one wrong answer in the short history of a model: what was possible instead, and why. `explain.ts` has
 * the search for the culprit in a long recorded history, which could not afford a search for each possible answer.
 */

import { ANY_OF_RESULT_FIELD } from "../objects/nondeterministic.ts";
import type { CompleteOperation, History, Operation } from "../operations/history.ts";
import type { SequentialObject } from "../operations/sequential-object.ts";
import { canonicalText, isList, isSameValue, type Value } from "../operations/value.ts";
import { linearize } from "./linearize.ts";

/** How the calls and results of an object are written. */
export interface CallFormatter {
  /** The arguments of a call, as its client gave them. */
  argumentsOf(operation: Operation): readonly string[];
  result(value: Value): string;
}

const LINEARIZABLE =
  "Each call must seem to take effect at one moment between its start and its answer (linearizable).";

/** An explanation takes many searches, so each has a small limit. */
const LIMITS = { maxConfigurations: 50_000 };
/** How many possible answers, and how many calls of an order, are named. */
const MAX_NAMED = 4;

/** A history, whose positions are whole numbers, and the operation in it that has returned last. */
interface Question<State> {
  readonly history: History;
  readonly wrong: CompleteOperation;
  /** The object, once for each state in which it may begin. */
  readonly objects: readonly SequentialObject<State>[];
}

/** An answer that the call could have given, and the calls that would have taken effect before it. */
interface Alternative {
  readonly answer: Value;
  readonly earlier: readonly Operation[];
}

/**
 * The call, its answer, the possible answers and what forces them; then the rule. Without the answer of `wrong`, the history must
 * be linearizable.
 * @throws RangeError if the history is too hard to explain
 */
export function explainWrongResult<State>(question: Question<State>, spelling: CallFormatter): string[] {
  const { wrong } = question;
  const alternatives = alternativesOf(question);
  const answers = alternatives.map(({ answer }) => spelling.result(answer));
  const expected =
    answers.length === 0 ? ", but no answer would fit" : `; expected ${joinWithWord(answers, "or")}`;
  const cause = staleness(question, spelling) ?? ordersText(question, alternatives, spelling);
  return [
    `${clientCallText(wrong, spelling)} returned ${spelling.result(wrong.result)}${expected}. ${cause}`.trimEnd(),
    LINEARIZABLE,
  ];
}

/** `c1's write(2)`, or `c2's read` */
export function clientCallText(operation: Operation, spelling: CallFormatter): string {
  const given = spelling.argumentsOf(operation);
  return `${operation.client}'s ${operation.method}${given.length === 0 ? "" : `(${given.join(", ")})`}`;
}

/** The calls before `wrong` in some linearization of the history with `changed` in its place; `undefined` if there is none. */
function orderWith<State>(
  { history, wrong, objects }: Question<State>,
  changed: Partial<CompleteOperation>,
): Operation[] | undefined {
  const at = history.indexOf(wrong);
  // A call that is moved may overlap an earlier one of its client.
  const asked = history.with(at, { ...wrong, ...changed, client: "" });
  for (const object of objects) {
    const found = linearize(asked, object, LIMITS);
    if (found.kind === "unknown") throw new RangeError("the history is too hard to explain");
    if (found.kind === "linearizable")
      return found.linearization.slice(0, found.linearization.indexOf(at)).map((index) => history[index]!);
  }
  return undefined;
}

function alternativesOf<State>(question: Question<State>): Alternative[] {
  return candidatesOf(question).flatMap((answer) => {
    const earlier = orderWith(question, { result: answer });
    return earlier === undefined ? [] : [{ answer, earlier }];
  });
}

/** A search that fails tries the call in every state in which it can take effect, and so meets all its possible answers. */
function candidatesOf<State>({ history, wrong, objects }: Question<State>): Value[] {
  const candidates = new Map<string, Value>();
  for (const object of objects) {
    // The copy lacks the shortcuts by which a search refutes a history without trying the call.
    const watched: SequentialObject<State> = {
      initial: object.initial,
      key: (state) => object.key(state),
      isReadOnly: (operation) => object.isReadOnly?.(operation) ?? false,
      apply(state, method, args, recorded) {
        if (method === wrong.method && isSameValue(args, wrong.args))
          for (const answer of answersIn(object.apply(state, method, args)[1] ?? null))
            candidates.set(canonicalText(answer), answer);
        return object.apply(state, method, args, recorded);
      },
    };
    const part = history.filter((one) => object.partition?.(one) === object.partition?.(wrong));
    if (linearize(part, watched, LIMITS).kind !== "not-linearizable")
      throw new RangeError("no search refutes the answer");
  }
  return [...candidates].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, answer]) => answer);
}

/** The result of a nondeterministic object may stand for several. */
function answersIn(result: Value): readonly Value[] {
  const several =
    typeof result === "object" && result !== null && !isList(result)
      ? result[ANY_OF_RESULT_FIELD]
      : undefined;
  return several !== undefined && isList(several) ? several : [result];
}

/** Names the latest call that `wrong` has missed, if its answer would be right had it begun before that call returned. */
function staleness<State>(question: Question<State>, spelling: CallFormatter): string | undefined {
  const { history, wrong } = question;
  const missed = history
    .flatMap((one) => (one.kind === "complete" && one.returned < wrong.invoked ? [one] : []))
    .sort((a, b) => b.returned - a.returned)
    .find(({ returned }) => orderWith(question, { invoked: returned - 0.5 }) !== undefined);
  if (missed === undefined) return undefined;
  const hasResult = missed.result !== null && !isSameValue(missed.result, []);
  const result = hasResult ? ` ${spelling.result(missed.result)}` : "";
  return `It began after ${clientCallText(missed, spelling)} had returned${result}.`;
}

/** For an answer that no timing excuses: the orders that give the possible answers, and the calls that overlap this one. */
function ordersText<State>(
  { history, wrong }: Question<State>,
  alternatives: readonly Alternative[],
  spelling: CallFormatter,
): string {
  const orders = alternatives.slice(0, MAX_NAMED).map(({ answer, earlier }) => {
    const last = earlier.slice(-MAX_NAMED).map((one) => clientCallText(one, spelling));
    const calls = [...(earlier.length > last.length ? ["…"] : []), ...last].join(", then ");
    return `${spelling.result(answer)} ${earlier.length === 0 ? "before any other call" : `after ${calls}`}`;
  });
  if (orders.length === 0) return "";
  if (history.length === 1)
    return `It is the only call, and the object returns ${joinWithWord(
      alternatives.map(({ answer }) => spelling.result(answer)),
      "or",
    )}.`;
  const overlapping = history
    .filter((one) => one !== wrong && (one.kind === "pending" || one.returned > wrong.invoked))
    .map((one) => {
      const end = one.kind === "pending" ? "unanswered" : `returned ${spelling.result(one.result)}`;
      return `${clientCallText(one, spelling)} (${end})`;
    });
  const overlap =
    overlapping.length === 0
      ? ""
      : `It overlaps ${joinWithWord(overlapping, "and")}, but no order of the calls fits all answers. `;
  return `${overlap}The object returns ${orders.join(", or ")}.`;
}

/** `1, 2 or 3` */
function joinWithWord(texts: readonly string[], word: string): string {
  const named =
    texts.length > MAX_NAMED
      ? [...texts.slice(0, MAX_NAMED - 1), `${texts.length - MAX_NAMED + 1} more`]
      : texts;
  return named.length === 1 ? named[0]! : `${named.slice(0, -1).join(", ")} ${word} ${named.at(-1)}`;
}

import { expect, test } from "vitest";
import { answerMismatchText } from "../../../../reports/histories/call-text.ts";
import { explain } from "../../linearizability/explain.ts";
import { linearize } from "../../linearizability/linearize.ts";
import { nondeterministic } from "../../objects/nondeterministic.ts";
import { HistoryRecorder } from "../../operations/history-recorder.ts";
import type { SequentialObject } from "../../operations/sequential-object.ts";
import type { Value } from "../../operations/value.ts";

/** One client's calls in turn: `put 1`, `take → 1`, or `take ?` for one that timed out. */
function historyOf(...calls: string[]) {
  const recorder = new HistoryRecorder();
  for (const call of calls) {
    const [method, word, result] = call.split(" ");
    recorder.invoke({ client: "a", method: method!, args: /\d/.test(word ?? "") ? [Number(word)] : [] });
    if (word === "?") recorder.abandon("a");
    else recorder.complete("a", result === undefined ? null : Number(result));
  }
  return recorder.history();
}

const kindOf = <State>(object: SequentialObject<State>, ...calls: string[]) =>
  linearize(historyOf(...calls), object).kind;

/** `take` gives any item, and waits while there is none. `drop` loses any item, and does not say which. */
const bag = nondeterministic<readonly Value[]>({
  initial: [[]],
  outcomes: (items, method, [item]) =>
    method === "put"
      ? [[[...items, item!].sort(), null]]
      : items.map((one, i) => [items.toSpliced(i, 1), method === "take" ? one : null]),
  key: (items) => items.join(),
});

test.each([
  ["linearizable", "put 1, put 2, take → 2, take → 1"],
  ["linearizable", "put 1, put 2, drop, take → 1"],
  ["linearizable", "put 1, put 2, drop, take → 2"],
  ["linearizable", "take ?, put 1, put 2, take ?, take → 2"],
  ["not-linearizable", "put 1, put 2, drop, take → 1, take → 2"],
  ["not-linearizable", "put 1, take → 1, take → 1"],
  ["not-linearizable", "drop"],
])("the history of a bag is %s for %s", (kind, calls) => {
  expect(kindOf(bag, ...calls.split(", "))).toBe(kind);
});

test("a wrong answer of a nondeterministic object is reported with all possible answers", () => {
  const history = historyOf("put 1", "put 2", "take → 3");
  const verdict = linearize(history, bag);
  if (verdict.kind !== "not-linearizable") throw new Error(verdict.kind);
  expect(explain(history, bag, verdict).attempts.map(({ answer }) => answerMismatchText(answer, 3))).toEqual([
    "would answer 1 or 2, not 3",
  ]);
});

test("an object with infinitely many outcomes is checked by the recorded result, from any first state", () => {
  const clock = nondeterministic<number>({
    initial: [50, 10],
    outcomes: (time, _, __, recorded) => (Number(recorded) > time ? [[Number(recorded), recorded!]] : []),
    key: (time) => time,
  });
  expect(kindOf(clock, "now → 11", "now ?", "now → 900")).toBe("linearizable");
  expect(kindOf(clock, "now → 11", "now → 11")).toBe("not-linearizable");
  expect(kindOf(clock, "now → 10")).toBe("not-linearizable");
});

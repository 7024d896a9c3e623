import { describe, expect, test } from "vitest";
import { answerMismatchText } from "../../../../reports/histories/call-text.ts";
import { explain } from "../../linearizability/explain.ts";
import { linearize } from "../../linearizability/linearize.ts";
import { canonicalSet } from "../../objects/value-set.ts";
import type { CompleteOperation } from "../../operations/history.ts";
import { collectionHistory, compareWithSearch, KINDS, objectOf } from "../fixtures/collections.ts";
import { choicesOf } from "../fixtures/random-history.ts";

describe.each(KINDS)("the monitor of a %s", (kind) => {
  const long = { operations: 3000, clients: 30, lostPerMille: 10, readsPerMille: 20 };
  const historyOf = (workload: typeof long) =>
    collectionHistory({ kind, initial: [] }, workload, choicesOf(1));

  test("agrees with the search on small histories", () => {
    const { found, none, undecided } = compareWithSearch(kind, 1000);
    expect(Math.min(found, none)).toBeGreaterThan(150);
    expect(undecided).toBeLessThan(5);
  });

  test("decides a long history of many clients with timeouts without a search", () => {
    expect(linearize(historyOf(long), objectOf(kind))).toMatchObject({
      kind: "linearizable",
      configurations: 0,
    });
  });

  test("finds a wrong answer at its place, and an order that leads there", () => {
    const history = historyOf({ ...long, lostPerMille: 0 });
    const answers = history.filter(
      (one): one is CompleteOperation =>
        one.kind === "complete" && (typeof one.result === "number" || one.method === "read"),
    );
    const victim = answers.at(-9)!;
    const wrong = history.with(history.indexOf(victim), { ...victim, result: answers[0]!.result });
    const object = objectOf(kind);
    const verdict = linearize(wrong, object);
    if (verdict.kind !== "not-linearizable") throw new Error(verdict.kind);
    const returning = history.indexOf(victim);
    expect(explain(wrong, object, verdict)).toMatchObject({
      returning,
      isShortest: true,
      attempts: [{ stuck: returning }],
    });
  });
});

test("a history of a queue that has an item twice goes to the search, not to the monitor", () => {
  const history = collectionHistory(
    { kind: "queue", initial: [] },
    { operations: 3000, clients: 2, lostPerMille: 0, puts: 30 },
    choicesOf(1),
  );
  const folded = history.map((one) => ({
    ...one,
    args: one.args.map((item) => Number(item) % 7),
    ...(one.kind === "complete" && one.result !== null && { result: Number(one.result) % 7 }),
  }));
  const verdict = linearize(folded, objectOf("queue"));
  expect([verdict.kind, verdict.configurations > 0]).toEqual(["linearizable", true]);
});

test("a copy of a queue with other methods is not taken for a queue", () => {
  const history = collectionHistory(
    { kind: "stack", initial: [] },
    { operations: 3000, clients: 1, lostPerMille: 0 },
    choicesOf(1),
  );
  const renamed = history.map((one) => ({ ...one, method: one.method === "push" ? "enqueue" : "dequeue" }));
  const { initial, apply, key } = objectOf("stack");
  const changed = Object.assign(objectOf("queue"), {
    initial,
    key,
    apply: (state: unknown, method: string, args: []) =>
      apply(state, method === "enqueue" ? "push" : "pop", args),
  });
  expect(linearize(renamed, changed).kind).toBe("linearizable");
  expect(linearize(renamed, objectOf("queue")).kind).toBe("not-linearizable");
});

test("a wrong read of a large set is reported by listing only the members that differ", () => {
  const members = Array.from({ length: 100 }, (_, i) => i);
  expect(answerMismatchText(canonicalSet(members), canonicalSet(members.with(7, 500)))).toBe(
    "would answer with [7] and without [500]",
  );
});

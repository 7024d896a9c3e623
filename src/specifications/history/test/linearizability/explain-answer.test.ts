import { describe, expect, test } from "vitest";
import { type CallFormatter, explainWrongResult } from "../../linearizability/explain-answer.ts";
import { nondeterministic } from "../../objects/nondeterministic.ts";
import { sequentialQueueObject } from "../../objects/queue.ts";
import { sequentialRegisterObject } from "../../objects/register.ts";
import type { CompleteOperation } from "../../operations/history.ts";
import type { SequentialObject } from "../../operations/sequential-object.ts";
import { canonicalText, type Value } from "../../operations/value.ts";

const spelling: CallFormatter = { argumentsOf: ({ args }) => args.map(canonicalText), result: canonicalText };

type Call = [invoked: number, returned: number, call: [string, ...Value[]], result: Value];

/** What happened to the last of the calls, each of which has a client of its own. */
function told(objects: SequentialObject<unknown>[], ...calls: Call[]): string {
  const history = calls.map(
    ([invoked, returned, [method, ...args], result], i): CompleteOperation => ({
      kind: "complete",
      client: `c${i + 1}`,
      ...{ method, args, invoked, returned, result },
    }),
  );
  return explainWrongResult({ history, wrong: history.at(-1)!, objects }, spelling)[0]!;
}

describe("the explanation of a wrong answer", () => {
  test("names the write that a stale read missed, and not an irrelevant later call", () => {
    expect(
      told(
        [sequentialRegisterObject()],
        [0, 1, ["write", 2], null],
        [2, 3, ["read"], 2],
        [4, 5, ["read"], null],
      ),
    ).toBe("c3's read returned null; expected 2. It began after c1's write(2) had returned.");
  });

  test("names the read that has made a concurrent write visible", () => {
    expect(
      told(
        [sequentialRegisterObject()],
        [0, 4, ["write", 2], null],
        [1, 2, ["read"], 2],
        [3, 5, ["read"], null],
      ),
    ).toBe("c3's read returned null; expected 2. It began after c2's read had returned 2.");
  });

  test("lists every possible answer with its order", () => {
    expect(told([sequentialRegisterObject()], [0, 2, ["write", 2], null], [1, 3, ["read"], 7])).toBe(
      "c2's read returned 7; expected 2 or null. It overlaps c1's write(2) (returned null), but no order of the calls fits all answers. " +
        "The object returns 2 after c1's write(2), or null before any other call.",
    );
  });

  test("does not list as expected an answer that would make another call wrong", () => {
    const calls: Call[] = [
      [0, 1, ["enqueue", 1], null],
      [2, 4, ["dequeue"], 1],
      [3, 5, ["dequeue"], 1],
    ];
    expect(told([sequentialQueueObject()], ...calls)).toMatch(/^c3's dequeue returned 1; expected null\. /);
  });

  test("counts each first state, and each outcome of a nondeterministic object", () => {
    const coin = nondeterministic<number>({
      initial: [0],
      outcomes: () => [
        [0, 1],
        [0, 2],
      ],
      key: String,
    });
    for (const objects of [[sequentialRegisterObject(1), sequentialRegisterObject(2)], [coin]])
      expect(told(objects, [0, 1, ["read"], 3])).toMatch(/^c1's read returned 3; expected 1 or 2\. /);
  });
});

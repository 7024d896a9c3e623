import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkIsolation, type IsolationResult } from "../../isolation/check-isolation.ts";
import { type IsolationLevel, isolationLevels } from "../../isolation/isolation-level.ts";
import { isAllowed } from "../fixtures/definition.ts";
import { randomTransactions } from "../fixtures/random-transactions.ts";
import { written } from "../fixtures/written-transactions.ts";

const LADDER = ["read-committed", "snapshot", "serializable", "strict-serializable"] as const;

/** The strongest level that the transactions have; nothing if they have none. */
function strongest(...texts: readonly string[]): IsolationLevel | undefined {
  const kinds = LADDER.map((level) => checkIsolation(written(...texts), { level }).kind);
  const count = kinds.filter((kind) => kind === "satisfied").length;
  // A stronger level allows nothing that a weaker one forbids.
  expect(kinds).toEqual(LADDER.map((_, i) => (i < count ? "satisfied" : "violated")));
  return LADDER[count - 1];
}

test.each<[string, string[], IsolationLevel | undefined]>([
  ["a list that is read late", ["k+1", "k+2 k?[1,2]", "k?[1,2]"], "strict-serializable"],
  ["a read that misses an append which had returned", ["k+1", "k?[]"], "serializable"],
  ["a register that goes back", ["x=1", "x=2", "x?1"], "serializable"],
  ["a register that goes back and forth", ["x=1", "x=2", "x?1", "x?2", "x?1 x=3"], "serializable"],
  ["write skew", ["x=0 y=0", "x?0 y?0 x=1", "x?0 y?0 y=2"], "snapshot"],
  ["write skew of lists", ["k+1 l+2", "k?[1] l?[2] k+3", "k?[1] l?[2] l+4", "k?[1,3] l?[2,4]"], "snapshot"],
  ["a lost update", ["x=0", "x?0 x=1", "x?0 x=2"], "read-committed"],
  ["half of another transaction", ["x=0 y=0", "x=1 y=1", "x?1 y?0"], "read-committed"],
  ["two reads that differ", ["x=0", "x=1", "x?0 x?1"], "read-committed"],
  ["transactions that saw each other", ["k+1 l?[2]", "l+2 k?[1]"], undefined],
  ["writes that are mixed", ["k+1 l+2", "k+3 l+4", "k?[1,3] l?[4,2]"], undefined],
  ["a pending transaction that was seen", ["info x=1 y=1", "x?1 y?1"], "strict-serializable"],
  ["a pending transaction that was seen and then not", ["info x=1", "x?1", "x?null"], "serializable"],
  ["a failed transaction that was not seen", ["fail x=1", "x?null"], "strict-serializable"],
])("the strongest isolation level is found for %s", (_, texts, level) => {
  expect(strongest(...texts)).toBe(level);
});

test.each<[string, string[], object]>([
  ["aborted-read", ["fail x=1", "x?1"], { transactions: [1, 0], key: "x", value: 1 }],
  ["aborted-read", ["k+1", "fail k+2", "k?[1,2]"], { transactions: [2, 1], key: "k", other: 2 }],
  ["intermediate-read", ["x=1 x=2", "x?1"], { transactions: [1, 0], value: 1 }],
  ["intermediate-read", ["k+1 k+2", "k?[1]"], { transactions: [1, 0], value: [1] }],
  ["garbage-read", ["x=1", "x?12"], { transactions: [1], value: 12 }],
  ["garbage-read", ["k+1", "k?[1,7]"], { transactions: [1], other: 7 }],
  ["garbage-read", ["k+1", "k?1"], { transactions: [1], value: 1 }],
  ["garbage-read", ["x?1 x=1"], { transactions: [0], value: 1 }],
  ["unseen-own-write", ["x=1 x?null"], { transactions: [0], value: null, other: 1 }],
  ["unseen-own-write", ["k+1 k?[]"], { transactions: [0], other: 1 }],
  ["unrepeatable-read", ["x=1", "x?null x?1"], { transactions: [1], value: 1, other: null }],
  ["unrepeatable-read", ["k+1", "k?[] k?[1]"], { transactions: [1], value: [1], other: [] }],
  ["duplicate-element", ["k+1", "k?[1,1]"], { transactions: [1], other: 1 }],
  ["incompatible-order", ["k+1", "k+2", "k?[1,2]", "k?[2]"], { transactions: [3, 2], value: [2] }],
  ["reordered-appends", ["k+1 k+2", "k?[2,1]"], { transactions: [1, 0], value: [2, 1] }],
  ["lost-update", ["k?[] k+1", "k?[] k+2"], { transactions: [0, 1], value: [] }],
])("the anomaly %s is found in %s", (kind, texts, anomaly) => {
  const answer = checkIsolation(written(...texts), { level: "serializable" });
  expect(answer).toMatchObject({ kind: "violated", anomalies: [{ kind, ...anomaly }] });
});

describe("an isolation check", () => {
  test("answers unknown if a value was appended twice", () => {
    const answer = checkIsolation(written("k+1", "info k+1", "k?[1]"), { level: "serializable" });
    expect(answer).toMatchObject({ kind: "unknown", doubts: [{ kind: "repeated-append", value: 1 }] });
  });

  test("answers unknown if a key is both written and appended to", () => {
    const answer = checkIsolation(written("k+1", "k=2"), { level: "serializable" });
    expect(answer).toMatchObject({ kind: "unknown", doubts: [{ kind: "mixed-writes", key: "k" }] });
  });

  test("finds a violation at one key although another key is in doubt", () => {
    const answer = checkIsolation(written("k+1", "k=2", "x?1"), { level: "read-committed" });
    expect(answer.kind).toBe("violated");
  });

  test("answers unknown if a limit stops it", () => {
    const transactions = written("x=1", "x=2", "x?1");
    const answerWithin = (maxSteps: number) =>
      checkIsolation(transactions, { level: "serializable", maxSteps });
    expect(answerWithin(1)).toEqual({ kind: "unknown", doubts: [], limit: "steps" });
    expect(answerWithin(100).kind).toBe("satisfied");
  });
});

test("an isolation check can start a register from another value", () => {
  const transactions = written("x?0 x=1", "x?1");
  expect(checkIsolation(transactions, { level: "serializable" }).kind).toBe("violated");
  expect(checkIsolation(transactions, { level: "serializable", initial: 0 }).kind).toBe("satisfied");
});

describe("a conflict is told by a cycle", () => {
  test("that has only the transactions that matter", () => {
    const transactions = written("x=0 y=0", "x?0 y?0 x=1", "z=5", "x?0 y?0 y=2", "z?5");
    const [conflict] = conflictsOf(checkIsolation(transactions, { level: "serializable" }));
    expect(conflict).toMatchObject({
      transactions: [0, 1, 3],
      cycle: [
        { from: 1, to: 3, kind: "missed", key: "y", value: 0, witness: 0 },
        { from: 3, to: 1, kind: "missed", key: "x", value: 0, witness: 0 },
      ],
    });
  });

  test("that can give real time as a reason", () => {
    const [conflict] = conflictsOf(checkIsolation(written("k+1", "k?[]"), { level: "strict-serializable" }));
    expect(conflict!.cycle).toMatchObject([
      { from: 0, to: 1, kind: "time" },
      { from: 1, to: 0, kind: "missed" },
    ]);
  });

  test("for each separate group of transactions", () => {
    const skew = (x: string, y: string): string[] => [`${x}?[] ${y}+1`, `${y}?[] ${x}+2`];
    const transactions = written(...skew("a", "b"), ...skew("c", "d"));
    expect(conflictsOf(checkIsolation(transactions, { level: "serializable" }))).toHaveLength(2);
  });
});

describe("an isolation check of small random histories agrees with the definition", () => {
  const cases = isolationLevels
    .filter((level) => level !== "repeatable-read")
    .flatMap((level) => [
      { level, isRepeating: false },
      { level, isRepeating: true },
    ]);
  test.each(cases)(
    "at $level, with repeated register values: $isRepeating",
    async ({ level, isRepeating }) => {
      const answers = { satisfied: 0, violated: 0, unknown: 0 };
      const most = level.includes("snapshot") ? 4 : 5;
      const property = fc.property(randomTransactions({ most, isRepeating }), (transactions) => {
        const answer = checkIsolation(transactions, { level });
        answers[answer.kind]++;
        expect(answer.kind).toBe(isAllowed(transactions, level, null) ? "satisfied" : "violated");
        for (const { cycle } of conflictsOf(answer))
          for (const [at, { to }] of cycle.entries()) expect(cycle[(at + 1) % cycle.length]!.from).toBe(to);
      });
      await fc.assert(property, { seed: 20, numRuns: 200 });
      expect(Math.min(answers.satisfied, answers.violated)).toBeGreaterThan(10);
    },
  );
});

function conflictsOf(answer: IsolationResult) {
  return answer.kind === "violated" ? answer.conflicts : [];
}

test("a register that nobody writes may begin with a list", () => {
  const kindOf = (read: string) =>
    checkIsolation(written(read), { level: "serializable", initial: [1] }).kind;
  expect(["x?[1]", "x?[2]"].map(kindOf)).toEqual(["satisfied", "violated"]);
});

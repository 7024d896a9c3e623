import { describe, expect, test } from "vitest";
import { explainObserverViolation } from "../explain-objection.ts";
import { asObservation } from "../observation.ts";
import { INITIAL_OBSERVER_STATE, type Observed } from "../observed.ts";
import { checkCommitQuorum } from "../observed-commits.ts";
import { advanceObserver } from "../observer.ts";

const [a, b] = [
  { term: 1, value: "a (x)" },
  { term: 1, value: "b" },
];
const seeing = (...steps: [node: number, observation: object][]): Observed =>
  steps.reduce(
    (observed, [node, seen]) => advanceObserver(observed, { nodes: [[node, asObservation(seen, 3)]] }),
    INITIAL_OBSERVER_STATE,
  );
const leader = { term: 1, leads: true, log: [a] };
const committed: [number, object] = [0, { ...leader, committed: 1 }];

describe("an objection of the observer", () => {
  test("has the rule in words in place of the ADO's formula", () => {
    const { wrong } = seeing(committed, [1, { term: 2, leads: true, log: [] }]);
    expect(explainObserverViolation(wrong["refines-ado"]!)).toEqual([
      "n2 leads term 2 with the log [], but it lacks the entry 1:a (x) at index 1, which is committed. Entries read term:value.",
      "A new leader must keep every committed entry (PullPre).",
    ]);
  });

  const voters = (...nodes: number[]) => ({ ...leader, committed: 0, members: { voters: nodes } });
  test.for<[string, ...[number, object][]]>([
    ["one-leader", committed, [1, leader]],
    ["refines-ado", committed, [0, { ...leader, log: [] }]],
    ["PullPre", committed, [1, { term: 2, leads: true, log: [b] }]],
    ["PushPre", [0, leader], [1, { term: 2, leads: true, log: [] }], committed],
    ["PushPre", [1, { log: [b], committed: 1 }]],
    ["log-match", committed, [1, { term: 1, log: [a, b] }]],
    ["agreement", committed, [1, { log: [b], committed: 1 }]],
    ["agreement", committed, [1, { log: [a], committed: 2 }]],
    ["agreement", committed, [1, { log: [a], committed: 1, applied: ["b"] }]],
    ["agreement", committed, [1, { applied: ["b"] }]],
    ["agreement", committed, [1, { log: [], compacted: 2 }]],
    ["Adore's R1", [0, voters(0)], [0, voters(1, 2)]],
    ["Adore's R3", [0, voters(0, 1, 2)], [0, { ...voters(0, 1), log: [a, b] }]],
  ])("names its rule: %s, case %#", ([rule, ...steps]) => {
    const explanations = Object.values(seeing(...steps).wrong).map((why) => explainObserverViolation(why)!);
    for (const [happened] of explanations) expect(happened).not.toMatch(/Pre:|ADO|Adore|\(\d+,\d+\)/);
    expect(explanations.map(([, demand]) => /\(([^(]+)\)\.$/.exec(demand!)![1])).toContain(rule);
  });

  test("about a commit that too few nodes hold is explained by the quorum rule", () => {
    const { wrong } = checkCommitQuorum(seeing(committed), [leader, {}, {}], () => 2);
    expect(explainObserverViolation(wrong["committed-on-quorum"]!)![1]).toMatch(/^A quorum must hold/);
  });

  test("is not raised if one step shows an append and a later leader that has adopted it", () => {
    const nodes = [{ ...leader, term: 2 }, leader].map(
      (seen, node) => [node, asObservation(seen, 3)] as const,
    );
    expect(advanceObserver(INITIAL_OBSERVER_STATE, { nodes }).wrong).toEqual({});
  });

  test("about a node's run-time error gets no explanation by a rule", () => {
    expect(explainObserverViolation("n1 failed: index out of range (the log is empty)")).toBeUndefined();
  });
});

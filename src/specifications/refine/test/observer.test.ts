import { describe, expect, test } from "vitest";
import { asObservation, type Entry, type Observation } from "../observation.ts";
import { INITIAL_OBSERVER_STATE, type Observed } from "../observed.ts";
import { checkCommitQuorum } from "../observed-commits.ts";
import { advanceObserver } from "../observer.ts";

/** `1:a 2:` is a log with the value a in term 1, and a no-op in term 2. */
const log = (text: string): Entry[] =>
  text
    .split(" ")
    .flatMap((entry) => (entry === "" ? [] : { term: Number(entry[0]), value: entry.slice(2) || null }));

/** The observer after one step for each observation. */
const seeing = (...steps: [node: number, observation: object][]): Observed =>
  steps.reduce(
    (observed, [node, seen]) => advanceObserver(observed, { nodes: [[node, asObservation(seen, 3)]] }),
    INITIAL_OBSERVER_STATE,
  );

const committedA: [number, object] = [0, { term: 1, leads: true, log: log("1:a"), committed: 1 }];

describe("the observer", () => {
  test("derives a pull, invokes and a push from a leader", () => {
    const observed = seeing(committedA, [1, { term: 3, leads: true, log: log("1:a 3: 3:b"), committed: 2 }]);
    expect(observed.wrong).toEqual({});
    expect(observed.rounds).toEqual([
      { round: 1, owner: 0, parent: { round: 0, index: 0 }, methods: ["a"], committed: 1 },
      { round: 3, owner: 1, parent: { round: 1, index: 1 }, methods: ["no-op", "b"], committed: 1 },
    ]);
  });

  test("takes a commit from any node, in the round that appended the entry", () => {
    const { rounds, wrong } = seeing(
      [0, { term: 1, leads: true, log: log("1:a") }],
      [2, { term: 4, log: log("1:a"), committed: 1 }],
    );
    expect([rounds[0]!.committed, wrong]).toEqual([1, {}]);
  });

  test("fills in compacted entries, also those that a leader commits in the same step", () => {
    const leader = { term: 1, leads: true };
    const observed = seeing(
      [0, { ...leader, log: log("1:a 1:b") }],
      [0, { ...leader, compacted: 1, log: log("1:b"), committed: 1 }],
      [1, { term: 2, leads: true, compacted: 1, log: log("1:b 2:c"), applied: ["a"] }],
    );
    expect([observed.rounds[1]!.parent, observed.wrong]).toEqual([{ round: 1, index: 2 }, {}]);
  });

  test.for<[string, object, string, RegExp]>([
    [
      "a second leader",
      { term: 1, leads: true, log: log("1:a") },
      "one-leader",
      /n1 and n2 both lead term 1/,
    ],
    ["a leader without a committed entry", { term: 2, leads: true, log: [] }, "refines-ado", /PullPre/],
    [
      "a leader with another value in place of a committed one",
      { term: 2, leads: true, log: log("1:b") },
      "refines-ado",
      /n2 leads term 2 with the log \[1:b\], but no valid leader had these entries/,
    ],
    ["an entry of no leader", { term: 1, log: log("1:a 1:b") }, "log-match", /n2 holds \[1:a, 1:b\]/],
    [
      "another committed value",
      { log: log("1:b"), committed: 1 },
      "agreement",
      /two values are committed at index 1/,
    ],
    ["a commit beyond the log", { log: log("1:a"), committed: 2 }, "agreement", /holds only 1/],
    [
      "another applied value",
      { log: log("1:a"), committed: 1, applied: ["b"] },
      "agreement",
      /has applied \[b\]/,
    ],
    [
      "applied texts that look like other values",
      { log: log("1:a"), committed: 1, applied: ["1", 1, ""] },
      "agreement",
      /has applied \["1", 1, ""\]/,
    ],
    [
      "a value applied twice",
      { log: log("1:a"), committed: 1, applied: ["a", "a"] },
      "agreement",
      /has applied \[a, a\]/,
    ],
    [
      "an entry applied early",
      { log: log("1:a"), committed: 1, applied: 2 },
      "agreement",
      /applied 2 entries, but only 1 are/,
    ],
    [
      "another entry applied beyond the node's own commit",
      { log: log("1:b"), committed: 0, applied: 1 },
      "agreement",
      /applied 1:b at index 1, where 1:a is committed/,
    ],
    ["a snapshot of unknown entries", { term: 5, compacted: 2, log: [] }, "agreement", /compacted 2 entries/],
  ])("objects to %s, and keeps its tree", ([, seen, property, why]) => {
    const { wrong, rounds } = seeing(committedA, [1, seen]);
    expect(wrong[property]).toMatch(why);
    expect(rounds).toEqual(seeing(committedA).rounds);
  });

  test.for<[string, object, string[]]>([
    ["another value", { log: log("1:b"), committed: 1 }, ["log-match"]],
    ["more than the log", { log: log("1:a"), committed: 2 }, []],
    ["unknown entries", { term: 5, compacted: 2, log: [] }, ["log-match"]],
  ])("reports agreement, quorum and refinement as violated by a commit of %s", ([, seen, others]) => {
    expect(new Set(Object.keys(seeing(committedA, [1, seen]).wrong))).toEqual(
      new Set(["agreement", "committed-on-quorum", "refines-ado", ...others]),
    );
  });

  test("sees two leaders of a term whose snapshots are unknown", () => {
    const leader = { leads: true, compacted: 1, log: [] };
    for (const first of [leader, { leads: true }])
      expect(seeing([0, first], [1, leader]).wrong["one-leader"]).toBe("n1 and n2 both lead term 1");
    expect(seeing([0, leader], [0, leader]).wrong).not.toHaveProperty("one-leader");
  });

  test("refuses a commit that a later leader has passed over, as in Figure 8 of the paper on Raft", () => {
    const { wrong } = seeing(
      [0, { term: 2, leads: true, log: log("2:a") }],
      [4, { term: 3, leads: true, log: log("3:b") }],
      [0, { term: 4, leads: true, log: log("2:a"), committed: 1 }],
    );
    expect(wrong["refines-ado"]).toBe(
      "n1 commits [2:a], but n5 was elected for term 3 without the entry 2:a at index 1 (PushPre: later owner of round 3 adopted (0,0) < (2,1))",
    );
  });

  test.for<[number, number, string, string]>([
    [
      1,
      2,
      "",
      "it lacks the entry 1:a at index 1, which is committed (PullPre: parent (0,0) < committed (1,1))",
    ],
    [1, 1, "1:a", "n1 was elected for that term already (the owner of round 1 changed)"],
    [
      0,
      1,
      "1:b",
      "it no longer has the entry 1:a at index 1, which it appended in that term (a method of round 1 was replaced or removed)",
    ],
    [2, 3, "", "it was elected for that term with [1:a] (the parent of round 3 changed)"],
    [
      1,
      2,
      "1:a 3:c",
      "that log has an entry of the later term 3 (PullPre: parent (3,1) is not of an earlier round than 2)",
    ],
    [
      1,
      2,
      "1:a 1:b",
      "no leader of term 1 has appended all of these entries (PullPre: parent (1,2) is not in the tree)",
    ],
  ])("says in Raft's words why node %d may not lead term %d with [%s]", ([node, term, entries, why]) => {
    const { wrong } = seeing(
      committedA,
      [2, { term: 3, leads: true, log: log("1:a 3:c") }],
      [node, { term, leads: true, log: log(entries) }],
    );
    expect(wrong["refines-ado"]).toBe(
      `n${node + 1} leads term ${term} with the log [${entries.replaceAll(" ", ", ")}], but ${why}`,
    );
  });

  test("allows an old term's commit that all nodes hold, then refuses leaders and commits that lack it", () => {
    const next = (before: Observed, node: number, seen: object, isHeldByAll = false): Observed =>
      advanceObserver(before, { nodes: [[node, asObservation(seen, 3)]] }, { isHeldByAll });
    const elected = seeing(
      [0, { term: 2, leads: true, log: log("2:a") }],
      [4, { term: 3, leads: true, log: log("3:b") }],
    );
    const held = next(elected, 0, { term: 4, leads: true, log: log("2:a"), committed: 1 }, true);
    expect(held.wrong).toEqual({});
    expect(next(held, 1, { term: 4, log: log("2:a"), committed: 1 }).wrong).toEqual({});
    expect(next(held, 1, { term: 5, leads: true, log: log("2:a 5:c"), committed: 2 }).wrong).toEqual({});
    for (const seen of [{ leads: true }, { committed: 1 }])
      expect(next(held, 4, { term: 5, log: log("3:b"), ...seen }, true).wrong["refines-ado"]).toMatch(
        /but \[2:a\] was committed on all nodes/,
      );
  });

  test("allows an old ballot's commit of re-accepted entries, then refuses a leader that lacks them", () => {
    const paxos = (before: Observed, node: number, seen: object): Observed =>
      advanceObserver(
        before,
        { nodes: [[node, asObservation({ leads: true, ...seen }, 3)]] },
        { reaccepts: true },
      );
    const elected = [log("1:a"), log("2:b"), log("1:a")].reduce(
      (before, log, i) => paxos(before, i, { term: i + 1, log }),
      INITIAL_OBSERVER_STATE,
    );
    const committed = paxos(paxos(elected, 0, { term: 4, log: log("1:a") }), 2, {
      term: 3,
      log: log("1:a"),
      committed: 1,
    });
    expect([committed.wrong, committed.rounds[2]!.committed]).toEqual([{}, 0]);
    expect(paxos(committed, 1, { term: 5, log: log("1:a 5:c"), committed: 2 }).wrong).toEqual({});
    expect(paxos(committed, 1, { term: 5, log: log("2:b") }).wrong["refines-ado"]).toMatch(/PullPre/);
  });

  test("sees two leaders of a term that the ADO has refused", () => {
    const stale = { term: 2, leads: true };
    expect(seeing(committedA, [1, stale], [2, stale]).wrong["one-leader"]).toBe("n2 and n3 both lead term 2");
  });

  test("takes applied entries for committed ones, also when a restart has reset the commit index", () => {
    const applied = seeing(
      [0, { term: 1, leads: true, log: log("1:a"), applied: 1 }],
      [0, { log: log("1:a"), committed: 0, applied: 1 }],
    );
    expect([applied.committed, applied.wrong]).toEqual([log("1:a"), {}]);
  });

  test("compares the applied values of nodes that show no log", () => {
    expect(seeing([0, { applied: ["a", "b"] }], [1, { applied: ["a"] }]).wrong).toEqual({});
    expect(seeing([0, { applied: ["a"] }], [1, { applied: ["b"] }]).wrong).toHaveProperty("agreement");
  });

  test("compares applied values with committed ones, whichever come first", () => {
    const wrongWith = (...applied: string[]) =>
      [seeing(committedA, [1, { applied }]), seeing([1, { applied }], committedA)].flatMap(({ wrong }) =>
        Object.keys(wrong),
      );
    expect(wrongWith("a", "b")).toEqual([]);
    expect(wrongWith("b")).toEqual(["agreement", "agreement"]);
  });

  test("forgets an objection in the next step", () => {
    expect(seeing(committedA, [1, { term: 2, leads: true }], [2, {}]).wrong).toEqual({});
  });

  test("counts snapshots and nodes that are down towards a quorum", () => {
    const wrongWith = (second: Observation | undefined) =>
      checkCommitQuorum(seeing(committedA), [{ log: log("1:a") }, second, { log: [] }], () => 2).wrong;
    expect([{ compacted: 1, log: [] }, undefined].map(wrongWith)).toEqual([{}, {}]);
    for (const second of [{ log: log("2:a") }, {}])
      expect(wrongWith(second)).toEqual({
        "committed-on-quorum": "[1:a] is committed, but it is held only by n1",
      });
  });
});

test.for<[unknown, RegExp]>([
  [3, /the observation is 3/],
  [{ term: "2" }, /term is "2"/],
  [{ committed: -1 }, /committed is -1/],
  [{ commited: 1 }, /has commited and no committed/],
  [{ isLeader: false }, /has isLeader and no leads/],
  [{ leads: 1 }, /leads is 1/],
  [{ leads: true, term: 0 }, /term of a leader/],
  [{ log: [{ value: 1 }] }, /log\[0\].term is undefined/],
])("the observation %j is refused", ([given, message]) => {
  expect(() => asObservation(given, 3)).toThrow(message);
});

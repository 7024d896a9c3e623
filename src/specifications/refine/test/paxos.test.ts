import { expect, test } from "vitest";
import type { PaxosReport } from "../ballot-report.ts";
import { explainObserverViolation } from "../explain-objection.ts";
import { asObservation } from "../observation.ts";
import { INITIAL_OBSERVER_STATE, type Observed, showEntries } from "../observed.ts";
import { checkCommitQuorum } from "../observed-commits.ts";
import { advanceObserver } from "../observer.ts";

type Step = readonly [node: number, report: PaxosReport];

const read = (paxos: object, others = {}) => asObservation({ paxos, ...others }, 3);

/** The observer after these steps, of which all but the last must be allowed. */
const after = (...steps: Step[]): Observed =>
  steps.reduce((observed, [node, report]) => {
    expect(observed.wrong).toEqual({});
    return advanceObserver(observed, { nodes: [[node, read(report)]] });
  }, INITIAL_OBSERVER_STATE);

const leader = (ballot: number, log: string, decided = 0): PaxosReport => ({
  promise: ballot,
  accepted: ballot,
  leads: true,
  log: [...log],
  decided,
});

const follower = (promise: number, accepted: number, log: string, decided = 0): PaxosReport => ({
  ...leader(promise, log, decided),
  accepted,
  leads: false,
});

/** A node with slots such as `1a`, `-` for an empty one, or `0a` for one that is learnt. */
const acceptor = (promise: number, slots: string, decided = 0, leads = false): PaxosReport => ({
  promise,
  leads,
  slots: slots.split(" ").map((slot) => (slot === "-" ? null : { ballot: Number(slot[0]), value: slot[1]! })),
  decided,
});

test("Paxos ballots keep their order when they are mapped to terms", () => {
  const ballots = [null, [0, 1], [1, 0], [1, 999], [2, 0]];
  expect(ballots.map((promise) => read({ ...follower(0, 0, ""), promise }).term)).toEqual([
    0, 1, 1000, 1999, 2000,
  ]);
});

test("a new Paxos leader's log maps to a round that extends the old leader's entries with its own", () => {
  const { rounds, wrong } = after([0, leader(1, "ab")], [1, leader(2, "ac", 2)]);
  expect(wrong).toEqual({});
  expect(rounds[1]).toEqual({
    round: 2,
    owner: 1,
    parent: { round: 1, index: 1 },
    methods: ["c"],
    committed: 1,
  });
});

test("a leader that still collects promises is not judged by its old log", () => {
  expect(after([0, leader(1, "a", 1)], [1, { ...leader(2, ""), accepted: 1 }]).wrong).toEqual({});
});

test("a follower may hold the log of any leader from its accepted ballot to its promise, and no other", () => {
  const leaders: Step[] = [
    [0, leader(1, "a")],
    [1, leader(2, "bc")],
  ];
  for (const log of ["a", "b", "bc"]) expect(after(...leaders, [2, follower(2, 1, log)]).wrong).toEqual({});
  for (const wrong of [follower(2, 1, "ac"), follower(2, 2, "a"), follower(1, 1, "b")])
    expect(after(...leaders, [2, wrong]).wrong["log-match"]).toContain("whose leader has not proposed that");
  expect(after([2, follower(1, 1, "a")]).wrong["log-match"]).toContain("which no node was seen to lead");
});

test("a commit of adopted entries does not rule out a late leader of a ballot in between", () => {
  expect(after([0, leader(1, "a")], [2, leader(3, "a", 1)], [1, leader(2, "")]).wrong).toEqual({});
});

test("a Paxos leader may commit a prefix of the adopted entries, and later leaders need only that prefix", () => {
  const steps: Step[] = [
    [0, acceptor(1, "1a 1b", 0, true)],
    [2, acceptor(3, "3a 3b", 1, true)],
  ];
  expect(after(...steps, [1, acceptor(2, "2c", 0, true)], [0, acceptor(4, "4a", 0, true)]).wrong).toEqual({});
  const why = after(...steps, [0, acceptor(4, "4c", 0, true)]).wrong["refines-ado"]!;
  expect(explainObserverViolation(why)).toEqual([
    "n1 leads term 4 with the log [c], but [a] was committed in an earlier term.",
    "A new leader must keep every committed entry (PullPre).",
  ]);
});

test("a part of the adopted entries cannot be committed once a later leader lacks it", () => {
  const { wrong } = after(
    [0, leader(1, "ab")],
    [1, leader(2, "ab")],
    [2, leader(3, "")],
    [1, leader(2, "ab", 1)],
  );
  expect(explainObserverViolation(wrong["refines-ado"]!)?.[0]).toBe(
    "n2 commits [a], but n3 was elected for term 3 without these entries.",
  );
});

test("a leader may not replace what it has proposed, unless it learns another value", () => {
  const steps: Step[] = [
    [0, acceptor(1, "1a", 0, true)],
    [1, acceptor(2, "2b", 1, true)],
  ];
  expect(after(...steps, [0, acceptor(1, "1b 1c", 1, true)]).wrong).toEqual({});
  expect(after(...steps, [0, acceptor(1, "1b", 0, true)]).wrong["refines-ado"]).toContain(
    "no longer has the entry a",
  );
});

test("a Paxos node's term is its promised ballot, even if a slot has a higher ballot", () => {
  expect([0, 1].map((decided) => read(acceptor(1, "2a", decided)).term)).toEqual([1, 1]);
});

test("the slots of a leader that the ADO refuses are blamed on that leader", () => {
  const { wrong } = after([0, acceptor(1, "1a", 1, true)], [1, acceptor(2, "2b", 0, true)]);
  expect(wrong["log-match"]).toContain("as accepted in term 2, which has no valid leader");
});

const proposer = (ballot: number, log: string, own: PaxosReport): PaxosReport => ({
  ...own,
  leads: true,
  proposer: { ballot, log: [...log] },
});

test("a separate proposer may go on after its own acceptor has promised a higher ballot", () => {
  const steps: Step[] = [
    [1, proposer(2, "b", acceptor(2, "-"))],
    [0, proposer(1, "a", acceptor(2, "2b"))],
  ];
  expect(after(...steps, [2, acceptor(1, "1a")]).wrong).toEqual({});
  expect(after(...steps, [2, acceptor(1, "1b")]).wrong).toHaveProperty("log-match");
});

test("a separate proposer may propose in a slot that a higher ballot has decided, and compact that slot", () => {
  const steps: Step[] = [
    [1, proposer(2, "b", acceptor(2, "2b", 1))],
    [0, proposer(1, "a", acceptor(1, "0b", 1))],
    [2, acceptor(1, "1a")],
    [0, proposer(1, "c", { ...acceptor(1, "1c", 1), compacted: 1 })],
  ];
  expect(after(...steps).wrong).toEqual({});
});

test("a separate proposer is judged by its own ballot", () => {
  const first: Step = [0, proposer(1, "a", acceptor(1, "1a", 1))];
  expect(after(first, [1, proposer(2, "b", acceptor(3, "-"))]).wrong).toHaveProperty("refines-ado");
  expect(after(first, [1, proposer(1, "a", acceptor(3, "-"))]).wrong).toHaveProperty("one-leader");
});

test("a separate proposer does not count until it leads", () => {
  const candidate = { ...proposer(2, "", acceptor(2, "-")), leads: false };
  expect(after([0, acceptor(1, "1a", 1, true)], [1, candidate]).wrong).toEqual({});
});

test("a separate proposer is observed before the acceptors of the same step", () => {
  const nodes = [acceptor(1, "1a"), proposer(1, "a", acceptor(2, "-"))].map((one) => read(one));
  expect(advanceObserver(INITIAL_OBSERVER_STATE, { nodes: [...nodes.entries()] }).wrong).toEqual({});
});

test("the compacted entries of a Paxos log are taken to be the committed ones", () => {
  const snapshot = (log: string, compacted: number): Step => [
    1,
    { ...follower(1, 1, log, compacted), compacted },
  ];
  expect(after([0, leader(1, "ab", 1)], snapshot("b", 1)).wrong).toEqual({});
  expect(after([0, leader(1, "ab", 1)], snapshot("a", 1)).wrong).toHaveProperty("log-match");
  expect(after([0, leader(1, "ab")], [0, { ...leader(1, "b", 1), compacted: 1 }]).committed).toHaveLength(1);
  expect(after([0, leader(1, "ab", 1)], snapshot("", 3)).wrong.agreement).toContain(
    "which no node has committed",
  );
});

test("two values cannot be decided at one index, nor can an empty slot", () => {
  expect(after([0, leader(1, "a", 1)], [1, follower(1, 1, "b", 1)]).wrong.agreement).toBe(
    "two values are committed at index 1: a, and b at n2",
  );
  expect(after([0, acceptor(1, "1a 1b", 0, true)], [1, acceptor(1, "- 1b", 2)]).wrong.agreement).toBe(
    "n2 has committed 2 entries, and holds only 1",
  );
});

test("each slot may have a quorum of its own", () => {
  const first = acceptor(1, "1a 1b", 2, true);
  const wrongWith = (third: string) =>
    checkCommitQuorum(
      after([0, first]),
      [first, acceptor(1, "1a"), acceptor(1, third)].map((one) => read(one)),
      () => 2,
    ).wrong;
  expect(wrongWith("- 1b")).toEqual({});
  expect(wrongWith("1a")).toHaveProperty("committed-on-quorum");
});

test("a log shows its values, its no-ops and its empty slots", () => {
  const { log } = read({
    promise: 1,
    leads: false,
    decided: 0,
    slots: [null, { ballot: 1 }, { value: "a" }, null],
  });
  expect(showEntries(log!)).toBe("[(empty), no-op, a]");
});

test("a harness that gives term and log may have a field of its own named paxos", () => {
  const given = { term: 1, log: [], paxos: { promise: "any" } };
  expect(asObservation(given, 3)).toEqual(given);
});

test.for<[object, object, string]>([
  [{ promised: 1 }, {}, "paxos has no field promised; did you mean `promise`?"],
  [{}, { committed: 1 }, "has committed beside paxos: give only paxos.decided"],
  [{}, { members: { voters: [0] } }, "has members beside paxos"],
  [{}, { aplied: [] }, "has aplied and no applied"],
  [{}, { applied: -1 }, "the observed applied is -1"],
  [{ leads: undefined }, {}, "paxos.leads is undefined, and must be true or false"],
  [{ decided: -1 }, {}, "paxos.decided is -1"],
  [{ compacted: "1" }, {}, 'paxos.compacted is "1"'],
  [{ promise: { n: 1, pid: 2 } }, {}, "or a list of those such as [round, id]"],
  [{ accepted: [-1, -1] }, {}, "must be null for none"],
  [{ promise: [1, 8001] }, {}, "whose later parts are below 1000"],
  [{ promise: [1, 2] }, {}, "paxos.accepted is 1, and must be a ballot with as many parts as the promise"],
  [{ promise: [0, 0] }, {}, "if ballots begin at 0, add 1 to their first part"],
  [{ accepted: undefined }, {}, "has log and no accepted"],
  [{ log: undefined }, {}, "paxos.log is undefined, and must be a list of values"],
  [{ proposer: { ballot: 1, log: [] } }, {}, "has proposer and no slots"],
  [{ slots: [], proposer: { ballot: 1 } }, {}, "paxos.proposer.log is undefined"],
  [{ slots: [], proposer: { ballot: 0, log: [] } }, {}, "paxos.proposer.ballot is 0, which is no ballot"],
  [{ slots: [] }, {}, "slots, which take the place of accepted and log"],
  [{ accepted: null, log: null, slots: ["a"] }, {}, "must be { ballot, value }, or null"],
  [{ accepted: null, log: null, slots: [{ term: 1 }] }, {}, "paxos.slots[0] has no field term"],
  [
    { accepted: null, log: null, slots: [null, { ballot: 1 }] },
    {},
    "in paxos.slots[1] and not in paxos.slots[0]",
  ],
])("a report with %j beside %j is refused", ([mistake, others, message]) => {
  expect(() => read({ ...leader(1, "a"), ...mistake }, others)).toThrow(message);
});

test("a harness's Paxos fields are refused unless they are nested in a field named paxos", () => {
  expect(() => asObservation(leader(1, "a"), 3)).toThrow("puts its fields into one named paxos");
});

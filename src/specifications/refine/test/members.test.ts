import { expect, test } from "vitest";
import { majorityOf } from "../members.ts";
import { asObservation } from "../observation.ts";
import { type FormerConfiguration, INITIAL_OBSERVER_STATE, type Observed } from "../observed.ts";
import { checkCommitQuorum } from "../observed-commits.ts";
import { advanceObserver } from "../observer.ts";

const logOf = (length: number) => Array.from({ length }, (_, i) => ({ term: 1, value: `v${i}` }));

/** The observer after n1 has led term 1 with these lengths of its log, commits and members. */
function led(...steps: readonly (readonly [length: number, committed: number, members: object])[]): Observed {
  return steps.reduce((before, [length, committed, members]) => {
    const seen = asObservation({ term: 1, leads: true, log: logOf(length), committed, members }, 5);
    return advanceObserver(before, { nodes: [[0, seen]] });
  }, INITIAL_OBSERVER_STATE);
}

const THREE = { voters: [0, 1, 2] };
const FOUR = { voters: [0, 1, 2, 3] };
const FIVE = { voters: [0, 1, 2, 3, 4] };

test("a change of members that keeps Adore's rules is allowed", () => {
  expect(led([1, 1, THREE], [2, 1, FOUR], [2, 2, FOUR], [3, 2, FIVE]).wrong).toEqual({});
  expect(led([1, 0, THREE], [2, 0, { voters: [3, 4], outgoing: [0, 1, 2] }]).wrong).toEqual({});
  expect(led([1, 0, THREE], [1, 1, FOUR]).wrong).toEqual({});
});

test("a change of members that breaks one of Adore's rules is reported", () => {
  expect(led([1, 1, THREE], [2, 1, FIVE]).wrong["refines-ado"]).toContain("R1");
  expect(led([1, 1, THREE], [2, 1, FOUR], [3, 1, FIVE]).wrong["refines-ado"]).toContain("R2");
  expect(led([1, 0, THREE], [2, 0, FOUR]).wrong["refines-ado"]).toContain("R3");
});

test("a change of members in the step that elects its leader is checked too", () => {
  const follows = advanceObserver(INITIAL_OBSERVER_STATE, { nodes: [[0, { term: 1, members: THREE }]] });
  const wins = advanceObserver(follows, {
    nodes: [[0, { term: 1, leads: true, log: logOf(1), members: FOUR }]],
  });
  expect(wins.wrong["refines-ado"]).toContain("R3");
});

test("larger quorums overlap where majorities need not", () => {
  const sight = {
    nodes: [[0, { term: 1, leads: true, log: logOf(2), committed: 1, members: FIVE }]],
  } as const;
  expect(advanceObserver(led([1, 1, THREE]), sight, { quorum: (voters) => voters }).wrong).toEqual({});
});

test("a leader that steps down as it commits is judged by its own voters", () => {
  const TWO = { voters: [1, 2] };
  const before = advanceObserver(led([1, 1, THREE], [2, 1, TWO]), {
    nodes: [[2, { term: 1, members: THREE }]],
  });
  const after = advanceObserver(before, {
    nodes: [[0, { term: 1, log: logOf(2), committed: 2, members: TWO }]],
  });
  expect(after.committedBy).toEqual([TWO]);
});

test("a commit first seen after its leader restarts is judged by that leader's old or new voters", () => {
  const restarted = advanceObserver(led([1, 1, THREE], [2, 1, FOUR]), {
    nodes: [[0, { term: 1, members: THREE }]],
  });
  const after = advanceObserver(restarted, {
    nodes: [[1, { term: 1, log: logOf(2), committed: 2, members: THREE }]],
  });
  expect(after.committedBy).toEqual([THREE, FOUR]);
});

test("a commit first seen on a follower is judged by the leader's voters, not the follower's stale ones", () => {
  const stale = [1, 2].map((node) => [node, { term: 1, members: THREE }] as const);
  const before = advanceObserver(led([1, 1, THREE], [2, 1, FOUR]), { nodes: stale });
  const after = advanceObserver(before, {
    nodes: [[1, { term: 1, log: logOf(2), committed: 2, members: THREE }]],
  });
  expect(after.committedBy).toEqual([FOUR]);
});

test("a commit that a learner without a term shows first is judged by its leader's voters", () => {
  const learner = { term: 0, log: logOf(1), committed: 1, members: { voters: [0] } };
  expect(advanceObserver(led([1, 0, THREE]), { nodes: [[3, learner]] }).committedBy).toEqual([THREE]);
});

test("the voters of an interrupted call are considered only for entries that the call committed", () => {
  const before = advanceObserver(led([3, 1, FOUR]), {
    nodes: [],
    interrupted: [{ members: THREE, count: 2 }],
  });
  const showing = (committed: number): Observed =>
    advanceObserver(before, { nodes: [[1, { term: 1, log: logOf(3), committed, members: FOUR }]] });
  expect([showing(2).committedBy, showing(3).committedBy]).toEqual([[FOUR, THREE], [FOUR]]);
  expect(showing(2).forgotten).toBeUndefined();
});

test("an election may rest on an interrupted commit, if the winner holds it", () => {
  const JOINT = { voters: [3], outgoing: [0, 1, 2] };
  const NEW = { voters: [3] };
  const objection = (commit: FormerConfiguration): string | undefined => {
    const before = advanceObserver(led([1, 1, THREE], [2, 1, JOINT]), { nodes: [], interrupted: [commit] });
    const winner = { term: 2, leads: true, log: logOf(2), members: NEW };
    return advanceObserver(before, { nodes: [[3, winner]] }).wrong["refines-ado"];
  };
  expect(objection({ members: JOINT, count: 2, hasCommitted: true })).toBeUndefined();
  expect(objection({ members: JOINT, count: 3, hasCommitted: true })).toContain("R1");
  expect(objection({ members: JOINT, count: 2 })).toContain("R1");
});

test("a node that has lost its voters may not elect itself", () => {
  const lost = advanceObserver(led([1, 1, THREE]), { nodes: [[1, { term: 1, members: { voters: [] } }]] });
  const alone = { term: 2, leads: true, log: logOf(1), members: { voters: [1] } };
  expect(advanceObserver(lost, { nodes: [[1, alone]] }).wrong["refines-ado"]).toContain(
    "among the voters {n2}",
  );
});

test("a quorum must be a quorum of the voters, and of both sets if they are joint", () => {
  const objection = (members: object, holders: readonly number[]) => {
    const nodes = FIVE.voters.map((at) => ({ log: logOf(holders.includes(at) ? 1 : 0) }));
    return checkCommitQuorum(led([1, 1, members]), nodes, majorityOf).wrong["committed-on-quorum"];
  };
  expect(objection({ voters: [0], learners: [1, 2] }, [0])).toBeUndefined();
  expect(objection({ voters: [0, 1], learners: [2, 3] }, [0, 2, 3])).toContain("among the voters {n1, n2}");
  expect(objection({ voters: [0], outgoing: [0, 1, 2] }, [0])).toBeDefined();
  expect(objection({ voters: [0], outgoing: [0, 1, 2] }, [0, 2])).toBeUndefined();
});

test("observed members must be nodes, and a members field of another shape is left to the harness", () => {
  expect(() => asObservation({ members: { voters: [1, 2, 3] } }, 3)).toThrow("numbered from 0 to 2");
  expect(asObservation({ members: ["a"] }, 3)).toEqual({ members: ["a"] });
});

test("a second change of members breaks rule R2 if only an entry before the first was committed", () => {
  expect(led([1, 1, THREE], [3, 2, FOUR], [4, 2, FIVE]).wrong["refines-ado"]).toContain("R2");
});

test("an observation with members needs the count of commits", () => {
  expect(() => asObservation({ applied: 0, members: THREE }, 3)).toThrow("needs committed");
});

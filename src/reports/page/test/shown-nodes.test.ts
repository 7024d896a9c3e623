import { expect, test } from "vitest";
import type { Entry, Observation } from "../../../specifications/refine/observation.ts";
import { INITIAL_OBSERVER_STATE } from "../../../specifications/refine/observed.ts";
import type { LocalState } from "../../../systems/nodes/calls/values.ts";
import {
  type ClusterState,
  clusterMilestonesByStep,
  committedPositions,
  displayedLogEntriesOf,
  earlierConflictingStep,
} from "../shown-nodes.ts";

const [a, b] = [
  { term: 1, value: "a" },
  { term: 2, value: "b" },
];

/** A node without an observation is down. */
function cluster(committed: Entry[], ...seen: (Observation | undefined)[]): ClusterState {
  const nodes = seen.map(
    (one, node): LocalState => ({ ...one, _host: { node, stored: {}, ...(one && { identity: "" }) } }),
  );
  return { nodes, requests: [], ado: { ...INITIAL_OBSERVER_STATE, committed } };
}

test("a node's log is drawn with its compacted entries first, and is not drawn if there are 2^40 of them", () => {
  expect(displayedLogEntriesOf(cluster([a], { compacted: 1, log: [b] }), 0)).toEqual([
    { entry: a, isCommitted: true, isCompacted: true },
    { entry: b, isCommitted: false, isCompacted: false },
  ]);
  expect(displayedLogEntriesOf(cluster([a], { compacted: 2 ** 40, log: [b] }), 0)).toEqual([]);
});

test("two conflicting entries that are committed at the same index are both shown as committed", () => {
  expect([...committedPositions(cluster([a], { log: [b], committed: 1 }))]).toEqual(["(1,1)", "(2,1)"]);
});

test("a node that restarts is compared with what it was before its crash", () => {
  const seen = [
    { term: 1 },
    { term: 1, leads: true, log: [a], committed: 1 },
    undefined,
    { term: 1, log: [] },
  ];
  expect(clusterMilestonesByStep(seen.map((one) => cluster([], one)))).toEqual([
    [],
    ["n1 leads term 1; appends 1:a; commits 1:a"],
    [],
    ["n1 steps down; loses 1:a"],
  ]);
});

test("a change of members is told with the names of the nodes", () => {
  const seen = [{ voters: [0] }, { voters: [0, 1], outgoing: [0] }].map((members) => ({
    term: 1,
    members,
  }));
  expect(clusterMilestonesByStep(seen.map((one) => cluster([], one)))[1]).toEqual([
    "n1 now has voters {n1, n2} joint with {n1}",
  ]);
});

const first = { term: 1, leads: true, log: [a] };
const commits = { ...first, committed: 1 };
const second = { term: 2, leads: true, log: [] };

test.for<[string, ClusterState[], number | undefined]>([
  ["a second leader of a term", [cluster([], first, {}), cluster([], first, first)], 1],
  [
    "a leader without a committed entry",
    [cluster([], first, {}), cluster([a], commits, {}), cluster([a], commits, second)],
    2,
  ],
  [
    "a commit that a later leader lacks",
    [cluster([], first, {}), cluster([], first, second), cluster([a], commits, second)],
    2,
  ],
  [
    "a commit of another entry",
    [cluster([a], commits, {}), cluster([a], commits, { log: [b], committed: 1 })],
    1,
  ],
  [
    "a sound election",
    [cluster([a], commits, {}), cluster([a], commits, { ...second, log: [a] })],
    undefined,
  ],
])("%s is traced to the step that it contradicts, if any", ([, states, step]) => {
  expect(earlierConflictingStep([cluster([], {}, {}), ...states], states.length)).toBe(step);
});

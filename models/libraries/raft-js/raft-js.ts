/** The project's own Raft as a black box. `raft.ts` is the library, and `node.ts` its harness. Each feature is off by default. */

import type { Bound, Model } from "../../../src/index.ts";
import { javascript, nodeModel } from "../../../src/nodes/nodes.ts";
import type { Defect } from "./defects.ts";
import type { Settings } from "./node.ts";

type Bounds = { readonly [name: string]: number };

const host = javascript(new URL("./node.js", import.meta.url));

/** The timers that change the members; `operator.ts` says how. */
const CHANGES = { addLearner: 0, addVoter: 0, removeVoter: 0, removeLeader: 0, replaceVoters: 0 };

const feature = (about: string): Bound => ({ default: 0, min: 0, max: 1, about: `1 if ${about}` });

function settingsAt(bounds: Bounds, defect: Defect | null): Settings {
  const voters = bounds.nodes! - bounds.outside!;
  if (voters < 1) throw new RangeError("outside must be less than nodes, so that one node votes");
  return {
    hasPreVote: bounds.preVote === 1,
    checksQuorum: bounds.checkQuorum! > 0,
    forwards: bounds.forward === 1,
    hasSlowDisk: bounds.slowDisk === 1,
    window: bounds.window!,
    voters: Array.from({ length: voters }, (_, node) => node),
    showsMembers: ["outside", ...Object.keys(CHANGES)].some((name) => bounds[name]! > 0),
    defect,
  };
}

/** The Raft as it stands, or with one of `defects.ts`. */
export function raftJs(name: string, about: string, defect: Defect | null = null): Model {
  return nodeModel({
    name,
    about,
    theorem: "this Raft refines the ADO, and a register on it is linearizable",
    host,
    timers: {
      election: { default: 2, simulated: 4 },
      heartbeat: { default: 0, simulated: 6 },
      checkQuorum: 0,
      snapshot: 0,
      transfer: 0,
      ...CHANGES,
    },
    request: { default: 1, simulated: 4 },
    requests: (id, { reads }) => [["swap", `v${id}`], ...(reads === 1 ? [["read"]] : [])],
    object: {
      initial: "",
      apply: (held, method, [value]) => [method === "read" ? held : value, held],
      key: String,
    },
    bounds: {
      outside: { default: 0, min: 0, max: 15, about: "nodes that begin outside the cluster" },
      reads: feature("clients also read, by index"),
      preVote: feature("a pre-vote comes before each election"),
      forward: feature("followers forward requests to their leader"),
      slowDisk: feature("writes finish later"),
      window: { default: 0, min: 0, max: 8, about: "unanswered appends for each follower; 0 for any number" },
      recovers: feature("the property recovers is checked"),
    },
    settings: (bounds) => settingsAt(bounds, defect),
    queues: ({ slowDisk }) => (slowDisk === 1 ? ["disk"] : []),
    sendFailed: 0,
    recovery: ({ recovers }) =>
      recovers === 1 ? { elects: "election", keepsAlive: ["heartbeat", "checkQuorum"] } : undefined,
    symmetric: ({ outside }) => outside === 0,
  });
}

export default raftJs(
  "raft-js",
  "a small Raft in JavaScript, with changes of members, reads, snapshots and a slow disk",
);

import type { Model } from "../../../src/index.ts";
import { type NodeOptions, nodeModel, rustProgram } from "../../../src/systems/nodes/nodes.ts";
import { budget, feature, sourceFolderOf } from "../features.ts";

export const folder = sourceFolderOf(import.meta.url);

/** The structs of a node that lack `Debug`. */
export const STRUCTS = [
  "OmniPaxos",
  "SequencePaxos",
  "BallotLeaderElection",
  "InternalStorage",
  "StateCache",
  "LogicalClock",
];

/** The crate `omnipaxos` behind the harness in `src`, with the precaution against its known defect unless `lacks` names it. */
export const optionsOf = (lacks?: "complete-snapshots") =>
  ({
    name: "omnipaxos",
    about: "a list on the crate omnipaxos 0.2.4; needs Rust",
    theorem: "OmniPaxos refines the ADO, and a list on it is linearizable",
    host: rustProgram({ folder, features: ["dump"], deriveDebug: { omnipaxos: STRUCTS } }),
    nodes: budget(3, 5),
    timers: { election: budget(2, 8), snapshot: budget(0, 3), reconnect: budget(0, 3), takeOver: "off" },
    request: budget(1, 3),
    requests: (id) => [["append", 10 * id]],
    object: { initial: [], apply: (list, _append, [value]) => [[...list, value], list], key: String },
    // The crate expects sessions that keep the order of messages, as TCP does.
    network: "channels",
    faults: { crash: 1 },
    bounds: {
      heartbeats: feature("the heartbeats of the election arrive"),
      retransmit: feature("each tick also sends unanswered messages again"),
    },
    settings: ({ heartbeats, retransmit }) => ({
      hasHeartbeats: heartbeats === 1,
      retransmits: retransmit === 1,
      sendsDeltas: lacks !== undefined,
    }),
  }) satisfies NodeOptions;

const model = nodeModel(optionsOf());

// The crate refuses a cluster of one node.
export default { ...model, bounds: { ...model.bounds, nodes: { ...model.bounds.nodes!, min: 2 } } } as Model;

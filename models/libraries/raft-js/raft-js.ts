/** The project's own Raft as a black box. `raft.ts` is the library, and `node.ts` its harness. Each feature is off by default. */

import type { Model } from "../../../src/index.ts";
import { javascript, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { featureBounds, featuresAt, featureTimers, register } from "../features.ts";
import type { Defect } from "./defects.ts";
import type { Settings } from "./node.ts";

const host = javascript(new URL("./node.js", import.meta.url));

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
      snapshot: "off",
      ...featureTimers,
    },
    request: { default: 1, simulated: 4 },
    ...register,
    bounds: featureBounds,
    settings: (bounds): Settings => ({ ...featuresAt(bounds), defect }),
    queues: ({ slowDisk }) => (slowDisk === 1 ? ["disk"] : []),
    sendFailed: "off",
    recovery: ({ recovers }) =>
      recovers === 1
        ? { elects: "election", keepsAlive: ["heartbeat", "checkQuorum"], leavesJoint: true }
        : undefined,
    symmetric: ({ outside }) => outside === 0,
  });
}

export default raftJs(
  "raft-js",
  "a small Raft in JavaScript, with changes of members, reads, snapshots and a slow disk",
);

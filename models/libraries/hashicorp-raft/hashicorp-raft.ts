/** hashicorp/raft, unmodified, behind the harness in `main.go`. */

import { goProgram, type NodeOptions, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import {
  type Bounds,
  budget,
  feature,
  featureBounds,
  featuresAt,
  featureTimers,
  optional,
  register,
  sourceFolderOf,
} from "../features.ts";

export const harness = { folder: sourceFolderOf(import.meta.url), goroutines: true };

const { outside, reads, preVote, recovers } = featureBounds;
const { checkQuorum, transfer, addLearner, addVoter, removeVoter, removeLeader } = featureTimers;

/** With any of these, the goroutines that wait for a deposed leader's appends can still do something. */
const OUTLASTING = ["heartbeat", "commit", "reads", "sendFailed", "recovers", "transfer"];

export const recoveryWith =
  ({ snapshotsAtLeader }: { readonly snapshotsAtLeader: boolean }) =>
  (at: Bounds) => {
    const keepsAlive = [
      "heartbeat",
      "commit",
      ...(snapshotsAtLeader && at.snapshot! > 0 ? ["snapshot"] : []),
      ...(at.transfer! > 0 ? ["transferTimeout"] : []),
    ];
    return at.recovers === 1 ? { elects: "election", keepsAlive } : undefined;
  };

export const options: NodeOptions = {
  name: "hashicorp-raft",
  about: "a register on github.com/hashicorp/raft v1.7.3; needs Go",
  theorem: "hashicorp/raft refines the ADO, and a register on it is linearizable",
  host: goProgram(harness),
  timers: {
    election: budget(2, 5),
    heartbeat: "off",
    commit: "off",
    snapshot: "off",
    checkQuorum,
    addLearner,
    addVoter,
    removeVoter,
    removeLeader,
    transfer,
    transferTimeout: "off",
  },
  sendFailed: "off",
  bounds: {
    order: optional(7, "which order goroutines take within an input"),
    outside,
    reads,
    preVote,
    recovers,
    fastPath: feature("heartbeats bypass the main loop, as with NetworkTransport"),
    trailing: optional(8, "entries that stay in the log after a snapshot"),
  },
  settings: (at) => {
    const { voters, showsMembers, hasPreVote } = featuresAt(at);
    const keepsOldAppends = OUTLASTING.some((name) => at[name]! > 0);
    return {
      order: at.order!,
      callsFail: at.sendFailed! > 0 || at.recovers === 1,
      features: {
        voters,
        showsMembers,
        hasPreVote,
        hasFastPath: at.fastPath === 1,
        trailingLogs: at.trailing!,
        keepsOldAppends,
        hasFailedSends: at.sendFailed! > 0,
      },
      precautions: {},
    };
  },
  request: budget(1, 3),
  ...register,
  faults: { crash: 1 },
  recovery: recoveryWith({ snapshotsAtLeader: true }),
  symmetric: (at) => at.outside === 0,
};

export default nodeModel(options);

/** Defects of hashicorp/raft v1.7.3, as docs/findings.md describes them. */

import { type NodeOptions, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { type Finding, targetsOf } from "../findings.ts";
import { options, recoveryWith } from "./hashicorp-raft.ts";

/** How an application avoids them. The target `hashicorp-raft` takes only the last. */
const PRECAUTIONS = {
  joinsVoteWrites: true,
  readsThroughLog: true,
  hearsAnyCandidate: true,
  skipsOldSnapshots: true,
  matchesOwnSnapshot: true,
  leavesOddVoters: true,
  queuesHeartbeats: true,
  givesUpTransfers: true,
  overrulesStaleEntry: true,
  retriesAfterTruncation: true,
  snapshotsAtLeader: true,
};

type Precaution = keyof typeof PRECAUTIONS;

const FINDINGS: { readonly [name: string]: Finding<Precaution> } = {
  "torn-vote": {
    about: "a crash between the two writes of a vote lets a node without a committed entry be elected",
    lacks: "joinsVoteWrites",
    needs: { nodes: 3, election: 4, crash: 1 },
  },
  "read-late-heartbeat": {
    about: "VerifyLeader counts the reply to a heartbeat that was sent before it was called",
    lacks: "readsThroughLog",
    needs: { nodes: 3, election: 2, request: 2, reads: 1, heartbeat: 1 },
    narrowed: { requests: (id) => [id === 1 ? ["swap", "v1"] : ["read"]] },
  },
  "refused-newcomer": {
    about: "a voter that has not heard of a new one refuses it the vote, and cannot be elected itself",
    lacks: "hearsAnyCandidate",
    needs: { nodes: 3, outside: 1, addVoter: 1, recovers: 1 },
  },
  "compacted-follower": {
    about: "a follower that has compacted entries whose acknowledgement is lost refuses all appends",
    lacks: "snapshotsAtLeader",
    needs: { nodes: 3, request: 1, snapshot: 1, recovers: 1 },
  },
  "endless-snapshots": {
    about:
      "a follower with an entry after its snapshot refuses the append of that entry, and gets the snapshot for ever",
    lacks: "matchesOwnSnapshot",
    needs: { nodes: 2, request: 2, snapshot: 1, recovers: 1 },
  },
  "older-snapshot": {
    about: "a follower installs a snapshot that is older than its own, and loses a committed entry",
    lacks: "skipsOldSnapshots",
    needs: { nodes: 2, outside: 1, addLearner: 1, request: 1, snapshot: 2, sendFailed: 1, commit: 1 },
    // The same defect takes back a commit two steps before it loses an entry.
    without: ["commit-grows"],
  },
  "removed-longest-log": {
    about: "a node that has appended its own removal does not campaign, and refuses a vote that is needed",
    lacks: "leavesOddVoters",
    needs: { nodes: 3, removeVoter: 1, removeLeader: 1, checkQuorum: 1, recovers: 1, prepared: 1 },
  },
  "fast-heartbeat": {
    about: "a heartbeat on the fast path raises a candidate's term, and a late vote makes it lead that term",
    lacks: "queuesHeartbeats",
    needs: { nodes: 3, election: 2, heartbeat: 1, fastPath: 1 },
  },
  "stuck-transfer": {
    about: "a second transfer of leadership never ends, and the node refuses all writes when it leads again",
    lacks: "givesUpTransfers",
    needs: { transfer: 2, transferTimeout: 1, checkQuorum: 1, recovers: 1 },
  },
  "snapshot-conflict": {
    about: "a follower keeps a stale entry at the index of its snapshot, and gets that snapshot for ever",
    lacks: "overrulesStaleEntry",
    needs: { nodes: 3, election: 2, request: 1, snapshot: 1, trailing: 1, recovers: 1, deviations: 1 },
  },
  "failed-write": {
    about: "a follower whose write fails after it has truncated its log refuses all later appends",
    lacks: "retriesAfterTruncation",
    needs: { nodes: 3, election: 2, fail: 1, recovers: 1, deviations: 1 },
  },
};

function optionsWithout(lacking?: Precaution): NodeOptions {
  const { snapshotsAtLeader, ...precautions } = { ...PRECAUTIONS, ...(lacking && { [lacking]: false }) };
  return {
    ...options,
    settings: (at) => ({ ...options.settings!(at), precautions }),
    recovery: recoveryWith({ snapshotsAtLeader }),
  };
}

// The precaution against `refused-newcomer` does not work with pre-votes, and that against `fast-heartbeat` closes the fast path.
const { preVote: _, fastPath: __, ...bounds } = options.bounds!;

const withPrecautions = nodeModel({
  ...optionsWithout(),
  name: "hashicorp-raft/all-avoided",
  about: "hashicorp-raft without pre-votes and the fast path, and with all precautions in docs/findings.md",
  bounds,
});

export const findings = [...targetsOf(FINDINGS, optionsWithout), withPrecautions];

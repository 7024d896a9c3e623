/** Defects of hashicorp/raft v1.7.3, as docs/findings.md describes them. */

import type { NodeOptions } from "../../src/nodes/nodes.ts";
import { type Finding, targetsOf } from "./findings.ts";
import { options, recoveryWith } from "./hashicorp-raft.ts";

/** How an application avoids them. The target `hashicorp-raft` takes only the last. */
const PRECAUTIONS = {
  joinsVoteWrites: true,
  readsThroughLog: true,
  hearsAnyCandidate: true,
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
};

function optionsWithout(lacking?: Precaution): NodeOptions {
  const precautions = { ...PRECAUTIONS, ...(lacking && { [lacking]: false }) };
  return {
    ...options,
    settings: (at) => ({ ...options.settings!(at), precautions }),
    recovery: recoveryWith(precautions),
  };
}

export const findings = targetsOf(FINDINGS, optionsWithout);

/** The defects of `raft-js` as mutants, each with the bounds that it needs. */

import type { Mutant, PinnedRun } from "../../../src/index.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { type Defect, defects } from "./defects.ts";
import { raftJs } from "./raft-js.ts";

/** Bounds and faults. Unless given, there is one election and no request. */
type Needs = { readonly [name: string]: number };

const needs: { readonly [defect in Defect]: Needs } = {
  "skips-joint": { nodes: 2, outside: 1, replaceVoters: 1 },
  "changes-overlap": { nodes: 4, removeVoter: 2 },
  "changes-at-once": { nodes: 3, removeVoter: 1 },
  "joint-forgets-outgoing": { nodes: 3, replaceVoters: 1 },
  "learner-counts": { nodes: 3, outside: 1, addLearner: 1 },
  "reads-at-once": { nodes: 1, election: 2, request: 2, reads: 1, slowDisk: 1, crash: 1 },
  "reads-alone": { nodes: 2, election: 2, request: 2, reads: 1, removeLeader: 1 },
  "pre-vote-counts": { nodes: 3, election: 2, preVote: 1 },
  "transfer-trusted": { nodes: 3, request: 1, transfer: 1, heartbeat: 1 },
  "forwarded-twice": { nodes: 2, request: 1, forward: 1, duplicate: 1 },
  "replies-before-write": { nodes: 2, slowDisk: 1, crash: 1 },
  "counts-itself-early": { nodes: 1, slowDisk: 1, crash: 1 },
  "removed-never-campaigns": { nodes: 2, removeLeader: 1, crash: 1, recovers: 1 },
  "learner-never-votes": { nodes: 2, outside: 1, addLearner: 1, addVoter: 1, crash: 1, recovers: 1 },
  "strangers-refused": { nodes: 3, outside: 1, addVoter: 1, recovers: 1 },
  "outdated-ignored": { nodes: 3, election: 2, preVote: 1, recovers: 1 },
  "loyal-for-ever": { nodes: 3, preVote: 1, checkQuorum: 1, recovers: 1 },
  "transfer-never-ends": { nodes: 3, transfer: 1, recovers: 1 },
  "lost-snapshot-ignored": { nodes: 3, snapshot: 1, heartbeat: 1, recovers: 1 },
  "window-stays-full": { nodes: 2, window: 1, recovers: 1 },
  "joint-not-inherited": { nodes: 2, outside: 1, replaceVoters: 1, crash: 1, recovers: 1 },
  "learner-deposes": { nodes: 2, election: 3, removeVoter: 1, addLearner: 1, recovers: 1 },
};

function runOf({ crash = 0, duplicate = 0, ...bounds }: Needs): PinnedRun {
  return {
    bounds: { election: 1, request: 0, ...bounds },
    faults: { crash, ...(duplicate > 0 && { duplicate }) },
  };
}

const mutant = mutantsOf<Defect>("raft-js", raftJs);

export const mutants: readonly Mutant[] = (Object.keys(needs) as Defect[]).map((defect) =>
  mutant(defect, defects[defect].about, defect, { at: runOf(needs[defect]) }),
);

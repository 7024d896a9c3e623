/** The features of the deployed etcd-raft: the bounds at which each happens, how to see that it does, and the list of runs. */

import type { Bounds } from "../../libraries/features.ts";
import { answersRead, changes, grows, inSome, sends, sendsSnapshots, type Test } from "./calls.ts";
import { common, type Feature, runsOf } from "./feature-runs.ts";

const demotes: Test = ({ before, after }) =>
  [...before.members!.voters, ...(before.members!.outgoing ?? [])].some((node) =>
    after.members!.learners?.includes(node),
  );

export const features = {
  oneNode: {
    needs: { nodes: 1, request: 1, crash: 1 },
    happens: inSome(({ after }) => after.committed === 2),
  },
  reads: { needs: { reads: 1, request: 1 }, happens: inSome(answersRead) },
  preVote: {
    needs: { preVote: 1, election: 2 },
    happens: inSome((call) => sends(call, /^MsgPreVoteResp/)),
  },
  upgrade: {
    needs: { upgrade: 1, election: 2, crash: 1 },
    happens: inSome((call) => sends(call, /^MsgPreVoteResp/)),
  },
  checkQuorum: common.checkQuorum,
  transfer: common.transfer,
  forward: { needs: { forward: 1, request: 1 }, happens: inSome((call) => sends(call, /^MsgProp/)) },
  snapshot: {
    needs: { outside: 1, addVoter: 1, snapshot: 1, sendFailed: 1 },
    happens: sendsSnapshots,
  },
  window: {
    needs: { window: 1, request: 2 },
    // After its first commit, a leader would otherwise send a new entry at once.
    happens: inSome(
      (call) => call.before.committed! > 0 && call.before.leads! && grows(call) && !sends(call, /\[/),
    ),
  },
  slowDisk: common.slowDisk,
  slowApplier: common.slowApplier,
  addLearner: common.addLearner,
  addVoter: common.addVoter,
  removeVoter: common.removeVoter,
  removeLeader: common.removeLeader,
  demote: { needs: { removeLeader: 1, demote: 1 }, happens: inSome(demotes) },
  replaceVoters: {
    needs: { outside: 1, replaceVoters: 1 },
    happens: inSome(({ before, after }) => "outgoing" in before.members! && !("outgoing" in after.members!)),
  },
  leaveJoint: {
    needs: { outside: 1, replaceVoters: 1, leaveJoint: 1 },
    happens: changes("leaveJoint"),
  },
} satisfies { readonly [name: string]: Feature };

const ON_THREE = {
  preVote: { election: 1 },
  upgrade: "too large",
  checkQuorum: { checkQuorum: 2 },
  snapshot: { outside: 0, addVoter: 0, heartbeat: 1 },
} as const;

const OF_PAIRS: { readonly [title: string]: Bounds } = {
  // A single voter and its learner have no votes to exchange, and nobody to remove.
  "preVote+addLearner": { nodes: 3, election: 1 },
  "upgrade+addLearner": { nodes: 3 },
  "checkQuorum+addLearner": { nodes: 3 },
  "transfer+addLearner": { nodes: 3 },
  "addLearner+removeVoter": { nodes: 3 },
  "addLearner+removeLeader": { nodes: 3 },
  "addLearner+demote": { nodes: 3 },
  "removeVoter+replaceVoters": { nodes: 3 },
  "removeLeader+replaceVoters": { nodes: 3 },
  // A new voter counts as active in the first check.
  "checkQuorum+snapshot": { checkQuorum: 2 },
  "checkQuorum+addVoter": { checkQuorum: 2 },
  "checkQuorum+replaceVoters": { checkQuorum: 2 },
  "checkQuorum+leaveJoint": { checkQuorum: 2 },
  // `demote` and `leaveJoint` act on the change of their partner, and need none of their own.
  "removeVoter+demote": { removeLeader: 0 },
  "demote+replaceVoters": { removeLeader: 0 },
  "addLearner+leaveJoint": { replaceVoters: 0 },
  "addVoter+leaveJoint": { replaceVoters: 0 },
  "removeVoter+leaveJoint": { outside: 0, replaceVoters: 0 },
  "removeLeader+leaveJoint": { outside: 0, replaceVoters: 0 },
  "demote+leaveJoint": { outside: 0, replaceVoters: 0 },
};

const POINTLESS: { readonly [title: string]: string } = {
  "preVote+upgrade": "a node that uses pre-votes from the start has nothing to upgrade",
  "snapshot+addVoter": "snapshot alone adds a voter, which then needs the snapshot",
  "removeLeader+demote": "demote alone removes the leader",
  "replaceVoters+leaveJoint": "leaveJoint alone replaces the voters",
};

export const runs = runsOf(features, { onThree: ON_THREE, ofPairs: OF_PAIRS, pointless: POINTLESS });

/** The features of the deployed raft-rs: the bounds at which each happens, how to see that it does, and the list of runs. */

import { answersRead, type Call, changes, grows, inSome, sends, sendsSnapshots, type Test } from "./calls.ts";
import { common, type Feature, runsOf } from "./feature-runs.ts";

const isJoint = ({ members }: Call["after"]): boolean => members!.outgoing!.length > 0;

/** Whether an answer makes a leader send an entry, and hold back its last one. */
const fillsWindow: Test = (call) => {
  const sendsEntry = sends(call, /^MsgAppend .*[["]/);
  const last = JSON.stringify(call.after.log!.at(-1)?.value);
  const sendsLast = call.effects.some((effect) => effect.kind === "send" && effect.text!.endsWith(last));
  return call.input.kind === "message" && !grows(call) && sendsEntry && !sendsLast;
};

export const features = {
  oneNode: { needs: { nodes: 1, request: 1, crash: 1 }, happens: inSome(({ after }) => after.applied === 2) },
  reads: { needs: { reads: 1, request: 2 }, happens: inSome(answersRead) },
  preVote: {
    needs: { preVote: 1, election: 2 },
    happens: inSome((call) => sends(call, /^MsgRequestPreVoteResponse/)),
  },
  checkQuorum: common.checkQuorum,
  transfer: common.transfer,
  forward: { needs: { forward: 1, request: 1 }, happens: inSome((call) => sends(call, /^MsgPropose/)) },
  // The leader compacts the learner's promotion before it has sent it.
  snapshot: { needs: { learners: 1, addVoter: 1, snapshot: 1, sendFailed: 1 }, happens: sendsSnapshots },
  window: { needs: { window: 1, request: 2 }, happens: inSome(fillsWindow) },
  slowDisk: common.slowDisk,
  slowApplier: common.slowApplier,
  addLearner: common.addLearner,
  addVoter: common.addVoter,
  removeVoter: common.removeVoter,
  removeLeader: common.removeLeader,
  demoteLeader: { needs: { demoteLeader: 1 }, happens: changes("demoteLeader") },
  // Raft sends the entry that leaves a joint configuration only with its next message.
  replaceVoters: {
    needs: { replaceVoters: 1, heartbeat: 1 },
    happens: inSome(({ before, after }) => isJoint(before) && !isJoint(after)),
  },
  leaveJoint: { needs: { replaceVoters: 1, leaveJoint: 1 }, happens: changes("leaveJoint") },
} satisfies { readonly [name: string]: Feature };

export const runs = runsOf(features, {
  onThree: {
    reads: { request: 1 },
    preVote: { election: 1 },
    checkQuorum: { checkQuorum: 2 },
    snapshot: { learners: 0, addVoter: 0, heartbeat: 1 },
    replaceVoters: { outside: 1 },
    leaveJoint: { outside: 1 },
  },
  ofPairs: {
    // A single voter and its learner have no votes to exchange, and nobody to remove.
    "preVote+addLearner": { nodes: 3, election: 1 },
    "checkQuorum+addLearner": { nodes: 3 },
    "transfer+addLearner": { nodes: 3 },
    "addLearner+removeVoter": { nodes: 3 },
    "addLearner+removeLeader": { nodes: 3 },
    "addLearner+demoteLeader": { nodes: 3 },
    // A new voter counts as active in the first check.
    "checkQuorum+addVoter": { checkQuorum: 2 },
    // The partner has an entry to compact, or a newcomer that needs a snapshot.
    "reads+snapshot": { addVoter: 0 },
    "forward+snapshot": { addVoter: 0 },
    "snapshot+window": { addVoter: 0 },
    "snapshot+replaceVoters": { addVoter: 0 },
    "snapshot+leaveJoint": { addVoter: 0 },
    "snapshot+addLearner": { learners: 0, addVoter: 0 },
    "snapshot+addVoter": { learners: 0 },
    // A joint change fills the window, too.
    "window+replaceVoters": { request: 1 },
    // With two first voters, a read and a write make up to millions of states.
    "reads+slowDisk": { learners: 1 },
    "reads+replaceVoters": { outside: 1, heartbeat: 0 },
    "reads+leaveJoint": { outside: 1 },
  },
  pointless: { "replaceVoters+leaveJoint": "leaveJoint alone replaces the voters" },
});

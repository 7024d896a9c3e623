/** The features of the deployed raft-rs: the bounds at which each happens, how to see that it does, and the list of runs. */

import type { PinnedRun } from "../../../src/index.ts";
import { type Host, nodeModel } from "../../../src/nodes/nodes.ts";
import type { Bounds } from "../../libraries/features.ts";
import { deployed } from "../../libraries/raft-rs-deployed.ts";
import { check } from "../fixtures/check.ts";

interface Feature {
  /** Bounds and crashes. `voters` are the nodes that begin with a vote. */
  readonly needs: Bounds;
  /** Matches a call in which the feature happens, as `callsAt` writes it. */
  readonly sign: RegExp;
}

const applies = (change: string): RegExp => new RegExp(`; applied .*"${change}`);

export const features = {
  oneNode: { needs: { voters: 1, request: 1, crash: 1 }, sign: /; applied .*\[1,10\]/ },
  reads: { needs: { voters: 2, reads: 1, request: 2 }, sign: /^message: .*answer read/ },
  preVote: { needs: { voters: 2, preVote: 1, election: 2 }, sign: /MsgRequestVote / },
  checkQuorum: { needs: { voters: 2, checkQuorum: 1 }, sign: /^checkQuorum: .*; has led/ },
  transfer: { needs: { voters: 2, transfer: 1 }, sign: /CampaignTransfer/ },
  forward: { needs: { voters: 2, forward: 1, request: 1 }, sign: /^request: MsgPropose/ },
  snapshot: {
    needs: { voters: 1, learners: 1, snapshot: 1, heartbeat: 1, sendFailed: 1, request: 1 },
    sign: /^sendFailed: /,
  },
  // After its first commit, a leader would otherwise send a new entry at once.
  window: { needs: { voters: 2, window: 1, request: 2 }, sign: /^request: (job)?; leads; applied \[null/ },
  slowDisk: { needs: { voters: 2, slowDisk: 1 }, sign: /^disk: / },
  slowApplier: { needs: { voters: 2, slowApplier: 1 }, sign: /^applier: / },
  addLearner: { needs: { voters: 1, outside: 1, addLearner: 1 }, sign: applies("learner n") },
  addVoter: { needs: { voters: 1, outside: 1, addVoter: 1 }, sign: applies("voter n") },
  removeVoter: { needs: { voters: 2, removeVoter: 1 }, sign: /; leads; applied .*"remove n/ },
  removeLeader: { needs: { voters: 2, removeLeader: 1 }, sign: /; has led; applied .*"remove n/ },
  demoteLeader: { needs: { voters: 2, demoteLeader: 1 }, sign: /; has led; applied .*"learner n/ },
  // Raft sends the entry that leaves a joint configuration only with its next message.
  replaceVoters: { needs: { voters: 2, replaceVoters: 1, heartbeat: 1 }, sign: applies("leave joint") },
  leaveJoint: { needs: { voters: 2, replaceVoters: 1, leaveJoint: 1 }, sign: applies("leave joint") },
} satisfies { readonly [name: string]: Feature };

type Name = keyof typeof features;

/** A search's calls, each as "input: effects; role; applied values". */
export function callsAt(at: PinnedRun): Set<string> {
  const [options, calls, leaders] = [deployed(), new Set<string>(), new Set<string>()];
  const host = options.host({ recovers: 1 });
  const run: Host["run"] = (inputs) => {
    const outcome = host.run(inputs);
    if ("failure" in outcome) return outcome;
    const { leads, log = [], compacted = 0, applied } = outcome.observed;
    const input = inputs.at(-1)!;
    const cause = input.kind === "timer" ? input.name : input.kind === "job" ? input.queue : input.kind;
    const isRead = (id: number) =>
      inputs.some((one) => one.kind === "request" && one.id === id && String(one.request) === "read");
    const effects = outcome.effects.flatMap((one) => {
      if (one.kind === "answer") return isRead(one.id) ? "answer read" : [];
      return one.kind === "store" ? [] : one.kind === "send" ? one.text! : one.kind;
    });
    if (leads) leaders.add(JSON.stringify(inputs));
    const role = leads ? "leads" : leaders.has(JSON.stringify(inputs.slice(0, -1))) ? "has led" : "follows";
    const values = log.slice(0, Number(applied) - compacted).map(({ value }) => value);
    calls.add(`${cause}: ${effects.join(", ")}; ${role}; applied ${JSON.stringify(values)}`);
    return outcome;
  };
  const settings = (bounds: Bounds) => options.settings({ ...bounds, recovers: 1 });
  check(nodeModel({ ...options, host: { run }, settings }), at);
  return calls;
}

/** A pair has the larger of each bound. */
function runOf(names: readonly Name[]): PinnedRun {
  const needs: { [name: string]: number } = { election: 1, request: 0, outside: 0, learners: 0, crash: 0 };
  for (const name of names)
    for (const [bound, value] of Object.entries(features[name].needs))
      needs[bound] = Math.max(needs[bound] ?? 0, value);
  if (names.includes("oneNode")) needs.voters = 1;
  const { voters, crash, ...bounds } = needs;
  return {
    bounds: { ...bounds, nodes: voters! + bounds.outside! + bounds.learners! },
    faults: { crash: crash! },
  };
}

const names = Object.keys(features) as Name[];

const WITH_ONE_NODE: readonly Name[] = ["slowDisk", "slowApplier"];

/** Pairs that are not known to end soon at these bounds, or to show both features. */
const LEFT_OUT: { readonly [name in Name]?: readonly Name[] } = {
  forward: ["replaceVoters", "leaveJoint", "snapshot", "addLearner", "addVoter"],
  reads: [
    "removeVoter",
    "removeLeader",
    "demoteLeader",
    "replaceVoters",
    "leaveJoint",
    "preVote",
    "slowDisk",
    "snapshot",
    "addLearner",
    "addVoter",
  ],
  window: ["replaceVoters", "slowDisk", "addLearner", "addVoter"],
  preVote: ["window", "addLearner", "addVoter", "snapshot"],
  checkQuorum: ["addVoter", "snapshot"],
  transfer: ["addLearner", "addVoter", "snapshot"],
  addLearner: ["removeVoter", "removeLeader", "demoteLeader", "replaceVoters", "leaveJoint"],
  addVoter: ["removeVoter", "removeLeader", "demoteLeader", "replaceVoters", "leaveJoint"],
  snapshot: [
    "slowApplier",
    "addLearner",
    "addVoter",
    "removeVoter",
    "removeLeader",
    "demoteLeader",
    "replaceVoters",
    "leaveJoint",
    "window",
    "slowDisk",
  ],
  slowDisk: ["addLearner", "addVoter"],
};

/** Every feature alone, and pairs of them. */
export const runs = names
  .flatMap((name, i) => [[name], ...names.slice(i + 1).map((other) => [name, other])])
  .filter(([one, other]) => one !== "oneNode" || other === undefined || WITH_ONE_NODE.includes(other))
  .map((names) => ({ title: names.join("+"), names, at: runOf(names) }))
  .filter(({ names: [one, other] }) => !LEFT_OUT[one!]?.includes(other!));

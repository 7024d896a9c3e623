/** The target `etcd-raft`: the small harness, or the one in `deployed` once a bound switches on a feature. */

import { goProgram, type Host, type NodeOptions } from "../../../src/systems/nodes/nodes.ts";
import {
  feature,
  featureBounds,
  featuresAt,
  featureTimers,
  register,
  smallOrDeployed,
  unsynced,
} from "../features.ts";
import { options as small } from "./etcd-raft.ts";

/** How the harness avoids the defects in docs/findings.md. */
const PRECAUTIONS = {
  stepsDownOnRemoval: true,
  reportsLostSnapshots: true,
  writesAtomically: true,
  answersOldLeaders: true,
  guardsLoneReads: true,
  holdsVoteRequests: true,
  tellsOfRemoval: true,
  yieldsWhenLagging: true,
};

export type Precaution = keyof typeof PRECAUTIONS;

const timers = { ...featureTimers, leaveJoint: "off" } as const;

const bounds = {
  ...featureBounds,
  upgrade: feature("a node begins to use pre-votes when it restarts"),
  slowApplier: feature("committed entries are applied later"),
  demote: feature("voters that are removed stay as learners"),
  unsynced,
};

const folder = new URL("deployed", import.meta.url);

/** @param lacking a precaution that the harness does without */
export function deployedOptions(lacking?: Precaution): NodeOptions & { readonly host: Host } {
  const assumptions = ["the application takes the precautions in docs/findings.md"];
  return {
    ...small,
    host: goProgram({ folder, ...(lacking === undefined && { assumptions }) }),
    timers: { ...small.timers, ...timers },
    bounds,
    sendFailed: "off",
    ...register,
    settings: (at) => ({
      features: {
        ...featuresAt(at),
        upgrades: at.upgrade === 1,
        hasSlowApplier: at.slowApplier === 1,
        leavesJointByHand: at.leaveJoint! > 0,
        demotesToLearners: at.demote === 1,
        skipsSyncs: at.unsynced === 1,
      },
      precautions: { ...PRECAUTIONS, ...(lacking && { [lacking]: false }) },
    }),
    queues: (at) => [...(at.slowDisk === 1 ? ["disk"] : []), ...(at.slowApplier === 1 ? ["applier"] : [])],
    recovery: ({ recovers, leaveJoint }) =>
      recovers === 1
        ? { elects: "election", keepsAlive: "heartbeat", leavesJoint: leaveJoint! > 0 ? "leaveJoint" : true }
        : undefined,
    symmetric: ({ outside }) => outside === 0,
  };
}

export default smallOrDeployed(small, deployedOptions());

/** The target `raft-rs`. With any feature on, it runs the harness in `deployed`, and otherwise that in `src/main.rs`. */

import type { Bound } from "../../../src/index.ts";
import { type NodeOptions, rustProgram } from "../../../src/systems/nodes/nodes.ts";
import {
  type Bounds,
  feature,
  featureBounds,
  featuresAt,
  featureTimers,
  smallOrDeployed,
  unsynced,
} from "../features.ts";
import { basic } from "./raft-rs.ts";

/** What the harness does to stay safe and live. The documentation asks for the first; the others are in `workarounds.rs`. */
export type Precaution =
  | "report-snapshots"
  | "step-down"
  | "await-snapshot"
  | "await-writes"
  | "store-term-first"
  | "tell-stale-leader"
  | "learn-commit"
  | "read-once";

const timers = { ...featureTimers, demoteLeader: "off", leaveJoint: "off" } as const;

const bounds = {
  ...featureBounds,
  learners: { default: 0, min: 0, max: 15, about: "nodes that begin as learners", isOptional: true },
  slowApplier: feature("committed entries are applied later"),
  unsynced,
} satisfies { [name: string]: Bound };

const WORKAROUNDS =
  "the application works around the defects of 0.7.0 in docs/findings.md: a leader without a vote steps down, a single voter campaigns with no write open and stores its term before it sends, no node campaigns while it writes a snapshot, a node without a vote tells a stale leader its term, a leader learns of commits from its followers, and takes each forwarded read only once";

export const crate = new URL("deployed", import.meta.url);

function settingsAt(at: Bounds) {
  const { voters: members, showsMembers, ...features } = featuresAt(at);
  const voters = members.length - at.learners!;
  if (voters < 1)
    throw new RangeError("outside and learners must be fewer than nodes, so that one node votes");
  return {
    ...features,
    voters: members.slice(0, voters),
    learners: members.slice(voters),
    showsMembers: showsMembers || at.learners! > 0 || at.demoteLeader! > 0,
    leavesJointByHand: at.leaveJoint! > 0,
    hasSlowApplier: at.slowApplier === 1,
    skipsSyncs: at.unsynced === 1,
  };
}

/** @param omits a precaution that the harness does without */
export function withFeatures(omits: Precaution | null = null) {
  return {
    ...basic,
    host: rustProgram({ folder: crate, assumptions: omits === null ? [WORKAROUNDS] : [] }),
    timers: { ...basic.timers, ...timers },
    requests: (id, { reads }) => [...basic.requests(id), ...(reads === 1 ? [["read"]] : [])],
    object: {
      ...basic.object,
      apply: (held, method, [value]) => [method === "read" ? held : value, held],
    },
    bounds,
    settings: (at) => ({ ...settingsAt(at), omits }),
    queues: ({ slowDisk, slowApplier }) => [
      ...(slowDisk === 1 ? ["disk"] : []),
      ...(slowApplier === 1 ? ["applier"] : []),
    ],
    sendFailed: "off",
    recovery: ({ recovers, leaveJoint }) =>
      recovers === 1
        ? {
            elects: "election",
            keepsAlive: ["heartbeat", "checkQuorum"],
            leavesJoint: leaveJoint! > 0 ? "leaveJoint" : true,
          }
        : undefined,
    symmetric: ({ outside, learners }) => outside === 0 && learners === 0,
  } satisfies NodeOptions;
}

export default smallOrDeployed(basic, withFeatures());

/** Defects of the crate raft 0.7.0, as docs/findings-raft-rs.md describes them. Each has a twin that takes the precaution. */

import type { Model } from "../../src/index.ts";
import { type NodeOptions, nodeModel } from "../../src/nodes/nodes.ts";
import type { Bounds } from "./features.ts";
import { deployed, type Precaution } from "./raft-rs-deployed.ts";

interface Finding {
  readonly about: string;
  readonly lacks: Precaution;
  /** Bounds and crashes. Unless given, there are two nodes, one election and no request. */
  readonly needs: Bounds;
  /** Properties that another finding violates first. */
  readonly without?: NodeOptions["without"];
}

const FINDINGS: { readonly [name: string]: Finding } = {
  "read-removed-leader": {
    about: "a leader that has removed itself from two voters answers reads alone",
    lacks: "step-down",
    needs: { election: 2, request: 2, reads: 1, removeLeader: 1 },
    without: ["no-trap"],
  },
  "term-led-twice": {
    about: "a single voter sends entries before its term is stored, crashes, and leads that term again",
    lacks: "store-term-first",
    needs: { learners: 1, election: 2, request: 1, slowDisk: 1, crash: 1 },
  },
  "removed-leader": {
    about: "a leader that has removed itself keeps the others from electing, and takes no writes",
    lacks: "step-down",
    needs: { removeLeader: 1, recovers: 1 },
  },
  "commit-after-removal": {
    about: "a leader that has removed itself panics when a later entry commits",
    lacks: "step-down",
    needs: { request: 1, removeLeader: 1 },
  },
  "write-after-removal": {
    about: "a leader that has removed itself panics when a later entry becomes durable",
    lacks: "step-down",
    needs: { request: 1, removeLeader: 1, slowDisk: 1 },
  },
  "campaign-during-snapshot": {
    about: "a node panics if it times out while it writes a snapshot",
    lacks: "await-snapshot",
    needs: { outside: 1, addVoter: 1, election: 2, slowDisk: 1 },
  },
  "campaign-during-write": {
    about: "a node that has become the single voter panics if it times out while it writes entries",
    lacks: "await-writes",
    needs: { election: 2, request: 1, removeLeader: 1, slowDisk: 1 },
  },
  "lost-snapshot": {
    about: "a follower never catches up if the application does not report a lost snapshot",
    lacks: "report-snapshots",
    needs: { nodes: 3, snapshot: 1, heartbeat: 1, recovers: 1 },
  },
};

function twinsOf(
  name: string,
  { about, lacks, needs: { crash = 0, ...needs }, without = [] }: Finding,
): Model[] {
  const defaults: Bounds = { nodes: 2, election: 1, request: 0, ...needs };
  const violated = { ...deployed(lacks), name, about, without, expected: "violated" } as const;
  const avoided = { ...deployed(), name: `${name}-avoided`, about: `${name}, with the precaution ${lacks}` };
  return [violated, avoided].map((options) => {
    const model = nodeModel({ ...options, faults: { crash } });
    const bounds = Object.entries(model.bounds).map(([key, { simulated: _, ...bound }]) => [
      key,
      { ...bound, default: defaults[key] ?? bound.default },
    ]);
    return { ...model, bounds: Object.fromEntries(bounds) };
  });
}

export const findings: readonly Model[] = Object.entries(FINDINGS).flatMap(([name, finding]) =>
  twinsOf(`raft-rs/${name}`, finding),
);

/** The features of a Raft as it is deployed. Each is a bound that is off by default, and has one name in all bundled libraries. */

import type { Bound, Model, PinnedRun } from "../../src/index.ts";
import { type Host, type NodeOptions, nodeModel } from "../../src/systems/nodes/nodes.ts";

export type Bounds = { readonly [name: string]: number };

/** The folder with the sources of a library's module. Its namesake in `dist` or `lib` has only the built TypeScript. */
export const sourceFolderOf = (module: string): URL =>
  new URL(".", module.replace(/\/(?:dist|lib)(?=\/models\/libraries\/[^/]+\/[^/]+$)/, ""));

/** A bound's default in a search and in a simulation. */
export const budget = (searched: number, simulated: number) => ({ default: searched, simulated });

/** The timers by which an operator changes the members; `raft-js/operator.ts` says which nodes each of them picks. */
const CHANGES = {
  addLearner: "off",
  addVoter: "off",
  removeVoter: "off",
  removeLeader: "off",
  replaceVoters: "off",
} as const;

export const featureTimers = { checkQuorum: "off", transfer: "off", ...CHANGES } as const;

export const optional = (max: number, about: string): Bound => ({
  default: 0,
  min: 0,
  max,
  about,
  isOptional: true,
});

export const feature = (about: string): Bound => optional(1, `1 if ${about}`);

export const featureBounds = {
  outside: optional(15, "nodes that begin outside the cluster"),
  reads: feature("clients also read, by index"),
  preVote: feature("a pre-vote comes before each election"),
  forward: feature("followers forward requests to their leader"),
  slowDisk: feature("writes finish later"),
  window: optional(8, "unanswered appends for each follower; 0 for any number"),
  recovers: feature("the property recovers is checked"),
} satisfies { [name: string]: Bound };

/** The bound of a library that says which of its writes need a sync. */
export const unsynced = feature("writes are synced only if the library asks for it");

/** What a node is told of its features. */
export function featuresAt(bounds: Bounds) {
  const voters = bounds.nodes! - bounds.outside!;
  if (voters < 1) throw new RangeError("outside must be less than nodes, so that one node votes");
  return {
    hasPreVote: bounds.preVote === 1,
    checksQuorum: bounds.checkQuorum! > 0,
    forwards: bounds.forward === 1,
    hasSlowDisk: bounds.slowDisk === 1,
    window: bounds.window!,
    voters: Array.from({ length: voters }, (_, node) => node),
    showsMembers: ["outside", ...Object.keys(CHANGES)].some((name) => bounds[name]! > 0),
  };
}

/** A register whose clients swap its value, and also read it if `reads` is on. */
export const register: Pick<NodeOptions, "requests" | "object"> = {
  requests: (id, { reads }) => [["swap", `v${id}`], ...(reads === 1 ? [["read"]] : [])],
  object: {
    initial: "",
    apply: (held, method, [value]) => [method === "read" ? held : value, held],
    key: String,
  },
};

/** A library's target: it runs the small harness, or the deployed one once a bound switches on something that only that has. */
export function smallOrDeployed(small: NodeOptions, deployed: NodeOptions): Model {
  const timers = Object.keys(deployed.timers ?? {}).filter((name) => small.timers?.[name] === undefined);
  const features = [...timers, ...Object.keys(deployed.bounds ?? {}), "sendFailed"];
  const hasFeature = (bounds: Bounds): boolean => features.some((name) => bounds[name]! > 0);
  return nodeModel({
    ...deployed,
    host: (bounds) => (hasFeature(bounds) ? deployed : small).host as Host,
    settings: (bounds) => (hasFeature(bounds) ? deployed.settings!(bounds) : {}),
  });
}

/** The bounds and crashes at which a mutant of a library is tried. */
export const at = (election: number, request: number, crash: number, more: Bounds = {}): PinnedRun => ({
  bounds: { election, request, ...more },
  faults: { crash },
});

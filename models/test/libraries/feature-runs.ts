/** Makes a library's pinned list: every feature alone, and every pair that makes sense. */

import type { PinnedRun } from "../../../src/index.ts";
import type { Bounds } from "../../libraries/features.ts";
import { type Call, changes, inSome, losesQuorum, sends, works } from "./calls.ts";

export interface Feature {
  /** Bounds and crashes. Unless given, there are two nodes, one election and no request. */
  readonly needs: Bounds;
  happens(calls: readonly Call[]): boolean;
}

/** The features that show alike in all libraries. */
export const common = {
  checkQuorum: { needs: { checkQuorum: 1 }, happens: inSome(losesQuorum) },
  transfer: { needs: { transfer: 1 }, happens: inSome((call) => sends(call, /CampaignTransfer/)) },
  slowDisk: { needs: { slowDisk: 1 }, happens: works("disk") },
  slowApplier: { needs: { slowApplier: 1 }, happens: works("applier") },
  addLearner: { needs: { outside: 1, addLearner: 1 }, happens: changes("addLearner") },
  addVoter: { needs: { outside: 1, addVoter: 1 }, happens: changes("addVoter") },
  removeVoter: { needs: { removeVoter: 1 }, happens: changes("removeVoter") },
  removeLeader: { needs: { removeLeader: 1 }, happens: changes("removeLeader") },
} satisfies { readonly [name: string]: Feature };

/** Each is keyed by the name of a feature, or by the title of a pair: "reads+slowDisk". */
interface Plan {
  /** Each feature alone also runs on three nodes, where one can be down, at these bounds. */
  readonly onThree: { readonly [name: string]: Bounds | "too large" };
  /** A pair has the larger of each bound, except for these. */
  readonly ofPairs: { readonly [title: string]: Bounds };
  /** The pairs that make no sense, and why. */
  readonly pointless: { readonly [title: string]: string };
}

/** All other features need a second node. */
const FOR_ONE_NODE = ["reads", "slowDisk", "slowApplier"];

export function runsOf<Name extends string>(
  features: { readonly [name in Name]: Feature },
  { onThree, ofPairs, pointless }: Plan,
) {
  const all = Object.keys(features) as Name[];

  function runOf(title: string, names: readonly Name[], other: Bounds = {}) {
    const needs: { [name: string]: number } = {};
    for (const name of names)
      for (const [bound, value] of Object.entries(features[name].needs))
        needs[bound] = Math.max(needs[bound] ?? 0, value);
    const { crash, ...bounds } = { nodes: 2, election: 1, request: 0, crash: 0, ...needs, ...other };
    const at: PinnedRun = { bounds, faults: { crash } };
    return { title, names, at };
  }

  function pairsOf(name: Name) {
    const later = all.slice(all.indexOf(name) + 1);
    const others = name === "oneNode" ? later.filter((other) => FOR_ONE_NODE.includes(other)) : later;
    return others.flatMap((other) => {
      const title = `${name}+${other}`;
      return title in pointless ? [] : runOf(title, [name, other], ofPairs[title]);
    });
  }

  function onThreeNodes(name: Name) {
    const bounds = onThree[name];
    if (name === "oneNode" || bounds === "too large") return [];
    return [runOf(`${name} on three nodes`, [name], { nodes: 3, ...bounds })];
  }

  return all.flatMap((name) => [runOf(name, [name]), ...onThreeNodes(name), ...pairsOf(name)]);
}

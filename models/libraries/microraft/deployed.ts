/** The target `microraft`: the small harness, or the one in `deployed` once a bound switches on a feature. */

import { type Host, javaProgram, type NodeOptions } from "../../../src/systems/nodes/nodes.ts";
import { feature, featureBounds, featuresAt, featureTimers, register, smallOrDeployed } from "../features.ts";
import { harness, options as small } from "./microraft.ts";

/** How the harness avoids the defects in docs/findings.md. */
const PRECAUTIONS = {
  learnsTermFromPreVote: true,
  dropsSendsToNobody: true,
  addsOnlyNewNodes: true,
  awaitsTransfer: true,
  countsOnlyVoters: true,
  campaignsWhileLeaving: true,
  needsVotersToLead: true,
  restoresRoleOfSnapshot: true,
};

export type Precaution = keyof typeof PRECAUTIONS;

// MicroRaft changes one member at a time, and always has a pre-vote.
const { replaceVoters: _, ...operations } = featureTimers;
const timers = { snapshot: "off", slowHeartbeat: "off", ...operations } as const;

const { outside, reads, recovers } = featureBounds;
const bounds = {
  outside,
  reads,
  recovers,
  startVote: feature("the pre-vote with which a node starts is not lost"),
};

/** @param lacking a precaution that the harness does without */
export function deployedOptions(lacking?: Precaution): NodeOptions & { readonly host: Host } {
  const precautions =
    lacking === undefined ? ["the application takes the precautions in docs/findings.md"] : [];
  const assumptions = [...harness.assumptions, ...precautions];
  return {
    ...small,
    host: javaProgram({ ...harness, sources: ["deployed"], main: "DeployedServer", assumptions }),
    timers: { ...small.timers, ...timers },
    bounds,
    ...register,
    settings: (at) => {
      const { voters, showsMembers } = featuresAt(at);
      return {
        features: { voters: voters.length, showsMembers, campaignsAtStart: at.startVote === 1 },
        precautions: { ...PRECAUTIONS, ...(lacking && { [lacking]: false }) },
      };
    },
    recovery: ({ recovers }) =>
      recovers === 1 ? { elects: "election", keepsAlive: "slowHeartbeat" } : undefined,
    // A campaign that needs no timer may have set the nodes apart before the first one fires.
    symmetric: ({ outside, startVote }) => outside === 0 && startVote === 0,
  };
}

export default smallOrDeployed(small, deployedOptions());

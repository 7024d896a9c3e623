/** What comes with Muchado: every model by name, and the runs that `muchado check` does when it is given no target. */

import type { CatalogEntry, Over } from "../src/index.ts";
import ado from "./ado/ado-21.ts";
import adoR from "./ado/ado-r.ts";
import adore from "./ado/adore.ts";
import { entry, mutantsOf, over } from "./entries.ts";
import alternatingBit from "./liveness/alternating-bit.ts";
import duellingProposers from "./liveness/duelling-proposers.ts";
import { mutants as livenessMutants } from "./liveness/mutants.ts";
import peterson from "./liveness/peterson.ts";
import unopposedProposer from "./liveness/unopposed-proposer.ts";
import { mutants as casPaxosMutants } from "./mutants/cas-paxos.ts";
import { mutants as chainReplicationMutants } from "./mutants/chain-replication.ts";
import { mutants as multiPaxosMutants } from "./mutants/multi-paxos.ts";
import { mutants as raftMutants } from "./mutants/raft.ts";
import { mutants as reconfigurationMutants } from "./mutants/reconfiguration.ts";
import { mutants as singlePaxosMutants } from "./mutants/single-paxos.ts";
import { mutants as verticalPaxosMutants } from "./mutants/vertical-paxos.ts";
import { overCasPaxos, overMultiPaxos, overVerticalPaxos } from "./over/paxos-family.ts";
import { overRaft } from "./over/raft.ts";
import casPaxos from "./protocols/cas-paxos.ts";
import chainReplication from "./protocols/chain-replication.ts";
import multiPaxos from "./protocols/multi-paxos.ts";
import paxos from "./protocols/paxos.ts";
import raft from "./protocols/raft.ts";
import raftReconfiguration from "./protocols/raft-reconfiguration.ts";
import singlePaxos from "./protocols/single-paxos.ts";
import twoPhaseCommit from "./protocols/two-phase-commit.ts";
import verticalPaxos from "./protocols/vertical-paxos.ts";

const refused = (why: string): Over => ({ kind: "refused", why });

/** The models in TypeScript. */
export const catalog: readonly CatalogEntry[] = [
  entry(
    "protocol",
    singlePaxos,
    "protocols/single-paxos",
    [{}],
    refused(
      "it decides one value once, and an object of a program changes again and again; multi-paxos and cas-paxos decide as often as they are asked",
    ),
  ),
  entry(
    "protocol",
    multiPaxos,
    "protocols/multi-paxos",
    [{}, { bounds: { inherited: 1 }, faults: { crash: 0 }, isDeep: true }],
    over(multiPaxos, "over/paxos-family", { overMultiPaxos }),
  ),
  entry(
    "protocol",
    casPaxos,
    "protocols/cas-paxos",
    [{ isDeep: true }, { bounds: { ballots: 2 }, isOnlyChecked: true }],
    over(casPaxos, "over/paxos-family", { overCasPaxos }),
  ),
  entry(
    "protocol",
    verticalPaxos,
    "protocols/vertical-paxos",
    [{}],
    over(verticalPaxos, "over/paxos-family", { overVerticalPaxos }),
  ),
  entry(
    "protocol",
    chainReplication,
    "protocols/chain-replication",
    [{}],
    refused(
      "a round is an epoch, which the master begins and whose head takes the updates of all clients, so a client cannot become its owner by pulling; it refines a replicated log (refines-smr) that clients share",
    ),
  ),
  entry("protocol", raft, "protocols/raft", [{ isOnlyChecked: true }], over(raft, "over/raft", { overRaft })),
  entry(
    "protocol",
    raftReconfiguration,
    "protocols/raft-reconfiguration",
    [],
    refused("clients have no say in who the servers are; programs run over raft"),
  ),
  entry("reference", twoPhaseCommit, "protocols/two-phase-commit", [
    {},
    { bounds: { participants: 7 }, isDeep: true },
  ]),
  entry("reference", paxos, "protocols/paxos", [{ isDeep: true }, { bounds: { ballots: 3 }, isDeep: true }]),
  entry("reference", alternatingBit, "liveness/alternating-bit", []),
  entry("reference", peterson, "liveness/peterson", []),
  entry("reference", duellingProposers, "liveness/duelling-proposers", []),
  entry("reference", unopposedProposer, "liveness/unopposed-proposer", []),
  entry("ado", ado, "ado/ado-21", [{}, { bounds: { methods: 2 }, isDeep: true }]),
  entry("ado", adoR, "ado/ado-r", [{ isDeep: true }]),
  entry("ado", adore, "ado/adore", []),
  ...mutantsOf(singlePaxosMutants, "mutants/single-paxos"),
  ...mutantsOf(multiPaxosMutants, "mutants/multi-paxos"),
  ...mutantsOf(casPaxosMutants, "mutants/cas-paxos"),
  ...mutantsOf(verticalPaxosMutants, "mutants/vertical-paxos"),
  ...mutantsOf(chainReplicationMutants, "mutants/chain-replication"),
  ...mutantsOf(livenessMutants, "liveness/mutants"),
  ...mutantsOf(raftMutants, "mutants/raft"),
  ...mutantsOf(reconfigurationMutants, "mutants/reconfiguration"),
];

/** What comes of programs that are to run over the protocol of that name, if there is one. */
export const overOf = (name: string): Over | undefined =>
  catalog.find(({ model }) => model.name === name)?.over;

/** Entries among which `name` is, if it is anywhere; all of them without one. Code and programs are read only where that is needed. */
export async function loadCatalog(name?: string, only?: "pinned"): Promise<readonly CatalogEntry[]> {
  const isSought = ({ model }: CatalogEntry): boolean => model.name === name;
  if (catalog.some(isSought)) return catalog;
  const { implementations } = await import("./implementations.ts");
  if (implementations.some(isSought)) return [...catalog, ...implementations];
  const { applications, pinnedApplications } = await import("./applications.ts");
  if (only === "pinned") return [...catalog, ...implementations, ...pinnedApplications(overOf)];
  return [...catalog, ...implementations, ...applications(overOf, name)];
}

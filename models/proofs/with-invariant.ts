/** Gives the bundled protocols, and their mutants, the invariants with which `muchado prove` proves them. */

import {
  type AdoView,
  type HistoryParts,
  type Invariant,
  type Model,
  type Refines,
  withHistory,
} from "../../src/index.ts";
import { catalog } from "../catalog.ts";
import { chainProof } from "./chain-replication.ts";
import { synodInvariant, synodRestsOn } from "./paxos.ts";
import { casPaxosInvariant, multiPaxosInvariant, singlePaxosInvariant } from "./paxos-family.ts";
import { raftProof } from "./raft.ts";
import { twoPhaseInvariant } from "./two-phase-commit.ts";
import { verticalInvariant } from "./vertical-paxos.ts";

/** What a proof adds to a protocol. It takes the bounds, and the view of the refinement if there is one. */
type Addition<T> = (bounds: never, view: never) => T;
type Proof = Partial<HistoryParts<never>>;

const only =
  (invariantOf: Addition<Invariant<never>>): Addition<Proof> =>
  (bounds, view) => ({ invariant: invariantOf(bounds, view) });

const PROOFS: { readonly [protocol: string]: Addition<Proof> } = {
  "two-phase-commit": only(twoPhaseInvariant),
  paxos: (bounds) => ({ invariant: synodInvariant(bounds), restsOn: synodRestsOn }),
  "single-paxos": only(singlePaxosInvariant),
  "multi-paxos": only(multiPaxosInvariant),
  "cas-paxos": only(casPaxosInvariant),
  "vertical-paxos": only(verticalInvariant),
  raft: raftProof,
  "chain-replication": chainProof,
};

/** The model of that name in the catalog, with the invariant of its protocol.  @param without a conjunct to leave out */
export function withInvariant(name: string, without?: string): Model {
  const { model, mutant } = catalog.find((entry) => entry.model.name === name)!;
  const proofOf = PROOFS[mutant?.of ?? name]!;
  const isKept = (claim: string): boolean =>
    without === undefined || ![without, `${without}'`].includes(claim);
  const kept = <T>(all: { readonly [claim: string]: T }) =>
    Object.entries(all).filter(([claim]) => isKept(claim));
  return withHistory(model, (bounds, system) => {
    const refinement = system.properties?.["refines-ado"] as Refines<unknown, AdoView> | undefined;
    const {
      fields = {},
      after = {},
      invariant = {},
      restsOn = {},
    } = proofOf(bounds as never, refinement?.view as never);
    return {
      fields,
      after,
      invariant: Object.fromEntries(kept(invariant)),
      restsOn: Object.fromEntries(kept(restsOn).map(([claim, others]) => [claim, others.filter(isKept)])),
    };
  });
}

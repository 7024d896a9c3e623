/** Gives the bundled protocols, and their mutants, the invariants with which `muchado prove` proves them. */

import { catalog } from "../models/catalog.ts";
import type { AdoView, Invariant, Model, Refines } from "../src/index.ts";
import { synodInvariant } from "./invariants/paxos.ts";
import { casPaxosInvariant, multiPaxosInvariant, singlePaxosInvariant } from "./invariants/paxos-family.ts";
import { twoPhaseInvariant } from "./invariants/two-phase-commit.ts";
import { verticalInvariant } from "./invariants/vertical-paxos.ts";

/** Each takes the bounds of its protocol, and the view of its refinement if it has one. */
const INVARIANTS: { readonly [protocol: string]: (bounds: never, view: never) => Invariant<never> } = {
  "two-phase-commit": twoPhaseInvariant,
  paxos: synodInvariant,
  "single-paxos": singlePaxosInvariant,
  "multi-paxos": multiPaxosInvariant,
  "cas-paxos": casPaxosInvariant,
  "vertical-paxos": verticalInvariant,
};

/** The model of that name in the catalog, with the invariant of its protocol.  @param without a conjunct to leave out */
export function withInvariant(name: string, without?: string): Model {
  const { model, mutant } = catalog.find((entry) => entry.model.name === name)!;
  const invariantOf = INVARIANTS[mutant?.of ?? name]!;
  return {
    ...model,
    system(bounds, budgets) {
      const system = model.system(bounds, budgets);
      const refinement = system.properties?.["refines-ado"] as Refines<unknown, AdoView> | undefined;
      const conjuncts = Object.entries(invariantOf(bounds as never, refinement?.view as never));
      return {
        ...system,
        invariant: Object.fromEntries(conjuncts.filter(([conjunct]) => conjunct !== without)),
      };
    },
  };
}

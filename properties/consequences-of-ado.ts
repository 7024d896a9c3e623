/**
 * What follows if a protocol refines the ADO. A run checks these only if they are named. They share no guard with `refines-ado`,
 * so they would show a mistake in it.
 */

import { type AdoView, persist, smrSpecification, type Vocabulary } from "../src/index.ts";
import { sortsToAdo21 } from "./sorts-to-ado-21.ts";

export function consequencesOfAdo<S>(refines: Vocabulary<S>["refines"], view: (s: S) => AdoView) {
  return {
    "sorts-to-ado-21": refines(sortsToAdo21, view),
    // Those who see only a replicated state machine see a log that grows, and never changes.
    "refines-smr": refines(smrSpecification, (s) => persist(view(s).rounds)),
  };
}

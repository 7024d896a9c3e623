/** The mutants of `multi-paxos-c` as black boxes, at the same bounds. */

import type { Mutant, PinnedRun } from "../../../src/index.ts";
import { mutants as originals, replacements } from "../../implementations/mutants.ts";
import { mutantsOf } from "../../mutants/mutants-of.ts";
import { multiPaxosWasm } from "./multi-paxos-wasm.ts";

const mutant = mutantsOf("multi-paxos-wasm", multiPaxosWasm);

/** `multi-paxos-c` needs no budgets for its timers and for repeated requests. */
const budgeted = ({ bounds, faults }: PinnedRun): PinnedRun => ({
  bounds: { ballots: bounds!.ballots!, election: bounds!.ballots!, request: bounds!.clients! },
  faults: { ...faults, resend: 1 },
});

export const mutants: readonly Mutant[] = originals.map(({ of, model, at, survivesAt = [] }) => {
  const defect = model.name.slice(`${of}/`.length);
  return mutant(defect, model.about, replacements.get(model.name)!, {
    at: budgeted(at),
    survivesAt: survivesAt.map(budgeted),
  });
});

import { expect, test } from "vitest";
import { loadCatalog } from "../../../../../models/catalog.ts";
import { worthwhileReductionSetup } from "../../../../app/runner/plan/paying-reductions.ts";
import { allowedReductionSetup, type ReductionSetup } from "../../../../app/runner/plan/reductions.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";
import { explore } from "../../explore.ts";
import { essence } from "../fixtures/dead.ts";
import { runOf } from "../fixtures/symmetry.ts";

const mutants = (await loadCatalog()).filter(({ mutant, needsCompiler }) => mutant && !needsCompiler);
// A dead promise comes back to life there.
const isAlways = (name: string): boolean => name.endsWith("/ballot-reused");
/** It adopts the report of the first acceptor. Only the search finds that out, and the runner then repeats it without roles. */
const ASYMMETRIC = "single-paxos/adopts-any";
const tried = [
  ...mutants.filter(({ model }) => isAlways(model.name)),
  ...sampleOf(
    mutants.filter(({ model }) => !isAlways(model.name)),
    2,
  ),
];

test.each(tried)(
  "$model.name gets the same verdict and lengths of traces with dead values and roles",
  ({ model, mutant }) => {
    const instance = instantiate(model, mutant!.at.bounds, mutant!.at.faults);
    const properties = instance.defaultProperties;
    const { groups } = allowedReductionSetup(instance, properties, mutant!.at.reduce ? ["symmetry"] : []);
    const expected = essence(runOf(instance, explore(instance, { groups, auditWork: 0 })));
    const alone = allowedReductionSetup(instance, properties, ["dead"], {
      earlier: { groups, order: undefined },
    });
    const runWith = (reducers: ReductionSetup) =>
      runOf(instance, explore(instance, { ...reducers, auditWork: 0 }));
    expect(essence(runWith(alone))).toEqual(expected);
    const paying = runWith(worthwhileReductionSetup(instance, properties, { hasCheckpoints: true }));
    if (model.name === ASYMMETRIC)
      expect(paying.failure?.message).toMatch(/not interchangeable: becomeLeader/);
    else expect(essence(paying)).toEqual(expected);
  },
);

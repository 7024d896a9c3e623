import { expect, test } from "vitest";
import { loadCatalog } from "../../../../models/catalog.ts";
import { instantiate } from "../../../model/instance.ts";
import { payingReducers } from "../../../runner/plan/paying-reductions.ts";
import { allowedReducers } from "../../../runner/plan/reductions.ts";
import { sliceOf } from "../../../test/fixtures/length.ts";
import { explore } from "../../explore.ts";
import { essence } from "../fixtures/dead.ts";
import { runOf } from "../fixtures/symmetry.ts";

const mutants = (await loadCatalog()).filter(({ mutant, needsCompiler }) => mutant && !needsCompiler);
// A dead promise comes back to life there.
const isAlways = (name: string): boolean => name.endsWith("/ballot-reused");
const tried = [
  ...mutants.filter(({ model }) => isAlways(model.name)),
  ...sliceOf(
    mutants.filter(({ model }) => !isAlways(model.name)),
    16,
  ),
];

test.each(tried)(
  "$model.name gets the same verdict and lengths of traces with dead values and roles",
  ({ model, mutant }) => {
    const instance = instantiate(model, mutant!.at.bounds, mutant!.at.faults);
    const properties = instance.defaultProperties;
    const { groups } = allowedReducers(instance, properties, mutant!.at.reduce ? ["symmetry"] : []);
    const expected = essence(runOf(instance, explore(instance, { groups, auditWork: 0 })));
    const alone = allowedReducers(instance, properties, ["dead"], { earlier: { groups, order: undefined } });
    for (const reducers of [alone, payingReducers(instance, properties, { hasCheckpoints: true })])
      expect(essence(runOf(instance, explore(instance, { ...reducers, auditWork: 0 })))).toEqual(expected);
  },
);

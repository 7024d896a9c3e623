/** Selects mutants from the catalog, and plans their runs. */

import { extname } from "node:path";
import { didYouMean } from "../../../base/suggestion.ts";
import type { CatalogEntry, Mutant, PinnedRun } from "../../../modelling/model/catalog.ts";
import { UsageError } from "../process/usage-error.ts";
import type { CheckTarget } from "../targets/targets.ts";
import { type PlannedRun, planRun, type RunOptions } from "./plan.ts";

/** A mutant and its runs: first where it should be caught, then where it should not. */
export interface PlannedMutant {
  readonly mutant: Mutant;
  readonly plans: readonly { readonly at: PinnedRun; readonly plan: PlannedRun }[];
}

/** @throws UsageError */
export function planMutantRuns(target: CheckTarget, mutant: Mutant, options: RunOptions): PlannedMutant {
  const { at: caughtAt, survivesAt = [] } = mutant;
  const plans = [caughtAt, ...survivesAt].map((at) => ({
    at,
    plan: planRun({ ...target, pinned: at }, { ...options, mayReduce: true }),
  }));
  return { mutant, plans };
}

/**
 * The mutants that `names` select, by their own name or their parent's. Without names, all that need no compiler.
 * @throws UsageError
 */
export function chosenMutants(catalog: readonly CatalogEntry[], names: readonly string[]): CatalogEntry[] {
  const all = catalog.filter(({ mutant }) => mutant !== undefined);
  const known = all.flatMap(({ model, mutant }) => [model.name, mutant!.of]);
  for (const name of names) {
    if (known.includes(name)) continue;
    const suggestion =
      didYouMean(name, known) ??
      (extname(name) === ""
        ? "`muchado list` shows the names"
        : "add --generate to plant mistakes in a file");
    throw new UsageError(
      `no mutant and no model with mutants is called ${JSON.stringify(name)}; ${suggestion}`,
    );
  }
  return all.filter(({ model, mutant, needsCompiler }) =>
    names.length === 0 ? !needsCompiler : names.includes(model.name) || names.includes(mutant!.of),
  );
}

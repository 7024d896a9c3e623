/** Lists the assumptions that a verdict about compiled nodes rests on. */

import { assumptionText, assumptionTextsAbout } from "../../base/explanations/assumptions.ts";
import type { CheckedRunScope } from "../../modelling/model/foreign-code.ts";
import { mayBeCompiledFromRust } from "./wasm/producers.ts";

export const assumptionsOfRust = (module: Uint8Array): string[] =>
  mayBeCompiledFromRust(module) ? [assumptionText("rust-checks")] : [];

interface CompiledFacts {
  readonly module: Uint8Array;
  readonly describesItself: boolean;
  /** The names of the faults that `crash` has made. */
  readonly crashes: readonly string[];
  readonly volatileFields: readonly string[];
  /** Whether a crash is tried after each effect of a call. */
  readonly crashesAnywhere: boolean;
}

export function compiledCodeAssumptions(
  facts: CompiledFacts,
  { properties, budgets }: CheckedRunScope,
): string[] {
  const { module, describesItself, crashes, volatileFields, crashesAnywhere } = facts;
  const canCrash = crashes.some((name) => budgets[name] !== 0);
  return [
    assumptionText("compiled-memory"),
    assumptionText("compiled-target"),
    ...assumptionsOfRust(module),
    ...(describesItself ? [assumptionText("compiled-structs")] : []),
    ...(properties.includes("no-trap") ? [] : [assumptionText("compiled-traps")]),
    ...(canCrash && !crashesAnywhere ? [assumptionText("compiled-late-crashes")] : []),
    ...assumptionTextsAbout("compiled-volatile", canCrash ? volatileFields : []),
  ];
}

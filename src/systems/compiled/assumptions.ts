/** Lists the assumptions that a verdict about compiled nodes rests on. */

import { assume, assumeOf } from "../../base/explanations/assumptions.ts";
import type { RunChoice } from "../../modelling/model/foreign-code.ts";
import { mayBeOfRust } from "./wasm/producers.ts";

export const assumptionsOfRust = (module: Uint8Array): string[] =>
  mayBeOfRust(module) ? [assume("rust-checks")] : [];

interface CompiledFacts {
  readonly module: Uint8Array;
  readonly describesItself: boolean;
  /** The names of the faults that `crash` has made. */
  readonly crashes: readonly string[];
  readonly volatileFields: readonly string[];
  /** Whether a crash is tried after each effect of a call. */
  readonly crashesAnywhere: boolean;
}

export function assumptionsOf(facts: CompiledFacts, { properties, budgets }: RunChoice): string[] {
  const { module, describesItself, crashes, volatileFields, crashesAnywhere } = facts;
  const canCrash = crashes.some((name) => budgets[name] !== 0);
  return [
    assume("compiled-memory"),
    assume("compiled-target"),
    ...assumptionsOfRust(module),
    ...(describesItself ? [assume("compiled-structs")] : []),
    ...(properties.includes("no-trap") ? [] : [assume("compiled-traps")]),
    ...(canCrash && !crashesAnywhere ? [assume("compiled-late-crashes")] : []),
    ...assumeOf("compiled-volatile", canCrash ? volatileFields : []),
  ];
}

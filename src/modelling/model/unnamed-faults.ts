/** Finds the faults that a system has only if a run names them. */

import { faultNames } from "./chosen-bounds.ts";
import { type Instance, systemOf } from "./instance.ts";

/** The faults that a run could name and does not. They have no budget, not even 0. */
export function unnamedFaultsOf({ transitions, budgets }: Instance): string[] {
  const system = systemOf.get(transitions);
  return (system && faultNames.get(system))?.filter((name) => !(name in budgets)) ?? [];
}

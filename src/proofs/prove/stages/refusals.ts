/** Finds what a proof cannot read in all parts of a model, so that one run lists it. */

import type { SystemClaims } from "../system/claims.ts";
import type { ObligationGenerator } from "../system/obligations.ts";
import type { SymbolicSystem } from "../system/symbolic-system.ts";
import { NO_CODE_LOCATION, Unprovable } from "../values/execution.ts";

interface Parts {
  readonly system: SymbolicSystem;
  readonly claims: SystemClaims;
  readonly obligations: ObligationGenerator;
  readonly actions: readonly string[];
}

/** Translates each action, conjunct and property.  @throws Unprovable with a line for each different refusal */
export function requireTranslatable({ system: { arbitrary }, claims, obligations, actions }: Parts): void {
  const refusals = new Set<string>();
  const read = <T>(code: () => T): T | undefined => {
    try {
      return code();
    } catch (error) {
      if (!(error instanceof Unprovable)) throw error;
      refusals.add(error.message);
      return undefined;
    }
  };
  if (read(() => obligations.hypotheses([])) === undefined)
    for (const claim of claims.states) read(() => claim.of(arbitrary.copy()));
  for (const action of [undefined, ...actions]) {
    const after = read(() => obligations.step(action))?.after ?? arbitrary.copy();
    for (const claim of claims.steps)
      read(() => claim.of(action === undefined ? undefined : arbitrary, after));
  }
  if (refusals.size > 0) throw new Unprovable(NO_CODE_LOCATION, [...refusals].join("\n"));
}

/** Finds what a proof cannot read in all parts of a model, so that one run lists it. */

import type { Claims } from "../system/claims.ts";
import type { Obligations } from "../system/obligations.ts";
import type { SymbolicSystem } from "../system/symbolic-system.ts";
import { NOWHERE, Unprovable } from "../values/execution.ts";

interface Parts {
  readonly system: SymbolicSystem;
  readonly claims: Claims;
  readonly obligations: Obligations;
  readonly actions: readonly string[];
}

/** Translates each action, conjunct and property.  @throws Unprovable with a line for each different refusal */
export function requireReadable({ system: { arbitrary }, claims, obligations, actions }: Parts): void {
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
  if (refusals.size > 0) throw new Unprovable(NOWHERE, [...refusals].join("\n"));
}

/** Turns the results of a mutant's trials into its fate. A result is `undefined` if a limit or an interrupt came first. */

import type { GeneratedMutant, MutantKillingCheck } from "../../../verdicts/gate/generated-mutants.ts";
import type { MutantTrialResult, MutantTrialSearch } from "./trial.ts";

/** A search, the index of its plan, and what its failure would be reported as. */
export interface MutantSearch {
  readonly search: MutantTrialSearch;
  readonly plan: number;
  readonly caught: Omit<MutantKillingCheck, "by">;
}

export type MutantJudgement = Pick<GeneratedMutant, "fate" | "caught" | "cutOff">;

/** A mutant that survives here is still to be tried at larger bounds. */
export function mutantFateAtOwnBounds(
  attempts: readonly MutantSearch[],
  result: MutantTrialResult | undefined,
): MutantJudgement {
  if (attempts.length === 0) return { fate: "not called", caught: null };
  if (result === undefined) return { fate: "not tried", caught: null };
  if (result.kind === "caught") return { fate: "caught", caught: killingCheckOf(attempts, result) };
  return judgeUncaught(attempts, result);
}

export function mutantFateAtLargerBounds(
  attempts: readonly MutantSearch[],
  result: MutantTrialResult | undefined,
  { isDormant }: { readonly isDormant: boolean },
): MutantJudgement {
  if (result?.kind === "caught") return { fate: "caught beyond", caught: killingCheckOf(attempts, result) };
  return isDormant ? { fate: "not called", caught: null } : judgeUncaught(attempts, result);
}

export function killingCheckOf(
  attempts: readonly MutantSearch[],
  { search, by }: MutantTrialResult & { kind: "caught" },
): MutantKillingCheck {
  return { ...attempts[search]!.caught, by };
}

function judgeUncaught(
  attempts: readonly MutantSearch[],
  result: MutantTrialResult | undefined,
): MutantJudgement {
  const unanswered = result?.kind === "passed" ? result.cutOff : attempts.map((_, search) => ({ search }));
  const cutOff = unanswered.map(({ search, ...counts }) => {
    const { target, raised } = attempts[search]!.caught;
    return { target, raised, ...counts };
  });
  return cutOff.length > 0 ? { fate: "undecided", caught: null, cutOff } : { fate: "survives", caught: null };
}

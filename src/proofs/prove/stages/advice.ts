/** Says why an obligation is open, as far as the solver shows it, and what to try. */

import { skolemize } from "../logic/goals.ts";
import { subterms } from "../logic/term.ts";
import { solverAssertionsForGoal } from "../solver/discharge.ts";
import type { SolverProfile, SolverQueryRunner } from "../solver/queries.ts";
import { PLAIN_STRATEGY } from "../solver/strategies.ts";
import type { Hypothesis, Obligation } from "../system/obligations.ts";

const STUCK =
  "the solver stops early, since it uses a conjunct only at nodes and indices that some formula mentions: go through your argument for this step, and state each case of a conjunct that it uses as a conjunct of its own";

export const unprovedCorollaryMessage = (corollary: string): string =>
  `cannot show that ${corollary} follows from what restsOn names, so each step must keep it: name more conjuncts with a prime, or put a corollary between them`;

/** @param lacking the claims that `restsOn` hides from it, and that exclude a counterexample at a small size */
export async function unprovedObligationAdvice(
  obligation: Obligation,
  lacking: readonly string[],
  queries: SolverQueryRunner,
): Promise<string[]> {
  const { claim, hazards, hypotheses } = obligation;
  if (lacking.length > 0) return [`it needs more than restsOn gives it: add ${lacking.join(" or ")}`];
  const profile = await queries.profile(solverAssertionsForGoal(obligation, PLAIN_STRATEGY), PLAIN_STRATEGY);
  const stuck = hypotheses.length > 0 ? [STUCK] : [];
  return [
    ...(profile.isExhausted ? [aboutBusiest(obligation, profile)] : stuck),
    ...(claim === "" && hazards.some(({ overflows }) => overflows !== undefined)
      ? ["--assume-in-range assumes that no value lies outside its type"]
      : []),
  ];
}

function aboutBusiest({ claim, hypotheses }: Obligation, { instances }: SolverProfile): string {
  const counts = new Map<string, number>();
  for (const one of hypotheses.filter(({ isMinor, isAhead, isAside }) => !isMinor && !isAhead && !isAside))
    if (one.claim !== undefined)
      counts.set(one.claim.name, (counts.get(one.claim.name) ?? 0) + countOf(one, instances));
  const [name, most = 0] = [...counts].toSorted(([, a], [, b]) => b - a)[0] ?? [];
  if (most === 0)
    return "the solver runs out of steps without using a conjunct: simplify the arithmetic, or fix a bound";
  const found = `the solver instantiates ${name} most, ${most} times`;
  if (name === claim) return `${found}: split it, or state a step of the argument as a conjunct before it`;
  return claim === ""
    ? `${found}: split it, or state as a conjunct why there is no error`
    : `${found}: hide what is not needed with restsOn: { ${JSON.stringify(claim)}: […] }, or state a step of the argument as a conjunct`;
}

function countOf({ term }: Hypothesis, instances: SolverProfile["instances"]): number {
  const hashes = new Set(
    subterms([skolemize(term)]).flatMap(({ operator, hash }) => (operator === "forall" ? [hash] : [])),
  );
  return [...hashes].reduce((sum, hash) => sum + (instances.get(hash) ?? 0), 0);
}

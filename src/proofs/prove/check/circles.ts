/** Makes sure that the obligations of a step do not reason in a circle. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Hypothesis, Obligation } from "../system/obligations.ts";

/**
 * Says which obligation assumes something of the next state that no earlier one has shown.
 * @param ofSteps the claims about the step. A theorem follows from those of its own property
 */
export function findCircularReasoning(
  chain: readonly Obligation[],
  ofSteps: readonly string[],
): string | undefined {
  const theorems = chain
    .at(-1)!
    .hypotheses.flatMap(({ claim }) => (claim?.kind === "theorem" ? [claim] : []));
  const rulesOf = (owners: readonly { readonly owner: string }[]): string[] =>
    ofSteps.filter((name) => owners.some(({ owner }) => name.startsWith(`${owner}/`)));
  const known = new Map<readonly Hypothesis[], string[]>();
  const needsOf = ({ name, claim, about, premises }: Hypothesis): string[] => {
    if (premises !== undefined)
      return getOrCreate(known, premises, () => [...new Set(premises.flatMap(needsOf))]);
    if (about !== undefined) return rulesOf(theorems);
    if (claim === undefined || name === claim.name) return [];
    return claim.kind === "theorem" ? rulesOf([claim]) : [claim.name];
  };
  const ends = new Map(chain.map(({ claim }, i) => [claim, i]));
  for (const [i, { name, hypotheses }] of chain.entries()) {
    const early = hypotheses.flatMap(needsOf).find((need) => (ends.get(need) ?? i) >= i);
    if (early !== undefined) return `"${name}" assumes ${early} before it is shown`;
  }
  return undefined;
}

/** Names the expression that is likely too hard for the solver in an open obligation. It is a guess from the kind of expression. */

import type { ModelTranslation } from "../check/translation.ts";
import { reachableSymbolsAndFacts } from "../logic/smt-lib.ts";
import type { FunctionSymbol } from "../logic/term.ts";
import type { Obligation } from "../system/obligations.ts";
import { messageWithLocation, type SolverDifficulty } from "../values/execution.ts";

const REASONS: { readonly [kind in SolverDifficulty["kind"]]: string } = {
  product: "the solver knows little about a product of two unknowns, so fix one with --bound",
  remainder: "the solver knows little about % by an unknown, so compare instead, or fix it with --bound",
  loop: "the solver knows only how the last iteration makes the result, so keep that in the state, or count with filter",
  sort: "the solver knows a sorted array only by counting, so say it with filter, every or Math.max",
  count: "the solver compares counts only in pairs, so state what follows from this one as a conjunct",
};

/** How much is quoted of each end of a long expression. */
const QUOTED = 40;

/** Whether the solver has proved no more of a loop than its last iteration. Of a maximum it knows enough. */
const isOnlyUnfolded = ({ lemmas, facts }: FunctionSymbol): boolean =>
  lemmas.some(({ otherwise }) => facts.some(({ term }) => term === otherwise));

/** At most one line. The claim comes before the step and the hypotheses, and counts come last, since most are no trouble. */
export function solverDifficultyAdvice(
  { system, obligations }: Pick<ModelTranslation, "system" | "obligations">,
  { action, formula, goal, premise, hypotheses }: Obligation,
): string[] {
  const used = hypotheses.filter(({ isAside }) => !isAside);
  const { symbols } = reachableSymbolsAndFacts([goal, premise, ...used.map(({ term }) => term)], 0);
  const formulas = [
    formula,
    ...(action === undefined ? [] : [obligations.step(action)]),
    ...obligations.before.flatMap(([claim, own]) => (used.some((one) => one.claim === claim) ? [own] : [])),
    system.setup,
  ];
  const found = formulas
    .flatMap(({ difficulties }) => difficulties)
    .filter(
      ({ kind, symbol }) =>
        symbol === undefined || (symbols.includes(symbol) && (kind !== "loop" || isOnlyUnfolded(symbol))),
    );
  const hardest = found.find(({ kind }) => kind !== "count") ?? found[0];
  if (hardest === undefined) return [];
  const code = hardest.place.text?.().replaceAll(/\s+/g, " ") ?? "this";
  const quoted = code.length > 2 * QUOTED ? `${code.slice(0, QUOTED)}…${code.slice(-QUOTED)}` : code;
  return [messageWithLocation(hardest.place, `\`${quoted}\` is likely too hard: ${REASONS[hardest.kind]}`)];
}

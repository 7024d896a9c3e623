/** Says which reductions a run has applied or might profit from, and what it has assumed. */

import { ASSUMPTION_PREFIX } from "../../modelling/model/foreign-code.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import { countWithNoun } from "../text/figures.ts";

const NAMES = { symmetry: "symmetry", roles: "roles", dead: "dead values", order: "partial order" };

/** `reduced by roles and dead values` */
export const reductionsText = ({ reductions }: Run): string =>
  `reduced by ${reductions.map((reduction) => NAMES[reduction]).join(" and ")}`;

export function reductionLines(run: Run): string[] {
  const { interchangeable, roles = [], reductions, reductionAdvice, assumptions = [] } = run;
  return [
    ...interchangeable.map((ids) => `reduced by symmetry: ${ids.join(", ")}`),
    ...roles.map((role) => `reduced by roles: ${role.ids.join(", ")} in ${role.in.join(", ")}`),
    ...deadLines(run),
    ...(reductions.includes("order")
      ? ["reduced by partial order: steps that commute are not searched in every order"]
      : []),
    ...assumptions.map((assumption) => ASSUMPTION_PREFIX + assumption),
    ...(reductionAdvice === undefined ? [] : [reductionAdvice]),
    ...(run.deadValueAdvice ?? []),
  ];
}

/** Without `--verbose`, a report names at most so many pieces of code that keep values from being dead. */
const MAX_ADVISED_PLACES = 2;

export const briefDeadValueAdvice = ({ deadValueAdvice = [] }: Run): string[] =>
  deadValueAdvice.slice(0, MAX_ADVISED_PLACES);

/** A run that has failed may have refuted a declaration, so it does not list what is dead. */
function deadLines({ dead, restarts, failure }: Run): string[] {
  if (dead === undefined || failure !== null) return [];
  const again = restarts === undefined ? "" : `; wrong guesses cost ${countWithNoun(restarts, "restart")}`;
  return [`reduced by dead values: ${dead.join(", ") || "none were found"}${again}`];
}

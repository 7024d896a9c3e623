/** Says which reductions a run has applied, or might profit from. */

import type { Run } from "../../verdict/run.ts";

export function reductionLines({
  interchangeable,
  roles = [],
  dead,
  reductions,
  reductionAdvice,
}: Run): string[] {
  return [
    ...interchangeable.map((ids) => `reduced by symmetry: ${ids.join(", ")} are interchangeable`),
    ...roles.map(
      (role) => `reduced by roles: ${role.ids.join(", ")} are interchangeable in ${role.in.join(", ")}`,
    ),
    ...(dead === undefined ? [] : [`reduced by dead values: ${dead.join(", ") || "none were found"}`]),
    ...(reductions.includes("order")
      ? ["reduced by partial order: steps that commute are not searched in every order"]
      : []),
    ...(reductionAdvice === undefined ? [] : [reductionAdvice]),
  ];
}

/** Lowers the expressions that the type checker has marked as ghosts (`types/ghosts.ts`). */

import type { Expression } from "../syntax/ast.ts";
import type { GhostQuantifierDomain, GhostTermKind, Term } from "./control-flow-graph.ts";

export function lowerGhostExpression(ghost: Expression, lower: (part: Expression) => Term): Term {
  const { span } = ghost;
  switch (ghost.kind) {
    case "name":
      return ghost.name === "done" || ghost.name === "answer"
        ? { kind: "ghost", name: ghost.name, operands: [], span }
        : { kind: "ghost", name: "specification", label: ghost.name, operands: [], span };
    case "apply":
      return {
        kind: "ghost",
        name: ghost.name.text as GhostTermKind,
        operands: ghost.arguments.map(lower),
        span,
      };
    case "field":
      return { kind: "ghost", name: "invocation", label: ghost.name.text, operands: [lower(ghost.of)], span };
    default:
      return { kind: "ghost", name: "request", operands: [], span };
  }
}

export function lowerGhostDomain(domain: Expression): GhostQuantifierDomain {
  if (domain.kind === "request") return { kind: "request" };
  if (domain.kind === "name") return { kind: domain.name as GhostQuantifierDomain["kind"] };
  const [method] = (domain as Expression & { kind: "apply" }).arguments;
  return { kind: "pending", method: (method as Expression & { kind: "name" }).name };
}

/** Traverses syntax trees to collect expressions, statements and names. */

import type { Expression, IdentifierWithSpan, Statement } from "./ast.ts";

/** Every expression in `tree`, which may be an expression, a statement, or a list of either; outer ones first. It skips invariants, which never run. */
export function expressionsIn(
  tree: Expression | Statement | readonly (Expression | Statement)[],
): Expression[] {
  const found: Expression[] = [];
  visitNode(tree, found);
  return found;
}

/** The blocks right inside a statement. */
function bodiesOf(statement: Statement): (readonly Statement[])[] {
  switch (statement.kind) {
    case "if":
      return [...statement.branches.map((branch) => branch.body), statement.otherwise ?? []];
    case "while":
    case "for-range":
    case "for-each":
    case "block":
      return [statement.body];
    default:
      return [];
  }
}

/** The bare names that a body assigns, loops included, in the order of the text. */
export function assignedNames(statements: readonly Statement[]): IdentifierWithSpan[] {
  return statements.flatMap((statement) => {
    const inner = bodiesOf(statement).flatMap(assignedNames);
    if (statement.kind === "for-range" || statement.kind === "for-each")
      return [statement.variable, ...inner];
    if (statement.kind !== "assign" || statement.target.kind !== "name" || statement.target.isOwn)
      return inner;
    return [{ text: statement.target.name, span: statement.target.span }];
  });
}

/** All statements of a body, inner ones too. */
export function statementsIn(statements: readonly Statement[]): Statement[] {
  return statements.flatMap((statement) => [statement, ...bodiesOf(statement).flatMap(statementsIn)]);
}

/** The kinds of the nodes that are not expressions. */
const statementKinds = new Set<string>([
  ...([
    "assign",
    "evaluate",
    "if",
    "while",
    "for-range",
    "for-each",
    "block",
    "break",
    "continue",
    "return",
    "abort",
    "assert",
    "effect",
  ] as const),
  ...(["range", "members"] as const),
]);

function visitNode(node: unknown, found: Expression[]): void {
  if (Array.isArray(node)) for (const part of node) visitNode(part, found);
  else if (typeof node === "object" && node !== null) {
    if ("kind" in node && node.kind === "invariant") return;
    if ("kind" in node && !statementKinds.has(node.kind as string)) found.push(node as Expression);
    for (const field in node) {
      const part = node[field as keyof typeof node];
      if (typeof part === "object" && field !== "span") visitNode(part, found);
    }
  }
}

/**
 * Has each loop that waits announce its turns, with the variables that it uses from outside its body:
 *
 *     { const $loop = {}; while (!(await tryLock(id))) { $host.onTurn($loop, [() => tryLock, () => id]); await sleep(100); } }
 *
 * The inserted calls are synchronous, so promises run in the same order as before.
 */

import type { AnyNode, DoWhileStatement, ForStatement, WhileStatement } from "acorn";
import { parseJavaScript } from "../../../../../base/javascript/parse.ts";
import { resolveNames } from "../../../../../base/javascript/scopes.ts";
import { childrenOf, isFunction, namesBoundByPattern } from "../../../../../base/javascript/syntax-tree.ts";
import {
  applyTextInsertions,
  type MappedCode,
  type TextInsertion,
} from "../../../../../modelling/model/bundling/insertions.ts";
import { insertIntrospection } from "../../../../nodes/hosts/javascript/graph/insert-introspection.ts";

/** A loop over a collection is left out: its iterator has a state that cannot be read. */
type Loop = WhileStatement | DoWhileStatement | ForStatement;

/** The bundle with its loops marked, and with the code by which closures tell their variables. Without such loops it stays as it is. */
export function markWaitingLoops(bundle: MappedCode): MappedCode {
  const program = parseJavaScript(bundle.code, { sourceType: "script", preserveParens: true });
  const insertions: TextInsertion[] = [];
  /** @param labelled the node with all its labels, which must stay next to a loop */
  const visit = (node: AnyNode, labelled: AnyNode): void => {
    const waits = isLoop(node) && isWaiting(node);
    if (waits) {
      const variables = outerVariablesOf(node, program).map((name) => `()=>${name}`);
      insertions.push(
        [labelled.start, "{const $loop={};"],
        [node.body.start, `{$host.onTurn($loop,[${variables}]);`],
      );
    }
    for (const child of childrenOf(node)) visit(child, node.type === "LabeledStatement" ? labelled : child);
    if (waits) insertions.push([node.body.end, "}"], [node.end, "}"]);
  };
  visit(program, program);
  if (insertions.length === 0) return bundle;
  return insertIntrospection(
    applyTextInsertions(
      bundle,
      insertions.sort(([a], [b]) => a - b),
    ),
    "client",
  );
}

const isLoop = (node: AnyNode): node is Loop => /^(While|DoWhile|For)Statement$/.test(node.type);

/** The nodes within one, apart from those in nested functions. */
function ownNodesOf(root: AnyNode): AnyNode[] {
  const nodes = [root];
  for (const node of nodes) if (!isFunction(node)) for (const child of childrenOf(node)) nodes.push(child);
  return nodes;
}

/** A `yield` would let other code run within a turn. */
function isWaiting(loop: Loop): boolean {
  const types = new Set(ownNodesOf(loop).map(({ type }) => type));
  return types.has("AwaitExpression") && !types.has("YieldExpression");
}

/** The names of the variables that a loop uses, and that outlast a turn. */
function outerVariablesOf(loop: Loop, program: AnyNode): string[] {
  const { uses } = resolveNames(program);
  const isInBody = ({ start, end }: AnyNode): boolean => loop.body.start <= start && end <= loop.body.end;
  const names = ownNodesOf(loop).flatMap((node) =>
    node.type === "VariableDeclaration" && node.kind === "var"
      ? node.declarations.flatMap(({ id }) => namesBoundByPattern(id))
      : [],
  );
  const nodes: AnyNode[] = [loop];
  for (const node of nodes) {
    for (const child of childrenOf(node)) nodes.push(child);
    const variable = uses.get(node)?.variable;
    if (variable !== undefined && !variable.declarations.some(isInBody)) names.push(variable.name);
  }
  return [...new Set(names)];
}

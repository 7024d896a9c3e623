/** Finds the mutations of a model in TypeScript or JavaScript. */

import type { AnyNode, IfStatement } from "acorn";
import { allSyntaxNodesIn, childrenOf, isFunction } from "../../base/javascript/syntax-tree.ts";
import {
  dropGuardEdits,
  dropStatementEdit,
  forceConditionTo,
  offByOneLiteralEdits,
  offByOneOperandEdit,
  offByOneThresholdEdits,
  replaceComparison,
  type SourceOperand,
} from "./edits.ts";
import {
  type Mutation,
  type MutationEdit,
  type ParsedScript,
  type SourcePlace,
  sortDistinctEdits,
  sourcePlaceAtOffset,
} from "./mutation.ts";
import {
  clientSyntaxNodes,
  type ExecutedActionFunctions,
  memberKey,
  propertySyntaxNodes,
  systemSyntaxNodes,
} from "./system-code.ts";

/** The mutations of the files of a model.  @param without functions to leave out */
export function scriptMutations(
  scripts: readonly ParsedScript[],
  steps: ExecutedActionFunctions,
  without: Iterable<AnyNode> = [],
): Mutation[] {
  const system = systemSyntaxNodes(treesOf(scripts), steps);
  for (const node of [...without].flatMap(allSyntaxNodesIn)) system.delete(node);
  return scripts.flatMap(({ source, tree }) => {
    const nodes = allSyntaxNodesIn(tree).filter((node) => system.has(node));
    return sortDistinctEdits(editsAmong(source.text, nodes)).map((edit) => ({ ...edit, source }));
  });
}

/**
 * The mutations of the files that clients run, each with whether one of the `operations` can lead to it. Unlike in a model, an
 * `if (…) throw …` is part of the system here.
 */
export function clientMutations(
  scripts: readonly ParsedScript[],
  operations: readonly string[],
): { readonly mutation: Mutation; readonly isCalled: boolean }[] {
  const { all, called } = clientSyntaxNodes(treesOf(scripts), operations);
  return scripts.flatMap(({ source, tree }) => {
    const editsIn = (nodes: ReadonlySet<AnyNode>): MutationEdit[] =>
      allSyntaxNodesIn(tree).flatMap((node) => (nodes.has(node) ? editsOf(source.text, node) : []));
    const reached = new Set(editsIn(called).map(({ start }) => start));
    return sortDistinctEdits(editsIn(all)).map((edit) => ({
      mutation: { ...edit, source },
      isCalled: reached.has(edit.start),
    }));
  });
}

/** The outermost functions in a tree that are not among those that have `run`, in the order of the text. */
export function unexecutedFunctions(tree: AnyNode, run: ReadonlySet<AnyNode>): AnyNode[] {
  if (isFunction(tree) && !run.has(tree)) return [tree];
  return childrenOf(tree).flatMap((child) => unexecutedFunctions(child, run));
}

/**
 * The functions that could have a mistake and get none, although they are neither part of a property nor of building the model.
 * @param built the functions that run while the model is built
 */
export function unmutatedFunctions(
  scripts: readonly ParsedScript[],
  steps: ExecutedActionFunctions,
  built: ReadonlySet<AnyNode>,
): SourcePlace[] {
  const system = systemSyntaxNodes(treesOf(scripts), steps);
  const checking = propertySyntaxNodes(treesOf(scripts));
  const run = new Set([...built, ...steps.functions]);
  return scripts.flatMap(({ source, tree }) =>
    unexecutedFunctions(tree, run)
      .filter((node) => !system.has(node) && !checking.has(node))
      .filter((node) => editsAmong(source.text, allSyntaxNodesIn(node)).length > 0)
      .map(({ start }) => sourcePlaceAtOffset(source, start)),
  );
}

const treesOf = (scripts: readonly ParsedScript[]): AnyNode[] => scripts.map(({ tree }) => tree);

function editsAmong(text: string, nodes: readonly AnyNode[]): MutationEdit[] {
  const assertions = new Set(nodes.filter(isAssertion).flatMap(allSyntaxNodesIn));
  return nodes.flatMap((node) => (assertions.has(node) ? [] : editsOf(text, node)));
}

/** The last statement of a branch. */
const endOf = ({ consequent }: IfStatement): AnyNode | undefined =>
  consequent.type === "BlockStatement" ? consequent.body.at(-1) : consequent;

/** `if (…) throw …` states a property. */
const isAssertion = (node: AnyNode): boolean =>
  node.type === "IfStatement" && !node.alternate && endOf(node)?.type === "ThrowStatement";

function editsOf(text: string, node: AnyNode): MutationEdit[] {
  switch (node.type) {
    case "ExpressionStatement":
      return [dropStatementEdit(node)];
    case "IfStatement": {
      const leaves = /^(Return|Break|Continue|Throw)Statement$/.test(endOf(node)?.type ?? "");
      const edits = dropGuardEdits({ condition: node.test, leaves, hasElse: Boolean(node.alternate) });
      // Each part of a compound guard is dropped by itself.
      const operator = node.test.type === "LogicalExpression" ? node.test.operator : undefined;
      return edits.filter(({ replacement }) => operator !== (replacement === "true" ? "&&" : "||"));
    }
    case "LogicalExpression":
      if (node.operator === "??") return [];
      return [node.left, node.right]
        .filter((operand) => operand.type !== "LogicalExpression" || operand.operator !== node.operator)
        .map((operand) => forceConditionTo(operand, node.operator === "&&"));
    case "BinaryExpression":
      return [
        ...replaceComparison(text, node.operator, node.left, node.right),
        ...(node.right.type === "Literal"
          ? []
          : offByOneThresholdEdits(text, node.operator, node, operandOf(node.right))),
      ];
    case "Literal":
      return Number.isSafeInteger(node.value) ? offByOneLiteralEdits(node, node.value as number) : [];
    case "Property":
      return memberKey(node) === "atLeast" && node.value.type !== "Literal"
        ? [
            {
              ...offByOneOperandEdit(text, operandOf(node.value), "-"),
              ...(node.shorthand && { replacement: "atLeast: atLeast - 1" }),
            },
          ]
        : [];
    default:
      return [];
  }
}

const operandOf = ({ type, start, end }: AnyNode): SourceOperand => ({
  start,
  end,
  isAtom: ["Identifier", "MemberExpression", "CallExpression"].includes(type),
});

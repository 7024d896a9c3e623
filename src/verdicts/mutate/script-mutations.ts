/** Finds the mutations of a model in TypeScript or JavaScript. */

import type { AnyNode, IfStatement } from "acorn";
import { childrenOf, isFunction, nodesIn } from "../../base/javascript/syntax-tree.ts";
import {
  dropGuard,
  dropStatement,
  fixCondition,
  replaceComparison,
  type SourceOperand,
  shiftNumber,
  shiftOperand,
  shiftThreshold,
} from "./edits.ts";
import {
  type Edit,
  inTextOrder,
  type Mutation,
  type ParsedScript,
  placeOf,
  type SourcePlace,
} from "./mutation.ts";
import { checkingCode, memberKey, type StepFunctions, systemCode } from "./system-code.ts";

/** The mutations of the files of a model.  @param without functions to leave out */
export function scriptMutations(
  scripts: readonly ParsedScript[],
  steps: StepFunctions,
  without: Iterable<AnyNode> = [],
): Mutation[] {
  const system = systemCode(treesOf(scripts), steps);
  for (const node of [...without].flatMap(nodesIn)) system.delete(node);
  return scripts.flatMap(({ source, tree }) => {
    const nodes = nodesIn(tree).filter((node) => system.has(node));
    return inTextOrder(editsAmong(source.text, nodes)).map((edit) => ({ ...edit, source }));
  });
}

/** The outermost functions in a tree that are not among those that have `run`, in the order of the text. */
export function idleFunctions(tree: AnyNode, run: ReadonlySet<AnyNode>): AnyNode[] {
  if (isFunction(tree) && !run.has(tree)) return [tree];
  return childrenOf(tree).flatMap((child) => idleFunctions(child, run));
}

/**
 * The functions that could have a mistake and get none, although they are neither part of a property nor of building the model.
 * @param built the functions that run while the model is built
 */
export function unchangedFunctions(
  scripts: readonly ParsedScript[],
  steps: StepFunctions,
  built: ReadonlySet<AnyNode>,
): SourcePlace[] {
  const system = systemCode(treesOf(scripts), steps);
  const checking = checkingCode(treesOf(scripts));
  const run = new Set([...built, ...steps.functions]);
  return scripts.flatMap(({ source, tree }) =>
    idleFunctions(tree, run)
      .filter((node) => !system.has(node) && !checking.has(node))
      .filter((node) => editsAmong(source.text, nodesIn(node)).length > 0)
      .map(({ start }) => placeOf(source, start)),
  );
}

const treesOf = (scripts: readonly ParsedScript[]): AnyNode[] => scripts.map(({ tree }) => tree);

function editsAmong(text: string, nodes: readonly AnyNode[]): Edit[] {
  const assertions = new Set(nodes.filter(isAssertion).flatMap(nodesIn));
  return nodes.flatMap((node) => (assertions.has(node) ? [] : editsOf(text, node)));
}

/** The last statement of a branch. */
const endOf = ({ consequent }: IfStatement): AnyNode | undefined =>
  consequent.type === "BlockStatement" ? consequent.body.at(-1) : consequent;

/** `if (…) throw …` states a property. */
const isAssertion = (node: AnyNode): boolean =>
  node.type === "IfStatement" && !node.alternate && endOf(node)?.type === "ThrowStatement";

function editsOf(text: string, node: AnyNode): Edit[] {
  switch (node.type) {
    case "ExpressionStatement":
      return [dropStatement(node)];
    case "IfStatement": {
      const leaves = /^(Return|Break|Continue)Statement$/.test(endOf(node)?.type ?? "");
      const edits = dropGuard({ condition: node.test, leaves, hasElse: Boolean(node.alternate) });
      // Each part of a compound guard is dropped by itself.
      const operator = node.test.type === "LogicalExpression" ? node.test.operator : undefined;
      return edits.filter(({ replacement }) => operator !== (replacement === "true" ? "&&" : "||"));
    }
    case "LogicalExpression":
      if (node.operator === "??") return [];
      return [node.left, node.right]
        .filter((operand) => operand.type !== "LogicalExpression" || operand.operator !== node.operator)
        .map((operand) => fixCondition(operand, node.operator === "&&"));
    case "BinaryExpression":
      return [
        ...replaceComparison(text, node.operator, node.left, node.right),
        ...(node.right.type === "Literal"
          ? []
          : shiftThreshold(text, node.operator, node, operandOf(node.right))),
      ];
    case "Literal":
      return Number.isSafeInteger(node.value) ? shiftNumber(node, node.value as number) : [];
    case "Property":
      return memberKey(node) === "atLeast" && node.value.type !== "Literal"
        ? [
            {
              ...shiftOperand(text, operandOf(node.value), "-"),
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

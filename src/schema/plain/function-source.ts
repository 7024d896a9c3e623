/** Reads the source of a model's functions, for mistakes that no call of them reveals. */

import { createRequire } from "node:module";
import type { AnyNode, Function as FunctionNode, Pattern } from "acorn";

export type AnyFunction = (...given: never[]) => unknown;

/** Prefixes inserted code with a comment that gives its length, so that {@link sourceOf} can remove it. */
export const marked = (text: string): string => `/*$inserted${text.length}*/${text}`;

/** The source of a function as its author wrote it.  @param filler gives what stands for a sensor of some length */
export function sourceOf(code: AnyFunction, filler = (_length: number) => ""): string {
  const [first, ...rest] = Function.prototype.toString.call(code).split(/\/\*\$inserted(\d+)\*\//);
  return (
    first +
    rest
      .map((piece, i) =>
        i % 2 === 0
          ? filler(marked("").length - 1 + piece.length + Number(piece))
          : piece.slice(Number(rest[i - 1])),
      )
      .join("")
  );
}

/** A parameter of a function. */
export interface Parameter {
  readonly pattern: Pattern;
  /** Where the body mentions it; nowhere if it is destructured. */
  readonly uses: readonly Use[];
}

export interface Use {
  readonly node: AnyNode;
  readonly parent: AnyNode;
}

/**
 * The parameter at a position; `undefined` if there is none, if the function has no source, or if a variable in it has
 * the same name. The first call loads the parser, so rule out the usual cases before.
 */
export function parameterOf(code: AnyFunction, position: number): Parameter | undefined {
  const syntax = syntaxOf(sourceOf(code));
  const pattern = syntax?.params[position];
  if (syntax === undefined || pattern === undefined) return undefined;
  if (pattern.type !== "Identifier") return { pattern, uses: [] };
  if (declares(syntax.body, pattern.name)) return undefined;
  const parts = childrenOf(syntax as AnyNode).filter(({ start }) => start > pattern.start);
  return { pattern, uses: parts.flatMap((part) => usesIn(part, syntax as AnyNode, pattern.name)) };
}

/** The expression that a function returns at its end, if it has one. It loads the parser too. */
export function resultOf(code: AnyFunction): AnyNode | undefined {
  const body = syntaxOf(sourceOf(code))?.body;
  if (body?.type !== "BlockStatement") return body;
  const last = body.body.at(-1);
  return last?.type === "ReturnStatement" ? (last.argument ?? undefined) : undefined;
}

/** Whether a function has statements, and not one expression or no source. It loads the parser too. */
export function hasBlockBody(code: AnyFunction): boolean {
  const source = sourceOf(code);
  // A function that uses `super` or a private field cannot be parsed by itself.
  return !source.endsWith("[native code] }") && syntaxOf(source)?.expression !== true;
}

/** The names that the object patterns of a function take, as `term` in `({ term }) => …`. It loads the parser too. */
export function destructuredIn(code: AnyFunction): string[] {
  const syntax = syntaxOf(sourceOf(code));
  return (syntax ? nodesIn(syntax as AnyNode) : [])
    .flatMap((node) => (node.type === "ObjectPattern" ? node.properties : []))
    .flatMap((one) =>
      one.type === "Property" && !one.computed && one.key.type === "Identifier" ? one.key.name : [],
    );
}

function syntaxOf(source: string): FunctionNode | undefined {
  const { parseExpressionAt } = createRequire(import.meta.url)("acorn") as typeof import("acorn");
  // A method is an expression only within an object.
  for (const text of [source, `{ ${source} }`]) {
    try {
      const node = parseExpressionAt(text, 0, { ecmaVersion: "latest", allowImportExportEverywhere: true });
      const [first] = node.type === "ObjectExpression" ? node.properties : [];
      const found = first?.type === "Property" ? first.value : node;
      if ("params" in found) return found;
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return undefined;
}

function usesIn(node: AnyNode, parent: AnyNode, name: string): Use[] {
  if (node.type === "Identifier")
    return node.name === name && !isFieldName(node, parent) ? [{ node, parent }] : [];
  if ("params" in node && node.params.flatMap(namesIn).includes(name)) return [];
  return childrenOf(node).flatMap((child) => usesIn(child, node, name));
}

function isFieldName(node: AnyNode, parent: AnyNode): boolean {
  if (parent.type === "MemberExpression") return !parent.computed && parent.property === node;
  return parent.type === "Property" && !parent.computed && !parent.shorthand && parent.key === node;
}

/** The names that a pattern binds or assigns. */
export function namesIn(pattern: AnyNode | null | undefined): string[] {
  switch (pattern?.type) {
    case "Identifier":
      return [pattern.name];
    case "ObjectPattern":
      return pattern.properties.flatMap(namesIn);
    case "ArrayPattern":
      return pattern.elements.flatMap(namesIn);
    case "Property":
      return namesIn(pattern.value);
    case "AssignmentPattern":
      return namesIn(pattern.left);
    case "RestElement":
      return namesIn(pattern.argument);
    case "ParenthesizedExpression":
      return namesIn(pattern.expression);
    default:
      return [];
  }
}

function declares(node: AnyNode, name: string): boolean {
  if (node.type === "VariableDeclarator" && namesIn(node.id).includes(name)) return true;
  if (node.type === "CatchClause" && namesIn(node.param).includes(name)) return true;
  return childrenOf(node).some((child) => declares(child, name));
}

/** The children of a syntax node, in the order of the text. */
export function childrenOf(node: AnyNode): AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node))
    if (Array.isArray(value)) for (const item of value.filter(isNode)) children.push(item);
    // A shorthand property has one node as its key and its value.
    else if (isNode(value) && !children.includes(value)) children.push(value);
  return children.sort((a, b) => a.start - b.start);
}

const isNode = (value: unknown): value is AnyNode =>
  typeof value === "object" && value !== null && "type" in value && "start" in value;

/** A node and all that it contains, level by level. */
export function nodesIn(root: AnyNode): AnyNode[] {
  const nodes = [root];
  for (const node of nodes) for (const child of childrenOf(node)) nodes.push(child);
  return nodes;
}

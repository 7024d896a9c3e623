/** Reads the source of a function in memory, for mistakes that no call of it reveals. */

import type { AnyNode, Function as FunctionNode, Pattern } from "acorn";
import { parseFunction } from "./parse.ts";
import { resolveNames, type VariableReference } from "./scopes.ts";
import { allSyntaxNodesIn } from "./syntax-tree.ts";

export type AnyFunction = (...given: never[]) => unknown;

/** Prefixes inserted code with a comment that gives its length, so that {@link originalFunctionText} can remove it. */
export const markInsertedCode = (text: string): string => `/*$inserted${text.length}*/${text}`;

/** The source of a function as its author wrote it.  @param filler gives what stands for a sensor of some length */
export function originalFunctionText(code: AnyFunction, filler = (_length: number) => ""): string {
  const [first, ...rest] = Function.prototype.toString.call(code).split(/\/\*\$inserted(\d+)\*\//);
  return (
    first +
    rest
      .map((piece, i) =>
        i % 2 === 0
          ? filler(markInsertedCode("").length - 1 + piece.length + Number(piece))
          : piece.slice(Number(rest[i - 1])),
      )
      .join("")
  );
}

/** A parameter of a function. */
export interface ParsedFunctionParameter {
  readonly pattern: Pattern;
  /** Where the function mentions it; nowhere if it is destructured. */
  readonly uses: readonly VariableReference[];
}

/**
 * The parameter at a position; `undefined` if there is none, if the function has no source, or if `var` declares
 * it again. The first call loads the parser, so rule out the usual cases before.
 */
export function functionParameterAt(
  code: AnyFunction,
  position: number,
): ParsedFunctionParameter | undefined {
  const syntax = syntaxOf(originalFunctionText(code));
  const pattern = syntax?.params[position];
  if (syntax === undefined || pattern === undefined) return undefined;
  if (pattern.type !== "Identifier") return { pattern, uses: [] };
  const { declarations, uses } = resolveNames(syntax).uses.get(pattern)!.variable!;
  return declarations.length > 1 ? undefined : { pattern, uses: uses.filter(({ node }) => node !== pattern) };
}

/** The expression that a function returns at its end, if it has one. It loads the parser too. */
export function returnedExpression(code: AnyFunction): AnyNode | undefined {
  const body = syntaxOf(originalFunctionText(code))?.body;
  if (body?.type !== "BlockStatement") return body;
  const last = body.body.at(-1);
  return last?.type === "ReturnStatement" ? (last.argument ?? undefined) : undefined;
}

/** Whether a function has statements, and not one expression or no source. It loads the parser too. */
export function hasBlockBody(code: AnyFunction): boolean {
  const source = originalFunctionText(code);
  // A function that uses `super` or a private field cannot be parsed by itself.
  return !source.endsWith("[native code] }") && syntaxOf(source)?.expression !== true;
}

/** The names that the object patterns of a function take, as `term` in `({ term }) => …`. It loads the parser too. */
export function destructuredNamesIn(code: AnyFunction): string[] {
  const syntax = syntaxOf(originalFunctionText(code));
  return (syntax ? allSyntaxNodesIn(syntax as AnyNode) : [])
    .flatMap((node) => (node.type === "ObjectPattern" ? node.properties : []))
    .flatMap((one) =>
      one.type === "Property" && !one.computed && one.key.type === "Identifier" ? one.key.name : [],
    );
}

const syntaxOf = (source: string): FunctionNode | undefined => parseFunction(source)?.syntax;

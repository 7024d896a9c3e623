/**
 * Reads JavaScript and TypeScript for the modules that audit, prove, rewrite or digest a user's code. It runs none of that code.
 *
 * This file turns text into a syntax tree, `syntax-tree.ts` walks trees and patterns, and `scopes.ts` finds the declaration that
 * each name refers to. `function-source.ts` starts from a function in memory, and answers questions about its text.
 *
 * No other module calls the parser or derives scopes from syntax, so all of them agree on what a name means. Importing a file of
 * this module loads no package, since most commands never parse. The analysis is not that of eslint-scope, which does not follow
 * TypeScript, `new.target`, or a function that is hoisted out of its block.
 */

import { createRequire } from "node:module";
import type { AnyNode, Function as FunctionNode, Options, Parser, Program, Property } from "acorn";
import { isFunction } from "./syntax-tree.ts";

let javaScriptParser: typeof Parser | undefined;
let typeScriptParser: typeof Parser | undefined;

/** The first parse calls this. Call it earlier in a process that goes on to replace `require` or the file system. */
export function loadParser(): typeof Parser {
  javaScriptParser ??= (createRequire(import.meta.url)("acorn") as typeof import("acorn")).Parser;
  return javaScriptParser;
}

function loadTypeScriptParser(): typeof Parser {
  type Plugin = typeof import("@sveltejs/acorn-typescript");
  const { tsPlugin } = createRequire(import.meta.url)("@sveltejs/acorn-typescript") as Plugin;
  typeScriptParser ??= loadParser().extend(tsPlugin());
  return typeScriptParser;
}

type ParseOptions = Omit<Options, "ecmaVersion">;

/** The syntax tree of some JavaScript, which is a script unless the options say otherwise.  @throws SyntaxError */
export const parseJavaScript = (code: string, options: ParseOptions = {}): Program =>
  loadParser().parse(code, { ecmaVersion: "latest", ...options });

/** The syntax tree of a module or of JSON; `undefined` for other files, and for syntax that only the bundler knows. */
export function parseJavaScriptFile(file: string, text: string): AnyNode | undefined {
  if (!/\.([cm]?[jt]s|json)$/.test(file)) return undefined;
  const parser = /ts$/.test(file) ? loadTypeScriptParser() : loadParser();
  const source = file.endsWith(".json") ? `(${text})` : text;
  try {
    return parser.parse(source, { ecmaVersion: "latest", sourceType: "module", locations: true });
  } catch {
    return undefined;
  }
}

export interface ParsedFunction {
  readonly syntax: FunctionNode;
  /** The expression that the positions refer to: the function, or an object with it as its method. */
  readonly source: string;
  /** Where the text of the function begins in `source`. */
  readonly offset: number;
}

/** A method is an expression only within an object. */
const BRACKETS = [
  ["(", ")"],
  ["({", "})"],
] as const;

/** Parses the text of a function or a method; `undefined` for a class, for native code, and for what cannot stand alone. */
export function parseFunction(text: string, options: ParseOptions = {}): ParsedFunction | undefined {
  for (const [open, close] of BRACKETS) {
    const code = open + text + close;
    const node = parseExpression(code, options);
    const method = node?.type === "ObjectExpression" ? (node.properties[0] as Property) : undefined;
    const syntax = method?.value ?? node;
    if (syntax === undefined || !isFunction(syntax)) continue;
    // The function does not close over the names in a computed key.
    const { start, end } = method?.computed ? method.key : { start: 0, end: 0 };
    const source = code.slice(0, start) + "1".repeat(end - start) + code.slice(end);
    return { syntax, source, offset: open.length };
  }
  return undefined;
}

function parseExpression(code: string, options: ParseOptions): AnyNode | undefined {
  const parser = loadParser();
  try {
    return parser.parseExpressionAt(code, 0, {
      ecmaVersion: "latest",
      allowImportExportEverywhere: true,
      ...options,
    });
  } catch {
    return undefined;
  }
}

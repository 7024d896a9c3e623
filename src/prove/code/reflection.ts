/** Looks into real functions: their syntax, the variables that they close over, and where they were written. */

import { isAbsolute } from "node:path";
import { type Function as FunctionNode, type Node, type Property, parseExpressionAt } from "acorn";
import { type FunctionFacts, factsOf, scriptAt } from "../../explore/calls/own-inspector.ts";
import { sourceOf } from "../../model/audit/probes.ts";
import { isEngineFile, nearest } from "../../model/stack.ts";
import { entry } from "../../schema/plain/entry.ts";
import { hashText } from "../../schema/plain/hash-text.ts";
import type { CodeLocation } from "../values/execution.ts";

export type RealFunction = (...given: never[]) => unknown;

export interface Reflection extends Pick<FunctionFacts, "scopes"> {
  readonly syntax: FunctionNode;
  placeOf(node: Node): CodeLocation;
}

/** `undefined` for a class, and for a function without source. */
export function reflect(code: RealFunction): Reflection | undefined {
  // Blanks in place of the audit's probes keep the columns.
  const text = sourceOf(code, (length) => " ".repeat(length));
  const parsed = parse(`(${text})`, 1) ?? parse(`({${text}})`, 2);
  if (parsed === undefined) return undefined;
  const { syntax, offset } = parsed;
  const { start, scopes } = factsOf(code);
  const origin = syntax.type === "ArrowFunctionExpression" ? 0 : text.indexOf("(");
  const name = `${start?.scriptId}:${start?.lineNumber}:${start?.columnNumber}:${hashText(text)}`;
  const places = new Map<Node, CodeLocation>();
  const placeOf = (node: Node): CodeLocation => ({
    key: `${name}:${node.start}:${node.end}`,
    isOfModel: () => !isEngineFile(scriptAt(start)?.file ?? ""),
    locate: () => locate(start, text.slice(origin, Math.max(origin, node.start - offset))),
  });
  return { syntax, scopes, placeOf: (node) => entry(places, node, () => placeOf(node)) };
}

function parse(
  text: string,
  offset: number,
): { readonly syntax: FunctionNode; readonly offset: number } | undefined {
  try {
    const node = parseExpressionAt(text, 0, {
      ecmaVersion: "latest",
      allowImportExportEverywhere: true,
      checkPrivateFields: false,
    });
    const syntax = node.type === "ObjectExpression" ? (node.properties[0] as Property).value : node;
    return syntax.type.includes("Function") ? { syntax: syntax as FunctionNode, offset } : undefined;
  } catch {
    return undefined;
  }
}

/** The place in the original file that comes after `text`, which begins at `start`. */
function locate(start: FunctionFacts["start"], text: string): string | undefined {
  const script = scriptAt(start);
  if (script === undefined || start === undefined || isEngineFile(script.file)) return undefined;
  const lines = text.split("\n");
  const [line, column] = [
    start.lineNumber + lines.length - 1,
    lines.at(-1)!.length + (lines.length === 1 ? start.columnNumber : 0),
  ];
  const at = script.sourceOf(line, column) ?? { file: script.file, line, column };
  return `${isAbsolute(at.file) ? nearest(at.file) : at.file}:${at.line + 1}:${at.column + 1}`;
}

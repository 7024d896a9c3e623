/** Looks into real functions: their syntax, the variables that they close over, and where they were written. */

import { isAbsolute } from "node:path";
import type { AnyNode, Function as FunctionNode, Node } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { hashText } from "../../../base/hash-text.ts";
import { originalFunctionText } from "../../../base/javascript/function-source.ts";
import { type ParsedFunction, parseFunction } from "../../../base/javascript/parse.ts";
import { allSyntaxNodesIn } from "../../../base/javascript/syntax-tree.ts";
import { displayPath, isEngineFile } from "../../../modelling/model/stack.ts";
import {
  inspectV8Function,
  scriptContainingFunction,
  type V8FunctionInternals,
} from "../../../search/explore/calls/own-inspector.ts";
import type { CodeLocation } from "../values/execution.ts";
import { mayBeWithinFunctionNamed, resolvedScriptNames } from "./hidden-names.ts";

export type ConcreteFunction = (...given: never[]) => unknown;

export interface FunctionReflection extends Pick<V8FunctionInternals, "scopes" | "isInWith"> {
  readonly syntax: FunctionNode;
  /** The expression that was parsed: the function, or an object with it as its method. */
  readonly source: string;
  placeOf(node: Node): CodeLocation;
  /** Whether a name may mean a function around it, and not the value that its scopes have. */
  isHidden(name: string): boolean;
  /** Whether `eval` has made it, so that its script does not show the functions around it. */
  isOfEval(): boolean;
  /** Whether a variable that seems `undefined` may not have been initialised. */
  mayBeUnset(name: string): boolean;
}

/** The inspector copies all of the engine's variables for each of its functions. Those that they read stay as they are. */
const engineFacts = new WeakMap<ConcreteFunction, V8FunctionInternals>();

/** Each size of a model has new functions with the same texts. */
const parsedTexts = new Map<string, ParsedFunction | null>();
const MAX_PARSED_TEXTS = 2000;

/** `undefined` for a class, and for a function without source. */
export function reflectFunction(code: ConcreteFunction): FunctionReflection | undefined {
  // The code that the audit has inserted is replaced by blanks, so that columns stay the same.
  const text = originalFunctionText(code, (length) => " ".repeat(length));
  if (parsedTexts.size > MAX_PARSED_TEXTS) parsedTexts.clear();
  const parsed = getOrCreate(
    parsedTexts,
    text,
    () => parseFunction(text, { checkPrivateFields: false }) ?? null,
  );
  if (parsed === null) return undefined;
  const { syntax, source, offset } = parsed;
  const facts = engineFacts.get(code) ?? inspectV8Function(code);
  const { start, scopes, isInWith } = facts;
  const isOfModel = !isEngineFile(scriptContainingFunction(start)?.file ?? "");
  if (!isOfModel) engineFacts.set(code, facts);
  const origin = syntax.type === "ArrowFunctionExpression" ? 0 : text.indexOf("(", syntax.start - offset);
  const name = `${start?.scriptId}:${start?.lineNumber}:${start?.columnNumber}:${hashText(text)}`;
  const places = new Map<Node, CodeLocation>();
  const placeOf = (node: Node): CodeLocation => {
    const before = (): string => text.slice(origin, Math.max(origin, node.start - offset));
    let range: string | undefined;
    return {
      key: `${name}:${node.start}:${node.end}`,
      range: () =>
        (range ??= `${start?.scriptId}:${start && positionAfter(start, before())}+${node.end - node.start}`),
      isOfModel: () => isOfModel,
      locate: () => locate(start, before()),
      text: () => source.slice(...extentOf(node, syntax)),
    };
  };
  const isHidden = (own: string): boolean =>
    start !== undefined && isOfModel && mayBeWithinFunctionNamed(own, code, start.scriptId);
  const mayBeUnset = (own: string): boolean =>
    start !== undefined && isOfModel && resolvedScriptNames(code, start.scriptId).isSkippable(own);
  return {
    syntax,
    source,
    scopes,
    isInWith,
    isHidden,
    isOfEval: () =>
      start !== undefined &&
      scriptContainingFunction(start) === undefined &&
      !resolvedScriptNames(code, start.scriptId).isOfConstructor,
    mayBeUnset,
    placeOf: (node) => getOrCreate(places, node, () => placeOf(node)),
  };
}

/** Where an expression begins and ends. The name of a field or a method stands for the whole read or call. */
function extentOf(node: Node, root: FunctionNode): [start: number, end: number] {
  const all = allSyntaxNodesIn(root as AnyNode);
  const read = all.find((one) => one.type === "MemberExpression" && one.property === node && !one.computed);
  const { start, end } =
    all.find((one) => one.type === "CallExpression" && one.callee === read) ?? read ?? node;
  return [start, end];
}

/** The place in the original file that comes after `text`, which begins at `start`. */
function locate(start: V8FunctionInternals["start"], text: string): string | undefined {
  const script = scriptContainingFunction(start);
  if (script === undefined || start === undefined || isEngineFile(script.file)) return undefined;
  const [line, column] = positionAfter(start, text);
  const at = script.sourceOf(line, column) ?? { file: script.file, line, column };
  return `${isAbsolute(at.file) ? displayPath(at.file) : at.file}:${at.line + 1}:${at.column + 1}`;
}

function positionAfter(
  start: NonNullable<V8FunctionInternals["start"]>,
  text: string,
): [line: number, column: number] {
  const lines = text.split("\n");
  return [
    start.lineNumber + lines.length - 1,
    lines.at(-1)!.length + (lines.length === 1 ? start.columnNumber : 0),
  ];
}

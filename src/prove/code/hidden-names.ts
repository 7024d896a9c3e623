/**
 * In `function own() { return () => own; }` as an expression, the inspector does not list `own` in the closure of the arrow
 * function. It would be taken for a variable further out, so this finds such names in the script. And the inspector shows a variable whose
 * declaration has not run as `undefined`, although reading it throws.
 */

import type { Debugger } from "node:inspector";
import { type AnyNode, parse } from "acorn";
import { entry } from "../../base/entry.ts";
import { inspecting, post } from "../../explore/calls/own-inspector.ts";
import { namesIn, nodesIn } from "../../schema/plain/function-source.ts";

interface NamedExpression {
  readonly name: string;
  readonly text: string;
}

interface Names {
  /** Whether `new Function` has made the script. */
  readonly isOfConstructor: boolean;
  readonly expressions: readonly NamedExpression[];
  /** Whether a function may see a variable of that name although a jump has skipped its declaration. */
  isSkippable(name: string): boolean;
}

const ofScripts = new Map<string, Names>();

/** @param code any function of the script */
export const namesOfScript = (code: object, scriptId: string): Names =>
  entry(ofScripts, scriptId, () => findNames(inspecting(code, () => scriptOf(scriptId))));

/** Whether a function expression of that name may stand around a function. */
export function isWithin(name: string, code: object, scriptId: string): boolean {
  const namesakes = namesOfScript(code, scriptId).expressions.filter((one) => one.name === name);
  const own = Function.prototype.toString.call(code);
  return namesakes.some(({ text }) => text !== own && text.includes(own));
}

function scriptOf(scriptId: string): string {
  post("Debugger.setSkipAllPauses", { skip: true });
  post("Debugger.enable");
  try {
    return post<Debugger.GetScriptSourceReturnType>("Debugger.getScriptSource", { scriptId }).scriptSource;
  } finally {
    post("Debugger.disable");
  }
}

/** Options with which the parser takes a module as well as a script. */
const OPTIONS = {
  ecmaVersion: "latest",
  allowImportExportEverywhere: true,
  allowReturnOutsideFunction: true,
  allowAwaitOutsideFunction: true,
} as const;

function findNames(script: string): Names {
  const nodes = nodesIn(parse(script, OPTIONS));
  const expressions = nodes.flatMap((node) =>
    node.type === "FunctionExpression" && node.id
      ? [{ name: node.id.name, text: script.slice(node.start, node.end) }]
      : [],
  );
  const blocks = nodes.flatMap((node) =>
    node.type === "BlockStatement" || node.type === "StaticBlock" ? [node.body] : [],
  );
  const uncertain = new Set(nodes.flatMap(uncertainIn));
  const known = new Map<string, boolean>();
  return {
    isOfConstructor: /^\((async )?function anonymous\(/.test(script),
    expressions,
    isSkippable: (name) =>
      entry(known, name, () => uncertain.has(name) || blocks.some((block) => isSkippableIn(block, name))),
  };
}

const isFunction = (node: AnyNode): boolean => "params" in node;

const declaredBy = (node: AnyNode): string[] =>
  node.type === "VariableDeclaration" ? node.declarations.flatMap(({ id }) => namesIn(id)) : [];

/** The names that a node declares other than in a block, where a function may see them although they get no value. */
function uncertainIn(node: AnyNode): string[] {
  const hasFunction = (...parts: AnyNode[]): boolean => parts.flatMap(nodesIn).some(isFunction);
  switch (node.type) {
    case "SwitchCase":
      return node.consequent.flatMap(declaredBy);
    case "ClassDeclaration":
    case "ClassExpression":
      return namesIn(node.id);
    case "ForOfStatement":
    case "ForInStatement":
      return hasFunction(node.left, node.right) ? declaredBy(node.left) : [];
    case "ForStatement":
      return node.init && hasFunction(node.init) ? declaredBy(node.init) : [];
    case "CatchClause":
      return namesIn(node.param);
    default:
      return "params" in node && hasFunction(...node.params) ? node.params.flatMap(namesIn) : [];
  }
}

function isSkippableIn(block: readonly AnyNode[], name: string): boolean {
  const at = block.findIndex((one) => declaredBy(one).includes(name));
  // Nearly any statement may jump, if only by an exception.
  if (at < 0) return false;
  const earlier = block.filter(({ type }, i) => i <= at || type === "FunctionDeclaration");
  const functions = earlier.flatMap(nodesIn).filter(isFunction);
  return functions.flatMap(nodesIn).some((node) => node.type === "Identifier" && node.name === name);
}

/**
 * In `function own() { return () => own; }` as an expression, the inspector does not list `own` in the closure of the arrow
 * function. It would be taken for a variable further out, so this finds such names in the script. And the inspector shows a variable whose
 * declaration has not run as `undefined`, although reading it throws.
 */

import type { Debugger } from "node:inspector";
import type { AnyNode } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { parseJavaScript } from "../../../base/javascript/parse.ts";
import { resolveNames } from "../../../base/javascript/scopes.ts";
import {
  allSyntaxNodesIn,
  childrenOf,
  isFunction,
  namesBoundByPattern,
} from "../../../base/javascript/syntax-tree.ts";
import { postToInspector, withRemoteObject } from "../../../search/explore/calls/own-inspector.ts";

interface NamedExpression {
  readonly name: string;
  readonly text: string;
}

interface ScriptNames {
  /** Whether `new Function` has made the script. */
  readonly isOfConstructor: boolean;
  readonly expressions: readonly NamedExpression[];
  /** Whether a function may see a variable of that name although a jump has skipped its declaration. */
  isSkippable(name: string): boolean;
}

const namesByScript = new Map<string, ScriptNames>();

/** @param code any function of the script */
export const resolvedScriptNames = (code: object, scriptId: string): ScriptNames =>
  getOrCreate(namesByScript, scriptId, () => findNames(withRemoteObject(code, () => scriptOf(scriptId))));

/** Whether a function expression of that name may stand around a function. */
export function mayBeWithinFunctionNamed(name: string, code: object, scriptId: string): boolean {
  const namesakes = resolvedScriptNames(code, scriptId).expressions.filter((one) => one.name === name);
  const own = Function.prototype.toString.call(code);
  return namesakes.some(({ text }) => text !== own && text.includes(own));
}

function scriptOf(scriptId: string): string {
  postToInspector("Debugger.setSkipAllPauses", { skip: true });
  postToInspector("Debugger.enable");
  try {
    return postToInspector<Debugger.GetScriptSourceReturnType>("Debugger.getScriptSource", { scriptId })
      .scriptSource;
  } finally {
    postToInspector("Debugger.disable");
  }
}

/** Options with which the parser takes a module as well as a script. */
const OPTIONS = {
  allowImportExportEverywhere: true,
  allowReturnOutsideFunction: true,
  allowAwaitOutsideFunction: true,
} as const;

function findNames(script: string): ScriptNames {
  const program = parseJavaScript(script, OPTIONS);
  const nodes = allSyntaxNodesIn(program);
  const expressions = nodes.flatMap((node) =>
    node.type === "FunctionExpression" && node.id
      ? [{ name: node.id.name, text: script.slice(node.start, node.end) }]
      : [],
  );
  const blocks = nodes.flatMap((node) =>
    node.type === "BlockStatement" || node.type === "StaticBlock" ? [node.body] : [],
  );
  const uninitialized = new Set(nodes.flatMap(uninitializedNamesIn));
  const known = new Map<string, boolean>();
  return {
    isOfConstructor: /^\((async )?function anonymous\(/.test(script),
    expressions,
    isSkippable: (name) =>
      getOrCreate(
        known,
        name,
        () => uninitialized.has(name) || blocks.some((block) => isSkippableIn(block, name, program)),
      ),
  };
}

const declaredBy = (node: AnyNode): string[] =>
  node.type === "VariableDeclaration" ? node.declarations.flatMap(({ id }) => namesBoundByPattern(id)) : [];

/** The names that a node declares other than in a block, where a function may see them although they get no value. */
function uninitializedNamesIn(node: AnyNode): string[] {
  const hasFunction = (...parts: AnyNode[]): boolean => parts.flatMap(allSyntaxNodesIn).some(isFunction);
  switch (node.type) {
    case "SwitchCase":
      return node.consequent.flatMap(declaredBy);
    case "ClassDeclaration":
    case "ClassExpression":
      return namesBoundByPattern(node.id);
    case "ForOfStatement":
    case "ForInStatement":
      return hasFunction(node.left, node.right) ? declaredBy(node.left) : [];
    case "ForStatement":
      return node.init && hasFunction(node.init) ? declaredBy(node.init) : [];
    case "CatchClause":
      return namesBoundByPattern(node.param);
    default:
      return isFunction(node) && hasFunction(...node.params) ? node.params.flatMap(namesBoundByPattern) : [];
  }
}

/** Whether a block declares a name, and makes a function that uses it before the declaration has run. */
function isSkippableIn(block: readonly AnyNode[], name: string, program: AnyNode): boolean {
  const at = block.findIndex((one) => declaredBy(one).includes(name));
  if (at < 0) return false;
  // Nearly any statement may jump, if only by an exception.
  const earlier = block.filter(({ type }, i) => i <= at || type === "FunctionDeclaration");
  const functions = earlier.flatMap(allSyntaxNodesIn).filter(isFunction);
  const { uses } = resolveNames(program);
  const declarators = childrenOf(block[at]!);
  return functions.flatMap(allSyntaxNodesIn).some((node) => {
    const variable = uses.get(node)?.variable;
    return variable?.name === name && variable.declarations.some((one) => declarators.includes(one));
  });
}

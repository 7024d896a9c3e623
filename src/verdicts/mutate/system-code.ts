/**
 * Finds the code that a model's steps depend on: the arguments of `action`, `fault`, `where` and `chosen`, the functions that steps were
 * seen to run, and every declaration that those name, directly or not. A method or a field of a class is known by its name alone.
 * Types of the state and properties are left out.
 */

import type { AnyNode } from "acorn";
import { getOrCreate } from "../../base/get-or-create.ts";
import { resolveNames, type Variable } from "../../base/javascript/scopes.ts";
import {
  allSyntaxNodesIn,
  childrenOf,
  isClass,
  isFunction,
  namesBoundByPattern,
} from "../../base/javascript/syntax-tree.ts";

/** The calls that declare steps, and those that declare what the steps are checked against. */
const STEP_BUILDERS = ["action", "fault", "where", "chosen"];
const PROPERTY_BUILDERS = [
  "always",
  "alwaysEach",
  "atEnd",
  "sometimes",
  "step",
  "eventually",
  "leadsTo",
  "infinitelyOften",
  "stable",
  "refines",
];
/** The calls that declare types. Another number there changes what a state can hold, and no step. */
const TYPE_BUILDERS = ["range", "node", "array", "record", "messages", "list", "set", "option", "oneOf"];
/** The keys under which a model has no steps. */
const OTHER_PARTS = ["properties", "extraProperties", "invariant", "hints", "dead", "bounds", "budget"];
/** The keys of functions that observe or describe a run. */
const OBSERVING_PARTS = ["observe", "after", "objects", "cost", "account", "shortfalls"];

/** What is known of a model's actions and faults. */
export interface ExecutedActionFunctions {
  readonly names: readonly string[];
  /** The functions that they were seen to run. */
  readonly functions: ReadonlySet<AnyNode>;
}

/** The syntax nodes of the system in these modules. */
export function systemSyntaxNodes(
  modules: readonly AnyNode[],
  { names, functions }: ExecutedActionFunctions,
): Set<AnyNode> {
  const candidates: AnyNode[] = [];
  const ownFunctions = new Set(modules.flatMap(functionsIn));
  const collect = (node: AnyNode, outer: "system" | "left out" | "run"): void => {
    if (isType(node)) return;
    let own = functions.has(node) ? "run" : outer;
    if (own === "system" && (isAbsentStep(node, names) || isOtherPart(node, ownFunctions))) own = "left out";
    if (own !== "left out") candidates.push(node);
    for (const child of childrenOf(node)) collect(child, own);
  };
  for (const module of modules) collect(module, "system");
  const roots = candidates.filter((node) => functions.has(node) || isRoot(node));
  return reachedFrom(roots, candidates, modules);
}

/**
 * The syntax nodes in the modules that clients run, without types and without what only tells of a run. Those are `called` that the
 * operations or the loading of a module can lead to.
 */
export function clientSyntaxNodes(
  modules: readonly AnyNode[],
  operations: readonly string[],
): { readonly all: ReadonlySet<AnyNode>; readonly called: ReadonlySet<AnyNode> } {
  const ownNodesOf = (node: AnyNode): AnyNode[] =>
    isType(node) || isReport(node) ? [] : [node, ...childrenOf(node).flatMap(ownNodesOf)];
  const all = modules.flatMap(ownNodesOf);
  const roots = modules.flatMap((module) => [
    ...childrenOf(module).filter((statement) => !declaresOnlyFunctions(statement)),
    ...operations.flatMap((name) => declaredIn(module, name)),
  ]);
  const called = reachedFrom(roots, all, modules);
  return { all: new Set(all), called };
}

/** Whether it is a statement that writes to `client.notes`, which properties read, or to the console, which nobody reads. */
function isReport(node: AnyNode): boolean {
  if (node.type !== "ExpressionStatement") return false;
  const { expression } = node;
  const path = (part: AnyNode): string => {
    if (part.type === "MemberExpression") return `${path(part.object)}.${memberNameOf(part)}`;
    if (part.type === "AssignmentExpression") return path(part.left);
    if (part.type === "UpdateExpression") return path(part.argument);
    return part.type === "CallExpression" ? path(part.callee) : (nameOf(part) ?? "");
  };
  return /^(client\.notes|console)\./.test(path(expression));
}

function declaresOnlyFunctions(statement: AnyNode): boolean {
  const node = (statement.type === "ExportNamedDeclaration" && statement.declaration) || statement;
  if (node.type === "VariableDeclaration")
    return node.declarations.every(({ init }) => init && isFunction(init));
  return node.type === "FunctionDeclaration";
}

/** The syntax nodes that properties, views and types depend on. */
export function propertySyntaxNodes(modules: readonly AnyNode[]): Set<AnyNode> {
  const ownFunctions = new Set(modules.flatMap(functionsIn));
  const nodes = modules.flatMap(allSyntaxNodesIn);
  const roots = nodes.filter(
    (node) => isOtherPart(node, ownFunctions) || OBSERVING_PARTS.includes(memberKey(node) ?? ""),
  );
  return reachedFrom(roots, nodes, modules);
}

/** The candidates that the roots contain or name, directly or not. */
function reachedFrom(
  roots: readonly AnyNode[],
  candidates: readonly AnyNode[],
  modules: readonly AnyNode[],
): Set<AnyNode> {
  const methods = new Map<string | undefined, AnyNode[]>();
  for (const node of candidates)
    if (isMember(node) && isFunction(node.value)) getOrCreate(methods, memberKey(node), () => []).push(node);
  const fields = new Map<string | undefined, AnyNode[]>();
  for (const [name, node] of candidates.flatMap(fieldsSetBy)) getOrCreate(fields, name, () => []).push(node);
  const destructured = new Set<AnyNode>(
    candidates.flatMap((node) => (node.type === "ObjectPattern" ? node.properties : [])),
  );
  const exported = (name: string): AnyNode[] => modules.flatMap((module) => declaredIn(module, name));
  const imported = (node: AnyNode): AnyNode[] => {
    if (node.type === "ImportSpecifier") return exported(nameOf(node.imported)!);
    return node.type === "ImportDefaultSpecifier" ? modules.flatMap(defaultFunctionOf) : [node];
  };
  const uses = new Map(modules.flatMap((module) => [...resolveNames(module).uses]));
  const declarationsOf = (node: AnyNode): AnyNode[] => codeOf(uses.get(node)?.variable).flatMap(imported);
  const isNamespace = (node: AnyNode): boolean =>
    declarationsOf(node)[0]?.type === "ImportNamespaceSpecifier";
  const namedBy = (node: AnyNode): AnyNode[] => {
    if (node.type === "MemberExpression" && !node.computed) {
      const name = nameOf(node.property) ?? "";
      return isNamespace(node.object) ? exported(name) : (methods.get(name) ?? []);
    }
    if (isMember(node) && destructured.has(node)) return methods.get(memberKey(node)) ?? [];
    return declarationsOf(node);
  };

  const allowed = new Set(candidates);
  const reached = new Set(roots);
  for (const node of reached) {
    const named = namedBy(node);
    // `rules.grants` needs one method, and not the others of its object.
    const isOneMethod =
      node.type === "MemberExpression" && node.object.type === "Identifier" && named.length > 0;
    const name = destructured.has(node) ? memberKey(node) : memberNameOf(node);
    const read = name === undefined ? [] : (fields.get(name) ?? []);
    for (const next of [...(isOneMethod ? [] : childrenOf(node)), ...named, ...read])
      if (allowed.has(next)) reached.add(next);
  }
  return reached;
}

/** The fields that a member of a class gives their first values, each with the code that does so. */
function fieldsSetBy(node: AnyNode): [name: string | undefined, code: AnyNode][] {
  if (node.type === "PropertyDefinition") return node.value ? [[nameOf(node.key), node.value]] : [];
  if (node.type !== "MethodDefinition" || node.kind !== "constructor") return [];
  return allSyntaxNodesIn(node).flatMap((one) =>
    one.type === "AssignmentExpression" ? [[memberNameOf(one.left), one.right]] : [],
  );
}

const memberNameOf = (node: AnyNode): string | undefined =>
  node.type === "MemberExpression" && !node.computed ? nameOf(node.property) : undefined;

type Member = AnyNode & { type: "Property" | "MethodDefinition" };

const isMember = (node: AnyNode): node is Member =>
  node.type === "Property" || node.type === "MethodDefinition";

function nameOf(node: AnyNode): string | undefined {
  if (node.type === "PrivateIdentifier") return `#${node.name}`;
  return node.type === "Identifier" ? node.name : node.type === "Literal" ? String(node.value) : undefined;
}

/** The key of a member of an object or class, unless it is computed. */
export const memberKey = (node: AnyNode): string | undefined =>
  isMember(node) && !node.computed ? nameOf(node.key) : undefined;

/** `action` for both `action(…)` and `words.action(…)`. */
function calledName(node: AnyNode): string | undefined {
  if (node.type !== "CallExpression") return undefined;
  return nameOf(node.callee.type === "MemberExpression" ? node.callee.property : node.callee);
}

const isStep = (node: AnyNode): boolean => STEP_BUILDERS.includes(calledName(node) ?? "");

/** The sizes of quorums are often declared apart from the actions that use them. */
const isRoot = (node: AnyNode): boolean => isStep(node) || memberKey(node) === "atLeast";

/** Types exist only for the compiler. */
const isType = (node: AnyNode): boolean => /^TS(Type|Interface|Literal)(?!Assertion)/.test(node.type);

const declaresStep = (node: AnyNode): boolean =>
  isMember(node) && ["action", "fault"].includes(calledName(node.value) ?? "");

/** Whether it declares an action or a fault that only another variant of the model has. */
function isAbsentStep(node: AnyNode, names: readonly string[]): boolean {
  const key = memberKey(node);
  return key !== undefined && declaresStep(node) && key !== "init" && !names.includes(key);
}

/** Whether it declares properties, bounds or types of the state. */
function isOtherPart(node: AnyNode, ownFunctions: ReadonlySet<string>): boolean {
  const key = memberKey(node);
  if (key !== undefined) return !declaresStep(node) && OTHER_PARTS.includes(key);
  const name = node.type === "CallExpression" ? nameOf(node.callee) : undefined;
  return (
    name !== undefined && !ownFunctions.has(name) && [...TYPE_BUILDERS, ...PROPERTY_BUILDERS].includes(name)
  );
}

/** The names of the functions that a module declares anywhere. A model may have a `step` or a `list` of its own. */
function functionsIn(module: AnyNode): string[] {
  return allSyntaxNodesIn(module).flatMap((node) => {
    if (node.type === "FunctionDeclaration") return namesBoundByPattern(node.id);
    return node.type === "VariableDeclarator" && node.init && isFunction(node.init)
      ? namesBoundByPattern(node.id)
      : [];
  });
}

/** The function that a module exports by default. A model's own default export is a call, so it is not taken for one. */
const defaultFunctionOf = (module: AnyNode): AnyNode[] =>
  childrenOf(module).flatMap((node) => {
    if (node.type !== "ExportDefaultDeclaration") return [];
    const { declaration } = node;
    if (declaration.type === "Identifier") return declaredIn(module, declaration.name);
    return isFunction(declaration) ? [declaration] : [];
  });

/** The declarations of a name at the top level of a module. */
const declaredIn = (module: AnyNode, name: string): AnyNode[] =>
  codeOf(resolveNames(module).topLevel.get(name));

/** The declarations that a use of a variable depends on. Naming a class needs none of its methods. */
const codeOf = (variable: Variable | undefined): AnyNode[] =>
  variable?.declarations.filter((declaration) => !isClass(declaration)) ?? [];

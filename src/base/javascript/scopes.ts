/**
 * Finds the variable that each name in a syntax tree refers to. It follows the text alone, so it knows nothing of the variables
 * that `eval` and `with` add.
 */

import type { AnyNode, Function as FunctionNode } from "acorn";
import { getOrCreate } from "../get-or-create.ts";
import {
  assignedPatternOf,
  assignmentTargetsIn,
  childrenOf,
  isClass,
  isFunction,
  namesBoundByPattern,
} from "./syntax-tree.ts";

/** A declared name, or the `this`, `arguments` or `new.target` of a function. */
export interface Variable {
  readonly name: string;
  readonly scope: Scope;
  /** Each is a declarator, a whole parameter, a function, a class, or the specifier of an import. */
  readonly declarations: AnyNode[];
  readonly uses: VariableReference[];
}

export interface Scope {
  readonly outer: Scope | undefined;
  /** The function or class whose outermost scope it is, if any. */
  readonly closure: AnyNode | undefined;
  /** Whether `var` declares into it. */
  readonly holdsVars: boolean;
  /** Whether it is the body of a function, so that `outer` has the parameters. */
  readonly isBody: boolean;
  readonly variables: Map<string, Variable>;
  /** The functions of its inner blocks. They are variables of this scope too, unless the code is strict. */
  readonly hoisted: Map<string, Variable>;
}

/** A place that names a variable. The name in a declaration is one too. */
export interface VariableReference {
  readonly name: string;
  readonly node: AnyNode;
  readonly parent: AnyNode;
  readonly scope: Scope;
  /** Whether it assigns the variable. A declaration does not. */
  readonly isAssignment: boolean;
  /** What it refers to in strict code; `undefined` if the name is free, which means that the tree does not declare it. */
  readonly variable: Variable | undefined;
  /** All that it may refer to, innermost first: functions that are hoisted out of blocks, and then `variable`. */
  readonly candidates: readonly Variable[];
}

export interface ResolvedNames {
  /** By node, in the order of the text, except that the variables of an assignment come before all else in it. */
  readonly uses: ReadonlyMap<AnyNode, VariableReference>;
  /** The variables that a module or a script declares outside of all blocks and functions. */
  readonly topLevel: ReadonlyMap<string, Variable>;
}

const resolved = new WeakMap<AnyNode, ResolvedNames>();

/** Resolves the names in a module, a script or a function, once for each tree. */
export function resolveNames(root: AnyNode | FunctionNode): ResolvedNames {
  const tree = root as AnyNode;
  return getOrCreate(resolved, tree, () => {
    const top = scopeIn(undefined, { holdsVars: true });
    const collector = new Collector();
    collector.visit(tree, tree, top);
    const uses = new Map<AnyNode, VariableReference>();
    for (const [node, mention] of collector.mentions) uses.set(node, resolve(mention));
    return { uses, topLevel: top.variables };
  });
}

/** The names that a function takes from outside. Its own name is not among them. */
export function freeNamesOf(syntax: FunctionNode): Set<string> {
  const uses = [...resolveNames(syntax).uses.values()];
  return new Set(
    uses.flatMap(({ name, node, variable }) => (node.type === "Identifier" && !variable ? name : [])),
  );
}

/** The functions and classes that stand between a use and the scope of its variable, innermost first. */
export function closuresCapturingReference(use: VariableReference, variable: Variable): AnyNode[] {
  const closures: AnyNode[] = [];
  for (let { scope } = use; scope !== variable.scope; scope = scope.outer!)
    if (scope.closure !== undefined) closures.push(scope.closure);
  return closures;
}

/** A use that is not yet resolved. That waits for the end of the walk, because a declaration may follow its uses. */
type Mention = Omit<VariableReference, "variable" | "candidates">;

function resolve(mention: Mention): VariableReference {
  const candidates: Variable[] = [];
  let variable: Variable | undefined;
  for (let scope: Scope | undefined = mention.scope; scope && !variable; scope = scope.outer) {
    variable = scope.variables.get(mention.name);
    const candidate = variable ?? scope.hoisted.get(mention.name);
    if (candidate !== undefined) candidates.push(candidate);
  }
  const { name, node, parent, scope, isAssignment } = mention;
  const use = { name, node, parent, scope, isAssignment, variable, candidates };
  for (const candidate of candidates) candidate.uses.push(use);
  return use;
}

const OPENS_BLOCK = /^(Block|For|ForIn|ForOf|Switch)Statement$|^CatchClause$/;

/** Declares the variables of a tree in their scopes, and collects the places that name one. */
class Collector {
  readonly mentions = new Map<AnyNode, Mention>();
  /** The variables that are being assigned. Each has its place in `mentions` before the walk reaches it. */
  readonly #assigned = new Set<AnyNode>();

  visit(node: AnyNode, parent: AnyNode, around: Scope): void {
    // The defaults of parameters do not see the variables of the body.
    const isBody = isFunction(parent) && node === parent.body;
    const scope = OPENS_BLOCK.test(node.type) ? scopeIn(around, { isBody }) : around;
    declareNamesOf(node, scope);
    for (const target of assignmentTargetsIn(assignedPatternOf(node))) {
      if (target.type !== "Identifier") continue;
      this.#assigned.add(target);
      this.#mention(target, node, scope);
    }
    this.#mention(node, parent, scope);
    const inner = scopeWithin(node, scope);
    for (const child of childrenOf(node))
      if (!isLabel(child, node)) this.visit(child, node, isOutside(child, node) ? around : inner);
  }

  #mention(node: AnyNode, parent: AnyNode, scope: Scope): void {
    const name = variableNameOf(node);
    if (name !== undefined)
      this.mentions.set(node, { name, node, parent, scope, isAssignment: this.#assigned.has(node) });
  }
}

function variableNameOf(node: AnyNode): string | undefined {
  if (node.type === "Identifier") return node.name;
  if (node.type === "ThisExpression" || node.type === "Super") return "this";
  return node.type === "MetaProperty" && node.meta.name === "new" ? "new.target" : undefined;
}

/** Whether a child is the name of a property, an export or a statement, and so no variable. */
function isLabel(child: AnyNode, parent: AnyNode): boolean {
  if ("key" in parent && "computed" in parent)
    return !parent.computed && child === parent.key && child !== parent.value;
  if (parent.type === "MemberExpression") return !parent.computed && child === parent.property;
  if (parent.type === "ImportSpecifier" || parent.type === "ExportSpecifier") return child !== parent.local;
  return parent.type === "MetaProperty" || ("label" in parent && child === parent.label);
}

/** Whether a child is computed outside the scope that its parent opens. */
const isOutside = (child: AnyNode, parent: AnyNode): boolean =>
  ("key" in parent && child === parent.key) || ("discriminant" in parent && child === parent.discriminant);

function scopeIn(
  outer: Scope | undefined,
  { closure, isBody = false, holdsVars = isBody }: Partial<Scope> = {},
): Scope {
  return { outer, closure, holdsVars, isBody, variables: new Map(), hoisted: new Map() };
}

const IMPLICIT_NAMES = ["this", "arguments", "new.target"];

/** The scope inside a function, a class, a namespace, a static block or the initializer of a field; `outer` for other nodes. */
function scopeWithin(node: AnyNode, outer: Scope): Scope {
  if (node.type === "StaticBlock" || node.type === "PropertyDefinition") {
    const scope = scopeIn(outer, { holdsVars: true });
    declare(scope, IMPLICIT_NAMES);
    return scope;
  }
  if ((node.type as string) === "TSModuleBlock") return scopeIn(outer, { holdsVars: true });
  if (!isFunction(node) && !isClass(node)) return outer;
  // The name of an expression has a scope of its own, so a parameter can hide it.
  const named = scopeIn(outer, { closure: node });
  if (node.type.endsWith("Expression")) declare(named, namesBoundByPattern(node.id), node);
  if (!isFunction(node)) return named;
  const scope = scopeIn(named);
  if (node.type !== "ArrowFunctionExpression") declare(scope, IMPLICIT_NAMES);
  for (const parameter of node.params) declare(scope, namesBoundByPattern(parameter), parameter);
  return scope;
}

/** Declares what a node that stands in `scope` adds to it, or to the function around it. */
function declareNamesOf(node: AnyNode, scope: Scope): void {
  switch (node.type) {
    case "VariableDeclaration":
      for (const declarator of node.declarations)
        for (const name of namesBoundByPattern(declarator.id))
          declare(node.kind === "var" ? homeOfVar(name, scope) : scope, [name], declarator);
      break;
    case "FunctionDeclaration":
      declare(scope, namesBoundByPattern(node.id), node);
      for (const name of namesBoundByPattern(node.id)) {
        const home = homeOfVar(name, scope);
        if (home !== scope) variableIn(home.hoisted, name, home).declarations.push(node);
      }
      break;
    case "ClassDeclaration":
      declare(scope, namesBoundByPattern(node.id), node);
      break;
    case "CatchClause":
      if (node.param) declare(scope, namesBoundByPattern(node.param), node.param);
      break;
    case "ImportDeclaration":
      for (const specifier of node.specifiers) declare(scope, [specifier.local.name], specifier);
      break;
  }
}

/** The scope into which `var` declares a name. With the name of a parameter, it declares that parameter again. */
function homeOfVar(name: string, scope: Scope): Scope {
  if (!scope.holdsVars) return homeOfVar(name, scope.outer!);
  return scope.isBody && scope.outer!.variables.has(name) ? scope.outer! : scope;
}

function declare(scope: Scope, names: readonly string[], declaration?: AnyNode): void {
  for (const name of names) {
    const { declarations } = variableIn(scope.variables, name, scope);
    if (declaration !== undefined) declarations.push(declaration);
  }
}

const variableIn = (variables: Map<string, Variable>, name: string, scope: Scope): Variable =>
  getOrCreate(variables, name, () => ({ name, scope, declarations: [], uses: [] }));

/** Finds the variables that each function and class of a file captures. */

import type { AnyNode, Program } from "acorn";
import { entry } from "../../../../base/entry.ts";
import { childrenOf, namesIn } from "../../../../schema/plain/function-source.ts";

/** A declared name, `this`, `arguments` or `new.target`. */
export interface ScopeVariable {
  readonly name: string;
  isAssigned: boolean;
}

export interface Variables {
  /** What each function or class uses of the scopes around it, without the file's top level. */
  readonly captures: ReadonlyMap<AnyNode, ReadonlySet<ScopeVariable>>;
  /** The variables of the top level that a function or class uses. */
  readonly topLevel: ReadonlySet<ScopeVariable>;
}

interface Scope {
  readonly outer: Scope | undefined;
  /** The function or class that opens it, if any. */
  readonly closure: AnyNode | undefined;
  /** Whether `var` declares into it. */
  readonly holdsVars: boolean;
  readonly variables: Map<string, ScopeVariable>;
  /** The functions of its inner blocks. They are variables of this scope too, unless the code is strict. */
  readonly hoisted: Map<string, ScopeVariable>;
}

interface Use {
  readonly name: string;
  readonly scope: Scope;
  readonly isAssignment: boolean;
}

export function variablesIn(program: Program): Variables {
  const uses = new Uses();
  uses.visit(program, scopeIn(undefined, { holdsVars: true }));
  const captures = new Map<AnyNode, Set<ScopeVariable>>();
  const topLevel = new Set<ScopeVariable>();
  for (const use of uses.found)
    for (const { variable, home, crossed } of meaningsOf(use)) {
      variable.isAssigned ||= use.isAssignment;
      if (home.outer !== undefined)
        for (const closure of crossed) entry(captures, closure, () => new Set()).add(variable);
      else if (crossed.length > 0) topLevel.add(variable);
    }
  return { captures, topLevel };
}

/** The variables that a use may mean, each with its scope and the closures on the way there. */
function* meaningsOf({
  name,
  scope,
}: Use): Generator<{ variable: ScopeVariable; home: Scope; crossed: AnyNode[] }> {
  const crossed: AnyNode[] = [];
  for (let home: Scope | undefined = scope; home !== undefined; home = home.outer) {
    const variable = home.variables.get(name) ?? home.hoisted.get(name);
    if (variable !== undefined) yield { variable, home, crossed };
    if (home.variables.has(name)) return;
    if (home.closure !== undefined) crossed.push(home.closure);
  }
}

const homeOfVars = (scope: Scope): Scope => (scope.holdsVars ? scope : homeOfVars(scope.outer!));

function scopeIn(outer: Scope | undefined, { closure, holdsVars = false }: Partial<Scope> = {}): Scope {
  return { outer, closure, holdsVars, variables: new Map(), hoisted: new Map() };
}

function declare(scope: Scope, ...names: string[]): void {
  for (const name of names) entry(scope.variables, name, () => ({ name, isAssigned: false }));
}

function hoist(block: Scope, name: string): void {
  homeOfVars(block).hoisted.set(name, { name, isAssigned: false });
}

const OPENS_BLOCK = /^(Block|For|ForIn|ForOf|Switch)Statement$|^CatchClause$/;

const OPENS_BODY = /Function|^Class(Declaration|Expression)$|^StaticBlock$|^PropertyDefinition$/;

/** Collects the uses of names. They are resolved afterwards, because a declaration may follow its uses. */
class Uses {
  readonly found: Use[] = [];

  visit(node: AnyNode, around: Scope): void {
    const scope = OPENS_BLOCK.test(node.type) ? scopeIn(around) : around;
    this.#noteBindings(node, scope);
    if (node.type === "Identifier") this.#use(node.name, scope);
    if (node.type === "ThisExpression" || node.type === "Super") this.#use("this", scope);
    if (node.type === "MetaProperty" && node.meta.name === "new") this.#use("new.target", scope);
    const inner = OPENS_BODY.test(node.type) ? scopeOf(node, scope) : scope;
    for (const child of childrenOf(node))
      if (!isLabel(child, node)) this.visit(child, isOutside(child, node) ? around : inner);
  }

  /** Notes the names that a node declares in `scope`, and those that it assigns. */
  #noteBindings(node: AnyNode, scope: Scope): void {
    if (node.type === "FunctionDeclaration" && node.id) hoist(scope, node.id.name);
    if (node.type === "VariableDeclaration") {
      const home = node.kind === "var" ? homeOfVars(scope) : scope;
      declare(home, ...node.declarations.flatMap(({ id }) => namesIn(id)));
    } else if (node.type === "FunctionDeclaration" || node.type === "ClassDeclaration") {
      if (node.id) declare(scope, node.id.name);
    } else if (node.type === "CatchClause") declare(scope, ...namesIn(node.param));
    else if (node.type === "ImportDeclaration")
      declare(scope, ...node.specifiers.map(({ local }) => local.name));
    else if (node.type === "UpdateExpression") this.#assign(node.argument, scope);
    else if (/^(AssignmentExpression|For(In|Of)Statement)$/.test(node.type) && "left" in node)
      this.#assign(node.left, scope);
  }

  #assign(target: AnyNode, scope: Scope): void {
    for (const name of namesIn(target)) this.found.push({ name, scope, isAssignment: true });
  }

  #use(name: string, scope: Scope): void {
    this.found.push({ name, scope, isAssignment: false });
  }
}

/** Whether a child is computed outside the scope that its parent opens. */
const isOutside = (child: AnyNode, parent: AnyNode): boolean =>
  ("key" in parent && child === parent.key) || ("discriminant" in parent && child === parent.discriminant);

/** Whether a child is the name of a property or of a statement, and so no variable. */
function isLabel(child: AnyNode, parent: AnyNode): boolean {
  if ("key" in parent && "computed" in parent)
    return !parent.computed && child === parent.key && child !== parent.value;
  if (parent.type === "MemberExpression") return !parent.computed && child === parent.property;
  return parent.type === "MetaProperty" || ("label" in parent && child === parent.label);
}

/** The scope inside a function, a class, a static block or the initializer of a field. */
function scopeOf(node: AnyNode, outer: Scope): Scope {
  const isClass = node.type.startsWith("Class");
  const scope = scopeIn(outer, { closure: isClass || "params" in node ? node : undefined, holdsVars: true });
  if (!isClass && node.type !== "ArrowFunctionExpression") declare(scope, "this", "arguments", "new.target");
  if ("params" in node) declare(scope, ...node.params.flatMap(namesIn));
  if ((node.type === "FunctionExpression" || node.type === "ClassExpression") && node.id)
    declare(scope, node.id.name);
  return scope;
}

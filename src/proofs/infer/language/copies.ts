/**
 * Copies a pure function out of a model, with all that it closes over, since a file of conjuncts cannot import a private one. A
 * wrong copy does no harm: the clauses that call it fail in the samples.
 */

import type { AnyNode } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { resolveNames } from "../../../base/javascript/scopes.ts";
import { allSyntaxNodesIn, childrenOf, isFunction } from "../../../base/javascript/syntax-tree.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { functionsIn, lastAccessedName, type ModelFunction, readModelFunction } from "./model-functions.ts";

/** A mark for the places in a copy where TypeScript needs a type, since the types of the original are gone. */
export const MISSING_TYPE_MARK = "/*: any */";

export class CopiedModelDeclarations {
  /** Each uses only bounds and earlier ones, unless it is a function. */
  readonly declarations: string[] = [];
  readonly #instance: Instance;
  readonly #free: readonly string[];
  readonly #taken: Set<string>;
  readonly #names = new Map<unknown, string>();

  constructor(instance: Instance, free: readonly string[], taken: readonly string[]) {
    this.#instance = instance;
    this.#free = free;
    this.#taken = new Set(taken);
  }

  /** The code of an expression within a function. */
  codeOf(root: AnyNode, within: ModelFunction): string {
    const parameters = allSyntaxNodesIn(root)
      .flatMap((node): AnyNode[] => (isFunction(node) ? node.params : []))
      .map((node) => (node.type === "AssignmentPattern" ? node.left : node));
    const copied = (node: AnyNode): string => {
      const value = isMethodOfValue(node, within) ? undefined : within.outerValue(node);
      if (value !== undefined) return this.#codeOfOuter(value, node, within);
      if (node.type === "Property" && node.shorthand && within.outerValue(node.value) !== undefined)
        return `${lastAccessedName(node.key)}: ${copied(node.value)}`;
      let code = "";
      let at = node.start;
      for (const part of partsOf(node)) {
        const isBare = node.type === "ArrowFunctionExpression" && part.start === node.start;
        code += within.source.slice(at, part.start) + (isBare ? `(${copied(part)})` : copied(part));
        at = part.end;
      }
      return code + within.source.slice(at, node.end) + (parameters.includes(node) ? MISSING_TYPE_MARK : "");
    };
    const code = dedented(copied(root));
    return root.type === "FunctionExpression" && code.startsWith("(") ? `function ${code}` : code;
  }

  /** The code of a function of the model, or of plain data. */
  codeOfValue(value: unknown): string {
    const own = readModelFunction(value);
    if (own?.isOfModel) return this.codeOf(own.syntax, own);
    if (Array.isArray(value)) return `[${value.map((item) => this.codeOfValue(item)).join(", ")}]`;
    if (value?.constructor?.name !== "Object")
      return Object(value) === value ? "undefined" : literalOf(value);
    const fields = Object.entries(value).map(
      ([name, field]) => `${literalOf(name)}: ${this.codeOfValue(field)}`,
    );
    return `{ ${fields.join(", ")} }`;
  }

  #codeOfOuter(value: unknown, node: AnyNode, within: ModelFunction): string {
    const name = lastAccessedName(node);
    if (this.#free.includes(name) && this.#instance.bounds[name] === value) return name;
    if (Object(value) === value) return this.#declare(value, name, () => this.codeOfValue(value));
    // A number may depend on the bounds.
    for (const around of typeof value === "number" ? functionsIn(this.#instance.model.system) : [])
      for (const declaration of declarationsOf(node, { within, around }))
        if (
          declaration.type === "VariableDeclarator" &&
          lastAccessedName(declaration.id) === name &&
          declaration.init
        )
          return `(${this.codeOf(declaration.init, around)})`;
    return literalOf(value);
  }

  #declare(value: unknown, wish: string, code: () => string): string {
    return getOrCreate(this.#names, value, () => {
      let name = wish;
      for (let number = 2; this.#taken.has(name); number++) name = `${wish}${number}`;
      this.#taken.add(name);
      // A function may call itself.
      this.#names.set(value, name);
      this.declarations.push(`const ${name}${MISSING_TYPE_MARK} = ${code()};`);
      return name;
    });
  }
}

/** The nodes that may declare an outer name, in a function `around` the one `within` which it is used. For a field, any node may. */
function declarationsOf(
  node: AnyNode,
  { within, around }: { within: ModelFunction; around: ModelFunction },
): readonly AnyNode[] {
  const offset = around.source.indexOf(within.source.slice(within.syntax.start, within.syntax.end));
  if (offset < 0) return [];
  if (node.type !== "Identifier") return allSyntaxNodesIn(around.syntax);
  const start = offset + node.start - within.syntax.start;
  const uses = [...resolveNames(around.syntax).uses.values()];
  return uses.find((use) => use.node.start === start)?.variable?.declarations ?? [];
}

/** The last line of a function tells how deep it stood. */
const dedented = (code: string): string => code.replaceAll(/\n[ \t]*(?=.*$)/.exec(code)?.[0] ?? "\n", "\n");

const literalOf = (value: unknown): string =>
  typeof value === "string" ? JSON.stringify(value) : String(value);

/** Such as `list.find`, of which only the list can be copied. */
const isMethodOfValue = (node: AnyNode, { outerValue }: ModelFunction): boolean =>
  node.type === "MemberExpression" &&
  typeof outerValue(node) === "function" &&
  !Object.hasOwn(Object(outerValue(node.object)), lastAccessedName(node));

/** The children of a node in their order, without those that only name it or a field. */
function partsOf(node: AnyNode): AnyNode[] {
  if (node.type === "MemberExpression" && !node.computed) return [node.object];
  if (node.type === "Property" && !node.computed) return [node.value];
  if (isFunction(node)) return [...node.params, node.body];
  return childrenOf(node);
}

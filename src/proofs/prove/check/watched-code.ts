/**
 * Copies of a model's real functions that tell their operands. A copy is compiled from the function's text, and gets the values
 * that the function closes over. JavaScript runs it, so it shares nothing with the translation.
 */

import { types } from "node:util";
import type { AnyNode } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { findOuterVariableWrite } from "../../../base/javascript/outer-writes.ts";
import { freeNamesOf } from "../../../base/javascript/scopes.ts";
import { childrenOf, isOptionalChain } from "../../../base/javascript/syntax-tree.ts";
import { originalsByWrapper } from "../../../modelling/model/declared.ts";
import type { Instance, Transition } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import type { Answer, Property } from "../../../modelling/model/property.ts";
import type { CodeTransform } from "../../../modelling/schema/domain.ts";
import { MutablePartType, Scalar } from "../../../modelling/schema/drafts/type.ts";
import { equal } from "../../../modelling/schema/equal.ts";
import { type ConcreteFunction, type FunctionReflection, reflectFunction } from "../code/reflection.ts";
import type { CodeLocation } from "../values/execution.ts";

/** One side of an operator, one argument of a call, one item of an array, an index, or what a branch tests. */
export interface WatchedOperand {
  readonly place: CodeLocation;
  readonly side: number;
}

/** @param isWhole whether the contents of an object are compared, and not its identity */
export type OperandWatcher = (operand: WatchedOperand, value: unknown, isWhole: boolean) => void;

/** The names under which a copy calls its watcher. */
const OPERAND = "$$operand";
const FUNCTION = "$$function";
const OWNER = "$$owner";

/** Built-in methods that only call a function which they get. Other code may compare it, and must not get a copy. */
const CALLING = /^(every|some|find\w*|filter|map|flatMap|forEach|reduce\w*|sort|toSorted|count|from)$/;

/** How deep within arrays and objects helpers are sought. */
const MAX_TABLE_DEPTH = 16;

export class OperandTracingFunctions {
  readonly #watcher: OperandWatcher;
  readonly #copies = new Map<ConcreteFunction, ConcreteFunction>();
  /** What the copies close over, with the contents of tables. Any other function was made during a call, by a copy. */
  readonly #outer = new Set<unknown>();

  constructor(watcher: OperandWatcher) {
    this.#watcher = watcher;
  }

  /** The instance with copies of its bodies, domains, tests and views. */
  of(instance: Instance): Instance {
    const withCopies = <T extends object>(owner: T): T => {
      const own = Object.entries(owner).filter(([name]) => ["body", "test", "view"].includes(name));
      return { ...owner, ...Object.fromEntries(own.map(([name, code]) => [name, this.#copyOf(code)])) };
    };
    const copy: CodeTransform = (code) => this.#copyOf(code) as typeof code;
    const watched = (transition: Transition): Transition => ({
      ...withCopies(transition),
      parameters: transition.parameters.map(([name, domain]) => [name, domain.withCode?.(copy) ?? domain]),
    });
    // The inspector takes long for a function of the engine, and `always` wraps each test in a new one at each size.
    const watchedProperty = (property: Property<unknown>): Property<unknown> => {
      if (property.kind !== "always") return withCopies(property);
      const own = originalsByWrapper.get(property.test);
      const test = copy(own ?? property.test) as (state: unknown, part?: number) => Answer;
      // The formulas stop at the first part that fails, and a search does not.
      const passes = (state: unknown): boolean => {
        for (let part = 0; part < property.parts; part++)
          if ((own ? test(state) : test.call(property, state, part)) !== true) return false;
        return true;
      };
      return { ...property, parts: 1, test: passes };
    };
    return {
      ...instance,
      init: watched(instance.init),
      transitions: instance.transitions.map(watched),
      properties: instance.properties.map(([name, property]) => [name, watchedProperty(property)]),
    };
  }

  /** The model's `system`, as a copy. */
  systemOf(model: Model): Model["system"] {
    return this.#copyOf(model.system).bind(model) as Model["system"];
  }

  /** The function itself if it cannot be copied.  The engine is only copied on its way to the model, as in a fault. */
  #copyOf(code: ConcreteFunction, isCalledByModel = false): ConcreteFunction {
    return getOrCreate(this.#copies, code, () => {
      const real = reflectFunction(code);
      if (real === undefined || findOuterVariableWrite(real.syntax) !== undefined) return code;
      if (isCalledByModel && !isOfModel(real)) return code;
      try {
        return this.#compiled(real, code);
      } catch (error) {
        // Such as import.meta, which only a module can have.
        if (error instanceof SyntaxError) return code;
        throw error;
      }
    });
  }

  #compiled(real: FunctionReflection, original: ConcreteFunction): ConcreteFunction {
    const [outer, isCallerOfModel] = [outerValuesOf(real), isOfModel(real)];
    if (real.syntax.id) outer.set(real.syntax.id.name, original);
    for (const value of outer.values()) this.#noteOuter(value, isCallerOfModel ? MAX_TABLE_DEPTH : 0);
    const { source, hooks } = watchedSource(real);
    const onOperand = (hook: number, value: unknown): unknown => {
      this.#watcher(hooks[hook]!, value, false);
      return value;
    };
    const onFunction = (hook: number, code: ConcreteFunction): unknown => {
      if (typeof code !== "function" || !this.#outer.has(code)) return code;
      if (code !== equal) return this.#copyOf(code, isCallerOfModel);
      return (a: unknown, b: unknown): boolean => {
        for (const [side, value] of [a, b].entries()) this.#watcher({ ...hooks[hook]!, side }, value, true);
        return equal(a, b);
      };
    };
    const onOwner = (_hook: number, owner: object): object => this.#withCopiedMethods(owner);
    const make = new Function(OPERAND, FUNCTION, OWNER, ...outer.keys(), `"use strict"; return ${source};`);
    const made = make(onOperand, onFunction, onOwner, ...outer.values());
    return typeof made === "function" ? made : (Object.values(made)[0] as ConcreteFunction);
  }

  #noteOuter(value: unknown, depth: number): void {
    if (value === null || (typeof value !== "object" && typeof value !== "function")) return;
    if (value instanceof Scalar || value instanceof MutablePartType || this.#outer.has(value)) return;
    this.#outer.add(value);
    if (depth > 0) for (const part of contentsOf(value)) this.#noteOuter(part, depth - 1);
  }

  /** Stands in for the owner of a method, until that is called. */
  #withCopiedMethods(owner: object): object {
    const get = (_: object, name: string | symbol): unknown => {
      const method: ConcreteFunction = Reflect.get(Object(owner), name);
      if (typeof method !== "function") return method;
      const copy = this.#outer.has(method) || this.#outer.has(owner) ? this.#copyOf(method, true) : method;
      const callback = copy === method && CALLING.test(String(name)) ? Number(name === "from") : -1;
      const passed = (given: unknown, side: number): unknown =>
        side === callback && typeof given === "function" && this.#outer.has(given)
          ? this.#copyOf(given as ConcreteFunction, true)
          : given;
      return (...given: unknown[]) => Reflect.apply(copy, owner, given.map(passed));
    };
    return owner === null || owner === undefined ? owner : new Proxy({}, { get });
  }
}

const isOfModel = ({ syntax, placeOf }: FunctionReflection): boolean => placeOf(syntax).isOfModel();

/** The variables that a function closes over. */
function outerValuesOf({ syntax, scopes }: FunctionReflection): Map<string, unknown> {
  return new Map(
    [...freeNamesOf(syntax)].flatMap((name) => {
      const scope = scopes.find((one) => Object.hasOwn(one, name));
      return scope === undefined ? [] : [[name, scope[name]] as const];
    }),
  );
}

function operandsOf(node: AnyNode): readonly (AnyNode | null)[] {
  if (node.type === "BinaryExpression") return [node.left, node.right];
  if (node.type === "LogicalExpression") return [node.left];
  if (node.type === "MemberExpression" && node.computed) return [node.property];
  if (node.type === "ArrayExpression") return node.elements;
  if (node.type === "IfStatement" || node.type === "ConditionalExpression") return [node.test];
  if (node.type === "SwitchStatement") return [node.discriminant];
  return "arguments" in node ? node.arguments : [];
}

/** The values that a table holds, found without calling any getter of an object. */
function contentsOf(table: object): Iterable<unknown> {
  if (typeof table === "function" || types.isProxy(table) || types.isModuleNamespaceObject(table)) return [];
  if (ArrayBuffer.isView(table)) return [];
  if (Array.isArray(table) || table instanceof Map || table instanceof Set) return table.values();
  return Object.values(Object.getOwnPropertyDescriptors(table)).map(({ value }) => value);
}

const isCallee = (node: AnyNode, parent: AnyNode | undefined): boolean =>
  parent?.type === "CallExpression" && parent.callee === node;

/** The text in which each operand goes through a hook, as does each helper that is called. A hook gets its index in `hooks`. */
function watchedSource({ syntax, source, placeOf }: FunctionReflection): {
  readonly source: string;
  readonly hooks: readonly WatchedOperand[];
} {
  const hooks: WatchedOperand[] = [];
  const insertions: [position: number, text: string][] = [];
  const hookFor = (node: AnyNode, parent: AnyNode, around: AnyNode | undefined): string | undefined => {
    const side = node.type === "SpreadElement" ? -1 : operandsOf(parent).indexOf(node);
    const added = (name: string): string => `${name}(${hooks.push({ place: placeOf(parent), side }) - 1}`;
    if (node.type === "Super" || isOptionalChain(node)) return undefined;
    if (isCallee(node, parent) && node.type !== "MemberExpression") return added(FUNCTION);
    if (parent.type === "MemberExpression" && parent.object === node && isCallee(parent, around))
      return added(OWNER);
    return side < 0 ? undefined : added(OPERAND);
  };
  const visit = (parent: AnyNode, around?: AnyNode): void => {
    for (const node of childrenOf(parent)) {
      const hook = hookFor(node, parent, around);
      if (hook !== undefined) insertions.push([node.start, ` ${hook}, (`]);
      visit(node, parent);
      if (hook !== undefined) insertions.push([node.end, "))"]);
    }
  };
  visit(syntax as AnyNode);
  // Within the copy, the function's name must still mean the original.
  if (syntax.id) insertions.push([syntax.id.end, "$$copy"]);
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([at, text], i) => source.slice(insertions[i - 1]?.[0] ?? 0, at) + text);
  return { source: pieces.join("") + source.slice(insertions.at(-1)?.[0] ?? 0), hooks };
}

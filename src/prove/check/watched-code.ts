/**
 * Copies of a model's real functions that tell their operands. A copy is compiled from the function's text, and gets the values
 * that the function closes over. JavaScript runs it, so it shares nothing with the translation.
 */

import type { AnyNode } from "acorn";
import { wrapped } from "../../model/declared.ts";
import type { Instance, Transition } from "../../model/instance.ts";
import type { Answer, Property } from "../../model/property.ts";
import type { ChangeCode } from "../../schema/domain.ts";
import { equal } from "../../schema/equal.ts";
import { entry } from "../../schema/plain/entry.ts";
import { childrenOf, nodesIn } from "../../schema/plain/function-source.ts";
import { outerWriteIn } from "../code/outer-writes.ts";
import { type RealFunction, type Reflection, reflect } from "../code/reflection.ts";
import type { CodeLocation } from "../values/execution.ts";

/** One side of an operator, one argument of a call, or one item of an array. */
export interface Operand {
  readonly place: CodeLocation;
  readonly side: number;
}

/** @param isWhole whether the contents of an object are compared, and not its identity */
export type Watcher = (operand: Operand, value: unknown, isWhole: boolean) => void;

/** The names under which a copy calls its watcher. */
const [OPERAND, FUNCTION] = ["$$operand", "$$function"];

export class WatchedCode {
  readonly #watcher: Watcher;
  readonly #copies = new Map<RealFunction, RealFunction>();

  constructor(watcher: Watcher) {
    this.#watcher = watcher;
  }

  /** The instance with copies of its bodies, domains, tests and views. */
  of(instance: Instance): Instance {
    const withCopies = <T extends object>(owner: T): T => {
      const own = Object.entries(owner).filter(([name]) => ["body", "test", "view"].includes(name));
      return { ...owner, ...Object.fromEntries(own.map(([name, code]) => [name, this.#copyOf(code)])) };
    };
    const copy: ChangeCode = (code) => this.#copyOf(code) as typeof code;
    const watched = (transition: Transition): Transition => ({
      ...withCopies(transition),
      parameters: transition.parameters.map(([name, domain]) => [name, domain.withCode?.(copy) ?? domain]),
    });
    // The inspector takes long for a function of the engine, and `always` wraps each test in a new one at each size.
    const watchedProperty = (property: Property<unknown>): Property<unknown> => {
      if (property.kind !== "always" || !wrapped.has(property.test)) return withCopies(property);
      const test = copy(wrapped.get(property.test)!) as (state: unknown) => Answer;
      return { ...property, test: (state: unknown) => test(state) };
    };
    return {
      ...instance,
      init: watched(instance.init),
      transitions: instance.transitions.map(watched),
      properties: instance.properties.map(([name, property]) => [name, watchedProperty(property)]),
    };
  }

  /** The function itself if it cannot be copied.  The engine is only copied on its way to the model, as in a fault. */
  #copyOf(code: RealFunction, isCalledByModel = false): RealFunction {
    return entry(this.#copies, code, () => {
      const real = reflect(code);
      if (real === undefined || outerWriteIn(real.syntax) !== undefined) return code;
      if (isCalledByModel && !isOfModel(real)) return code;
      try {
        return this.#compiled(real);
      } catch (error) {
        // Such as import.meta, which only a module can have.
        if (error instanceof SyntaxError) return code;
        throw error;
      }
    });
  }

  #compiled(real: Reflection): RealFunction {
    const [outer, isCallerOfModel] = [outerValuesOf(real), isOfModel(real)];
    const helpers = new Set([...outer.values()].filter((value) => typeof value === "function"));
    const { source, operands } = watchedSource(real, (name) => typeof outer.get(name) === "function");
    const onOperand = (hook: number, value: unknown): unknown => {
      this.#watcher(operands[hook]!, value, false);
      return value;
    };
    const onFunction = (hook: number, code: RealFunction): unknown => {
      if (code !== equal) return helpers.has(code) ? this.#copyOf(code, isCallerOfModel) : code;
      return (a: unknown, b: unknown): boolean => {
        for (const [side, value] of [a, b].entries())
          this.#watcher({ ...operands[hook]!, side }, value, true);
        return equal(a, b);
      };
    };
    const make = new Function(OPERAND, FUNCTION, ...outer.keys(), `"use strict"; return ${source};`);
    const made = make(onOperand, onFunction, ...outer.values());
    return typeof made === "function" ? made : (Object.values(made)[0] as RealFunction);
  }
}

const isOfModel = ({ syntax, placeOf }: Reflection): boolean => placeOf(syntax).isOfModel();

/** The variables that a function may close over. */
function outerValuesOf({ syntax, scopes }: Reflection): Map<string, unknown> {
  const nodes = nodesIn(syntax as AnyNode);
  const names = new Set(nodes.flatMap((node) => (node.type === "Identifier" ? [node.name] : [])));
  return new Map(
    [...names].flatMap((name) => {
      const scope = scopes.find((one) => Object.hasOwn(one, name));
      return scope === undefined ? [] : [[name, scope[name]] as const];
    }),
  );
}

function operandsOf(node: AnyNode): readonly (AnyNode | null)[] {
  if (node.type === "BinaryExpression") return [node.left, node.right];
  if (node.type === "ArrayExpression") return node.elements;
  return "arguments" in node ? node.arguments : [];
}

/** The text in which each operand goes through a hook, as does each helper that is called or passed on. A hook gets its index in `operands`. */
function watchedSource(
  { syntax, source, placeOf }: Reflection,
  isHelper: (name: string) => boolean,
): { readonly source: string; readonly operands: readonly Operand[] } {
  const operands: Operand[] = [];
  const insertions: [position: number, text: string][] = [];
  const hookFor = (node: AnyNode, parent: AnyNode): string | undefined => {
    const isFunction = parent.type === "CallExpression" && node.type === "Identifier" && isHelper(node.name);
    const side = node.type === "SpreadElement" ? -1 : operandsOf(parent).indexOf(node);
    if (!isFunction && side < 0) return undefined;
    operands.push({ place: placeOf(parent), side });
    return `${isFunction ? FUNCTION : OPERAND}(${operands.length - 1}`;
  };
  const visit = (parent: AnyNode): void => {
    for (const node of childrenOf(parent)) {
      const hook = hookFor(node, parent);
      if (hook !== undefined) insertions.push([node.start, ` ${hook}, (`]);
      visit(node);
      if (hook !== undefined) insertions.push([node.end, "))"]);
    }
  };
  visit(syntax as AnyNode);
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([at, text], i) => source.slice(insertions[i - 1]?.[0] ?? 0, at) + text);
  return { source: pieces.join("") + source.slice(insertions.at(-1)?.[0] ?? 0), operands };
}

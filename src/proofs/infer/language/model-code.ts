/** Reads the arithmetic in a model's guards and helpers, such as `votes * 2 > nodes` and `(ballot - 1) % nodes`. */

import type { AnyNode } from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { childrenOf } from "../../../base/javascript/syntax-tree.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { FormulaOverBounds } from "./expression.ts";
import { boundIdentifier, compileFormulaOverBounds, type ModelAtNearbyBounds } from "./formulas.ts";
import { lastAccessedName, type ModelFunction, modelFunctionsOf } from "./model-functions.ts";

export interface MinedArithmeticFormula {
  readonly formula: FormulaOverBounds;
  /** The last name in its operand. */
  readonly operand: string;
}

export interface MinedModelArithmetic {
  /** Comparisons of one value with numbers and bounds. */
  readonly tests: readonly MinedArithmeticFormula[];
  /** Numbers that are computed from one value and some bounds. */
  readonly functions: readonly MinedArithmeticFormula[];
  /** The constants that it adds to a value, or subtracts. */
  readonly offsets: readonly number[];
  /** The last names in values that are compared by size with other values. */
  readonly ordered: ReadonlySet<string>;
  /** Whether it takes element 0 of something. */
  readonly hasFirst: boolean;
}

export function mineModelArithmetic(nearby: ModelAtNearbyBounds): MinedModelArithmetic {
  const all = new Map<Instance, ModelFunction[]>();
  const functionsAt = (instance: Instance): ModelFunction[] =>
    getOrCreate(all, instance, () => modelFunctionsOf(instance));
  const [first] = nearby.instances as [Instance];
  const found = new ArithmeticCollector(nearby.free);
  for (const [i, own] of functionsAt(first).entries()) {
    const fixedCode = (node: AnyNode): string | undefined => {
      const value = own.outerValue(node);
      const name = lastAccessedName(node);
      if (typeof value !== "number") return undefined;
      if (first.bounds[name] === value)
        return nearby.free.includes(name) ? boundIdentifier(name) : String(value);
      const readings = nearby.instances.map(
        (instance) => functionsAt(instance)[i]?.outerValue(node) as number,
      );
      const text = nearby.fit(readings)?.text;
      return text?.includes(" ") ? `(${text})` : text;
    };
    found.visit(own.syntax, { source: own.source, fixedCode });
  }
  return found.code;
}

interface FunctionContext {
  readonly source: string;
  /** The code for a number that the bounds fix. */
  fixedCode(node: AnyNode): string | undefined;
}

class ArithmeticCollector {
  readonly #bounds: ModelAtNearbyBounds["free"];
  readonly #tests = new Map<string, MinedArithmeticFormula>();
  readonly #functions = new Map<string, MinedArithmeticFormula>();
  readonly #ordered = new Set<string>();
  readonly #offsets: number[] = [];
  #hasFirst = false;

  constructor(bounds: ModelAtNearbyBounds["free"]) {
    this.#bounds = bounds;
  }

  get code(): MinedModelArithmetic {
    return {
      tests: [...this.#tests.values()],
      functions: [...this.#functions.values()],
      offsets: this.#offsets,
      ordered: this.#ordered,
      hasFirst: this.#hasFirst,
    };
  }

  visit(node: AnyNode, context: FunctionContext, isInFormula = false): void {
    const sourceOf = ({ start, end }: AnyNode): string => context.source.slice(start, end);
    const operands: AnyNode[] = [];
    const text = isArithmetic(node) ? formulaText(node, context.fixedCode, operands) : "";
    const distinct = new Set(operands.map(sourceOf)).size;
    const isTest = node.type === "BinaryExpression" && /[<>=]/.test(node.operator);
    if (distinct === 1 && (isTest || (!isInFormula && /[a-z]/i.test(text)))) {
      const arithmetic = {
        formula: compileFormulaOverBounds(text, this.#bounds),
        operand: lastAccessedName(operands[0]!),
      };
      (isTest ? this.#tests : this.#functions).set(`${text} ${arithmetic.operand}`, arithmetic);
    }
    if (isTest && /[<>]/.test(node.operator) && distinct > 1)
      for (const one of operands) this.#ordered.add(lastAccessedName(one));
    this.#offsets.push(...(/^\$ [+-] ([1-9]\d*)$/.exec(text)?.slice(1).map(Number) ?? []));
    this.#hasFirst ||= /(\[|\.get\()0[\])]$/.test(sourceOf(node));
    const skipped = node.type === "ForStatement" ? node.test : undefined;
    for (const child of childrenOf(node))
      if (child !== skipped) this.visit(child, context, distinct === 1 && !isTest);
  }
}

const OPERATORS = ["+", "-", "*", "/", "%", "<", "<=", ">", ">=", "===", "!=="];
const ROUNDINGS = ["floor", "ceil", "min", "max"];

function isArithmetic(node: AnyNode): boolean {
  if (node.type === "BinaryExpression") return OPERATORS.includes(node.operator);
  if (node.type === "ConditionalExpression") return isArithmetic(node.test);
  const callee = node.type === "CallExpression" ? node.callee : undefined;
  return (
    callee?.type === "MemberExpression" &&
    lastAccessedName(callee.object) === "Math" &&
    ROUNDINGS.includes(lastAccessedName(callee))
  );
}

/** The text of some arithmetic, with `$` for each part that is neither a number nor fixed. Those are added to `operands`. */
function formulaText(
  node: AnyNode,
  fixedCode: (node: AnyNode) => string | undefined,
  operands: AnyNode[],
): string {
  const text = (part: AnyNode): string => formulaText(part, fixedCode, operands);
  const inner = (part: AnyNode): string =>
    isArithmetic(part) && part.type !== "CallExpression" ? `(${text(part)})` : text(part);
  if (node.type === "Literal" && typeof node.value === "number") return String(node.value);
  if (isArithmetic(node)) {
    if (node.type === "BinaryExpression") return `${inner(node.left)} ${node.operator} ${inner(node.right)}`;
    if (node.type === "CallExpression")
      return `Math.${lastAccessedName(node.callee)}(${node.arguments.map(text).join(", ")})`;
    if (node.type === "ConditionalExpression")
      return `${text(node.test)} ? ${text(node.consequent)} : ${text(node.alternate)}`;
  }
  const fixed = fixedCode(node);
  if (fixed === undefined) operands.push(node);
  return fixed ?? "$";
}

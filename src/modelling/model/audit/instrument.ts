/**
 * Inserts sensors into the bundle of a model file: at each branch, and at each comparison or assignment of an element that may be of
 * objects. See `sensors.ts` for what they do. No line moves, and the columns of the source map are corrected.
 * Calls such as `set.values().filter(test)` get sensors too, which `array-queries.ts` describes.
 */

import type { AnyNode, WhileStatement } from "acorn";
import { markInsertedCode } from "../../../base/javascript/function-source.ts";
import { parseJavaScript } from "../../../base/javascript/parse.ts";
import {
  assignmentTargetsIn,
  childrenOf,
  isFunction,
  isOptionalChain,
} from "../../../base/javascript/syntax-tree.ts";
import { applyTextInsertions, type MappedCode, type TextInsertion } from "../bundling/insertions.ts";
import { parseArrayPredicateCall } from "./array-query-syntax.ts";

const SENSOR_RUNTIME = new URL("./sensors.js", import.meta.url);

/** The module with sensors. */
export function instrumentModule({ code, mappings }: MappedCode): MappedCode {
  const sensors = new Sensors();
  sensors.visit(parseJavaScript(code, { sourceType: "module" }), false);
  const names =
    "queried: $probeQueried, spread: $probeSpread, query: $probeQuery, counts: $probeCounts, reach: $probeReach, present: $probePresent, left: $probeLeft, right: $probeRight, sought: $probeSought, target: $probeTarget, latestTarget: $probeLatestTarget, key: $probeKey";
  const prelude = `import { createFileAuditSensors as $probesOfFile } from ${JSON.stringify(SENSOR_RUNTIME.href)}; const { ${names} } = $probesOfFile(${sensors.count});`;
  const start = code.startsWith("#!") ? code.indexOf("\n") + 1 : 0;
  const insertions = [[start, prelude] as const, ...sensors.insertions].sort(([a], [b]) => a - b);
  return applyTextInsertions({ code, mappings }, insertions);
}

const COMPARISONS = ["===", "!==", "==", "!="];
const LOGICAL = ["&&=", "||=", "??="];
/** The assignments that can replace a row, which is never falsy. */
const STORING = ["=", "&&="];
const SEARCHES = ["includes", "indexOf", "lastIndexOf"];
/** Expressions that are never an object of the state or a constant. */
const PRIMITIVE = ["Literal", "TemplateLiteral", "UnaryExpression", "UpdateExpression", "BinaryExpression"];
/** Statements after which the next one always runs. */
const STRAIGHT = ["ExpressionStatement", "VariableDeclaration", "FunctionDeclaration", "ClassDeclaration"];

class Sensors {
  /** In the order in which they nest. */
  readonly insertions: TextInsertion[] = [];
  count = 0;
  /** What to put around nodes that are still to be visited. */
  readonly #wrappers = new Map<AnyNode, (readonly [before: string, after: string])[]>();

  /** @param isInFunction whether the node can run during a search */
  visit(node: AnyNode, isInFunction: boolean): void {
    const isInside = isInFunction || isFunction(node);
    if (isInside) this.#plan(node);
    const wrappers = this.#wrappers.get(node) ?? [];
    for (const [before] of wrappers) this.#add(node.start, before);
    for (const child of childrenOf(node)) this.visit(child, isInside);
    for (const [, after] of wrappers.toReversed()) this.#add(node.end, after);
  }

  #plan(node: AnyNode): void {
    const { type } = node;
    if (
      type === "AssignmentExpression" &&
      STORING.includes(node.operator) &&
      (node.left.type.endsWith("Pattern") || !PRIMITIVE.includes(node.right.type))
    )
      this.#target(node.left);
    if (type === "ForOfStatement") this.#target(node.left);
    if (type === "CallExpression") this.#arrayQuery(node);
    if (type === "BlockStatement") this.#statements(node.body);
    else if (type === "SwitchCase") this.#statements(node.consequent);
    else if (type === "IfStatement") this.#statement(node.consequent, node.alternate);
    else if (/^(For|While|DoWhile).*Statement$/.test(type)) this.#statement((node as WhileStatement).body);
    else if (type === "ArrowFunctionExpression" && node.expression) this.#expression(node.body);
    else if (type === "ConditionalExpression") this.#expression(node.consequent, node.alternate);
    else if (type === "LogicalExpression") this.#expression(node.right);
    else if (type === "AssignmentExpression" && LOGICAL.includes(node.operator)) this.#expression(node.right);
    else if (type === "BinaryExpression" && COMPARISONS.includes(node.operator))
      this.#comparison(node.left, node.right, "$probeRight");
    else if (type === "MemberExpression" && node.optional)
      this.#wrap(node.object, " $probePresent((", `), ${this.count++})`);
    else if (type === "CallExpression") this.#call(node);
  }

  #target(pattern: AnyNode): void {
    for (const target of assignmentTargetsIn(pattern)) {
      if (target.type !== "MemberExpression" || !target.computed || target.object.type === "Super") continue;
      this.#wrap(target.object, " $probeTarget((", "))");
      this.#wrap(target.property, " $probeKey($probeLatestTarget(), (", "))");
    }
  }

  #arrayQuery(call: AnyNode & { type: "CallExpression" }): void {
    const query = parseArrayPredicateCall(call);
    if (query === undefined) return;
    this.#wrap(query.source, query.isSpread ? " $probeSpread((" : " $probeQueried((", "))");
    this.#wrap(query.test, " $probeQuery((", `), ${query.sought})`);
  }

  #call({ callee, arguments: [first, second] }: AnyNode & { type: "CallExpression" }): void {
    if (callee.type !== "MemberExpression" || callee.property.type !== "Identifier" || first === undefined)
      return;
    const { object, property } = callee;
    if (object.type === "Identifier" && object.name === "Object" && property.name === "is" && second)
      this.#comparison(first, second, "$probeRight");
    // Parentheses would end an optional chain.
    else if (SEARCHES.includes(property.name) && !isOptionalChain(object))
      this.#comparison(object, first, "$probeSought");
  }

  #comparison(left: AnyNode, right: AnyNode, note: string): void {
    const isSkipped = (node: AnyNode): boolean =>
      [...PRIMITIVE, "SpreadElement", "Super"].includes(node.type) ||
      (node.type === "Identifier" && node.name === "undefined") ||
      (node.type === "MemberExpression" &&
        "name" in node.property &&
        !node.computed &&
        node.property.name === "length");
    if (isSkipped(left) || isSkipped(right)) return;
    this.#wrap(left, " $probeLeft((", "))");
    this.#wrap(right, ` ${note}((`, `), ${this.count++})`);
  }

  #statements(statements: readonly AnyNode[]): void {
    const code = statements.filter((statement) => !("directive" in statement));
    for (const [i, statement] of code.entries())
      if (i === 0 || !STRAIGHT.includes(code[i - 1]!.type)) this.#insertSensor(statement, "", ";", "");
  }

  #statement(...statements: (AnyNode | null | undefined)[]): void {
    for (const statement of statements)
      if (statement && statement.type !== "BlockStatement") this.#insertSensor(statement, "{", ";", "}");
  }

  #expression(...expressions: AnyNode[]): void {
    for (const expression of expressions) this.#insertSensor(expression, "(", ",", ")");
  }

  #insertSensor(node: AnyNode, open: string, separator: string, close: string): void {
    if (isHarmless(node)) return;
    const sensor = this.count++;
    this.#wrap(node, `${open}$probeCounts[${sensor}] || $probeReach(${sensor})${separator}`, close);
  }

  #wrap(node: AnyNode, before: string, after: string): void {
    this.#wrappers.set(node, [...(this.#wrappers.get(node) ?? []), [before, after]]);
  }

  #add(offset: number, text: string): void {
    if (text !== "") this.insertions.push([offset, markInsertedCode(text)]);
  }
}

/** Whether code is too simple to hold a mistake, as `return false` is. */
function isHarmless(node: AnyNode): boolean {
  if (node.type === "ReturnStatement") return !node.argument || node.argument.type === "Literal";
  return ["Literal", "BreakStatement", "ContinueStatement"].includes(node.type);
}

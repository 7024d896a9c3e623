/**
 * Inserts the code by which functions and classes tell what reflection cannot see: captured variables and private fields.
 * `introspection.ts` asks them. In `function add(n) { total += n; }`, the body becomes:
 *
 *     { if ($muchado.isAsking) return $muchado.tell([() => total, ($value) => total = $value]); total += n; }
 *
 * The inspector is no alternative: it shows neither the `this` of an arrow function, nor which closures share a variable.
 */

import type { AnyNode, Class, Function as FunctionNode, Program } from "acorn";
import { loadParser, parseJavaScript } from "../../../../../base/javascript/parse.ts";
import { childrenOf, isClass, isFunction } from "../../../../../base/javascript/syntax-tree.ts";
import {
  applyTextInsertions,
  type MappedCode,
  type TextInsertion,
} from "../../../../../modelling/model/bundling/insertions.ts";
import {
  analyzeCapturedVariables,
  type CapturedVariable,
  type CapturedVariableAnalysis,
} from "./captures.ts";
import { closureSiteComment, INTROSPECTION_GLOBAL } from "./introspection.ts";

// The hook of `require` calls `reveal` for each file, so it must not see the parser load.
loadParser();

/**
 * The code with those insertions. Code that cannot be parsed stays as it is, and Node reports its mistake.
 * @param id tells it from other files
 */
export function insertIntrospection(file: MappedCode, id: string): MappedCode {
  const program = parseEither(file.code);
  if (program === undefined) return file;
  const { byClosure, topLevel } = analyzeCapturedVariables(program);
  const plan = new InsertionPlan(byClosure, id);
  plan.visit(program);
  const kept = [...topLevel].map(accessorOf);
  if (kept.length > 0)
    plan.insertions.push([file.code.length, `\n;${INTROSPECTION_GLOBAL}.keep("${id}",${kept});`]);
  return applyTextInsertions(
    file,
    plan.insertions.sort(([a], [b]) => a - b),
  );
}

function parseEither(code: string): Program | undefined {
  for (const sourceType of ["module", "commonjs"] as const) {
    try {
      return parseJavaScript(code, { sourceType, preserveParens: true });
    } catch {
      // The other kind of file may fit.
    }
  }
  return undefined;
}

class InsertionPlan {
  /** In the order in which they nest. */
  readonly insertions: TextInsertion[] = [];
  readonly #captures: CapturedVariableAnalysis["byClosure"];
  readonly #file: string;
  #sites = 0;
  #evaluations = 0;

  constructor(captures: CapturedVariableAnalysis["byClosure"], file: string) {
    this.#captures = captures;
    this.#file = file;
  }

  visit(node: AnyNode): void {
    const before = this.#evaluations;
    if (node.type === "WithStatement" || isEval(node)) this.#evaluations++;
    if (isFunction(node)) this.#openFunction(node);
    if (node.type === "ImportExpression") this.#add(node.start, ` ${INTROSPECTION_GLOBAL}.beginImport()(`);
    for (const child of childrenOf(node)) this.visit(child);
    if (node.type === "ImportExpression") this.#add(node.end, ")");
    if (!isClass(node) && !isFunction(node)) return;
    // With `eval` or `with`, a function can capture anything. It gets no site, and so counts as hiding state.
    const isPlain = this.#evaluations === before;
    const site = isPlain
      ? closureSiteComment(`${this.#file}:${this.#sites++}`, this.#captures.has(node))
      : "";
    if (isClass(node)) this.#add(node.end - 1, this.#classMembers(node) + site);
    else if (node.expression) this.#add(node.end, `;${site}}`);
    else this.#add(node.end - 1, site);
  }

  #openFunction(node: AnyNode & FunctionNode): void {
    const { body } = node;
    const answer = this.#captures.has(node)
      ? `;if(${INTROSPECTION_GLOBAL}.isAsking)return ${INTROSPECTION_GLOBAL}.tell(${this.#accessors(node)});`
      : "";
    if (body.type !== "BlockStatement") this.#add(body.start, `{${answer}return `);
    else this.#add(body.body.findLast((first) => "directive" in first)?.end ?? body.start + 1, answer);
  }

  #classMembers(node: AnyNode & Class): string {
    const fields = (isStatic: boolean): string[] =>
      node.body.body.flatMap((member) =>
        member.type === "PropertyDefinition" &&
        member.key.type === "PrivateIdentifier" &&
        member.static === isStatic
          ? [`() => $object.#${member.key.name}`]
          : [],
      );
    const members = [
      ["captured", this.#accessors(node)],
      ["fields", fields(false).join()],
      ["staticFields", fields(true).join()],
    ];
    const own = fields(false).join();
    const stamp =
      own === "" ? "" : `;#${INTROSPECTION_GLOBAL}=${INTROSPECTION_GLOBAL}.stamp(this,($object)=>[${own}])`;
    const methods = members.map(([key, list]) =>
      list === "" ? "" : `;static[${INTROSPECTION_GLOBAL}.${key}]($object){return[${list}]}`,
    );
    return stamp + methods.join("");
  }

  #accessors(node: AnyNode): string {
    return [...(this.#captures.get(node) ?? [])].map(accessorOf).join();
  }

  #add(offset: number, text: string): void {
    if (text !== "") this.insertions.push([offset, text]);
  }
}

function accessorOf({ name, isAssigned }: CapturedVariable): string {
  const given = name === "$value" ? "$given" : "$value";
  return `[()=>${name}${isAssigned ? `,${given}=>${name}=${given}` : ""}]`;
}

const isEval = (node: AnyNode): boolean =>
  node.type === "CallExpression" && node.callee.type === "Identifier" && node.callee.name === "eval";

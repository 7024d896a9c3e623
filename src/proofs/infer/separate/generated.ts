/** Generates the code that evaluates atoms and clauses on plain states. */

import {
  type ExpressionPrintStyle,
  expressionCode,
  quantifierBodyWithTagTest,
  quantifierCode,
} from "../language/code.ts";
import { type ClauseExpression, mentionsVariable, type VariableBinder } from "../language/expression.ts";
import type { QuantifiedAtomGroup } from "../language/quantified.ts";
import type { SampledInstance } from "./sizes.ts";

/** A value for each variable of some binders. */
export type BinderValues = readonly unknown[];

type Code<Given extends unknown[], Result> = (
  state: object,
  names: SampledInstance["names"],
  ...given: Given
) => Result;

const ON_PLAIN_DATA: ExpressionPrintStyle = {
  isTyped: false,
  own(expression) {
    switch (expression.kind) {
      case "variable":
        return expression.id;
      case "element":
        return `${code(expression.of)}[(${code(expression.index)}) - ${expression.low}]`;
      case "values":
        return code(expression.of);
      case "size":
        return `${code(expression.of)}.length`;
      case "hint":
        return `hints[${JSON.stringify(expression.name)}](s, ${expression.given.map(code)})`;
      case "matches":
        return `$matches(s, ${expression.given.map(code)})`;
      case "every":
      case "some":
      case "count": {
        const callback = `(${expression.binder.variable.id}) => ${code(quantifierBodyWithTagTest(expression))}`;
        return quantifierCode(expression, arrayCode(expression.binder), callback);
      }
      default:
        return undefined;
    }
  },
};

const code = (expression: ClauseExpression): string => expressionCode(expression, ON_PLAIN_DATA);

const arrayCode = ({ over }: VariableBinder): string => (over.kind === "domain" ? over.id : code(over));

/** The head of a loop, up to its body. */
function loopCode(binder: VariableBinder): string {
  const { variable, position, tag } = binder;
  const array = `${variable.id}Array`;
  const index = position?.id ?? `${variable.id}Index`;
  return `for (let ${array} = ${arrayCode(binder)}, ${index} = 0; ${index} < ${array}.length; ${index}++) {
    const ${variable.id} = ${array}[${index}];
    ${tag === undefined ? "" : `if (${variable.id}.type !== ${JSON.stringify(tag)}) continue;`}`;
}

export class ClauseEvaluatorCompiler {
  readonly #binders: readonly VariableBinder[];
  readonly #names: readonly string[];
  readonly #tuple: string;

  constructor(binders: readonly VariableBinder[], names: readonly string[]) {
    this.#binders = binders;
    this.#names = names;
    this.#tuple = `[${binders.flatMap(({ variable, position }) => (position ? [variable.id, position.id] : variable.id))}]`;
  }

  tuples(): Code<[], BinderValues[]> {
    return this.#compile(
      [],
      `const $all = []; ${this.#loops(() => "", `$all.push(${this.#tuple});`)} return $all;`,
    );
  }

  /** Finds a tuple for which all literals are false. Each is asked as soon as its variables have values. */
  counterexample(literals: readonly ClauseExpression[]): Code<[], BinderValues | undefined> {
    const depthOf = (literal: ClauseExpression): number =>
      this.#binders.findLastIndex(
        ({ variable, position }) =>
          mentionsVariable(literal, variable) || (position && mentionsVariable(literal, position)),
      );
    const testsAt = (depth: number): string =>
      literals
        .flatMap((literal) =>
          depthOf(literal) === depth ? `if (${code(literal)}) ${depth < 0 ? "return" : "continue"};` : [],
        )
        .join("");
    return this.#compile([], testsAt(-1) + this.#loops(testsAt, `return ${this.#tuple};`));
  }

  /** Sets a bit for each test that passes. */
  bits(tests: readonly ClauseExpression[]): Code<[BinderValues, Int32Array], void> {
    const lines = tests.map((test, i) => `if (${code(test)}) $bits[${i >> 5}] |= ${1 << i};`);
    return this.#compile([this.#tuple, "$bits"], lines.join("\n"));
  }

  /** For each test of a group and for its negation, sets a bit for each value that passes. It returns those of all values, and the thresholds. */
  masks({
    binder,
    tests,
    thresholds,
  }: QuantifiedAtomGroup): Code<[BinderValues, Int32Array], { all: number; thresholds: number[] }> {
    const lines = tests.map((test, i) => `$masks[(${code(test)}) ? ${2 * i} : ${2 * i + 1}] |= $bit;`);
    return this.#compile(
      [this.#tuple, "$masks"],
      `let $bit = 1;
      ${loopCode(binder)} ${lines.join("\n")} $bit <<= 1; }
      return { all: $bit - 1, thresholds: [${thresholds.map(code)}] };`,
    );
  }

  #loops(testsAt: (depth: number) => string, body: string): string {
    return this.#binders.reduceRight(
      (inner, binder, i) => `${loopCode(binder)} ${testsAt(i)} ${inner} }`,
      body,
    );
  }

  #compile<T>(parameters: readonly string[], body: string): T {
    return new Function("s", `{ ${this.#names} }`, ...parameters, body) as T;
  }
}

/** Writes clauses as conjuncts that a person can read: with the model's names, and merged where they have the same quantifiers. */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { InferredConjunct } from "../../verdicts/judge/proof.ts";
import {
  type ExpressionPrintStyle,
  expressionCode,
  objectKeyCode,
  quantifierBodyWithTagTest,
  quantifierCode,
} from "./language/code.ts";
import {
  type ClauseExpression,
  forAll,
  joinExpressions,
  operandsOf,
  type QuantifiedVariable,
  type Quantifier,
  STATE_VARIABLE,
  subexpressions,
  type VariableDomain,
} from "./language/expression.ts";
import { boundIdentifier } from "./language/formulas.ts";
import { ADO_BRANCH_IDENTIFIERS } from "./language/refinement.ts";
import type { InferenceVocabulary } from "./language/signature.ts";
import { singular } from "./language/templates.ts";
import type { Clause } from "./separate/clause.ts";

export interface ConjunctPrintOptions {
  readonly signature: InferenceVocabulary;
  /** The names of the model's properties and conjuncts. */
  readonly taken: readonly string[];
  readonly isTyped: boolean;
}

const MIN_WORDS = 2;
/** Names for a variable whose own is taken. */
const INDICES = ["i", "j", "k", "l", "m"];
const ELEMENTS = ["other", "third", "fourth"];
const RESERVED = ["s", "range", "Math", "await"];

/** A deep clause stays alone, since the solver does better if it can leave that out. */
export function groupIntoConjuncts(
  clauses: readonly Clause[],
  { signature, taken, isTyped }: ConjunctPrintOptions,
): (InferredConjunct & { readonly clauses: readonly Clause[] })[] {
  const groups = new Map<unknown, Clause[]>();
  for (const clause of clauses.toSorted((a, b) => a.cost - b.cost))
    getOrCreate(groups, clause.isDeep ? clause : clause.template, () => []).push(clause);
  const names = new Set([...taken, ...Object.getOwnPropertyNames(Object.prototype)]);
  const reserved = [
    ...RESERVED,
    ...(signature.refinement ? ADO_BRANCH_IDENTIFIERS : []),
    ...signature.free.map(boundIdentifier),
    ...signature.hints.map(({ name }) => name),
  ];
  return [...groups.values()].map((group) => {
    const body = joinExpressions(
      "and",
      group.map(({ literals }) => joinExpressions("or", literals)),
    );
    const test = forAll(group[0]!.template.binders, body);
    const name = unusedName(namesFor(test), names);
    names.add(name);
    const codeWithout = (more: string[]): string =>
      expressionCode(test, new Readable(isTyped, [...reserved, ...more]));
    // A variable may be called `node`, unless that hides the function.
    return {
      name,
      clauses: group,
      code: `(s) => ${codeWithout(codeWithout([]).includes("node(") ? ["node"] : [])}`,
    };
  });
}

/** `promiseBallot`, `promiseBallotAccepted`, … from the innermost fields that a test reads. */
function namesFor(test: ClauseExpression): string[] {
  const parts = subexpressions(test);
  const fieldOf = (part: ClauseExpression): ClauseExpression =>
    part.kind === "element" ? fieldOf(part.of) : part;
  const containers = new Set(parts.flatMap((part) => (part.kind === "field" ? fieldOf(part.of) : [])));
  const named = parts.filter((part) => part.kind === "field" || part.kind === "hint");
  const distinct = [
    ...new Set(named.flatMap((part) => (containers.has(part) ? [] : part.name.replaceAll(/^\d|\W/g, "_")))),
  ];
  const joinedWords = (count: number): string =>
    distinct.slice(0, count).reduce((name, word) => name + word[0]!.toUpperCase() + word.slice(1));
  return distinct.length === 0 ? ["inferred"] : [MIN_WORDS, MIN_WORDS + 1].map(joinedWords);
}

function unusedName(wishes: readonly string[], taken: ReadonlySet<string>): string {
  let name = wishes.find((wish) => !taken.has(wish));
  for (let number = 2; name === undefined || taken.has(name); number++) name = `${wishes[0]}${number}`;
  return name;
}

/** A variable for a node goes through an array of the state where it can: `s.servers.every((server, n) => …)`. */
class Readable implements ExpressionPrintStyle {
  readonly isTyped: boolean;
  readonly #inScope: Set<string>;
  readonly #names = new Map<QuantifiedVariable, string>();
  /** For an index: the array that it goes through, and the name of the element. */
  readonly #elements = new Map<ClauseExpression, { readonly array: string; readonly name: string }>();
  readonly #used = new Set<QuantifiedVariable>();

  constructor(isTyped: boolean, reserved: readonly string[]) {
    this.isTyped = isTyped;
    this.#inScope = new Set(reserved);
  }

  own(expression: ClauseExpression): string | undefined {
    if (expression.kind === "variable") {
      this.#used.add(expression);
      return this.#names.get(expression) ?? expression.id;
    }
    if (expression.kind === "element") {
      const element = this.#elements.get(expression.index);
      return element?.array === expressionCode(expression.of, this) ? element.name : undefined;
    }
    if (!("binder" in expression)) return undefined;
    return expression.isLookup ? this.#lookup(expression) : this.#quantified(expression);
  }

  #lookup({ binder, body }: Quantifier): string {
    const equations = (body.kind === "and" ? body.parts : [body]).map(operandsOf);
    const fields = equations.map(([field, value]) => {
      const code = expressionCode(value!, this);
      return field!.kind !== "field" || field!.name === code
        ? code
        : `${objectKeyCode(field!.name)}: ${code}`;
    });
    const set = binder.over as ClauseExpression;
    const element =
      equations[0]?.[0] === binder.variable ? fields[0] : `{ ${fields.join(", ")} }`.replace("{  }", "{}");
    return `${expressionCode(set.kind === "values" ? set.of : set, this)}.has(${element})`;
  }

  #quantified(quantifier: Quantifier): string {
    const { variable, over, position } = quantifier.binder;
    const through = over.kind === "domain" ? arrayThrough(quantifier) : undefined;
    const array = through
      ? expressionCode(through.of, this)
      : over.kind === "domain"
        ? domainCode(over)
        : expressionCode(over, this);
    const names = [
      through && this.#declare(through.name, ELEMENTS),
      this.#declare(variable.noun, over.kind === "domain" ? INDICES : ELEMENTS),
      position && this.#declare(position.noun, INDICES),
    ];
    const [element, own, place] = names;
    this.#names.set(variable, own!);
    if (position) this.#names.set(position, place!);
    if (through) this.#elements.set(variable, { array, name: element! });
    this.#used.delete(variable);
    const body = expressionCode(quantifierBodyWithTagTest(quantifier), this);
    const ifUsed = (one: QuantifiedVariable | undefined): string[] =>
      one && this.#used.has(one) ? [this.#names.get(one)!] : [];
    const parameters = through
      ? [element, ...ifUsed(variable)]
      : [...(ifUsed(variable).length + ifUsed(position).length > 0 ? [own] : []), ...ifUsed(position)];
    this.#elements.delete(variable);
    for (const name of names) this.#inScope.delete(name!);
    return quantifierCode(
      quantifier,
      through?.by === "get" ? `${array}.values()` : array,
      `(${parameters.join(", ")}) => ${body}`,
    );
  }

  #declare(noun: string, others: readonly string[]): string {
    const name = unusedName([noun, ...others].filter(isVariable), this.#inScope);
    this.#inScope.add(name);
    return name;
  }
}

/** A field may be called `new`, and a node's prefix may be anything. */
function isVariable(name: string): boolean {
  try {
    return /^\w+$/.test(name) && Boolean(new Function(name, '"use strict"'));
  } catch {
    return false;
  }
}

/** A field of the state that the body reads at the variable of a quantifier, if its indices begin at 0. */
function arrayThrough({
  binder: { variable, over },
  body,
}: Quantifier): { of: ClauseExpression; by: string; name: string } | undefined {
  const isPath = (part: ClauseExpression): boolean =>
    part === STATE_VARIABLE || (part.kind === "field" && isPath(part.of));
  for (const part of subexpressions(body))
    if (part.kind === "element" && part.index === variable && part.of.kind === "field" && isPath(part.of))
      if (
        part.low === 0 &&
        (over as VariableDomain).low === 0 &&
        (over as VariableDomain).high.text === part.high
      )
        return { of: part.of, by: part.by, name: singular(part.of.name) };
  return undefined;
}

const domainCode = ({ isNode, low, high, count }: VariableDomain): string =>
  `${isNode ? `node(${count.text})` : `range(${low}, ${high.text})`}.values()`;

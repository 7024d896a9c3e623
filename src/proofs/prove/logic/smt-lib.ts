/** Writes queries in SMT-LIB 2.6, and reads the values in an answer. Equal queries give equal texts in every run. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Literal } from "./data.ts";
import { not } from "./formulas.ts";
import {
  constantTriggerAssertions,
  type FallbackTriggerKind,
  fallbackTrigger,
  triggerAssertionsForSets,
} from "./marks.ts";
import { stringTemplateInverseAssertions } from "./names.ts";
import { bitVectorEncoding, INTEGER_ENCODING, type NumberEncoding } from "./numerals.ts";
import { makeSubstitution } from "./quantifiers.ts";
import { anchorAssertionForSet, memberExistenceFact } from "./sizes.ts";
import { type FunctionSymbol, type Sort, type SymbolFact, subterms, type Term } from "./term.ts";

export interface SmtQuery {
  /** Declarations and assertions, without options and commands. */
  readonly text: string;
  /** The command that asks for the values of the watched terms. */
  readonly request: string;
  /** The watched terms as the query writes them. */
  readonly names: readonly string[];
  /** The values in the answer to that command. */
  read(answer: string): Literal[];
}

/** The symbols of some terms, of their facts up to `level`, and so on; and those facts. */
export function reachableSymbolsAndFacts(
  terms: readonly Term[],
  level: number,
  factsOf = (symbol: FunctionSymbol): readonly SymbolFact[] => symbol.facts,
): { readonly symbols: readonly FunctionSymbol[]; readonly facts: readonly Term[] } {
  const seen = new Set<Term>();
  const symbols = new Set<FunctionSymbol>();
  const facts = new Set<Term>();
  const note = (roots: readonly Term[]): void => {
    for (const { details } of subterms(roots, seen)) if (details.symbol) symbols.add(details.symbol);
  };
  note(terms);
  for (const symbol of symbols) {
    const own = factsOf(symbol)
      .filter((fact) => fact.level <= level)
      .map(({ term }) => term);
    for (const term of own) facts.add(term);
    note(own);
  }
  return { symbols: [...symbols], facts: [...facts] };
}

/** Whether some terms mention the state or a parameter, perhaps through a definition. */
export const dependsOnState = (terms: readonly Term[]): boolean =>
  reachableSymbolsAndFacts(terms, 0).symbols.some(
    ({ meaning, isBound }) => meaning === undefined && !isBound,
  );

export interface SmtQueryOptions {
  /** The level of the facts to include; see `LEVELS`. */
  readonly level?: number;
  /** How much an instance of the model's quantifiers adds to the depth of instances. One of a definition adds 1. */
  readonly weight?: number;
  /** Gives a trigger to quantifiers without one; see `marks.ts`. With `sets`, each set is also an anchor or has members to start from. */
  readonly marks?: FallbackTriggerKind;
  /** Whether the sets in the definitions of the query's own terms are anchors too, such as the quorum that a loop has met earlier. */
  readonly unfolds?: boolean;
  /** Whether each quantifier is named `q` and its hash. */
  readonly hasNames?: boolean;
  /**
   * Whether integers may be written as bit vectors. The solver then finds small states much sooner. But sums can overflow, so
   * no proof may rest on its answer.
   */
  readonly mayUseBits?: boolean;
  /** Whether a value that is none of the query's strings is read as `s1`, `s2` and so on. Otherwise it is the empty string. */
  readonly namesStrings?: boolean;
}

/** The query whether `assertions` can all hold, with the facts of their symbols. */
export function buildSmtQuery(
  assertions: readonly Term[],
  options: SmtQueryOptions,
  watched: readonly Term[] = [],
): SmtQuery {
  const { level = 0, mayUseBits, marks } = options;
  const { symbols, facts } = reachableSymbolsAndFacts([...assertions, ...watched], level);
  const stated = [...facts, ...assertions];
  const anchors = subterms(options.unfolds ? [...stated, ...symbolFacts(assertions)] : stated).filter(
    ({ sort, free }) => sort === "Set" && free.length === 0,
  );
  const all = [
    ...stated,
    ...anchors.map(anchorAssertionForSet),
    ...stringTemplateInverseAssertions(stated),
    ...(marks === "constants" ? constantTriggerAssertions(stated) : []),
    ...(marks === "sets" ? [...triggerAssertionsForSets(symbols), ...anchors.map(memberExistenceFact)] : []),
  ];
  if (all.some(({ free }) => free.length > 0)) throw new Error("a formula has a free variable");
  const writer = new Writer(
    [...all, ...watched],
    mayUseBits ? bitVectorEncoding([...all, ...watched]) : INTEGER_ENCODING,
    options,
  );
  const lines = all.map((term) => `(assert ${writer.text(term)})`);
  const names = watched.map((term) => writer.text(term));
  const request = watched.length === 0 ? "" : `(get-value (${names.join(" ")}))`;
  return {
    text: `${[...writer.declarations, ...lines].join("\n")}\n`,
    request,
    names,
    read: (answer) => valuesIn(answer).map((value, i) => writer.literalOf(value, watched[i]!.sort)),
  };
}

/** The facts of each symbol in some assertions, at the arguments that it has there outside of quantifiers. */
function symbolFacts(assertions: readonly Term[]): Term[] {
  return subterms(assertions).flatMap(({ details: { symbol }, operands, free }) =>
    (free.length === 0 ? (symbol?.facts ?? []) : []).flatMap(({ term: fact }) => {
      const trigger = fact.operands.slice(1).find(({ details }) => details.symbol === symbol);
      const isDefinition =
        fact.operator === "forall" && trigger?.operands.every((one) => one.operator === "variable");
      return isDefinition ? makeSubstitution(trigger!.operands, operands)(fact.operands[0]!) : [];
    }),
  );
}

/** The second element of each pair in `((term value) …)`. */
function valuesIn(answer: string): string[] {
  const values: string[] = [];
  let depth = 0;
  for (const { 0: bracket, index } of answer.matchAll(/[()]/g)) {
    depth += bracket === "(" ? 1 : -1;
    if (bracket === ")" && depth === 1)
      values.push(
        /(\(- \d+\)|#?\w+)\s*$/.exec(answer.slice(Math.max(0, index - LONGEST_VALUE), index))?.[1] ?? "",
      );
  }
  return values;
}

const LONGEST_VALUE = 40;

/** Names things in the order in which it meets them. A term that occurs twice becomes a definition. */
class Writer {
  readonly declarations: string[] = [];
  readonly #uses = new Map<Term, number>();
  readonly #texts = new Map<Term, string>();
  readonly #names = new Map<FunctionSymbol | Sort, string>();
  readonly #counts = new Map<string, number>();
  /** Strings are numbered. */
  readonly #strings: string[] = [];

  readonly #madeUp = new Map<number, string>();
  readonly #numbers: NumberEncoding;

  readonly #options: SmtQueryOptions;

  constructor(roots: readonly Term[], numbers: NumberEncoding, options: SmtQueryOptions) {
    this.#options = options;
    this.#numbers = numbers;
    for (const { operands } of subterms(roots))
      for (const operand of operands) this.#uses.set(operand, (this.#uses.get(operand) ?? 0) + 1);
  }

  text(term: Term): string {
    const known = this.#texts.get(term);
    if (known !== undefined) return known;
    let text = this.#spell(term);
    if (this.#uses.get(term)! > 1 && text.length > LONGEST_REPEATED) {
      const name = this.#fresh("t");
      this.declarations.push(
        `(define-fun ${name} (${this.#sorted(term.free)}) ${this.#sort(term.sort)} ${text})`,
      );
      text = this.#call(name, term.free);
    }
    this.#texts.set(term, text);
    return text;
  }

  literalOf(text: string, sort: Sort): Literal {
    if (sort === "Bool") return text === "true";
    const number = this.#numbers.read(text);
    if (sort === "Int") return number;
    if (!this.#options.namesStrings) return this.#strings[number] ?? "";
    return this.#strings[number] ?? getOrCreate(this.#madeUp, number, () => this.#newString());
  }

  #newString(): string {
    let name = `s${this.#madeUp.size + 1}`;
    while (this.#strings.includes(name)) name += "'";
    return name;
  }

  #spell(term: Term): string {
    const { operator, operands, details } = term;
    const { numeral, plus, times } = this.#numbers;
    switch (operator) {
      case "literal":
        if (typeof details.value === "string") return this.#string(details.value);
        return typeof details.value === "number" ? numeral(details.value) : `${details.value}`;
      case "<=":
      case "div":
      case "mod":
        return this.#numbers[operator](this.text(operands[0]!), this.text(operands[1]!));
      case "variable":
        return `${details.value}${term.sort === "Int" ? "" : `_${this.#sort(term.sort)}`}`;
      case "apply":
        return this.#call(this.#symbol(details.symbol!), operands);
      case "not":
        return operands[0]!.operator === "and"
          ? this.#call("or", operands[0]!.operands.map(not))
          : this.#call("not", operands);
      case "sum": {
        const parts = operands.map((operand, i) => {
          const factor = details.factors![i]!;
          return factor === 1 ? this.text(operand) : `(${times} ${numeral(factor)} ${this.text(operand)})`;
        });
        if (details.value !== 0) parts.push(numeral(details.value as number));
        return parts.length === 1 ? parts[0]! : `(${plus} ${parts.join(" ")})`;
      }
      case "forall": {
        const [body, ...rest] = operands.map((operand) => this.text(operand));
        const patterns = details.triggers?.map((length) => `:pattern (${rest.splice(0, length).join(" ")})`);
        const hints = patterns?.length ? patterns.join(" ") : this.#hintsFor(term);
        return `(forall (${this.#sorted(details.bound!)}) (! ${body} ${hints}${this.#options.hasNames ? ` :qid q${term.hash}` : ""}))`;
      }
      default:
        return this.#call(operator, operands);
    }
  }

  #hintsFor(quantifier: Term): string {
    const { weight = 1, marks } = this.#options;
    const trigger = marks && fallbackTrigger(quantifier, marks)?.map((term) => this.text(term));
    return `:weight ${weight}${trigger ? ` :pattern (${trigger.join(" ")})` : ""}`;
  }

  #call(name: string, operands: readonly Term[]): string {
    return operands.length === 0
      ? name
      : `(${name} ${operands.map((operand) => this.text(operand)).join(" ")})`;
  }

  #sorted(variables: readonly Term[]): string {
    return variables.map((one) => `(${this.text(one)} ${this.#sort(one.sort)})`).join(" ");
  }

  #string(value: string): string {
    const name = this.#fresh(`is.${value}`);
    this.declarations.push(
      `(define-fun ${name} () ${this.#sort("Name")} ${this.#numbers.numeral(this.#strings.push(value) - 1)})`,
    );
    return name;
  }

  #sort(sort: Sort): string {
    if (sort === "Bool" || sort === "Int") return sort === "Int" ? this.#numbers.sort : sort;
    return this.#declared(sort, sort, (name) =>
      sort === "Name" ? `(define-sort ${name} () ${this.#numbers.sort})` : `(declare-sort ${name} 0)`,
    );
  }

  #symbol(symbol: FunctionSymbol): string {
    return this.#declared(symbol, symbol.name, (name) => {
      const domain = symbol.domain.map((sort) => this.#sort(sort)).join(" ");
      return `(declare-fun ${name} (${domain}) ${this.#sort(symbol.range)})`;
    });
  }

  #declared(thing: FunctionSymbol | Sort, hint: string, declaration: (name: string) => string): string {
    if (!this.#names.has(thing)) {
      this.#names.set(thing, this.#fresh(hint));
      this.declarations.push(declaration(this.#names.get(thing)!));
    }
    return this.#names.get(thing)!;
  }

  /** The number at its end keeps a name apart from those of the solver, and only variables begin like `x0_`. */
  #fresh(hint: string): string {
    const stem = hint.replaceAll(/[^\w.]+|^[\d.]|^x(?=\d+[^a-zA-Z\d.])/g, "_").slice(0, LONGEST_VALUE);
    this.#counts.set(stem, (this.#counts.get(stem) ?? 0) + 1);
    return `${stem}$${this.#counts.get(stem)}`;
  }
}

const LONGEST_REPEATED = 80;

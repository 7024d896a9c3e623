/** Terms of many-sorted first-order logic. Equal terms are one object, so `===` compares them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { hashText } from "../../../base/hash-text.ts";
import type { ConcreteDatum, Literal } from "./data.ts";
import { spendOneWorkStep } from "./work.ts";

/** `Bool`, `Int`, `Name` (a string), `Set` (a finite set of integers), or the sort of some lists. */
export type Sort = string;

/** There is no `or` and no `exists`: both are written with `not`. `sum` is linear, and `div` and `mod` divide by a constant. */
export type Operator =
  "literal" | "variable" | "apply" | "not" | "and" | "ite" | "=" | "<=" | "sum" | "div" | "mod" | "forall";

/** Gives concrete values to terms; see `interpretation.ts`. Its methods throw `TooMuchWork` if they cannot tell. */
export interface TermEvaluator {
  value(term: Term): ConcreteDatum;
  /** Runs `code` while some variables have these values. */
  with<T>(variables: readonly Term[], data: readonly ConcreteDatum[], code: () => T): T;
  /** The values of some variables that satisfy a condition, but no more than `most` tuples. */
  solutions(variables: readonly Term[], condition: Term, most?: number): ConcreteDatum[][];
  /** Calls `compute` only once for each owner and each value of some variables. */
  remember<T>(owner: object, variables: readonly Term[], compute: () => T): T;
}

/** Computes what a symbol stands for. The solver never sees it; a proof tests its facts and formulas against it. */
export type SymbolMeaning = (world: TermEvaluator, ...given: ConcreteDatum[]) => ConcreteDatum;

/** The arguments at which a symbol is neither false nor 0, given those that are known; `undefined` if they are too many. */
export type NonZeroArgumentsLister = (
  world: TermEvaluator,
  known: readonly (ConcreteDatum | undefined)[],
) => readonly ConcreteDatum[][] | undefined;

/** A statement that is true of what a symbol stands for. A query has the facts of the symbols that it mentions. */
export interface SymbolFact {
  readonly term: Term;
  /** Strategies that try harder admit facts of higher levels. */
  readonly level: number;
}

/** A statement that becomes a fact once the solver has proved `goal`. */
export interface Lemma {
  readonly goal: Term;
  readonly fact: Term;
  /** A fact that is true anyway, but only worth telling if there is no proof. */
  readonly otherwise?: Term;
}

let made = 0;

/** An uninterpreted function or constant. */
export class FunctionSymbol {
  readonly id = made++;
  readonly facts: SymbolFact[] = [];
  readonly lemmas: Lemma[] = [];
  /** The values that it can have, if they are few. Facts must say so too. */
  values: readonly Term[] | undefined;
  /** Whether it stands for a definition, and is no part of a state. */
  isDefined = false;
  /** Whether it stands for a bound of the model. */
  isBound = false;
  /** Whether it is the length of a sequence, and so never negative. */
  isLength = false;
  /** If it stands for an operator of arithmetic: writes it for a person. */
  print: ((operands: readonly Term[]) => string) | undefined;
  readonly name: string;
  readonly domain: readonly Sort[];
  readonly range: Sort;
  /** A bound, a parameter and a part of the state have none. */
  readonly meaning: SymbolMeaning | undefined;
  support: NonZeroArgumentsLister | undefined;

  constructor(name: string, domain: readonly Sort[], range: Sort, meaning?: SymbolMeaning) {
    this.name = name;
    this.domain = domain;
    this.range = range;
    this.meaning = meaning;
  }

  /** Whether it may stand in a condition on the bounds. */
  get isArithmetic(): boolean {
    return this.isBound || this.print !== undefined;
  }

  of(...operands: readonly Term[]): Term {
    return internTerm("apply", this.range, operands, { symbol: this });
  }

  state(term: Term, level = 0): void {
    if (term !== TRUE) this.facts.push({ term, level });
  }
}

/** What a term has besides its operands. */
interface Details {
  /** The value of a literal, the name of a variable, or the constant of a sum. */
  readonly value?: Literal;
  readonly symbol?: FunctionSymbol;
  /** The factors of a sum, one for each operand. */
  readonly factors?: readonly number[];
  /** Of `forall`. */
  readonly bound?: readonly Term[];
  /** Of `forall`, whose operands are its body and then the terms of its triggers: how many terms each trigger has. */
  readonly triggers?: readonly number[];
}

export class Term {
  readonly id = made++;
  readonly operator: Operator;
  readonly sort: Sort;
  readonly operands: readonly Term[];
  readonly details: Details;
  /** The free variables, in the order of their first occurrence. */
  readonly free: readonly Term[];
  /** How deeply quantifiers nest in it. */
  readonly height: number;
  /** About how large a number must be to get past all constants in it. */
  readonly magnitude: number;
  /** Depends only on the structure, so orders that use it are the same in every run. */
  readonly hash: number;

  constructor(operator: Operator, sort: Sort, operands: readonly Term[], details: Details) {
    const { value, symbol, factors, bound = [] } = details;
    this.operator = operator;
    this.sort = sort;
    this.operands = operands;
    this.details = details;
    this.free =
      operator === "variable" ? [this] : freeVariablesIn(operands).filter((one) => !bound.includes(one));
    this.height = operands.reduce((most, { height }) => Math.max(most, height), 0) + Number(bound.length > 0);
    this.magnitude = magnitudeOf(operator, operands, details);
    const own = hashText(`${operator} ${value} ${symbol?.name} ${factors}`);
    this.hash =
      operands.reduce((hash, operand) => Math.imul(hash ^ (hash >>> 15), 31_337) + operand.hash, own) | 0;
  }

  /** The value of a literal; `undefined` for any other term. */
  get literal(): Literal | undefined {
    return this.operator === "literal" ? this.details.value : undefined;
  }

  mentions(variables: readonly Term[]): boolean {
    return this.free.some((one) => variables.includes(one));
  }
}

function magnitudeOf(operator: Operator, operands: readonly Term[], { value, factors }: Details): number {
  if (operator === "div" || operator === "mod") return operands[0]!.magnitude * operands[1]!.magnitude;
  return operands.reduce(
    (most, { magnitude }, i) => Math.max(most, magnitude, Math.abs(factors?.[i] ?? 1)),
    typeof value === "number" ? Math.max(1, Math.abs(value)) : 1,
  );
}

export function freeVariablesIn(terms: readonly Term[]): Term[] {
  const free: Term[] = [];
  for (const term of terms) for (const one of term.free) if (!free.includes(one)) free.push(one);
  return free;
}

const terms = new Map<string, WeakRef<Term>>();
const collected = new FinalizationRegistry<string>((key) => {
  if (terms.get(key)?.deref() === undefined) terms.delete(key);
});

/** The one term with these parts. It does not simplify. */
export function internTerm(
  operator: Operator,
  sort: Sort,
  operands: readonly Term[],
  details: Details = {},
): Term {
  spendOneWorkStep();
  const { value, symbol, factors, bound, triggers } = details;
  const ids = (some: readonly Term[] = []): string => some.map(({ id }) => id).join();
  const key = `${operator} ${sort} ${ids(operands)} ${symbol?.id} ${factors} ${ids(bound)} ${triggers} ${value}`;
  const known = terms.get(key)?.deref();
  if (known !== undefined) return known;
  const term = new Term(operator, sort, operands, details);
  terms.set(key, new WeakRef(term));
  collected.register(term, key);
  return term;
}

const literals = new Map<Literal, Term>();

export const literal = (value: Literal): Term => getOrCreate(literals, value, () => makeLiteral(value));

function makeLiteral(value: Literal): Term {
  const sort = typeof value === "boolean" ? "Bool" : typeof value === "number" ? "Int" : "Name";
  return internTerm("literal", sort, [], { value });
}

export const TRUE = literal(true);
export const FALSE = literal(false);
export const ZERO = literal(0);
export const ONE = literal(1);

/** A variable that no other term has. */
export const freshVariable = (sort: Sort): Term => new Term("variable", sort, [], { value: "" });

/** A constant that no other term has. */
export const freshConstant = (name: string, sort: Sort, meaning?: SymbolMeaning): Term =>
  new FunctionSymbol(name, [], sort, meaning).of();

export const compareTerms = (a: Term, b: Term): number => a.hash - b.hash || a.id - b.id;

/** Every term within `roots`, each once, operands first. */
export function subterms(roots: readonly Term[], seen = new Set<Term>()): Term[] {
  const found: Term[] = [];
  const visit = (term: Term): void => {
    if (seen.has(term)) return;
    seen.add(term);
    for (const operand of term.operands) visit(operand);
    found.push(term);
  };
  for (const root of roots) visit(root);
  return found;
}

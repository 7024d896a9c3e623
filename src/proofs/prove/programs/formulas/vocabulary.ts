/**
 * The function symbols of a program's formulas. An unknown value of some shape is written with a symbol for its form, and one for each
 * number or string in it. Their arguments say whose value it is, and under which keys it lies in maps.
 */
import { getOrCreate } from "../../../../base/get-or-create.ts";
import type { ConcreteStep } from "../../../../systems/language/abstraction/allowed-steps.ts";
import type { AbstractState } from "../../../../systems/language/abstraction/state.ts";
import { hashOf, isValueOfKind, type Value } from "../../../../systems/language/compile/values.ts";
import type { Literal } from "../../logic/data.ts";
import { and, atMost, equals, ite, not, or } from "../../logic/formulas.ts";
import { FALSE, FunctionSymbol, literal, type Sort, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { componentsOfValue, type ShapeVariant, shapeKey, type ValueShape, variantNameOf } from "./shape.ts";
import {
  type GuardedVariant,
  hasVariant,
  type SymbolicValue,
  symbolicConstant,
  symbolicMapValue,
  UNUSED_SYMBOLIC_VALUE,
} from "./symbolic.ts";

/** What gives each symbol a value: a concrete state, and perhaps a move from it. */
export interface ConcreteStateAndMove {
  readonly state: AbstractState;
  readonly move?: ConcreteStep;
}

export interface SymbolInterpretation {
  /** For each argument, a name for what it stands for, such as `client`. A quantifier is tried at the arguments with the same name. */
  readonly roles: readonly string[];
  meaning(situation: ConcreteStateAndMove, given: readonly Literal[]): Literal;
  /** Set if its value is the number of a form, and no number of the program. */
  readonly isForm?: boolean;
  /** What is true of each application. */
  fact?(application: Term): Term;
  /** Set if the solver may give it another meaning than it has. It writes an application for a person. */
  print?(given: readonly Literal[]): string;
}

/** An unknown value. */
export interface UnknownValueDeclaration {
  readonly name: string;
  readonly indices: readonly Term[];
  readonly roles: readonly string[];
  /** Its value in a situation, if it has one there. */
  find(situation: ConcreteStateAndMove, given: readonly Literal[]): Value | undefined;
}

const blankOf = (sort: Sort): Term => (sort === "Int" ? ZERO : literal(""));

const isNatural = (application: Term): Term => atMost(ZERO, application);

/** What the solver knows of `hash` and `len` of a string, besides their values at the strings that a formula names. */
const OF_STRINGS = {
  hash: { compute: hashOf, fact: isNatural },
  len: {
    compute: (text: string) => [...text].length,
    fact: (length: Term) =>
      and(isNatural(length), equals(equals(length, ZERO), equals(length.operands[0]!, literal("")))),
  },
};

export class SymbolTable {
  readonly #symbols = new Map<string, FunctionSymbol>();
  readonly #senses = new Map<FunctionSymbol, SymbolInterpretation>();
  readonly #formNumbers = new Map<string, number>();

  /** Applies the symbol of that name, which is made when it is first needed. */
  apply(name: string, range: Sort, operands: readonly Term[], sense: SymbolInterpretation): Term {
    const symbol = getOrCreate(
      this.#symbols,
      name,
      () =>
        new FunctionSymbol(
          name,
          operands.map(({ sort }) => sort),
          range,
        ),
    );
    getOrCreate(this.#senses, symbol, () => sense);
    return symbol.of(...operands);
  }

  /** `undefined` for the constants that a query makes for itself. */
  senseOf(symbol: FunctionSymbol): SymbolInterpretation | undefined {
    return this.#senses.get(symbol);
  }

  ofString(name: keyof typeof OF_STRINGS, text: Term): Term {
    const { compute, fact } = OF_STRINGS[name];
    if (text.operator === "literal") return literal(compute(text.literal as string));
    return this.apply(`${name} of`, "Int", [text], {
      roles: ["string"],
      meaning: (_, [given]) => compute(given as string),
      fact,
      print: ([given]) => `${name}(${JSON.stringify(given)})`,
    });
  }

  /** What the solver must know of a term without variables, if a query has it. */
  factAbout(term: Term): Term {
    const { symbol, value } = term.details;
    if (symbol !== undefined) return this.senseOf(symbol)?.fact?.(term) ?? TRUE;
    if (term.operator !== "literal" || typeof value !== "string") return TRUE;
    const known = Object.entries(OF_STRINGS).flatMap(([name, { compute }]) => {
      const used = this.#symbols.get(`${name} of`);
      return used ? equals(used.of(term), literal(compute(value))) : [];
    });
    return and(...known);
  }

  /** Stands for any value of a shape. */
  read(unknown: UnknownValueDeclaration, shape: ValueShape): SymbolicValue {
    const conditions = [...shape.keys()]
      .slice(0, -1)
      .map((form) => this.#isOfForm(unknown, form, shape.size));
    conditions.push(not(or(...conditions)));
    return new Map(
      [...shape].map(([name, form], i) => [name, { ...this.#content(unknown, form), when: conditions[i]! }]),
    );
  }

  #isOfForm(unknown: UnknownValueDeclaration, form: string, forms: number): Term {
    const numberOf = (one: string): number =>
      getOrCreate(this.#formNumbers, one, () => this.#formNumbers.size);
    const formIn = (value: Value | undefined): string => (value === undefined ? "" : variantNameOf(value));
    return forms === 2
      ? this.#about(unknown, `is ${form}`, "Bool", (value) => formIn(value) === form)
      : equals(
          this.#about(unknown, "form", "Int", (value) => numberOf(formIn(value)), { isForm: true }),
          literal(numberOf(form)),
        );
  }

  #about(
    unknown: UnknownValueDeclaration,
    aspect: string,
    range: Sort,
    take: (value: Value | undefined) => Literal,
    more: Partial<SymbolInterpretation> = {},
  ): Term {
    const { name, indices, roles, find } = unknown;
    return this.apply(`${name} ${aspect}`, range, indices, {
      roles,
      meaning: (...at) => take(find(...at)),
      ...more,
    });
  }

  #content(unknown: UnknownValueDeclaration, { example, parts }: ShapeVariant): Omit<GuardedVariant, "when"> {
    const form = variantNameOf(example);
    if (form === "map") return this.#map(unknown, parts[0]!, parts[1]!).get("map")!;
    const fits = (value: Value | undefined): value is Value =>
      value !== undefined && variantNameOf(value) === form;
    if (form === "number" || form === "string") {
      const take = (value: Value | undefined) => (fits(value) ? value : example) as Literal;
      return {
        example,
        parts: [],
        scalar: this.#about(unknown, form, form === "number" ? "Int" : "Name", take),
      };
    }
    const partAt = (i: number): UnknownValueDeclaration => ({
      ...unknown,
      name: `${unknown.name} ${form}.${i}`,
      find(...at) {
        const whole = unknown.find(...at);
        return fits(whole) ? componentsOfValue(whole)[i] : undefined;
      },
    });
    return { example, parts: parts.map((part, i) => this.read(partAt(i), part)) };
  }

  #map(unknown: UnknownValueDeclaration, keys: ValueShape, entries: ValueShape): SymbolicValue {
    const name = `${unknown.name} [${shapeKey(keys)}]`;
    const own = unknown.indices.length;
    const entriesIn = (value: Value | undefined) =>
      value !== undefined && isValueOfKind(value, "map") ? value.entries : [];
    const entryAt = (terms: readonly Term[]): UnknownValueDeclaration => ({
      name,
      indices: [...unknown.indices, ...terms],
      roles: [...unknown.roles, ...terms.map((_, i) => `key ${i} of ${name}`)],
      find: (situation, given) =>
        entriesIn(unknown.find(situation, given)).find(([key]) =>
          flatten(symbolicConstant(key), keys).terms.every((term, i) => term.literal === given[own + i]),
        )?.[1],
    });
    const size = { fact: isNatural, print: () => `len(${unknown.name.replace(/^(object|specified) /, "")})` };
    return symbolicMapValue({
      keys,
      entries,
      size:
        keys.size === 0
          ? ZERO
          : this.#about(unknown, "size", "Int", (value) => entriesIn(value).length, size),
      has: (key) => {
        const { fits, terms } = flatten(key, keys);
        return fits === FALSE
          ? FALSE
          : and(
              fits,
              this.#about(entryAt(terms), "has", "Bool", (value) => value !== undefined),
            );
      },
      get: (key) => this.read(entryAt(flatten(key, keys).terms), entries),
    });
  }
}

/** Writes a key as arguments of a symbol. Keys that fit the shape are equal exactly if their terms are. */
function flatten(
  key: SymbolicValue,
  shape: ValueShape,
): { readonly fits: Term; readonly terms: readonly Term[] } {
  const forms = [...shape].map(([form, { example, parts }]) => {
    const own = key.get(form);
    const when = hasVariant(key, form);
    const inner = parts.map((part, i) => flatten(own?.parts[i] ?? UNUSED_SYMBOLIC_VALUE, part));
    const isScalar = form === "number" || form === "string";
    const terms = isScalar
      ? [own?.scalar ?? literal(example as Literal)]
      : inner.flatMap((part) => part.terms);
    return { when, terms, fits: and(when, ...inner.map(({ fits }) => fits)) };
  });
  if (forms.length === 1) return forms[0]!;
  const position = forms.reduce((rest, { when }, i) => ite(when, literal(i), rest), ZERO);
  return {
    fits: or(...forms.map(({ fits }) => fits)),
    terms: [
      position,
      ...forms.flatMap(({ when, terms }) => terms.map((term) => ite(when, term, blankOf(term.sort)))),
    ],
  };
}

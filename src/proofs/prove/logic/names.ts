/** Names that a template makes of numbers, such as `u${round}.${index}`. If the numbers can be read back, the solver is told so. */

import { equals } from "./formulas.ts";
import { FunctionSymbol, literal, subterms, type Term } from "./term.ts";

/** For a template, the functions that read its numbers back; for such a function, what it gives. */
const inverses = new WeakMap<FunctionSymbol, readonly FunctionSymbol[]>();
const readers = new WeakMap<FunctionSymbol, (name: string) => number>();

/**
 * Declares the inverses of a template, unless a digit or another number may follow a number.
 * @param texts those before, between and after its numbers
 */
export function declareStringTemplateInverses(
  template: FunctionSymbol,
  texts: readonly string[],
): readonly FunctionSymbol[] {
  const isClear = texts.every(
    (text, i) => i === 0 || /^\D/.test(text) || (i === texts.length - 1 && text === ""),
  );
  if (!isClear) return [];
  const pattern = new RegExp(
    `^${texts.map((text) => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("(-?\\d+)")}$`,
  );
  const own = template.domain.map((_, i) => {
    const read = (name: string): number => {
      const number = Number(pattern.exec(name)?.[i + 1]);
      return Number.isSafeInteger(number) ? number || 0 : 0;
    };
    const inverse = new FunctionSymbol("number", ["Name"], "Int", (_, name) => read(name as string));
    inverse.isDefined = true;
    readers.set(inverse, read);
    return inverse;
  });
  inverses.set(template, own);
  return own;
}

/** What follows for the numbers in `made`, if it is a template that equals `name`. */
export const stringTemplateInverseFacts = (made: Term, name: Term): Term[] =>
  (inverses.get(made.details.symbol!) ?? []).map((inverse, i) => equals(made.operands[i]!, inverse.of(name)));

/** Assertions that give the inverses in some terms their values at the constant names in them. */
export function stringTemplateInverseAssertions(roots: readonly Term[]): Term[] {
  const all = subterms(roots);
  const used = new Set(
    all.flatMap(({ details: { symbol } }) => (symbol && readers.has(symbol) ? [symbol] : [])),
  );
  const names = all.filter((term) => typeof term.literal === "string");
  return [...used].flatMap((inverse) =>
    names.map((name) => equals(inverse.of(name), literal(readers.get(inverse)!(name.literal as string)))),
  );
}

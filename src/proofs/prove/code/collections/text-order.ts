/** The order of `sort()` without a comparison. It compares the texts of items, so 10 comes before 9. */

import { and, atMost, equals, implies, ite, lessThan } from "../../logic/formulas.ts";
import { forall } from "../../logic/quantifiers.ts";
import { minus, possibleTermValues } from "../../logic/sums.ts";
import { freshVariable, literal, type Sort, Term, ZERO } from "../../logic/term.ts";
import { nativeFunction, type SymbolicFunction } from "../../values/callable.ts";
import { noteSolverDifficulty, refuseToProve, symbolicExecution } from "../../values/execution.ts";
import type { SymbolicArray } from "../../values/list.ts";
import { caseSplitOnTerm } from "../../values/numbers.ts";
import { uninterpretedRankFunction } from "../../values/positions.ts";
import {
  integerTermOf,
  mapUnionCases,
  type NonUnionValue,
  unionCasesOf,
  type Value,
} from "../../values/value.ts";

/** The least whole number that is out of order as a text. */
const TEN = 10;

const UNORDERED =
  "a proof can follow sort() only on numbers alone, on strings alone, or on items with few values: give it a comparison, as in a.term - b.term";

/** A comparison that orders the items of `list` as `sort()` does. */
export function defaultSortComparator(list: SymbolicArray): SymbolicFunction {
  const items = list.segments.flatMap(({ item }) => unionCasesOf(item).map(({ value }) => value));
  const defined = items.filter((one) => one !== undefined);
  const keyOf = keyAmongFew(defined) ?? keyBySort(defined);
  // Another hazard excludes `undefined`.
  const key = (item: Value): Term =>
    integerTermOf(mapUnionCases(item, (one) => (one === undefined ? ZERO : keyOf(one))));
  return nativeFunction((a, b) => minus(key(a), key(b)));
}

type Key = (item: NonUnionValue) => Value;

/** The texts that an item can have, if they are few. */
function textsOf(item: NonUnionValue): string[] | undefined {
  if (!(item instanceof Term)) return item === null ? ["null"] : undefined;
  return item.sort === "Bool"
    ? ["false", "true"]
    : possibleTermValues(item)?.map((one) => String(one.literal));
}

/** The rank of an item among all texts that the items can have; `undefined` unless those are few. */
function keyAmongFew(items: readonly NonUnionValue[]): Key | undefined {
  const all = items.map(textsOf);
  if (all.includes(undefined)) return undefined;
  const texts = [...new Set(all.flat())].sort();
  const rankOf = (value: unknown): Term => literal(texts.indexOf(String(value)));
  return (item) => {
    if (!(item instanceof Term)) return rankOf(item);
    if (item.sort === "Bool") return ite(item, rankOf(true), rankOf(false));
    return caseSplitOnTerm(item, (value) => rankOf(value.literal)) ?? refuseToProve(UNORDERED);
  };
}

function keyBySort(items: readonly NonUnionValue[]): Key {
  const [sort, ...others] = new Set(items.map((item) => (item instanceof Term ? item.sort : "")));
  const positionOf = (others.length === 0 && POSITIONS.get(sort!)) || refuseToProve(UNORDERED);
  noteSolverDifficulty("sort");
  // The check of the translation, and the search for a counterexample, then try a size with numbers of two digits.
  if (sort === "Int") symbolicExecution.constants.add(TEN);
  return (item) => positionOf(item as Term);
}

/** The position of a value in the order of texts. The solver knows that no two have the same, and that single digits are in order. */
function positionsOfTexts(sort: Sort): (value: Term) => Term {
  const positionOf = uninterpretedRankFunction(sort, (_, value) =>
    String(value)
      .split("")
      .map((unit) => unit.charCodeAt(0)),
  );
  const [a, b] = [freshVariable(sort), freshVariable(sort)];
  const [first, second] = [positionOf(a), positionOf(b)];
  const facts = [implies(equals(first, second), equals(a, b))];
  if (sort === "Int")
    facts.push(
      implies(and(atMost(ZERO, a), lessThan(a, b), lessThan(b, literal(TEN))), lessThan(first, second)),
    );
  first.details.symbol!.state(forall([a, b], and(...facts), [[first, second]]));
  return positionOf;
}

const POSITIONS = new Map(["Int", "Name"].map((sort) => [sort, positionsOfTexts(sort)]));

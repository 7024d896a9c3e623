/** The immutable type of sequences: a length and items at a small size, and otherwise one term. */

import { evaluationOnlyTerm } from "../logic/computed.ts";
import { type ConcreteDatum, ConcreteSequence } from "../logic/data.ts";
import { and, atMost, implies, not, or } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { isInSpan } from "../logic/sizes.ts";
import { integerLiteralsBetween } from "../logic/sums.ts";
import { freshVariable, literal, Term, TRUE, ZERO } from "../logic/term.ts";
import { symbolicExecution } from "../values/execution.ts";
import { uninterpretedRankFunction } from "../values/positions.ts";
import { defaultTermOfSort, SequenceShape } from "../values/shapes.ts";
import { BoundedLengthArrayShape } from "../values/short-array-shape.ts";
import type { Value } from "../values/value.ts";
import {
  isWellTypedOrAbsent,
  optionalTermDomainsOf,
  type SymbolicScalarType,
  type TermTuple,
} from "./scalars.ts";

/** At a small size, no sequence is longer than this. */
const MAX_ITEMS = 8;

export function sequenceScalarType(item: SymbolicScalarType, most: Value): SymbolicScalarType {
  const room = most instanceof Term ? (most.literal as number | undefined) : undefined;
  const common = {
    few: undefined,
    count: () => evaluationOnlyTerm([item.count()], ([count]) => (count! + 1) ** (room ?? Infinity)),
    isUnlimited: room === undefined || item.isUnlimited,
    isVolatile: item.isVolatile === true,
    encode: (value: unknown) => [new ConcreteSequence((value as unknown[]).map((one) => item.encode(one)!))],
  };
  if (symbolicExecution.isFinite) {
    const length = Math.min(room ?? Infinity, MAX_ITEMS);
    const shape = new BoundedLengthArrayShape(item.shape, length);
    return {
      ...common,
      shape,
      columns: [
        { values: integerLiteralsBetween(0, length) },
        ...Array.from({ length }, () => optionalTermDomainsOf(item)).flat(),
      ],
      initial: () => shape.sorts.map(defaultTermOfSort),
      allows: (terms) =>
        and(
          isInSpan(terms[0]!, { low: ZERO, high: literal(length + 1) }),
          ...shape.parts(terms).map((part) => isWellTypedOrAbsent(item, part)),
        ),
      isFull: (terms) =>
        or(
          not(atMost(terms[0]!, literal(length))),
          ...shape.parts(terms).map((part) => item.isFull(part.terms)),
        ),
      keys: (terms) => [terms[0]!, ...shape.parts(terms).flatMap((part) => item.keys(part.terms))],
    };
  }
  const shape = new SequenceShape(item.shape, { isStored: true });
  const { theory } = shape;
  const fits = (sequence: Term): Term =>
    room === undefined ? TRUE : atMost(theory.length(sequence), literal(room));
  const allItems = (sequence: Term, test: (terms: TermTuple) => Term): Term => {
    const i = freshVariable("Int");
    return forall(
      [i],
      implies(isInSpan(i, { low: ZERO, high: theory.length(sequence) }), test(theory.at(sequence, i))),
    );
  };
  const parts = item.shape.sorts.map(freshVariable);
  const itemKeys = item.keys(parts);
  const positionOf = uninterpretedRankFunction(theory.sort, (world, sequence) => {
    const { items } = sequence as ConcreteSequence;
    const keysOf = (data: readonly ConcreteDatum[]) =>
      world.with(parts, data, () => itemKeys.map((key) => world.value(key)));
    return [items.length, ...(items.flatMap(keysOf) as number[])];
  });
  return {
    ...common,
    shape,
    columns: [{}],
    initial: () => [theory.empty],
    allows: ([sequence]) => and(fits(sequence!), allItems(sequence!, item.allows)),
    isFull: ([sequence]) =>
      not(
        and(
          fits(sequence!),
          allItems(sequence!, (terms) => not(item.isFull(terms))),
        ),
      ),
    keys: ([sequence]) => [positionOf(sequence!)],
  };
}

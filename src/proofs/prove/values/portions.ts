/** Parts of a family by the order of its items: what comes before an item, and the last one. */

import { and, lexicographicallyLess } from "../logic/formulas.ts";
import { makeSubstitution, type Substitution } from "../logic/quantifiers.ts";
import { type IntegerSpan, isInSpan } from "../logic/sizes.ts";
import { plusConstant } from "../logic/sums.ts";
import type { Term } from "../logic/term.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  contiguousSpanOfSegment,
  firstItemSubstitution,
  reverseSegment,
  withFreshBinders,
} from "./segment.ts";

/** The items before the one whose binders have the values `place`. That one must be an item of a family with the same order. */
export function segmentItemsBefore(segment: ArraySegment, place: readonly Term[]): ArraySegment {
  const { binders, guard, order } = segment;
  const over = (span: IntegerSpan): ArraySegment => ({
    ...segment,
    binders: [{ ...binders[0]!, span }],
    guard: isInSpan(binders[0]!.variable, span),
    whole: undefined,
  });
  const rising = contiguousSpanOfSegment(segment);
  const falling = contiguousSpanOfSegment(reverseSegment(segment));
  if (rising !== undefined) return over({ low: rising.low, high: place[0]! });
  if (falling !== undefined) return over({ low: plusConstant(place[0]!, 1), high: falling.high });
  const isEarlier = lexicographicallyLess(
    order,
    order.map(makeSubstitution(binderVariablesOf(segment), place)),
  );
  return { ...segment, guard: and(guard, isEarlier), whole: undefined };
}

/** The items before the one that the binders stand for, with binders of their own. */
export const segmentItemsBeforeCurrent = (segment: ArraySegment): ArraySegment =>
  segmentItemsBefore(withFreshBinders(segment), binderVariablesOf(segment));

/** Replaces the binders with the values of the last item. If there is no item, those values fail the guard. */
export function lastItemSubstitution(segment: ArraySegment): Substitution {
  const rising = contiguousSpanOfSegment(segment);
  const falling = contiguousSpanOfSegment(reverseSegment(segment));
  const end = rising ? plusConstant(rising.high, -1) : falling?.low;
  return end === undefined
    ? firstItemSubstitution(reverseSegment(segment))
    : makeSubstitution(binderVariablesOf(segment), [end]);
}

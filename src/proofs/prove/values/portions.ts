/** Parts of a family by the order of its items: what comes before an item, and the last one. */

import { and, precedes } from "../logic/formulas.ts";
import { type Substitution, substitution } from "../logic/quantifiers.ts";
import { type IntegerSpan, isIn } from "../logic/sizes.ts";
import { plusConstant } from "../logic/sums.ts";
import type { Term } from "../logic/term.ts";
import { atFirstItem, denseSpan, renamed, reverseSegment, type Segment, variablesOf } from "./segment.ts";

/** The items before the one whose binders have the values `place`. That one must be an item of a family with the same order. */
export function itemsBefore(segment: Segment, place: readonly Term[]): Segment {
  const { binders, guard, order } = segment;
  const over = (span: IntegerSpan): Segment => ({
    ...segment,
    binders: [{ ...binders[0]!, span }],
    guard: isIn(binders[0]!.variable, span),
    whole: undefined,
  });
  const rising = denseSpan(segment);
  const falling = denseSpan(reverseSegment(segment));
  if (rising !== undefined) return over({ low: rising.low, high: place[0]! });
  if (falling !== undefined) return over({ low: plusConstant(place[0]!, 1), high: falling.high });
  const isEarlier = precedes(order, order.map(substitution(variablesOf(segment), place)));
  return { ...segment, guard: and(guard, isEarlier), whole: undefined };
}

/** The items before the one that the binders stand for, with binders of their own. */
export const earlierItems = (segment: Segment): Segment =>
  itemsBefore(renamed(segment), variablesOf(segment));

/** Replaces the binders with the values of the last item. If there is no item, those values fail the guard. */
export function atLastItem(segment: Segment): Substitution {
  const rising = denseSpan(segment);
  const falling = denseSpan(reverseSegment(segment));
  const end = rising ? plusConstant(rising.high, -1) : falling?.low;
  return end === undefined ? atFirstItem(reverseSegment(segment)) : substitution(variablesOf(segment), [end]);
}

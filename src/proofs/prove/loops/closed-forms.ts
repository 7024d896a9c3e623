/** The variables of a loop whose values a formula can spell out: counters, the last of some assignments, and growing sequences. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { and, conjunctsOf, equals, ite, not, or } from "../logic/formulas.ts";
import type { LoopCarriedTerm } from "../logic/loop.ts";
import { makeSubstitution, simplifierAssuming } from "../logic/quantifiers.ts";
import { findSequenceTheory } from "../logic/sequences.ts";
import { spanLength } from "../logic/sizes.ts";
import {
  linearForm,
  minus,
  plus,
  plusConstant,
  possibleTermValues,
  times,
  tryWithSafeIntegers,
} from "../logic/sums.ts";
import { FALSE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { SymbolicArray } from "../values/list.ts";
import { lastItemSubstitution, segmentItemsBeforeCurrent } from "../values/portions.ts";
import { SymbolicRecord } from "../values/record.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  contiguousSpanOfSegment,
  dropDeterminedBinders,
  existsSatisfyingValues,
  reverseSegment,
  segmentItemCount,
  singleItemSegment,
  substituteInSegment,
} from "../values/segment.ts";
import { commonShapeOf, SequenceShape } from "../values/shapes.ts";
import { flatMapArraySegment } from "./effects.ts";

/** The values of a term that a loop hands on, as long as no iteration exits. */
export interface ClosedForm {
  /** Before the iteration for the item that the binders stand for. */
  readonly during: Term;
  /** After the last item. */
  readonly atEnd: Term;
  /** Before the iteration that exits, if there is a simpler term for that than `during`. */
  readonly atExit?: Term;
}

export interface ClosedFormContext {
  readonly segment: ArraySegment;
  readonly exit: Term;
  /** The variables of the handed terms whose course is not known yet. */
  readonly open: readonly Term[];
}

/** @param over gives the value after some items of a family */
const courseOver = (items: ArraySegment, over: (some: ArraySegment) => Term): ClosedForm => ({
  during: over(segmentItemsBeforeCurrent(items)),
  atEnd: over(items),
});

const filterSegment = (segment: ArraySegment, test: Term): ArraySegment => ({
  ...segment,
  guard: and(segment.guard, test),
});

/** A term for the iterations that do not exit. A condition loses the conjuncts that only say that. */
function goingOn(term: Term, exit: Term): Term {
  const needed = (condition: Term): Term =>
    conjunctsOf(condition).reduce((kept, part) => {
      const others = and(...conjunctsOf(kept).filter((one) => one !== part));
      return and(others, not(part), not(exit)) === FALSE ? others : kept;
    }, condition);
  const results = new Map<Term, Term>();
  const pruned = (one: Term): Term => getOrCreate(results, one, () => prune(one));
  const prune = (one: Term): Term => {
    const [first, yes, no] = one.operands as [Term, Term, Term];
    if (one.operator === "ite") return ite(needed(first), pruned(yes), pruned(no));
    if (one.operator === "not") return not(pruned(first));
    return one.operator === "and" ? needed(and(...one.operands.map(pruned))) : one;
  };
  return exit === FALSE ? term : pruned(simplifierAssuming(not(exit))(term));
}

/** A number to which some items add a constant. */
export const counterClosedForm = (
  part: LoopCarriedTerm,
  context: ClosedFormContext,
): ClosedForm | undefined =>
  part.before.sort === "Int"
    ? (tryWithSafeIntegers(() => steady(part, context)) ?? counterCourse(part, context))
    : undefined;

/** Guesses that it goes up or down by one with each item of an interval. The guess is right if an iteration keeps it. */
function steady(
  { before, after, initial }: LoopCarriedTerm,
  { segment, exit }: ClosedFormContext,
): ClosedForm | undefined {
  const rising = contiguousSpanOfSegment(segment);
  const own = binderVariablesOf(segment)[0]!;
  const span = rising ?? contiguousSpanOfSegment(reverseSegment(segment));
  if (span === undefined) return undefined;
  const rank = rising ? minus(own, span.low) : minus(plusConstant(span.high, -1), own);
  for (const step of [1, -1]) {
    const during = plus(initial, times(rank, step));
    const guess = makeSubstitution([before], [during]);
    if (goingOn(guess(after), guess(exit)) === plusConstant(during, step))
      return { during, atEnd: plus(initial, times(spanLength(span), step)) };
  }
  return undefined;
}

/** The closed form of a counter, which ends as the size of a set. */
function counterCourse(
  { before, after, initial }: LoopCarriedTerm,
  { segment, exit, open }: ClosedFormContext,
): ClosedForm | undefined {
  const change = changeOf(goingOn(after, exit), before);
  const steps = change.mentions(open)
    ? undefined
    : possibleTermValues(change)?.filter((value) => value !== ZERO);
  if (steps?.length !== 1) return undefined;
  return courseOver(filterSegment(segment, equals(change, steps[0]!)), (some) =>
    plus(initial, times(segmentItemCount(dropDeterminedBinders(some)), steps[0]!.literal as number)),
  );
}

/** `after - before`, with the subtraction moved into the branches. */
function changeOf(after: Term, before: Term): Term {
  const [condition, yes, no] = after.operands;
  if (after.operator === "ite" && after.mentions([before]))
    return ite(condition!, changeOf(yes!, before), changeOf(no!, before));
  const inner = [...linearForm(after).parts].find(
    ([part, factor]) => part.operator === "ite" && factor === 1 && part.mentions([before]),
  )?.[0];
  return inner === undefined ? minus(after, before) : plus(minus(after, inner), changeOf(inner, before));
}

/** A term that iterations overwrite or append to, without looking at any open variable. */
export function blindWriteClosedForm(
  { before, after, initial }: LoopCarriedTerm,
  context: ClosedFormContext,
): ClosedForm | undefined {
  const { segment, exit, open } = context;
  const next = goingOn(after, exit);
  if (next === before) return { during: initial, atEnd: initial };
  const { when, value } = asConditionalWrite(next, before);
  if (!when.mentions(open) && !value.mentions(open))
    return courseOver(filterSegment(segment, when), (some) => lastOf(some, value, { segment, initial }));
  const added = appendedSegments(next, before);
  if (!added?.length || new SymbolicArray(added).terms().some((term) => term.mentions(open)))
    return undefined;
  const shape = new SequenceShape(commonShapeOf([added[0]!.item]), { isStored: false });
  return courseOver(segment, (some) => {
    const other = makeSubstitution(binderVariablesOf(segment), binderVariablesOf(some));
    const items = dropDeterminedBinders(
      flatMapArraySegment(
        some,
        added.map((one) => substituteInSegment(one, other)),
      ),
    );
    return shape.flatten(new SymbolicArray([shape.itemsOf(initial), items]))[0]!;
  });
}

/** `value` for the last of some items of `segment`, or else `initial`. */
function lastOf(
  some: ArraySegment,
  value: Term,
  { segment, initial }: { segment: ArraySegment; initial: Term },
): Term {
  if (!value.mentions(binderVariablesOf(segment)))
    return ite(existsSatisfyingValues(binderVariablesOf(some), some.guard), value, initial);
  const last = lastItemSubstitution(some);
  return ite(
    last(some.guard),
    last(makeSubstitution(binderVariablesOf(segment), binderVariablesOf(some))(value)),
    initial,
  );
}

/** `after` as `when ? value : before`, where both are free of `before` if that is possible. */
function asConditionalWrite(after: Term, before: Term): { readonly when: Term; readonly value: Term } {
  if (after === before) return { when: FALSE, value: before };
  if (!after.mentions([before])) return { when: TRUE, value: after };
  if (after.sort === "Bool") {
    const [ifSet, ifClear] = [TRUE, FALSE].map((one) => makeSubstitution([before], [one])(after)) as [
      Term,
      Term,
    ];
    if (and(ifClear, not(ifSet)) === FALSE)
      return { when: or(ifClear, not(ifSet)), value: ifSet === TRUE ? TRUE : ifClear };
  }
  if (after.operator !== "ite") return { when: TRUE, value: after };
  const [condition, ...sides] = after.operands as [Term, Term, Term];
  const [yes, no] = sides.map((side) => asConditionalWrite(side, before));
  const value = ite(
    yes!.when === FALSE ? FALSE : no!.when === FALSE ? TRUE : condition,
    yes!.value,
    no!.value,
  );
  return { when: ite(condition, yes!.when, no!.when), value };
}

/** The items that `after` has beyond the sequence `before`, each as a record of its terms. */
function appendedSegments(after: Term, before: Term): ArraySegment[] | undefined {
  if (after === before) return [];
  const [first, ...rest] = after.operands;
  if (after.operator === "ite") {
    const [yes, no] = rest.map((side) => appendedSegments(side, before));
    const under = (condition: Term) => (one: ArraySegment) =>
      singleItemSegment(one.item, and(condition, one.when));
    return yes && no && [...yes.map(under(first!)), ...no.map(under(not(first!)))];
  }
  const start = findSequenceTheory(after)?.isAppended(after) ? appendedSegments(first!, before) : undefined;
  return start && [...start, singleItemSegment(new SymbolicRecord(rest.map((term, i) => [String(i), term])))];
}

/** The pieces of a symbolic array: single items that may be absent, and families of any number of items. */

import { type ConcreteDatum, defaultDatumOfSort, tupleKey } from "../logic/data.ts";
import { defineSymbols } from "../logic/definitions.ts";
import {
  and,
  atMost,
  conjunctsOf,
  equals,
  implies,
  ite,
  lessThan,
  lexicographicallyLess,
  not,
  or,
  tuplesEqual,
} from "../logic/formulas.ts";
import { enumerateBinderValues, type IterationSpace, orderedBinderValues } from "../logic/loop.ts";
import {
  eliminateVariables,
  exists,
  forall,
  makeSubstitution,
  type Substitution,
} from "../logic/quantifiers.ts";
import {
  eliminateSubsetQuantifier,
  type IntegerSpan,
  isInSpan,
  isSetMember,
  setCardinality,
  setComprehension,
  spanLength,
} from "../logic/sizes.ts";
import { minus, plusConstant, termValueBounds, times } from "../logic/sums.ts";
import {
  FALSE,
  freeVariablesIn,
  freshVariable,
  literal,
  ONE,
  Term,
  type TermEvaluator,
  TRUE,
  ZERO,
} from "../logic/term.ts";
import { noteSolverDifficulty, symbolicExecution } from "./execution.ts";
import { substituteInValue, type Value } from "./value.ts";

export interface SegmentBinder {
  readonly variable: Term;
  /** Contains all its values. */
  readonly span?: IntegerSpan | undefined;
  readonly isNode?: boolean | undefined;
  /** If it goes through subsets: how many there are at most. */
  readonly subsets?: Term | undefined;
}

/** Where `when` holds, one item for each of the finitely many values of the binders that satisfy the guard. */
export interface ArraySegment {
  readonly when: Term;
  /** A single item has none, and its guard is true. */
  readonly binders: readonly SegmentBinder[];
  readonly guard: Term;
  readonly item: Value;
  /** Items come in the lexicographic order of these terms, which differ for any two. */
  readonly order: readonly Term[];
  /** The sequence or set whose items these are, if there is one. */
  readonly whole?: Term | undefined;
  /** With a sequence as its whole: the shape that has made it. */
  readonly shape?: { readonly key: string; itemsOf(whole: Term): ArraySegment } | undefined;
}

export const singleItemSegment = (item: Value, when = TRUE): ArraySegment => ({
  when,
  binders: [],
  guard: TRUE,
  item,
  order: [],
});

export const binderVariablesOf = ({ binders }: ArraySegment): Term[] =>
  binders.map(({ variable }) => variable);

export const iterationSpaceOf = (segment: ArraySegment): IterationSpace => ({
  binders: binderVariablesOf(segment),
  guard: segment.guard,
  order: segment.order,
});

/** The family of `itemAt(i)` for each i in a span. */
export function arraySegmentOverSpan(
  span: IntegerSpan,
  itemAt: (position: Term) => Value,
  isNode = false,
): ArraySegment {
  const own = freshVariable("Int");
  return {
    when: TRUE,
    binders: [{ variable: own, span, isNode }],
    guard: isInSpan(own, span),
    item: itemAt(own),
    order: [own],
  };
}

/** Intervals up to these lengths are written out. */
const MAX_WRITTEN_OUT = { finite: 64, otherwise: 12 };

/** The integers of a span, in ascending order. */
export function integerSpanSegments(span: IntegerSpan, isNode = false): ArraySegment[] {
  const [low, high] = [
    termValueBounds(span.low)?.[0] ?? -Infinity,
    termValueBounds(span.high)?.[1] ?? Infinity,
  ];
  if (high - low > MAX_WRITTEN_OUT[symbolicExecution.isFinite ? "finite" : "otherwise"])
    return [arraySegmentOverSpan(span, (i) => i, isNode)];
  return Array.from({ length: high - low }, (_, i) =>
    singleItemSegment(literal(low + i), isInSpan(literal(low + i), span)),
  );
}

export function substituteInSegment(segment: ArraySegment, replace: Substitution): ArraySegment {
  const { when, binders, guard, item, order, whole, shape } = segment;
  return {
    shape,
    when: replace(when),
    binders: binders.map(({ span, ...rest }) => ({
      ...rest,
      span: span && { low: replace(span.low), high: replace(span.high) },
    })),
    guard: replace(guard),
    item: substituteInValue(item, replace),
    order: order.map(replace),
    whole: whole && replace(whole),
  };
}

/** The same family with fresh binders, which no enclosing loop over it has. */
export function withFreshBinders(segment: ArraySegment): ArraySegment {
  if (segment.binders.length === 0) return segment;
  const fresh = segment.binders.map((binder) => freshVariable(binder.variable.sort));
  const copy = substituteInSegment(segment, makeSubstitution(binderVariablesOf(segment), fresh));
  return { ...copy, binders: copy.binders.map((binder, i) => ({ ...binder, variable: fresh[i]! })) };
}

/** The same items, from the last to the first. */
export const reverseSegment = (segment: ArraySegment): ArraySegment => ({
  ...segment,
  order: segment.order.map((term) => times(term, -1)),
  whole: undefined,
});

/** The same items, without the binders that the guard determines. */
export function dropDeterminedBinders(given: ArraySegment): ArraySegment {
  const segment = alignBinderWithItem(hoistGuard(given));
  const { left, replace } = eliminateVariables(binderVariablesOf(segment), segment.guard);
  if (left.length > 0 && left.length === segment.binders.length && segment.guard !== FALSE) return segment;
  const { when, binders, guard, item, order } = substituteInSegment(segment, replace);
  if (left.length === 0 || guard === FALSE) return singleItemSegment(item, and(when, guard));
  // Once an outer binder is solved for, a span may mention its own binder or a later one, and is then no interval.
  const kept = binders
    .filter(({ variable }) => left.includes(variable))
    .map((binder, i, all) => {
      const inner = all.slice(i).map(({ variable }) => variable);
      const isTangled = binder.span?.low.mentions(inner) || binder.span?.high.mentions(inner);
      return isTangled ? { ...binder, span: undefined } : binder;
    });
  return hoistGuard({ when, binders: kept, guard, item, order: order.filter((term) => term.mentions(left)) });
}

/** The same items, with a guard that only says what depends on the binders. An interval under a condition stays an interval. */
function hoistGuard(segment: ArraySegment): ArraySegment {
  const parts = conjunctsOf(segment.guard);
  const own = binderVariablesOf(segment);
  const outer = parts.filter((part) => !part.mentions(own));
  if (outer.length === 0 || outer.length === parts.length) return segment;
  const guard = and(...parts.filter((part) => !outer.includes(part)));
  return { ...segment, when: and(segment.when, ...outer), guard };
}

/** The same items. If each is the binder plus a constant, the binder becomes the item: solvers cannot match sums. */
function alignBinderWithItem(segment: ArraySegment): ArraySegment {
  const {
    binders: [binder, ...more],
    item,
  } = segment;
  const offset =
    binder?.span &&
    more.length === 0 &&
    item instanceof Term &&
    item.sort === "Int" &&
    minus(item, binder.variable).literal;
  if (!offset || segment.order[0] !== binder.variable) return segment;
  const own = binder.variable;
  const moved = substituteInSegment(segment, makeSubstitution([own], [plusConstant(own, -offset)]));
  const { span } = binder;
  const [low, high] = [span!.low, span!.high].map((end) => plusConstant(end, offset as number));
  return {
    ...moved,
    binders: [{ ...binder, span: { low: low!, high: high! } }],
    order: [own],
    whole: undefined,
  };
}

/** Whether some values of `variables` satisfy a condition. */
export function existsSatisfyingValues(variables: readonly Term[], condition: Term): Term {
  const [only, ...more] = variables;
  return (
    (only?.sort === "Set" && more.length === 0 && eliminateSubsetQuantifier(only, condition)) ||
    exists(variables, condition)
  );
}

/** The span of a family that has one item for each integer in it, in ascending order. */
export function contiguousSpanOfSegment({
  binders: [binder, ...more],
  guard,
  order,
}: ArraySegment): IntegerSpan | undefined {
  const isDense = binder?.span !== undefined && more.length === 0 && order[0] === binder.variable;
  return isDense && guard === isInSpan(binder.variable, binder.span!) ? binder.span : undefined;
}

/** Replaces the binders with the values of the first item. If there is no item, those values fail the guard. */
export function firstItemSubstitution(segment: ArraySegment): Substitution {
  const { guard, order } = segment;
  const own = binderVariablesOf(segment);
  if (own.length === 0) return (term) => term;
  const symbols = defineSymbols({ name: "first", terms: [guard, ...order], own }, (declare, parameters) => {
    const items = (world: TermEvaluator): ConcreteDatum[][] =>
      world.remember(segment, parameters, () => orderedBinderValues(world, iterationSpaceOf(segment)));
    const made = own.map(({ sort }, i) =>
      declare(sort, (world) => items(world)[0]?.[i] ?? defaultDatumOfSort(sort)),
    );
    const first = makeSubstitution(
      own,
      made.map((one) => one.of()),
    );
    const fact = forall(
      own,
      implies(guard, and(first(guard), not(lexicographicallyLess(order, order.map(first))))),
    );
    // The solver would not think of the item just before the first.
    const step =
      parameters.length === 0 && own.length === 1 && own[0]!.sort === "Int"
        ? [1, -1].find((sign) => order[0] === times(own[0]!, sign))
        : undefined;
    const hint = step
      ? not(and(first(guard), makeSubstitution(own, [plusConstant(made[0]!.of(), -step)])(guard)))
      : TRUE;
    const triggers = made.map((one) => [one.of()]);
    for (const one of made) one.symbol.state(and(forall(parameters, fact, triggers), hint));
    return made;
  });
  return makeSubstitution(
    own,
    symbols.map((one) => one.of()),
  );
}

/** The number of its items. */
export function segmentItemCount(segment: ArraySegment): Term {
  const { when, binders, guard } = segment;
  const span = contiguousSpanOfSegment({ ...segment, order: binderVariablesOf(segment) });
  if (span !== undefined || binders.length === 0) return ite(when, span ? spanLength(span) : ONE, ZERO);
  const own = binderVariablesOf(segment);
  // Quorums are sets of nodes, so nodes are what is counted.
  const main = binders.find(({ isNode }) => isNode) ?? binders.find(({ span }) => span !== undefined);
  const element = main?.variable ?? freshVariable("Int");
  const rest = own.filter((one) => one !== element);
  const isOwn = freeVariablesIn(main?.span ? [main.span.low, main.span.high] : []).some((one) =>
    own.includes(one),
  );
  const within = isOwn ? undefined : main?.span;
  const hasItem = main === undefined ? and(equals(element, ZERO), exists(rest, guard)) : exists(rest, guard);
  const set = setComprehension(element, hasItem, within);
  noteSolverDifficulty("count", set);
  const distinct = setCardinality(set);
  if (rest.length === 0) return ite(when, distinct, ZERO);
  // A set that was there before is counted whole, also beyond the span.
  const isWhole = within === undefined || hasItem === isSetMember(element, set);
  const counted = isWhole ? guard : and(isInSpan(element, within), guard);
  return ite(when, withRepeats(distinct, counted, own, rest), ZERO);
}

/** The number of items, given how many different values the main binder has: it is more only if two differ in the `rest` alone. */
function withRepeats(distinct: Term, guard: Term, own: readonly Term[], rest: readonly Term[]): Term {
  const [count] = defineSymbols(
    { name: "count", terms: [guard, distinct, ...rest], own },
    (declare, parameters) => {
      const all = (world: TermEvaluator): ConcreteDatum[][] =>
        world.remember(made, parameters, () => enumerateBinderValues(world, own, guard));
      const made = declare("Int", (world) => all(world).length);
      const witness = (side: number, i: number): Term => {
        const { sort } = own[i]!;
        const keys = (item: ConcreteDatum[]): string =>
          tupleKey(item.filter((_, j) => !rest.includes(own[j]!)));
        return declare(
          sort,
          (world) => twoAlike(all(world), keys)?.[side]?.[i] ?? defaultDatumOfSort(sort),
        ).of();
      };
      const one = own.map((_, i) => witness(0, i));
      const other = own.map((binder, i) => (rest.includes(binder) ? witness(1, i) : one[i]!));
      const [first, second] = [one, other].map((values) => makeSubstitution(own, values)(guard));
      const hasRepeat = and(first!, second!, not(tuplesEqual(one, other)), lessThan(ZERO, distinct));
      const fact = and(atMost(distinct, made.of()), or(equals(distinct, made.of()), hasRepeat));
      made.symbol.state(forall(parameters, fact, [[made.of()]]));
      return [made];
    },
  );
  return count!.of();
}

/** Two items with the same key. */
function twoAlike<T>(items: readonly T[], keyFor: (item: T) => string): [T, T] | undefined {
  const seen = new Map<string, T>();
  for (const item of items) {
    const other = seen.get(keyFor(item));
    if (other !== undefined) return [other, item];
    seen.set(keyFor(item), item);
  }
  return undefined;
}

/** How many items of a family come before the one that its binders stand for. */
export function itemIndexInSegment(segment: ArraySegment): Term {
  const own = binderVariablesOf(segment);
  const span = contiguousSpanOfSegment(segment);
  if (span !== undefined || own.length === 0) return span ? minus(own[0]!, span.low) : ZERO;
  const other = withFreshBinders(segment);
  return segmentItemCount({
    ...other,
    when: TRUE,
    guard: and(other.guard, lexicographicallyLess(other.order, segment.order)),
  });
}

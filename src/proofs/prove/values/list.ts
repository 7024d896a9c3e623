/** Symbolic arrays, whose length may depend on the state and on the bounds. */

import {
  and,
  atMost,
  equals,
  ite,
  lessThan,
  maxTerm,
  minTerm,
  not,
  simplifyGiven,
} from "../logic/formulas.ts";
import { makeSubstitution, type Substitution } from "../logic/quantifiers.ts";
import { sequenceTheoryOfTerm } from "../logic/sequences.ts";
import { type IntegerSpan, isInSpan } from "../logic/sizes.ts";
import { minus, plus } from "../logic/sums.ts";
import { FALSE, literal, Term, TRUE, ZERO } from "../logic/term.ts";
import { ARRAY_INDEX_VARIABLE, addConditionToSegments, MutableArrayItems } from "./changing-items.ts";
import {
  captureHazardsAndWatchpoints,
  mapHazard,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
} from "./execution.ts";
import {
  type ArraySegment,
  binderVariablesOf,
  contiguousSpanOfSegment,
  dropDeterminedBinders,
  existsSatisfyingValues,
  firstItemSubstitution,
  itemIndexInSegment,
  reverseSegment,
  segmentItemCount,
  singleItemSegment,
  substituteInSegment,
  withFreshBinders,
} from "./segment.ts";
import {
  activeUnionCaseSatisfies,
  firstMatchingValue,
  mergeValuesByCondition,
  type NonUnionValue,
  OpaqueValue,
  removeUnionCase,
  resolveDraftsToValues,
  SymbolicObject,
  substituteInValue,
  termsOfValue,
  UNREACHABLE_VALUE,
  type Value,
} from "./value.ts";

/** A thing that `for … of` and spreading can go through. */
export interface IterableObject {
  /** Whether `Array.isArray` is true of it. */
  readonly isArray?: boolean;
  items(): SymbolicArray;
}

export const isIterableObject = (value: NonUnionValue): value is SymbolicObject & IterableObject =>
  value instanceof SymbolicObject && "items" in value;

/** An item that a loop has not assigned yet. */
export const ARRAY_HOLE = new OpaqueValue("a hole in an array");

/** The item with `undefined` for a hole. */
export function holeToUndefined(item: Value): Value {
  const isHole = activeUnionCaseSatisfies(item, (one) => literal(one === ARRAY_HOLE));
  return isHole === FALSE
    ? item
    : mergeValuesByCondition(isHole, undefined, removeUnionCase(item, ARRAY_HOLE));
}

export class SymbolicArray extends MutableArrayItems implements IterableObject {
  readonly noun = "an array";
  readonly isArray = true;
  /** If it shows an array of the state: the draft of that. */
  draft: (SymbolicObject & IterableObject) | undefined;
  /** Whether it was made with holes. Any other array has them only during a loop. */
  isSparse = false;

  static of(items: readonly Value[]): SymbolicArray {
    return new SymbolicArray(items.map((item) => singleItemSegment(item)));
  }

  /** Tells the check of the translation of an array of constants, since the state may have to equal it.  @returns the array */
  noted(): this {
    const numbers = this.all.map(({ item }) => (item instanceof Term ? item.literal : undefined));
    if (numbers.length > 1 && numbers.every((one) => typeof one === "number"))
      symbolicExecution.constants.add(numbers);
    return this;
  }

  override get kind(): string {
    return "array";
  }

  protected copyWith(segments: readonly ArraySegment[]): SymbolicArray {
    return new SymbolicArray(segments);
  }

  /** A copy, for code whose result does not depend on what other iterations of a loop assign to this array. */
  peek(): SymbolicArray {
    return new SymbolicArray(this.readAt(FALSE));
  }

  items(): SymbolicArray {
    return this;
  }

  /** Its items, which must be the same number in all states. */
  fixedItems(): Value[] {
    const { segments } = this;
    if (segments.some(({ when, binders }) => when !== TRUE || binders.length > 0))
      refuseToProve("a proof needs an array here whose length depends on neither state nor bounds");
    return segments.map(({ item }) => item);
  }

  override merged(condition: Term, other: this): SymbolicArray {
    const isStored = this.isStored && other.isStored;
    const [ours, theirs] = [this.segments, other.segments];
    const segments = (isStored && zipSegments(condition, ours, theirs)) || [
      ...addConditionToSegments(ours, condition),
      ...addConditionToSegments(theirs, not(condition)),
    ];
    return new SymbolicArray(segments, isStored).chosenFrom(this, other);
  }

  override replaced(replace: Substitution): SymbolicArray {
    this.journal?.noteRead(this, TRUE);
    // What a loop has collected binds the loop's own variables, which `replace` must not reach.
    const segments = this.all.map((segment) => substituteInSegment(withFreshBinders(segment), replace));
    return new SymbolicArray(segments, this.isStored).frozen(this);
  }

  override terms(): Term[] {
    return this.all.flatMap(({ when, binders, guard, item, order }) => [
      when,
      ...binders.flatMap(({ span }) => (span ? [span.low, span.high] : [])),
      guard,
      ...termsOfValue(item),
      ...order,
    ]);
  }

  override contents(): SymbolicArray {
    this.noteCopy();
    return this.isStored ? this : this.changed(resolveDraftsToValues);
  }

  /** A copy with `change(item)` for each item, which must stand for the same data. */
  changed(change: (item: Value) => Value): SymbolicArray {
    // Two arrays that one loop has filled have the same binders, and one may be an item of the other.
    const segments = this.segments.map(withFreshBinders).map((segment) => {
      const { result, hazards } = captureHazardsAndWatchpoints(() =>
        runUnderCondition(and(segment.when, segment.guard), () => change(segment.item), UNREACHABLE_VALUE),
      );
      const forSome = (term: Term): Term => existsSatisfyingValues(binderVariablesOf(segment), term);
      symbolicExecution.hazards.push(...hazards.map((one) => mapHazard(one, forSome)));
      return result === UNREACHABLE_VALUE
        ? singleItemSegment(UNREACHABLE_VALUE, FALSE)
        : { ...segment, item: result };
    });
    return new SymbolicArray(segments);
  }

  /** The items that pass a test, which only builds a formula. */
  only(test: (item: Value) => Term): SymbolicArray {
    const segments = this.segments
      .map(withFreshBinders)
      .map(({ when, binders, guard, item, order }) =>
        binders.length === 0
          ? singleItemSegment(item, and(when, test(item)))
          : dropDeterminedBinders({ when, binders, guard: and(guard, test(item)), item, order }),
      );
    return new SymbolicArray(segments);
  }

  /** Makes a loop over it notice when one of the arrays changes that it was made from. */
  showing(...others: readonly SymbolicArray[]): this {
    this.source = () => others.flatMap(({ version }) => version);
    return this;
  }

  get length(): Term {
    this.journal?.reads.push({ target: this.extent, keys: [], at: TRUE });
    return plus(...this.readAt(FALSE).map(segmentItemCount));
  }

  /** Each segment with fresh binders, and the position of its item. */
  #placed(
    segments = this.segments,
  ): { readonly segment: ArraySegment; readonly start: Term; readonly end: Term }[] {
    let end = ZERO;
    return segments.map((segment) => {
      const start = end;
      end = plus(start, segmentItemCount(segment));
      return {
        segment: withFreshBinders(segment),
        start: symbolicExecution.isFinite ? start : sumWhere(start, segment.when),
        end,
      };
    });
  }

  /** An array with `make(item, position)` for each item. `make` only builds a value. */
  positioned(make: (item: Value, position: Term) => Value): SymbolicArray {
    return new SymbolicArray(
      this.#placed().map(({ segment, start }) => ({
        ...segment,
        item: make(segment.item, plus(start, itemIndexInSegment(segment))),
        whole: undefined,
      })),
    );
  }

  /** Runs `code`, in which `this[position]` is known to be `item`. */
  knowing<T>(position: Term, item: Value, code: () => T): T {
    this.known.set(position, item);
    try {
      return code();
    } finally {
      this.known.delete(position);
    }
  }

  /** `undefined` outside the array. */
  at(position: Term): Value {
    return holeToUndefined(this.itemOrHoleAt(position));
  }

  itemOrHoleAt(position: Term): Value {
    if (this.known.has(position)) return this.known.get(position);
    const choices = this.#placed(this.readAt(equals(ARRAY_INDEX_VARIABLE, position))).map(
      ({ segment, start, end }) => {
        const { when, item, guard, binders } = segment;
        const offset = minus(position, start);
        const span = contiguousSpanOfSegment(segment);
        if (binders.length === 0) return { when: and(when, equals(offset, ZERO)), value: item };
        if (span !== undefined) {
          const own = plus(span.low, offset);
          return {
            when: and(when, isInSpan(own, span)),
            value: substituteInValue(item, makeSubstitution(binderVariablesOf(segment), [own])),
          };
        }
        const sought =
          offset === ZERO
            ? segment
            : { ...segment, guard: and(guard, equals(itemIndexInSegment(segment), offset)) };
        const first = firstItemSubstitution(sought);
        return {
          when: and(when, offset === ZERO ? first(guard) : isInSpan(position, { low: start, high: end })),
          value: substituteInValue(item, first),
        };
      },
    );
    return firstMatchingValue([...choices, { when: TRUE, value: undefined }]);
  }

  /** The items at the positions of a span, which begins at 0 or later. */
  within({ low, high }: IntegerSpan): SymbolicArray {
    const segments = this.#placed().map(({ segment, start }): ArraySegment => {
      const [binder] = segment.binders;
      const dense = contiguousSpanOfSegment(segment);
      const isKept = (): Term => isInSpan(plus(start, itemIndexInSegment(segment)), { low, high });
      if (binder === undefined) return { ...segment, when: and(segment.when, isKept()) };
      if (dense === undefined)
        return dropDeterminedBinders({ ...segment, guard: and(segment.guard, isKept()), whole: undefined });
      const skipped = maxTerm(minus(low, start), ZERO);
      const kept = minus(high, start);
      const span = { low: plus(dense.low, skipped), high: minTerm(dense.high, plus(dense.low, kept)) };
      const whole =
        segment.whole && skipped === ZERO
          ? sequenceTheoryOfTerm(segment.whole).take(segment.whole, kept)
          : undefined;
      return { ...segment, binders: [{ ...binder, span }], guard: isInSpan(binder.variable, span), whole };
    });
    return new SymbolicArray(segments);
  }

  /** The position that `slice` and `at` mean: a negative one counts from the end. */
  fromEnd(position: Term): Term {
    return atMost(ZERO, position) === TRUE
      ? position
      : ite(lessThan(position, ZERO), plus(this.length, position), position);
  }

  reversed(): SymbolicArray {
    return new SymbolicArray(this.segments.toReversed().map(reverseSegment));
  }
}

/** The sum without the parts that vanish where `condition` holds. */
function sumWhere(total: Term, condition: Term): Term {
  if (total.operator === "sum")
    return plus(
      minus(total, plus(...total.operands)),
      ...total.operands.map((part) => sumWhere(part, condition)),
    );
  if (total.operator !== "ite") return total;
  const [test, yes, no] = total.operands as [Term, Term, Term];
  const known = simplifyGiven(test, condition);
  return known === TRUE ? yes : known === FALSE ? no : total;
}

/** A choice between two arrays of the state that is no longer than either; `undefined` if they differ in form. */
function zipSegments(
  condition: Term,
  ours: readonly ArraySegment[],
  theirs: readonly ArraySegment[],
): ArraySegment[] | undefined {
  const [one, other] = [ours, theirs].map(([first, ...more]) =>
    more.length === 0 && first?.when === TRUE && first.whole ? first : undefined,
  );
  // Two sequences stay one term, which the solver compares without looking at items.
  if (one?.shape !== undefined && one.shape.key === other?.shape?.key)
    return [one.shape.itemsOf(ite(condition, one.whole!, other.whole!))];
  if ([...ours, ...theirs].some(({ binders }) => binders.length > 0)) return undefined;
  return Array.from({ length: Math.max(ours.length, theirs.length) }, (_, i) => {
    const [yes, no] = [ours, theirs].map(
      (segments) => segments[i] ?? singleItemSegment(UNREACHABLE_VALUE, FALSE),
    );
    return singleItemSegment(
      mergeValuesByCondition(condition, yes!.item, no!.item),
      ite(condition, yes!.when, no!.when),
    );
  });
}

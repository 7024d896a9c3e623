/** `array[position] = value`. Within a loop such writes happen in parallel, so they may leave holes that others fill. */

import { and, atMost, conjunctsOf, equals, lessThan, maxTerm, minTerm, not } from "../logic/formulas.ts";
import { eliminateVariables, exists, makeSubstitution } from "../logic/quantifiers.ts";
import { linearForm, minus, plus, plusConstant } from "../logic/sums.ts";
import { FALSE, literal, type Term, TRUE, ZERO } from "../logic/term.ts";
import { ARRAY_INDEX_VARIABLE } from "../values/changing-items.ts";
import { noteHazard, symbolicExecution } from "../values/execution.ts";
import type { JournalWrite } from "../values/journal.ts";
import { ARRAY_HOLE, SymbolicArray } from "../values/list.ts";
import { lastItemSubstitution } from "../values/portions.ts";
import { type ArraySegment, arraySegmentOverSpan, singleItemSegment } from "../values/segment.ts";
import { allItemsSatisfy } from "../values/shapes.ts";
import {
  activeUnionCaseSatisfies,
  mergeValuesByCondition,
  removeUnionCase,
  substituteInValue,
  type Value,
} from "../values/value.ts";

const LEAVES_HOLE =
  "a proof cannot assign before the start of an array, or leave a hole in it: fill it first";

export function assignArrayItem(list: SymbolicArray, position: Term, value: Value): void {
  const { length } = list.peek();
  const mayGrow = and(symbolicExecution.path, atMost(length, position)) !== FALSE;
  noteHazard("limit", lessThan(position, ZERO), LEAVES_HOLE);
  // A write to the state's own array throws. A journal would repeat that error without its condition.
  if (list.journal === undefined || list.isStored) {
    noteHazard("limit", lessThan(length, position), LEAVES_HOLE);
    list.patch((segments, when) => [
      ...assignItems(segments, { at: and(when, equals(ARRAY_INDEX_VARIABLE, position)), value }),
      ...(mayGrow ? [singleItemSegment(value, and(when, equals(position, length)))] : []),
    ]);
  } else writeAll(list, { at: equals(ARRAY_INDEX_VARIABLE, position), value }, mayGrow);
}

interface Writing {
  /** Which {@link ARRAY_INDEX_VARIABLE} gets the value. */
  readonly at: Term;
  readonly value: Value;
  /** Whether it sums up a loop. The value may then depend on the position, and each position may have its own object. */
  readonly isSummary?: boolean;
}

const forPosition = (position: Term, { at, value, isSummary }: Writing, otherwise: Value): Value => {
  const here = makeSubstitution([ARRAY_INDEX_VARIABLE], [position]);
  return mergeValuesByCondition(here(at), isSummary ? substituteInValue(value, here) : value, otherwise);
};

const assignItems = (segments: readonly ArraySegment[], writing: Writing): readonly ArraySegment[] =>
  new SymbolicArray(segments).positioned((item, position) => forPosition(position, writing, item)).segments;

function writeAll(list: SymbolicArray, writing: Writing, mayGrow: boolean): void {
  const { at, value } = writing;
  const only = (when: Term): Writing => ({ ...writing, at: and(when, at) });
  const undo = list.patch((segments, when) => [
    ...assignItems(segments, only(when)),
    ...(mayGrow ? [beyond(new SymbolicArray(segments).length, only(when))] : []),
  ]);
  const write: JournalWrite = {
    target: list,
    keys: [ARRAY_INDEX_VARIABLE],
    at,
    when: symbolicExecution.path,
    values: [value],
    place: list,
    undo,
    redo: (elsewhere, [other]) => writeAll(list, { at: elsewhere, value: other, isSummary: true }, mayGrow),
  };
  list.journal?.writes.push(write);
  if (!mayGrow) return;
  const nothing = () => {};
  const finish = () => closeHoles(list);
  const growth = {
    target: list.extent,
    keys: [],
    at: TRUE,
    values: [],
    undo: nothing,
    redo: nothing,
    finish,
  };
  list.journal?.writes.push({ ...write, ...growth });
}

/** The items that a write adds after the first `length`. */
function beyond(length: Term, writing: Writing): ArraySegment {
  const { when, high } = endOf(writing.at);
  return {
    ...arraySegmentOverSpan({ low: length, high }, (position) => forPosition(position, writing, ARRAY_HOLE)),
    when,
  };
}

/** Whether any {@link ARRAY_INDEX_VARIABLE} passes a test, and the one after the last that does. */
function endOf(test: Term): { readonly when: Term; readonly high: Term } {
  const { left, condition, replace } = eliminateVariables([ARRAY_INDEX_VARIABLE], test);
  if (left.length === 0) return { when: condition, high: plusConstant(replace(ARRAY_INDEX_VARIABLE), 1) };
  const limits = conjunctsOf(test).filter((part) => part.mentions([ARRAY_INDEX_VARIABLE]));
  const [lows, highs] = [-1, 1].map((side) => limits.flatMap((limit) => limitIn(limit, side) ?? [])) as [
    Term[],
    Term[],
  ];
  if (lows.length > 0 && highs.length > 0 && lows.length + highs.length === limits.length) {
    const [low, last] = [lows.reduce(maxTerm), highs.reduce(minTerm)];
    const others = conjunctsOf(test).filter((part) => !limits.includes(part));
    return { when: and(...others, atMost(low, last)), high: plusConstant(last, 1) };
  }
  const last = lastItemSubstitution({
    when: TRUE,
    binders: [{ variable: ARRAY_INDEX_VARIABLE }],
    guard: test,
    item: undefined,
    order: [ARRAY_INDEX_VARIABLE],
  });
  return { when: exists([ARRAY_INDEX_VARIABLE], test), high: plusConstant(last(ARRAY_INDEX_VARIABLE), 1) };
}

/** The greatest {@link ARRAY_INDEX_VARIABLE} that a comparison allows if `side` is 1, and the least if it is -1. */
function limitIn(test: Term, side: number): Term | undefined {
  const comparison = test.operator === "not" ? not(test) : test;
  if (comparison.operator !== "<=") return undefined;
  const [left, right] = comparison.operands as [Term, Term];
  const excess = comparison === test ? minus(left, right) : plusConstant(minus(right, left), 1);
  const limit = (side > 0 ? minus : plus)(ARRAY_INDEX_VARIABLE, excess);
  return linearForm(excess).parts.get(ARRAY_INDEX_VARIABLE) === side &&
    !limit.mentions([ARRAY_INDEX_VARIABLE])
    ? limit
    : undefined;
}

/** The segments of an array. It is a hazard if it has a hole. */
export function requireHoleFreeSegments(list: SymbolicArray): ArraySegment[] {
  const isFilled = (item: Value): Term =>
    activeUnionCaseSatisfies(item, (one) => literal(one !== ARRAY_HOLE));
  noteHazard("limit", not(allItemsSatisfy(list, isFilled)), LEAVES_HOLE);
  return list.segments.map(dropHoleFromItem);
}

const dropHoleFromItem = (segment: ArraySegment): ArraySegment => ({
  ...segment,
  item: removeUnionCase(segment.item, ARRAY_HOLE),
});

/** After the outermost loop, no hole may be left. */
function closeHoles(list: SymbolicArray): void {
  if (list.journal !== undefined) return;
  requireHoleFreeSegments(list);
  // On the paths that skip the loop, a sparse array still has its holes.
  list.patch((segments, when) =>
    list.isSparse && when !== TRUE ? segments : segments.map(dropHoleFromItem),
  );
}

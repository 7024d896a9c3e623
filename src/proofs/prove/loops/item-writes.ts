/** `array[position] = value`. Within a loop such writes happen in parallel, so they may leave holes that others fill. */

import { and, atMost, conjunctsOf, equals, greatest, least, lessThan, not } from "../logic/formulas.ts";
import { eliminateVariables, exists, substitution } from "../logic/quantifiers.ts";
import { linearForm, minus, plus, plusConstant } from "../logic/sums.ts";
import { FALSE, literal, type Term, TRUE, ZERO } from "../logic/term.ts";
import { POSITION } from "../values/changing-items.ts";
import { execution, noteHazard } from "../values/execution.ts";
import type { JournalWrite } from "../values/journal.ts";
import { HOLE, SymbolicArray } from "../values/list.ts";
import { atLastItem } from "../values/portions.ts";
import { familyOverSpan, type Segment, singleItemSegment } from "../values/segment.ts";
import { allItems } from "../values/shapes.ts";
import { holdsForCase, mergeValues, substituteInValue, type Value, withoutCase } from "../values/value.ts";

const LEAVES_HOLE =
  "a proof cannot assign before the start of an array, or leave a hole in it: fill it first";

export function assignItem(list: SymbolicArray, position: Term, value: Value): void {
  const { length } = list.peek();
  const mayGrow = and(execution.path, atMost(length, position)) !== FALSE;
  noteHazard("limit", lessThan(position, ZERO), LEAVES_HOLE);
  // A write to the state's own array throws. A journal would repeat that error without its condition.
  if (list.journal === undefined || list.isStored) {
    noteHazard("limit", lessThan(length, position), LEAVES_HOLE);
    list.patch((segments, when) => [
      ...assignItems(segments, { at: and(when, equals(POSITION, position)), value }),
      ...(mayGrow ? [singleItemSegment(value, and(when, equals(position, length)))] : []),
    ]);
  } else writeAll(list, { at: equals(POSITION, position), value }, mayGrow);
}

interface Writing {
  /** Which {@link POSITION} gets the value. */
  readonly at: Term;
  readonly value: Value;
  /** Whether it sums up a loop. The value may then depend on the position, and each position may have its own object. */
  readonly isSummary?: boolean;
}

const forPosition = (position: Term, { at, value, isSummary }: Writing, otherwise: Value): Value => {
  const here = substitution([POSITION], [position]);
  return mergeValues(here(at), isSummary ? substituteInValue(value, here) : value, otherwise);
};

const assignItems = (segments: readonly Segment[], writing: Writing): readonly Segment[] =>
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
    keys: [POSITION],
    at,
    when: execution.path,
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
function beyond(length: Term, writing: Writing): Segment {
  const { when, high } = endOf(writing.at);
  return {
    ...familyOverSpan({ low: length, high }, (position) => forPosition(position, writing, HOLE)),
    when,
  };
}

/** Whether any {@link POSITION} passes a test, and the one after the last that does. */
function endOf(test: Term): { readonly when: Term; readonly high: Term } {
  const { left, condition, replace } = eliminateVariables([POSITION], test);
  if (left.length === 0) return { when: condition, high: plusConstant(replace(POSITION), 1) };
  const limits = conjunctsOf(test).filter((part) => part.mentions([POSITION]));
  const [lows, highs] = [-1, 1].map((side) => limits.flatMap((limit) => limitIn(limit, side) ?? [])) as [
    Term[],
    Term[],
  ];
  if (lows.length > 0 && highs.length > 0 && lows.length + highs.length === limits.length) {
    const [low, last] = [lows.reduce(greatest), highs.reduce(least)];
    const others = conjunctsOf(test).filter((part) => !limits.includes(part));
    return { when: and(...others, atMost(low, last)), high: plusConstant(last, 1) };
  }
  const last = atLastItem({
    when: TRUE,
    binders: [{ variable: POSITION }],
    guard: test,
    item: undefined,
    order: [POSITION],
  });
  return { when: exists([POSITION], test), high: plusConstant(last(POSITION), 1) };
}

/** The greatest {@link POSITION} that a comparison allows if `side` is 1, and the least if it is -1. */
function limitIn(test: Term, side: number): Term | undefined {
  const comparison = test.operator === "not" ? not(test) : test;
  if (comparison.operator !== "<=") return undefined;
  const [left, right] = comparison.operands as [Term, Term];
  const excess = comparison === test ? minus(left, right) : plusConstant(minus(right, left), 1);
  const limit = (side > 0 ? minus : plus)(POSITION, excess);
  return linearForm(excess).parts.get(POSITION) === side && !limit.mentions([POSITION]) ? limit : undefined;
}

/** The segments of an array. It is a hazard if it has a hole. */
export function withoutHoles(list: SymbolicArray): Segment[] {
  const isFilled = (item: Value): Term => holdsForCase(item, (one) => literal(one !== HOLE));
  noteHazard("limit", not(allItems(list, isFilled)), LEAVES_HOLE);
  return list.segments.map(dropHoleFromItem);
}

const dropHoleFromItem = (segment: Segment): Segment => ({
  ...segment,
  item: withoutCase(segment.item, HOLE),
});

/** After the outermost loop, no hole may be left. */
function closeHoles(list: SymbolicArray): void {
  if (list.journal !== undefined) return;
  withoutHoles(list);
  // On the paths that skip the loop, a sparse array still has its holes.
  list.patch((segments, when) =>
    list.isSparse && when !== TRUE ? segments : segments.map(dropHoleFromItem),
  );
}

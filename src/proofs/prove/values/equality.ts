/** Equality of symbolic values: by identity, as `===` has it, and by contents. */

import { allEqual, and, equals, implies, not, or } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { isIn, isSetMember } from "../logic/sizes.ts";
import { FALSE, freshVariable, literal, Term, TRUE, ZERO } from "../logic/term.ts";
import { SymbolicFunction } from "./callable.ts";
import { Collection } from "./collection.ts";
import { Compound } from "./compound.ts";
import { noteOperands } from "./concrete.ts";
import { dataOf } from "./data.ts";
import { execution, refuseToProve } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import { PrintedData } from "./printed.ts";
import { SymbolicRecord } from "./record.ts";
import { allItems, commonShapeOf, type SequenceShape } from "./shapes.ts";
import {
  casesOf,
  holdsForCase,
  nounOf,
  Opaque,
  type SingleValue,
  SymbolicObject,
  termsOfValue,
  typeOf,
  type Value,
  valueKindOf,
  withDraftContents,
} from "./value.ts";

const pairwise = (a: Value, b: Value, test: (a: SingleValue, b: SingleValue) => Term): Term =>
  holdsForCase(a, (one) => holdsForCase(b, (other) => test(one, other)));

/** `a === b` */
export function strictEquals(a: Value, b: Value): Term {
  return pairwise(a, b, (one, other) => {
    // An update of history sees more fields of the state than a body does, and both get one real object.
    if (
      [one, other].every((side) => isObject(side) && side.isWholeState) &&
      valueKindOf(one) !== valueKindOf(other)
    )
      refuseToProve(
        "a proof cannot tell whether two states are the same object: compare them with equal(a, b)",
      );
    if (mayMeanContents(one, other)) execution.doubts.add("identity");
    if (isObject(one) && isObject(other) && one.isRow && one.kind === other.kind)
      execution.doubts.add("same row");
    if (!(one instanceof Compound && other instanceof Compound) || one === other)
      return sameSimple(one, other);
    if (one instanceof SymbolicArray !== other instanceof SymbolicArray) return FALSE;
    if (one.isStored && other.isStored) return sameContents(one, other, AS_OBJECTS);
    return refuseToProve(
      "a proof cannot tell whether two objects are the same one: compare their contents with equal(a, b)",
    );
  });
}

/** Of the parts of a state, only the records of one array are surely compared for which they are, as in `peer !== me`. */
function mayMeanContents(a: SingleValue, b: SingleValue): boolean {
  if (!isObject(a) || !isObject(b)) return false;
  if (a.isDraft || b.isDraft) return !(a.isRow && !a.isInInnerArray && a.kind === b.kind);
  return [a, b].some((one) => one instanceof Opaque) && [a, b].some((one) => one instanceof Compound);
}

/** Compares contents. It `isLenient` if a field that is `undefined` counts as absent. */
interface Comparing {
  readonly isLenient: boolean;
  /** Whether it stands for `===`, to which the order of fields matters. */
  readonly isOfObjects?: boolean;
}

const STRICTLY: Comparing = { isLenient: false };
const AS_OBJECTS: Comparing = { isLenient: false, isOfObjects: true };

/** `equal(a, b)` */
export function structurallyEqual(a: Value, b: Value): Term {
  const [ours, theirs] = [withDraftContents(a), withDraftContents(b)];
  noteOperands([ours, theirs], { isWhole: true });
  return same(ours, theirs, STRICTLY);
}

/** `isSameData(a, b)` */
export function sameData(a: Value, b: Value): Term {
  const data = (value: Value): Value => dataOf(value, { keepsStored: true });
  return sameViews(data(a), data(b));
}

/** {@link sameData} for results of `dataOf`. */
export const sameViews = (a: Value, b: Value): Term => same(a, b, { isLenient: true });

const same = (a: Value, b: Value, how: Comparing): Term =>
  pairwise(a, b, (one, other) => sameContents(one, other, how));

/** Whether different values stand for it, or it for different ones. */
const isVague = (one: SingleValue): boolean =>
  one instanceof SymbolicObject &&
  !one.isExact &&
  (one instanceof Opaque ||
    (one instanceof SymbolicFunction && one.source === undefined) ||
    ["string", "number"].includes(one.type));

function sameSimple(a: SingleValue, b: SingleValue): Term {
  if (a instanceof PrintedData && b instanceof PrintedData && a.separator === b.separator)
    return sameTexts(a, b);
  const isAlike = a !== null && b !== null && typeOf(a) === typeOf(b);
  if (isAlike && (isVague(a) || isVague(b)))
    refuseToProve(`a proof cannot compare ${nounOf(isVague(a) ? a : b)} for equality`);
  if (a === b) return TRUE;
  if (valueKindOf(a) !== valueKindOf(b)) return FALSE;
  return a instanceof Term ? equals(a, b as Term) : allEqual(termsOfValue(a), termsOfValue(b));
}

function sameTexts(a: PrintedData, b: PrintedData): Term {
  if (a.separator === undefined) execution.listings.push(execution.place);
  const areSame = same(a.data, b.data, AS_OBJECTS);
  // A small size only suggests states, so it may miss those with ambiguous texts.
  return (a.isFaithful && b.isFaithful) || execution.isFinite ? areSame : or(areSame, equals(a.term, b.term));
}

const isIterable = (one: SingleValue): one is SymbolicArray | Collection =>
  one instanceof SymbolicArray || one instanceof Collection;
const isObject = (one: SingleValue): one is SymbolicObject =>
  one instanceof SymbolicObject && one.type === "object";

function sameContents(a: SingleValue, b: SingleValue, how: Comparing): Term {
  if (!isObject(a) || !isObject(b)) return sameSimple(a, b);
  const stray = [a, b].find((one) => !(one instanceof SymbolicRecord || isIterable(one)));
  if (stray !== undefined) refuseToProve(`a proof cannot compare the contents of ${stray.noun}`);
  if (isIterable(a) && isIterable(b)) return sameElements(a, b, how);
  if (!(a instanceof SymbolicRecord && b instanceof SymbolicRecord)) return FALSE;
  const names = [...new Set([...a.names, ...b.names])];
  if (!how.isLenient && [a, b].some((one) => one.names.length < names.length)) return FALSE;
  if (how.isOfObjects) {
    if (a.kind !== b.kind)
      refuseToProve("these records have their fields in different orders: compare them with equal(a, b)");
    execution.listings.push(execution.place);
  }
  return and(...names.map((name) => same(a.get(name), b.get(name), how)));
}

/** Whether a set or a bag is somewhere within a value. */
const hasUnordered = (value: Value): boolean =>
  casesOf(value).some(({ value: one }) => {
    if (one instanceof Collection) return one.form !== "list" || hasUnordered(one.items());
    if (one instanceof SymbolicArray) return one.segments.some(({ item }) => hasUnordered(item));
    return one instanceof SymbolicRecord && one.entries().some(([, field]) => hasUnordered(field));
  });

/** Order matters unless one side is a set or a bag. */
function sameElements(a: SymbolicArray | Collection, b: SymbolicArray | Collection, how: Comparing): Term {
  const forms = [a, b].map((one) => (one instanceof Collection ? one.form : "list"));
  const [ours, theirs] = [a.items(), b.items()];
  if (forms.every((form) => form === "list")) return sameItems(ours, theirs, how);
  if ([ours, theirs].some(hasUnordered))
    refuseToProve(
      "a proof cannot match the elements of a set with sets, which equal arrays in any order: use values() of those",
    );
  const isWithin = (some: SymbolicArray, all: SymbolicArray): Term =>
    allItems(some, (one) => not(allItems(all, (other) => not(same(one, other, how)))));
  if (forms.every((form) => form === "set")) return and(isWithin(ours, theirs), isWithin(theirs, ours));
  const isAsLong = equals(ours.length, theirs.length);
  if (forms.includes("set"))
    return and(isAsLong, forms[0] === "set" ? isWithin(ours, theirs) : isWithin(theirs, ours));
  const copies = (list: SymbolicArray, item: Value): Term =>
    list.only((other) => same(item, other, how)).length;
  return and(
    isAsLong,
    allItems(ours, (item) => equals(copies(ours, item), copies(theirs, item))),
  );
}

function sameItems(a: SymbolicArray, b: SymbolicArray, how: Comparing): Term {
  const [ours, theirs] = [a.segments, b.segments];
  const sameAt = (position: Term): Term => same(a.at(position), b.at(position), how);
  const shortest = [ours, theirs].filter((some) => some.every(({ binders }) => binders.length === 0));
  if (shortest.length > 0) {
    const most = Math.min(...shortest.map(({ length }) => length));
    return and(equals(a.length, b.length), ...Array.from({ length: most }, (_, i) => sameAt(literal(i))));
  }
  const position = freshVariable("Int");
  const [one, other] = [ours, theirs].map(([first, ...more]) =>
    more.length === 0 && first!.when === TRUE ? first!.whole : undefined,
  );
  if (one?.sort === "Set" && other?.sort === "Set")
    return forall([position], equals(isSetMember(position, one), isSetMember(position, other)));
  const shape = commonShapeOf([a, b]) as SequenceShape;
  if (how.isOfObjects && shape.key.includes("{")) execution.listings.push(execution.place);
  // Terms of sequences are equal by congruence, where items would need an induction.
  if (shape.isCanonical && [...ours, ...theirs].some(({ whole }) => whole?.sort === shape.theory.sort))
    return shape.theory.isSame(shape.flatten(a)[0]!, shape.flatten(b)[0]!);
  return and(
    equals(a.length, b.length),
    forall([position], implies(isIn(position, { low: ZERO, high: a.length }), sameAt(position))),
  );
}

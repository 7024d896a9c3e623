/** Equality of symbolic values: by identity, as `===` has it, and by contents. */

import { and, equals, implies, not, or, tuplesEqual } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { isInSpan, isSetMember } from "../logic/sizes.ts";
import { FALSE, freshVariable, literal, Term, TRUE, ZERO } from "../logic/term.ts";
import { SymbolicFunction } from "./callable.ts";
import { SymbolicCollection } from "./collection.ts";
import { SymbolicCompound } from "./compound.ts";
import { noteOperandsWatchpoint } from "./concrete.ts";
import { symbolicJsonCopy } from "./data.ts";
import { refuseToProve, symbolicExecution } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import { SymbolicStringifiedValue } from "./printed.ts";
import { SymbolicRecord } from "./record.ts";
import { allItemsSatisfy, commonShapeOf, type SequenceShape } from "./shapes.ts";
import {
  activeUnionCaseSatisfies,
  describeValueKind,
  javaScriptTypeOf,
  type NonUnionValue,
  OpaqueValue,
  resolveDraftsToValues,
  SymbolicObject,
  termsOfValue,
  unionCasesOf,
  type Value,
  valueKindOf,
} from "./value.ts";

const pairwise = (a: Value, b: Value, test: (a: NonUnionValue, b: NonUnionValue) => Term): Term =>
  activeUnionCaseSatisfies(a, (one) => activeUnionCaseSatisfies(b, (other) => test(one, other)));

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
    if (mayMeanContents(one, other)) symbolicExecution.doubts.add("identity");
    if (isObject(one) && isObject(other) && one.isRow && one.kind === other.kind)
      symbolicExecution.doubts.add("same row");
    if (!(one instanceof SymbolicCompound && other instanceof SymbolicCompound) || one === other)
      return sameSimple(one, other);
    if (one instanceof SymbolicArray !== other instanceof SymbolicArray) return FALSE;
    if (one.isStored && other.isStored) return sameContents(one, other, AS_OBJECTS);
    return refuseToProve(
      "a proof cannot tell whether two objects are the same one: compare their contents with equal(a, b)",
    );
  });
}

/** Of the parts of a state, only the records of one array are surely compared for which they are, as in `peer !== me`. */
function mayMeanContents(a: NonUnionValue, b: NonUnionValue): boolean {
  if (!isObject(a) || !isObject(b)) return false;
  if (a.isDraft || b.isDraft) return !(a.isRow && !a.isInInnerArray && a.kind === b.kind);
  return (
    [a, b].some((one) => one instanceof OpaqueValue) && [a, b].some((one) => one instanceof SymbolicCompound)
  );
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
  const [ours, theirs] = [resolveDraftsToValues(a), resolveDraftsToValues(b)];
  noteOperandsWatchpoint([ours, theirs], { isWhole: true });
  return same(ours, theirs, STRICTLY);
}

/** `isSameJsonValue(a, b)` */
export function equalAsJson(a: Value, b: Value): Term {
  const data = (value: Value): Value => symbolicJsonCopy(value, { keepsStored: true });
  return jsonCopiesEqual(data(a), data(b));
}

/** {@link equalAsJson} for results of `symbolicJsonCopy`. */
export const jsonCopiesEqual = (a: Value, b: Value): Term => same(a, b, { isLenient: true });

const same = (a: Value, b: Value, how: Comparing): Term =>
  pairwise(a, b, (one, other) => sameContents(one, other, how));

/** Whether different values stand for it, or it for different ones. */
const isVague = (one: NonUnionValue): boolean =>
  one instanceof SymbolicObject &&
  !one.isExact &&
  (one instanceof OpaqueValue ||
    (one instanceof SymbolicFunction && one.source === undefined) ||
    ["string", "number"].includes(one.type));

function sameSimple(a: NonUnionValue, b: NonUnionValue): Term {
  if (
    a instanceof SymbolicStringifiedValue &&
    b instanceof SymbolicStringifiedValue &&
    a.separator === b.separator
  )
    return sameTexts(a, b);
  const isAlike = a !== null && b !== null && javaScriptTypeOf(a) === javaScriptTypeOf(b);
  if (isAlike && (isVague(a) || isVague(b)))
    refuseToProve(`a proof cannot compare ${describeValueKind(isVague(a) ? a : b)} for equality`);
  if (a === b) return TRUE;
  if (valueKindOf(a) !== valueKindOf(b)) return FALSE;
  return a instanceof Term ? equals(a, b as Term) : tuplesEqual(termsOfValue(a), termsOfValue(b));
}

function sameTexts(a: SymbolicStringifiedValue, b: SymbolicStringifiedValue): Term {
  if (a.separator === undefined) symbolicExecution.listings.push(symbolicExecution.place);
  const areSame = same(a.data, b.data, AS_OBJECTS);
  // A small size only suggests states, so it may miss those with ambiguous texts.
  return (a.isFaithful && b.isFaithful) || symbolicExecution.isFinite
    ? areSame
    : or(areSame, equals(a.term, b.term));
}

const isIterable = (one: NonUnionValue): one is SymbolicArray | SymbolicCollection =>
  one instanceof SymbolicArray || one instanceof SymbolicCollection;
const isObject = (one: NonUnionValue): one is SymbolicObject =>
  one instanceof SymbolicObject && one.type === "object";

function sameContents(a: NonUnionValue, b: NonUnionValue, how: Comparing): Term {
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
    symbolicExecution.listings.push(symbolicExecution.place);
  }
  return and(...names.map((name) => same(a.get(name), b.get(name), how)));
}

/** Whether a set or a bag is somewhere within a value. */
const hasUnordered = (value: Value): boolean =>
  unionCasesOf(value).some(({ value: one }) => {
    if (one instanceof SymbolicCollection) return one.form !== "list" || hasUnordered(one.items());
    if (one instanceof SymbolicArray) return one.segments.some(({ item }) => hasUnordered(item));
    return one instanceof SymbolicRecord && one.entries().some(([, field]) => hasUnordered(field));
  });

/** Order matters unless one side is a set or a bag. */
function sameElements(
  a: SymbolicArray | SymbolicCollection,
  b: SymbolicArray | SymbolicCollection,
  how: Comparing,
): Term {
  const forms = [a, b].map((one) => (one instanceof SymbolicCollection ? one.form : "list"));
  const [ours, theirs] = [a.items(), b.items()];
  if (forms.every((form) => form === "list")) return sameItems(ours, theirs, how);
  if ([ours, theirs].some(hasUnordered))
    refuseToProve(
      "a proof cannot match the elements of a set with sets, which equal arrays in any order: use values() of those",
    );
  const isWithin = (some: SymbolicArray, all: SymbolicArray): Term =>
    allItemsSatisfy(some, (one) => not(allItemsSatisfy(all, (other) => not(same(one, other, how)))));
  if (forms.every((form) => form === "set")) return and(isWithin(ours, theirs), isWithin(theirs, ours));
  const isAsLong = equals(ours.length, theirs.length);
  if (forms.includes("set"))
    return and(isAsLong, forms[0] === "set" ? isWithin(ours, theirs) : isWithin(theirs, ours));
  const copies = (list: SymbolicArray, item: Value): Term =>
    list.only((other) => same(item, other, how)).length;
  return and(
    isAsLong,
    allItemsSatisfy(ours, (item) => equals(copies(ours, item), copies(theirs, item))),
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
  if (how.isOfObjects && shape.key.includes("{")) symbolicExecution.listings.push(symbolicExecution.place);
  // Terms of sequences are equal by congruence, where items would need an induction.
  if (shape.isCanonical && [...ours, ...theirs].some(({ whole }) => whole?.sort === shape.theory.sort))
    return shape.theory.isSame(shape.flatten(a)[0]!, shape.flatten(b)[0]!);
  return and(
    equals(a.length, b.length),
    forall([position], implies(isInSpan(position, { low: ZERO, high: a.length }), sameAt(position))),
  );
}

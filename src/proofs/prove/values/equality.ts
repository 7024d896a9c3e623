/** Equality of symbolic values: by identity, as `===` has it, and by contents. */

import { allEqual, and, equals, implies, not, or } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { isIn, member } from "../logic/sizes.ts";
import { FALSE, literal, Term, TRUE, variable, ZERO } from "../logic/term.ts";
import { Callable } from "./callable.ts";
import { Collection } from "./collection.ts";
import { Compound } from "./compound.ts";
import { noteOperands } from "./concrete.ts";
import { dataOf } from "./data.ts";
import { execution, refuse } from "./execution.ts";
import { List } from "./list.ts";
import { Printed } from "./printed.ts";
import { Fields } from "./record.ts";
import { allItems, type SequenceShape, shapeOf } from "./shapes.ts";
import {
  casesOf,
  contentsOf,
  holdsOf,
  kindOf,
  nounOf,
  Opaque,
  type Single,
  Thing,
  termsOf,
  typeOf,
  type Value,
} from "./value.ts";

const pairwise = (a: Value, b: Value, test: (a: Single, b: Single) => Term): Term =>
  holdsOf(a, (one) => holdsOf(b, (other) => test(one, other)));

/** `a === b` */
export function identical(a: Value, b: Value): Term {
  return pairwise(a, b, (one, other) => {
    // An update of history sees more fields of the state than a body does, and both get one real object.
    if ([one, other].every((side) => isObject(side) && side.isWholeState) && kindOf(one) !== kindOf(other))
      refuse("a proof cannot tell whether two states are the same object: compare them with equal(a, b)");
    if (mayMeanContents(one, other)) execution.doubts.add("identity");
    if (isObject(one) && isObject(other) && one.isRow && one.kind === other.kind)
      execution.doubts.add("same row");
    if (!(one instanceof Compound && other instanceof Compound) || one === other)
      return sameSimple(one, other);
    if (one instanceof List !== other instanceof List) return FALSE;
    if (one.isStored && other.isStored) return sameContents(one, other, AS_OBJECTS);
    return refuse(
      "a proof cannot tell whether two objects are the same one: compare their contents with equal(a, b)",
    );
  });
}

/** Of the parts of a state, only the records of one array are surely compared for which they are, as in `peer !== me`. */
function mayMeanContents(a: Single, b: Single): boolean {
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
export function equal(a: Value, b: Value): Term {
  const [ours, theirs] = [contentsOf(a), contentsOf(b)];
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
const isVague = (one: Single): boolean =>
  one instanceof Thing &&
  !one.isExact &&
  (one instanceof Opaque ||
    (one instanceof Callable && one.source === undefined) ||
    ["string", "number"].includes(one.type));

function sameSimple(a: Single, b: Single): Term {
  if (a instanceof Printed && b instanceof Printed && a.separator === b.separator) return sameTexts(a, b);
  const isAlike = a !== null && b !== null && typeOf(a) === typeOf(b);
  if (isAlike && (isVague(a) || isVague(b)))
    refuse(`a proof cannot compare ${nounOf(isVague(a) ? a : b)} for equality`);
  if (a === b) return TRUE;
  if (kindOf(a) !== kindOf(b)) return FALSE;
  return a instanceof Term ? equals(a, b as Term) : allEqual(termsOf(a), termsOf(b));
}

function sameTexts(a: Printed, b: Printed): Term {
  if (a.separator === undefined) execution.listings.push(execution.place);
  const areSame = same(a.data, b.data, AS_OBJECTS);
  // A small size only suggests states, so it may miss those with ambiguous texts.
  return (a.isFaithful && b.isFaithful) || execution.isFinite ? areSame : or(areSame, equals(a.term, b.term));
}

const isIterable = (one: Single): one is List | Collection =>
  one instanceof List || one instanceof Collection;
const isObject = (one: Single): one is Thing => one instanceof Thing && one.type === "object";

function sameContents(a: Single, b: Single, how: Comparing): Term {
  if (!isObject(a) || !isObject(b)) return sameSimple(a, b);
  const stray = [a, b].find((one) => !(one instanceof Fields || isIterable(one)));
  if (stray !== undefined) refuse(`a proof cannot compare the contents of ${stray.noun}`);
  if (isIterable(a) && isIterable(b)) return sameElements(a, b, how);
  if (!(a instanceof Fields && b instanceof Fields)) return FALSE;
  const names = [...new Set([...a.names, ...b.names])];
  if (!how.isLenient && [a, b].some((one) => one.names.length < names.length)) return FALSE;
  if (how.isOfObjects) {
    if (a.kind !== b.kind)
      refuse("these records have their fields in different orders: compare them with equal(a, b)");
    execution.listings.push(execution.place);
  }
  return and(...names.map((name) => same(a.get(name), b.get(name), how)));
}

/** Whether a set or a bag is somewhere within a value. */
const hasUnordered = (value: Value): boolean =>
  casesOf(value).some(({ value: one }) => {
    if (one instanceof Collection) return one.form !== "list" || hasUnordered(one.items());
    if (one instanceof List) return one.segments.some(({ item }) => hasUnordered(item));
    return one instanceof Fields && one.entries().some(([, field]) => hasUnordered(field));
  });

/** Order matters unless one side is a set or a bag. */
function sameElements(a: List | Collection, b: List | Collection, how: Comparing): Term {
  const forms = [a, b].map((one) => (one instanceof Collection ? one.form : "list"));
  const [ours, theirs] = [a.items(), b.items()];
  if (forms.every((form) => form === "list")) return sameItems(ours, theirs, how);
  if ([ours, theirs].some(hasUnordered))
    refuse(
      "a proof cannot match the elements of a set with sets, which equal arrays in any order: use values() of those",
    );
  const isWithin = (some: List, all: List): Term =>
    allItems(some, (one) => not(allItems(all, (other) => not(same(one, other, how)))));
  if (forms.every((form) => form === "set")) return and(isWithin(ours, theirs), isWithin(theirs, ours));
  const isAsLong = equals(ours.length, theirs.length);
  if (forms.includes("set"))
    return and(isAsLong, forms[0] === "set" ? isWithin(ours, theirs) : isWithin(theirs, ours));
  const copies = (list: List, item: Value): Term => list.only((other) => same(item, other, how)).length;
  return and(
    isAsLong,
    allItems(ours, (item) => equals(copies(ours, item), copies(theirs, item))),
  );
}

function sameItems(a: List, b: List, how: Comparing): Term {
  const [ours, theirs] = [a.segments, b.segments];
  const sameAt = (position: Term): Term => same(a.at(position), b.at(position), how);
  const shortest = [ours, theirs].filter((some) => some.every(({ binders }) => binders.length === 0));
  if (shortest.length > 0) {
    const most = Math.min(...shortest.map(({ length }) => length));
    return and(equals(a.length, b.length), ...Array.from({ length: most }, (_, i) => sameAt(literal(i))));
  }
  const position = variable("Int");
  const [one, other] = [ours, theirs].map(([first, ...more]) =>
    more.length === 0 && first!.when === TRUE ? first!.whole : undefined,
  );
  if (one?.sort === "Set" && other?.sort === "Set")
    return forall([position], equals(member(position, one), member(position, other)));
  const shape = shapeOf([a, b]) as SequenceShape;
  if (how.isOfObjects && shape.key.includes("{")) execution.listings.push(execution.place);
  // Terms of sequences are equal by congruence, where items would need an induction.
  if (shape.isCanonical && [...ours, ...theirs].some(({ whole }) => whole?.sort === shape.theory.sort))
    return shape.theory.isSame(shape.flatten(a)[0]!, shape.flatten(b)[0]!);
  return and(
    equals(a.length, b.length),
    forall([position], implies(isIn(position, { low: ZERO, high: a.length }), sameAt(position))),
  );
}

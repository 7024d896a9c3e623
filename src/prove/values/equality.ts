/** Equality of symbolic values: by identity, as `===` has it, and by contents. */

import { allEqual, and, equals, implies } from "../logic/formulas.ts";
import { forall } from "../logic/quantifiers.ts";
import { isIn, member } from "../logic/sizes.ts";
import { FALSE, literal, Term, TRUE, variable, ZERO } from "../logic/term.ts";
import { refuse } from "./execution.ts";
import { List } from "./list.ts";
import { Compound, Fields } from "./record.ts";
import { type SequenceShape, shapeOf } from "./shapes.ts";
import { contentsOf, holdsOf, kindOf, nounOf, type Single, Thing, termsOf, type Value } from "./value.ts";

const pairwise = (a: Value, b: Value, test: (a: Single, b: Single) => Term): Term =>
  holdsOf(a, (one) => holdsOf(b, (other) => test(one, other)));

/** `a === b` */
export function identical(a: Value, b: Value): Term {
  return pairwise(a, b, (one, other) => {
    if (!(one instanceof Compound && other instanceof Compound) || one === other)
      return sameSimple(one, other);
    if (one instanceof List !== other instanceof List) return FALSE;
    if (one.isStored && other.isStored) return sameContents(one, other);
    return refuse(
      "a proof cannot tell whether two objects are the same one: compare their contents with equal(a, b)",
    );
  });
}

/** `equal(a, b)` */
export const equal = (a: Value, b: Value): Term => pairwise(contentsOf(a), contentsOf(b), sameContents);

function sameSimple(a: Single, b: Single): Term {
  const typeOf = (one: Single): unknown =>
    one instanceof Term ? { Int: "number", Name: "string" }[one.sort] : (one as Thing | undefined)?.type;
  const inexact = [a, b].find((one) => one instanceof Thing && ["string", "number"].includes(one.type));
  if (inexact !== undefined && typeOf(a) === typeOf(b))
    refuse(`a proof cannot compare ${nounOf(inexact)} for equality`);
  if (a === b) return TRUE;
  if (kindOf(a) !== kindOf(b)) return FALSE;
  return a instanceof Term ? equals(a, b as Term) : allEqual(termsOf(a), termsOf(b));
}

function sameContents(a: Single, b: Single): Term {
  if (a instanceof List && b instanceof List) return a === b ? TRUE : sameItems(a, b);
  if (!(a instanceof Fields && b instanceof Fields)) return sameSimple(a, b);
  if (a.names.toSorted().join() !== b.names.toSorted().join()) return FALSE;
  return and(...a.names.map((name) => pairwise(a.get(name), b.get(name), sameContents)));
}

function sameItems(a: List, b: List): Term {
  const [ours, theirs] = [a.segments, b.segments];
  const sameAt = (position: Term): Term => pairwise(a.at(position), b.at(position), sameContents);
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
  // Terms of sequences are equal by congruence, where items would need an induction.
  if ([...ours, ...theirs].some(({ whole }) => whole?.sort === shape.theory.sort))
    return shape.theory.isSame(shape.flatten(a)[0]!, shape.flatten(b)[0]!);
  return and(
    equals(a.length, b.length),
    forall([position], implies(isIn(position, { low: ZERO, high: a.length }), sameAt(position))),
  );
}

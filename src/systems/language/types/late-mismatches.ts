/**
 * Judges fields, elements and entries that a body uses as another type than they turn out to have. Values carry their kinds at run
 * time, so such a program still has a meaning: values of different types are unequal, and an operation on the wrong kind is a
 * run-time error. The exceptions are types that the run cannot tell apart.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { basicTypes } from "./checker-state.ts";
import type { LateTypeMismatch, TypedProgram } from "./typed.ts";
import type { Type } from "./types.ts";

/** Two types of which a value may stand where the other is expected. */
export interface ConfusableTypePair {
  /** The first that involves `one`. */
  readonly mismatch: LateTypeMismatch;
  readonly one: Type;
  readonly other: Type;
}

/** Every pair of types that the mismatches may confuse, in both orders. A value may pass through several mismatches. */
export function confusableTypePairs(typed: TypedProgram): ConfusableTypePair[] {
  const parts = new Map<string, { type: Type; mismatch: LateTypeMismatch; sides: Set<string> }>();
  for (const [i, mismatch] of typed.mismatches.entries()) {
    for (const side of ["found", "wanted"] as const) {
      for (const type of typesWithin(typed, mismatch[side])) {
        const key = JSON.stringify(typed.unifier.resolve(type));
        getOrCreate(parts, key, () => ({ type, mismatch, sides: new Set<string>() })).sides.add(
          `${side} ${i}`,
        );
      }
    }
  }
  const all = [...parts.values()];
  return all.flatMap(({ type: one, mismatch, sides }) =>
    all
      .filter((other) => sides.size > 1 || other.sides.size > 1 || !other.sides.has([...sides][0]!))
      .map(({ type: other }) => ({ mismatch, one, other })),
  );
}

/** The mismatches that could change a verdict unnoticed. */
export function harmfulTypeMismatches(typed: TypedProgram): Set<LateTypeMismatch> {
  const harmful = confusableTypePairs(typed).filter(
    ({ one, other }) => passesFor(one, other) || passesFor(other, one),
  );
  return new Set(harmful.map(({ mismatch }) => mismatch));
}

/** Whether a run could take a value of type `one` for one of type `other`, or the author has taken the types for the same. */
function passesFor(one: Type, other: Type): boolean {
  switch (one.kind) {
    case "object":
      return true;
    // Both are tuples at run time.
    case "state":
      return other.kind === "state" || other.kind === "request" || other.kind === "tuple";
    case "request":
      return other.kind === "tuple";
    // It may stand for any type.
    case "parameter":
      return other.kind === "map" || other.kind === "state" || other.kind === "request";
    case "record":
    case "enumeration":
      return basicTypes.get(one.name)?.kind === other.kind;
    default:
      return false;
  }
}

/** The type and all that it is made of. An open type is made of those that calls give it. */
function typesWithin({ unifier, records, uses }: TypedProgram, type: Type): Set<Type> {
  const partsOf = (known: Type): readonly Type[] => {
    switch (known.kind) {
      case "option":
        return [known.of];
      case "tuple":
        return known.elements;
      case "map":
        return [known.key, known.value];
      case "record":
        return records.get(known.name)?.map(([, field]) => field) ?? [];
      case "variable":
        return uses
          .filter(({ id }) => unifier.isVariable({ kind: "variable", id }, known.id))
          .map((use) => use.type);
      default:
        return [];
    }
  };
  const found = new Set([unifier.look(type)]);
  for (const known of found) for (const part of partsOf(known)) found.add(unifier.look(part));
  return found;
}

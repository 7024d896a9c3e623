/** The default values of a map's unwritten entries. */

import { confusableTypePairs } from "../types/late-mismatches.ts";
import type { TypedProgram } from "../types/typed.ts";
import type { Type } from "../types/types.ts";
import { emptyMap, isValueOfKind, sameValue, unitValue, unsetValue, type Value } from "./values.ts";

/**
 * The default of an unwritten entry of this type. It is `unset` if a late mismatch may put a map with another default
 * there.
 */
export function defaultMapEntry(typed: TypedProgram, type: Type): Value {
  const value = defaultOf(typed, type);
  const isOwn = (entry: Type): boolean => sameValue(defaultOf(typed, entry), value);
  const isInDoubt = confusableTypePairs(typed).some(
    ({ one, other }) => one.kind === "map" && other.kind === "map" && isOwn(one.value) && !isOwn(other.value),
  );
  return isInDoubt ? unsetValue : value;
}

/**
 * The default of a type: 0, false, "", None, the empty map, the first member of an enumeration, and tuples and records of these.
 * A body is compiled once for all its calls. A type that it leaves open therefore has the default on which the calls agree,
 * `unset` if they disagree, and None if no call tells the type.
 */
function defaultOf(typed: TypedProgram, type: Type): Value {
  const known = typed.unifier.look(type);
  switch (known.kind) {
    case "int":
      return 0;
    case "bool":
      return false;
    case "string":
      return "";
    case "nothing":
      return unitValue;
    case "tuple": {
      const elements = known.elements.map((element) => defaultOf(typed, element));
      return elements.some((element) => isValueOfKind(element, "unset")) ? unsetValue : elements;
    }
    case "map":
      return emptyMap;
    case "record": {
      const fields = typed.records.get(known.name)!.map(([name, of]) => [name, defaultOf(typed, of)]);
      return { kind: "record", name: known.name, fields: Object.fromEntries(fields) };
    }
    case "enumeration":
      return { kind: "member", name: typed.names.enumerations.get(known.name)!.members[0]!.text };
    case "variable": {
      const { types, rest } = givenFor(typed, known.id);
      const [first = null, ...others] = types.map((given) => defaultOf(rest, given));
      return others.every((other) => sameValue(other, first)) ? first : unsetValue;
    }
    default:
      return null;
  }
}

/**
 * The types that calls give to a variable, directly or through other bodies, or else those that pushes answer in its place. `rest` is
 * the program without these calls and pushes.
 */
function givenFor(typed: TypedProgram, id: number): { types: Type[]; rest: TypedProgram } {
  const { unifier } = typed;
  const uses = typed.uses.filter((use) => unifier.isVariable({ kind: "variable", id: use.id }, id));
  const pushes = typed.pushes.filter(({ taken }) => unifier.variablesOf(taken).has(id));
  const rest = {
    ...typed,
    uses: typed.uses.filter((use) => !uses.includes(use)),
    pushes: typed.pushes.filter((push) => !pushes.includes(push)),
  };
  const called = uses.flatMap(({ type }) => meaningsOf(rest, type));
  if (called.length > 0) return { types: called, rest };
  return { types: pushes.flatMap(({ taken, invoked }) => partsFor(rest, id, taken, invoked)), rest };
}

/** The type itself, or the types that it is given if it is open. */
function meaningsOf(typed: TypedProgram, type: Type): Type[] {
  const known = typed.unifier.look(type);
  return known.kind === "variable" ? givenFor(typed, known.id).types : [known];
}

/** The parts of `actual` that stand where `pattern` has the variable. */
function partsFor(typed: TypedProgram, id: number, pattern: Type, actual: Type): Type[] {
  const shape = typed.unifier.look(pattern);
  return meaningsOf(typed, actual).flatMap((type) => {
    if (shape.kind === "variable") return shape.id === id ? [type] : [];
    if (shape.kind === "option" && type.kind === "option") return partsFor(typed, id, shape.of, type.of);
    if (shape.kind === "map" && type.kind === "map") return partsFor(typed, id, shape.value, type.value);
    if (shape.kind !== "tuple" || type.kind !== "tuple" || shape.elements.length !== type.elements.length)
      return [];
    return shape.elements.flatMap((element, i) => partsFor(typed, id, element, type.elements[i]!));
  });
}

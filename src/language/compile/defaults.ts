/** What an entry of a map reads as before it is written. */

import type { TypedProgram } from "../types/typed.ts";
import type { Type } from "../types/types.ts";
import { emptyMap, isKind, nothingValue, sameValue, unset, type Value } from "./values.ts";

/**
 * The default of a type: 0, false, "", None, the empty map, the first member of an enumeration, and tuples and records of these.
 * A body is compiled once for all its calls. A type that it leaves open therefore has the default on which the calls agree,
 * `unset` if they disagree, and None if no call tells the type.
 */
export function defaultOf(typed: TypedProgram, type: Type): Value {
  const known = typed.unifier.look(type);
  switch (known.kind) {
    case "int":
      return 0;
    case "bool":
      return false;
    case "string":
      return "";
    case "nothing":
      return nothingValue;
    case "tuple": {
      const elements = known.elements.map((element) => defaultOf(typed, element));
      return elements.some((element) => isKind(element, "unset")) ? unset : elements;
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
      return others.every((other) => sameValue(other, first)) ? first : unset;
    }
    default:
      return null;
  }
}

/** The types that calls give to a variable, directly or through other bodies, and the program without the variable's own uses. */
function givenFor(typed: TypedProgram, id: number): { types: Type[]; rest: TypedProgram } {
  const rest = { ...typed, uses: typed.uses.filter((use) => use.id !== id) };
  const given = typed.uses.filter((use) => use.id === id).map(({ type }) => typed.unifier.look(type));
  return {
    types: given.flatMap((type) => (type.kind === "variable" ? givenFor(rest, type.id).types : [type])),
    rest,
  };
}

/** Compares the observed state of a real system with that of a model. */

import { isDeepStrictEqual } from "node:util";
import {
  joinFieldPath,
  noSuchFieldError,
  showValue,
  valueKindInWords,
} from "../../modelling/schema/drafts/errors.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { elementPath } from "../../modelling/schema/types/array-elements.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";

/**
 * The first difference between a state and what is seen of it, which may be some of its fields only; a set may be seen as an array in
 * any order, or a `Set`.
 * @throws TypeError if something is seen that the state does not have
 */
export function firstObservedStateMismatch(
  type: AnySchemaType,
  expected: unknown,
  seen: unknown,
): string | undefined {
  const [first] = differencesOf(type, expected, seen, "");
  return first;
}

function* differencesOf(
  type: AnySchemaType,
  expected: unknown,
  seen: unknown,
  path: string,
): Generator<string> {
  const where = path || "what is observed";
  if (type instanceof MutableRecordType) {
    if (typeof seen !== "object" || seen === null) {
      const fields = `an object with some of ${type.names.join(", ")}`;
      throw new TypeError(`${where} is ${valueKindInWords(seen)}: the model's state has ${fields}`);
    }
    for (const [name, value] of Object.entries(seen)) {
      const field = type.fields.find(([known]) => known === name)?.[1];
      if (field === undefined)
        throw noSuchFieldError(path, name, path ? "the record" : "the model's state", type.names);
      yield* differencesOf(field, Reflect.get(expected as object, name), value, joinFieldPath(path, name));
    }
  } else if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) {
    const element = type instanceof MutableNestedArrayType ? type.row : type.item;
    const elements = expected as readonly unknown[];
    if (!Array.isArray(seen) || seen.length !== elements.length)
      return yield differ(where, `${elements.length} elements`, seen);
    for (const [i, value] of seen.entries())
      yield* differencesOf(element, elements[i], value, elementPath(path, type.index, i));
  } else if (type instanceof MutableSetType && (seen instanceof Set || Array.isArray(seen))) {
    if (!isDeepStrictEqual(sortedTexts(expected as unknown[]), sortedTexts(seen)))
      yield differ(where, type.print(expected as never), [...seen]);
  } else if (!isDeepStrictEqual(expected, seen ?? null)) yield differ(where, type.print(expected), seen);
}

const sortedTexts = (elements: Iterable<unknown>): string[] =>
  Array.from(elements, (element) => JSON.stringify(element)).sort();

/** Whether something is seen that {@link firstObservedStateMismatch} compares, and not only records without fields. */
export function hasComparableValues(type: AnySchemaType, seen: unknown): boolean {
  if (!(type instanceof MutableRecordType)) return true;
  return type.fields.some(
    ([name, field]) =>
      Object.hasOwn(seen as object, name) &&
      hasComparableValues(field, (seen as { readonly [field: string]: unknown })[name]),
  );
}

const differ = (where: string, expected: string, seen: unknown): string =>
  `${where} is ${expected} in the model, and ${showValue(seen)} in the system`;

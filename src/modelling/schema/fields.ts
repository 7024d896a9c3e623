/** Flattens a value into printed fields, for tables that show a state. */

import { joinFieldPath } from "./drafts/errors.ts";
import type { AnySchemaType } from "./drafts/type.ts";
import { hasSameJsonText } from "./plain/same.ts";
import { MutableScalarArrayType } from "./types/array.ts";
import { elementPath } from "./types/array-elements.ts";
import { MutableRecordType } from "./types/record.ts";
import { MutableNestedArrayType } from "./types/rows.ts";
import { MutableSetType } from "./types/set.ts";

/** A part printed as one text, or a set or network with one text for each element. */
export type PrintedField =
  | { readonly path: string; readonly text: string }
  | { readonly path: string; readonly elements: readonly string[] };

/** The parts of a value in declaration order, with the same paths as in `stateDiffLines`. */
export function printedFields(type: AnySchemaType, value: unknown, path = ""): PrintedField[] {
  if (type instanceof MutableRecordType) {
    return type.fields.flatMap(([name, field]) =>
      printedFields(field, (value as { [field: string]: unknown })[name], joinFieldPath(path, name)),
    );
  }
  if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) {
    const element = type instanceof MutableNestedArrayType ? type.row : type.item;
    return (value as unknown[]).flatMap((part, i) =>
      printedFields(element, part, elementPath(path, type.index, i)),
    );
  }
  if (type instanceof MutableSetType) {
    return [{ path, elements: printedElements(type.item, value as unknown[]) }];
  }
  return [{ path, text: type.print(value) }];
}

/** Caches printed texts by type. The states of a trace share unchanged sets, and the elements that stay in a set. */
const known = new WeakMap<AnySchemaType, WeakMap<object, string | readonly string[]>>();

/** Prints the elements of a set. The same array of elements yields the same array of texts. */
export function printedElements(item: AnySchemaType, elements: readonly unknown[]): readonly string[] {
  const texts = known.get(item) ?? new WeakMap<object, string | readonly string[]>();
  known.set(item, texts);
  const once = <T extends string | readonly string[]>(value: object, print: () => T): T => {
    const text = (texts.get(value) as T | undefined) ?? print();
    texts.set(value, text);
    return text;
  };
  return once(elements, () =>
    elements.map((element) =>
      typeof element === "object" && element !== null
        ? once(element, () => item.print(element))
        : item.print(element),
    ),
  );
}

/** `path: value` */
export function formatPrintedField(field: PrintedField): string {
  return `${field.path}: ${"text" in field ? field.text : `{${field.elements.join(", ")}}`}`;
}

/** The fields of `after` that differ from those of `before`. Both values have the given type. */
export function changedFields(
  type: AnySchemaType,
  before: unknown,
  after: unknown,
  path = "",
): PrintedField[] {
  if (before === after) return [];
  if (type instanceof MutableRecordType) {
    return type.fields.flatMap(([name, field]) => {
      const [was, is] = [before, after].map((value) => (value as { [field: string]: unknown })[name]);
      return changedFields(field, was, is, joinFieldPath(path, name));
    });
  }
  if (type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) {
    const element = type instanceof MutableNestedArrayType ? type.row : type.item;
    return (after as unknown[]).flatMap((part, i) =>
      changedFields(element, (before as unknown[])[i], part, elementPath(path, type.index, i)),
    );
  }
  const [was, is] = [before, after].map((value) => printedFields(type, value, path));
  return hasSameJsonText(was, is) ? [] : is!;
}

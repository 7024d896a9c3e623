/** A value as printed fields: what a table of a state shows. */

import { type AnyType, join } from "./drafts/type.ts";
import { isSame } from "./plain/same.ts";
import { CellsPlace, elementPath, RowsPlace } from "./types/array.ts";
import { RecordPlace } from "./types/record.ts";
import { SetPlace } from "./types/set.ts";

/** A part that is printed in one piece, or a set or network with each element by itself. */
export type PrintedField =
  | { readonly path: string; readonly text: string }
  | { readonly path: string; readonly elements: readonly string[] };

/** The parts of a value in the order of its type, by the paths that {@link diff} names them by. */
export function printedFields(type: AnyType, value: unknown, path = ""): PrintedField[] {
  if (type instanceof RecordPlace) {
    return type.fields.flatMap(([name, field]) =>
      printedFields(field, (value as { [field: string]: unknown })[name], join(path, name)),
    );
  }
  if (type instanceof RowsPlace || type instanceof CellsPlace) {
    const element = type instanceof RowsPlace ? type.row : type.item;
    return (value as unknown[]).flatMap((part, i) =>
      printedFields(element, part, elementPath(path, type.index, i)),
    );
  }
  if (type instanceof SetPlace) {
    return [{ path, elements: printedElements(type.item, value as unknown[]) }];
  }
  return [{ path, text: type.print(value) }];
}

/** What was printed, by type: the states of a trace share the elements that stay in a set, and the sets that do not change. */
const known = new WeakMap<AnyType, WeakMap<object, string | readonly string[]>>();

/** The elements of a set as printed; the same list for the same elements. */
export function printedElements(item: AnyType, elements: readonly unknown[]): readonly string[] {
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
export function fieldLine(field: PrintedField): string {
  return `${field.path}: ${"text" in field ? field.text : `{${field.elements.join(", ")}}`}`;
}

/** Those of the fields of `after` that differ from those of `before`; both are of one type. */
export function changedFields(type: AnyType, before: unknown, after: unknown, path = ""): PrintedField[] {
  if (before === after) return [];
  if (type instanceof RecordPlace) {
    return type.fields.flatMap(([name, field]) => {
      const [was, is] = [before, after].map((value) => (value as { [field: string]: unknown })[name]);
      return changedFields(field, was, is, join(path, name));
    });
  }
  if (type instanceof RowsPlace || type instanceof CellsPlace) {
    const element = type instanceof RowsPlace ? type.row : type.item;
    return (after as unknown[]).flatMap((part, i) =>
      changedFields(element, (before as unknown[])[i], part, elementPath(path, type.index, i)),
    );
  }
  const [was, is] = [before, after].map((value) => printedFields(type, value, path));
  return isSame(was, is) ? [] : is!;
}

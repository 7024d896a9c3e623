/** A draft of a plain state that reports what a body reads. */

import { getOrCreate } from "../../base/get-or-create.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { plainDraftOf } from "../../modelling/model/plain.ts";
import { joinFieldPath } from "../../modelling/schema/drafts/errors.ts";
import { type AnySchemaType, Scalar } from "../../modelling/schema/drafts/type.ts";
import { isSameJsonValue } from "../../modelling/schema/plain/same.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { elementPath } from "../../modelling/schema/types/array-elements.ts";
import { type ListDraft, MutableListType } from "../../modelling/schema/types/list.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";
import { MutableSetType } from "../../modelling/schema/types/set.ts";
import type { SetDraft } from "../../modelling/schema/types/set-drafts.ts";
import type { RangeType } from "../../modelling/schema/types/values.ts";

export interface ReadWatcher {
  /** A part of the state was read: its path, and its value as printed. */
  read?(path: string, value: string): void;
  /** A lookup returned an element of a set. */
  found?(set: AnySchemaType, element: unknown): void;
  /** The size of a set, a count or a membership test included an element. */
  counted?(set: AnySchemaType, element: unknown): void;
}

/** Like {@link plainDraftOf}, but reports reads. It does not report writes. */
export function readTrackingDraft(
  instance: Instance,
  slot: { state: object },
  watcher: ReadWatcher,
): unknown {
  return watch(instance.root, plainDraftOf(instance, slot), { path: "", watcher });
}

interface DraftLocation {
  readonly path: string;
  readonly watcher: ReadWatcher;
}

function watch(type: AnySchemaType, draft: unknown, place: DraftLocation): unknown {
  if (type instanceof MutableRecordType) return watchRecord(type, draft as object, place);
  if (type instanceof MutableNestedArrayType) return watchRows(type, draft as readonly unknown[], place);
  if (type instanceof MutableScalarArrayType) return watchCells(type, draft as Cells, place);
  if (type instanceof MutableSetType) return watchSet(type, draft as SetDraft<unknown>, place);
  if (type instanceof MutableListType) return watchList(type, draft as ListDraft<unknown>, place);
  return draft;
}

function watchRecord(
  type: MutableRecordType<object, unknown>,
  draft: object,
  { path, watcher }: DraftLocation,
): unknown {
  const fields = new Map(type.fields);
  return new Proxy(draft, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      const field = typeof name === "string" ? fields.get(name) : undefined;
      if (field === undefined) return value;
      const inner = joinFieldPath(path, name as string);
      if (!(field instanceof Scalar)) return watch(field, value, { path: inner, watcher });
      watcher.read?.(inner, field.print(value));
      return value;
    },
  });
}

function watchRows(
  { index, row }: MutableNestedArrayType<unknown, unknown>,
  draft: readonly unknown[],
  { path, watcher }: DraftLocation,
): unknown {
  const watched = new Map<unknown, unknown>();
  return watchElements(draft, index, (part, i) =>
    getOrCreate(watched, part, () => watch(row, part, { path: elementPath(path, index, i), watcher })),
  );
}

function watchCells(
  { index, item }: MutableScalarArrayType<unknown>,
  draft: Cells,
  { path, watcher }: DraftLocation,
): unknown {
  const reportRead = (value: unknown, i: number): unknown => {
    watcher.read?.(elementPath(path, index, i), item.print(value));
    return value;
  };
  const methods: Pick<Cells, "get" | "values"> = {
    get: (at) => reportRead(draft.get(at), index.encode(at, path)),
    values: () => draft.values().map(reportRead),
  };
  return watchElements(draft as never, index, reportRead, methods);
}

interface Cells {
  get(index: number): unknown;
  values(): unknown[];
}

/** Wraps an array so that its elements pass through `look`, and overrides some methods. */
function watchElements(
  draft: readonly unknown[],
  { low, size }: RangeType,
  look: (element: unknown, i: number) => unknown,
  methods: object = {},
): unknown {
  return new Proxy(draft, {
    get(target, name) {
      if (Object.hasOwn(methods, name)) return methods[name as never];
      const value: unknown = Reflect.get(target, name);
      const i = typeof name === "string" && /^\d+$/.test(name) ? Number(name) - Math.max(0, low) : -1;
      return i >= 0 && i < size ? look(value, i) : value;
    },
  });
}

function watchSet(
  type: MutableSetType<unknown, SetDraft<unknown>>,
  draft: SetDraft<unknown>,
  { path, watcher }: DraftLocation,
): unknown {
  const reportWholeSet = (): void => watcher.read?.(path, type.print(draft.values()));
  const reportRead = (element: unknown): unknown => {
    if (element === undefined) return element;
    watcher.found?.(type, element);
    watcher.read?.(path, type.item.print(element));
    return element;
  };
  const counted = (element: unknown): void => {
    if (element !== undefined) watcher.counted?.(type, element);
  };
  const counting =
    (test: (element: unknown) => boolean) =>
    (element: unknown): boolean => {
      const isCounted = test(element);
      if (isCounted) counted(element);
      return isCounted;
    };
  const asked: { readonly [method in keyof SetDraft<unknown>]?: (argument: never) => unknown } = {
    match: (fields) => {
      const element = draft.match(fields);
      if (element === undefined) reportWholeSet();
      return reportRead(element);
    },
    find: (test) => {
      const element = draft.find(test);
      if (element === undefined) reportWholeSet();
      return reportRead(element);
    },
    has: (element) => {
      const isThere = draft.has(element);
      // A message may be asked for without its type.
      const fields = Object.entries(Object(element));
      const isAsked = (other: unknown) =>
        fields.every(([name, value]) => isSameJsonValue(Object(other)[name], value));
      if (isThere && watcher.counted) counted(draft.find(isAsked));
      reportWholeSet();
      return isThere;
    },
    some: (test) => {
      reportWholeSet();
      return draft.some(counting(test));
    },
    count: (test) => {
      reportWholeSet();
      return draft.count(counting(test));
    },
  };
  const readingAll = ["size", "every", "values"];
  return new Proxy(draft, {
    get(target, name) {
      if (Object.hasOwn(asked, name)) return asked[name as keyof typeof asked];
      if (readingAll.includes(name as string)) reportWholeSet();
      if (name === "size" && watcher.counted) for (const element of draft.values()) counted(element);
      return Reflect.get(target, name);
    },
  });
}

function watchList(
  type: MutableListType<unknown, unknown>,
  draft: ListDraft<unknown>,
  { path, watcher }: DraftLocation,
): unknown {
  return new Proxy(draft, {
    get(target, name) {
      if (["length", "at", "values"].includes(name as string))
        watcher.read?.(path, type.print(draft.values()));
      return Reflect.get(target, name);
    },
  });
}

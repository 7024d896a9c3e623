/**
 * Finds code that compares parts of a state with `===`, which is false even for equal parts. The code runs twice on a
 * state in which all fields of one sort are equal: once with separate objects, and once with a shared one. Records of
 * the same array stay separate, because `peer !== me` is a valid identity test.
 */

import { type AnyType, Scalar } from "../schema/drafts/type.ts";
import { equal } from "../schema/equal.ts";
import { entry } from "../schema/plain/entry.ts";
import { CellsPlace, RowsPlace } from "../schema/types/array.ts";
import { ListPlace } from "../schema/types/list.ts";
import { RecordPlace } from "../schema/types/record.ts";
import { SetPlace } from "../schema/types/set.ts";
import type { Instance } from "./instance.ts";
import { Stage } from "./plain.ts";

/** A state with equal parts. */
export interface Twins {
  /** Whether the result of `ask` depends on the parts being one object. An exception is no evidence. */
  tellApart(ask: (draft: unknown) => unknown): boolean;
}

/** The stage of each instance; `undefined` if it has no comparable parts. */
const stages = new WeakMap<Instance, Stage | undefined>();

/** `state` with its comparable parts made equal; `undefined` if it has none. */
export function twinsIn(instance: Instance, state: object): Twins | undefined {
  const { root } = instance;
  if (!stages.has(instance)) {
    const all = sortsIn(root);
    stages.set(instance, new Set(all).size < all.length ? new Stage(instance) : undefined);
  }
  const stage = stages.get(instance);
  if (stage === undefined) return undefined;
  const levelled = level(root, state, new Map()) as object;
  return {
    tellApart(ask) {
      const answer = (draft: unknown): string => JSON.stringify([ask(draft)]);
      try {
        const apart = answer(stage.show(levelled));
        const one = united(root, stage.show(levelled) as object, new Map());
        return answer(one) !== apart && answer(stage.show(levelled)) === apart;
      } catch {
        return false;
      }
    },
  };
}

/** The draft `after`, in which each part that a step left unchanged is the very part of `before`. */
export function sharingParts(before: unknown, after: unknown): unknown {
  if (equal(before, after)) return before;
  const own = new Map<string, unknown>();
  return new Proxy(after as object, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof name === "symbol" || typeof value !== "object") return value;
      if (value === null || !Object.hasOwn(value, "$path")) return value;
      return entry(own, name, () => sharingParts(Reflect.get(before as object, name), value));
    },
  });
}

const sorts = new WeakMap<AnyType, string | undefined>();

/** The key that comparable parts share. Equal values are already one object, and arrays are compared by their parts. */
function sortOf(type: AnyType): string | undefined {
  if (!sorts.has(type)) sorts.set(type, makeSort(type));
  return sorts.get(type);
}

function makeSort(type: AnyType): string | undefined {
  if (type instanceof RecordPlace) return `record of ${type.names}`;
  if (type instanceof ListPlace || type instanceof SetPlace)
    return `${type.constructor.name} of ${type.item.domain}`;
  return type instanceof CellsPlace ? `array of ${type.index.domain}, ${type.item.domain}` : undefined;
}

/** The sorts of a type and all its parts. A sort that occurs in several array elements is listed twice. */
function sortsIn(type: AnyType): string[] {
  if (type instanceof RowsPlace) {
    const { row } = type;
    const inner =
      row instanceof RecordPlace ? row.fields.flatMap(([, field]) => sortsIn(field)) : sortsIn(row);
    return [...inner, ...inner];
  }
  const sort = sortOf(type);
  const inner = type instanceof RecordPlace ? type.fields.flatMap(([, field]) => sortsIn(field)) : [];
  return sort === undefined ? inner : [sort, ...inner];
}

/** The first part seen of each sort. */
type Met = Map<string, unknown>;

/** The first part seen with the sort of `type`. Creates it if there is none. */
function first(met: Met, type: AnyType, make: () => unknown): unknown {
  const sort = sortOf(type);
  if (sort === undefined) return make();
  if (!met.has(sort)) met.set(sort, make());
  return met.get(sort);
}

function level(type: AnyType, value: unknown, met: Met): unknown {
  const inner = (part: AnyType, own: unknown): unknown => first(met, part, () => level(part, own, met));
  if (type instanceof RowsPlace) {
    const { row } = type;
    return (value as unknown[]).map((own) =>
      row instanceof RecordPlace ? level(row, own, met) : inner(row, own),
    );
  }
  if (!(type instanceof RecordPlace)) return value;
  const fields = value as { readonly [name: string]: unknown };
  return Object.fromEntries(type.fields.map(([name, field]) => [name, inner(field, fields[name])]));
}

/** A draft in which equal parts are one object. */
function united(type: AnyType, draft: object, met: Met): object {
  const fields = type instanceof RecordPlace ? new Map(type.fields) : undefined;
  const row = type instanceof RowsPlace ? type.row : undefined;
  if (fields === undefined && row === undefined) return draft;
  /** Arrays of parts, and the records in this one: each is one object however often it is read. */
  const own = new Map<string, unknown>();
  return new Proxy(draft, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof name === "symbol" || typeof value !== "object" || value === null) return value;
      const part = row ?? fields?.get(name);
      if (part === undefined || part instanceof Scalar) return value;
      const make = (): unknown => united(part, value, met);
      if (sortOf(part) !== undefined && !(row instanceof RecordPlace)) return first(met, part, make);
      if (!own.has(name)) own.set(name, make());
      return own.get(name);
    },
  });
}

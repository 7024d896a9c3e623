/**
 * Finds code that compares parts of a state by `===`, which is never true, as of any two objects, even where they are equal. It is
 * given a state in which all fields of one sort are equal: once as they are, once with one object for all of them. Records of one
 * array are left alone: `peer !== me` asks which one it is.
 */

import { type AnyType, Scalar } from "../schema/drafts/type.ts";
import { CellsPlace, RowsPlace } from "../schema/types/array.ts";
import { ListPlace } from "../schema/types/list.ts";
import { RecordPlace } from "../schema/types/record.ts";
import { SetPlace } from "../schema/types/set.ts";
import type { Instance } from "./instance.ts";
import { Stage } from "./plain.ts";

/** A state with equal parts. */
export interface Twins {
  /** Whether the answer of `ask` depends on their being one object. What throws tells nothing. */
  tellApart(ask: (draft: unknown) => unknown): boolean;
}

/** What shows the states of an instance; nothing for one in which nothing could be taken for equal. */
const stages = new WeakMap<Instance, Stage | undefined>();

/** `state` with equal parts; `undefined` if nothing in it could be taken for equal. */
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

const sorts = new WeakMap<AnyType, string | undefined>();

/** What parts have in common that are compared. Equal values are one object as it is, and arrays of parts have parts to compare. */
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

/** The sorts of all parts of a type, itself included; twice what stands in several elements of an array. */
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

/** The parts that were met first, by their sorts. */
type Met = Map<string, unknown>;

/** What was met first of the sort of `type`; it is made where there was none. */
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

/**
 * Drafts that notice what is misread. A record in the state is as plain as any object, so a name that is no field of it reads
 * as `undefined`, with which guards and properties would go on comparing. Looking for that takes time: it is done in some of the
 * states, and wherever a step is taken again.
 */

import { attentiveCollection } from "./attentive-collection.ts";
import type { Copies } from "./copies.ts";
import type { Collection } from "./drafts/collection.ts";
import { type AnyType, join, Misread, noField, OutOfRange, Scalar } from "./drafts/type.ts";
import { entry } from "./plain/entry.ts";
import { ASKED_BY_ALL, type Method, type StrictValues, strictValues } from "./strict-values.ts";
import { CellsPlace, elementPath, RowsPlace } from "./types/array.ts";
import { beginsLate } from "./types/array-elements.ts";
import { RecordPlace } from "./types/record.ts";

/** What a draft notes of the code that uses it. */
export interface Reading {
  /** The last read at an index that an array does not have: `undefined` and no error, unless something throws because of it. */
  stray?: OutOfRange;
  readonly copies?: Copies;
}

/** What stands for no name of an array where it is asked for: a number, or what came of having none. */
const NO_NAME = /^(-?\d.*|NaN|null|undefined)$/;

const known = new WeakMap<object, ReadonlyMap<string, AnyType>>();

/** The fields of a record by their names, made once: a record is viewed again and again. */
function fieldsOf(type: RecordPlace<object, unknown>): ReadonlyMap<string, AnyType> {
  const fields = known.get(type) ?? new Map(type.fields);
  known.set(type, fields);
  return fields;
}

/** A view of `draft`, which is one of plain data of `type`.  @throws Misread from what misreads it */
export function attentive<D>(
  type: AnyType,
  draft: D,
  reading: Reading,
  path = "",
  values: StrictValues = strictValues(type),
): D {
  if (type instanceof Scalar) return values.of(draft);
  // A part is one object however often it is read, as in `peer !== s.peers[me]`.
  const views = new Map<unknown, unknown>();
  const inner = (part: AnyType, value: unknown, at: string): unknown =>
    part instanceof Scalar
      ? values.of(value)
      : entry(views, value, () => attentive(part, value, reading, at, values));
  const assign = (target: object, name: string | symbol, value: unknown, at: string): boolean => {
    const isDone = Reflect.set(target, name, value);
    reading.copies?.note(value, at);
    return isDone;
  };
  if (type instanceof RecordPlace) {
    const fields = fieldsOf(type);
    const unknown = (name: string): Misread =>
      new Misread(noField("", name, path || "the state", type.names).message);
    return new Proxy(draft as object, {
      get(target, name) {
        const value: unknown = Reflect.get(target, name);
        if (typeof name === "symbol") return value;
        const field = fields.get(name);
        if (field !== undefined) return inner(field, value, join(path, name));
        if (name in target || ASKED_BY_ALL.includes(name)) return value;
        throw unknown(name);
      },
      set(target, name, value) {
        if (typeof name === "string" && !fields.has(name)) throw unknown(name);
        return assign(target, name, value, join(path, String(name)));
      },
    }) as D;
  }
  if (type instanceof RowsPlace || (type instanceof CellsPlace && type.index.low >= 0)) {
    const { index } = type;
    const through = (): void => {
      if (type instanceof CellsPlace && index.low > 0) throw new Misread(beginsLate(path));
    };
    return new Proxy(draft as object, {
      set: (target, name, value) => assign(target, name, value, `${path}[${String(name)}]`),
      ownKeys(target) {
        through();
        return Reflect.ownKeys(target);
      },
      has(target, name) {
        if (typeof name === "string" && Number(name) < index.low) through();
        return Reflect.has(target, name);
      },
      get(target, name) {
        const value: unknown = Reflect.get(target, name);
        if (typeof name === "symbol") return value;
        if (!NO_NAME.test(name)) {
          if (typeof value === "function" && Object.hasOwn(target, name))
            return values.method(target, value as Method);
          if (name in target || ASKED_BY_ALL.includes(name)) return value;
          throw new Misread(`${name} is not a field of ${path}, which is an array`);
        }
        if (!(name in target) || value === undefined) {
          reading.stray = new OutOfRange(
            `${path}.index`,
            name === "null" ? null : Number(name),
            index.domain,
          );
          return value;
        }
        if (type instanceof CellsPlace) return values.of(value);
        return inner(type.row, value, elementPath(path, index, Number(name) - index.low));
      },
    }) as D;
  }
  return attentiveCollection(type, draft as Collection, values, reading.copies) as D;
}

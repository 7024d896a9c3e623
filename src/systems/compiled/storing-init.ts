/** Wraps `init` so that the nodes' initial state is also on their disks, except for the parts of a disk that `init` writes. */

import type { Action } from "../../modelling/model/model.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";

type Draft = { [key: string | symbol]: unknown };

/** @param disk the type of the durable state of all nodes */
export function withPersistedInitialState(init: Action<unknown>, disk: AnySchemaType): Action<unknown> {
  const root = new MutableRecordType({ disk });
  return {
    ...init,
    body(s, choice) {
      const written = new Set<string>();
      const answer = init.body(recordWrites(s as Draft, root, "", written), choice);
      const copy = (type: AnySchemaType, path: string, { from, to }: { from: Draft; to: Draft }): void => {
        for (const [key, part] of partsOf(type)) {
          if (written.has(`${path}.${key}`)) continue;
          if (partsOf(part).size === 0) to[key] = from[key];
          else copy(part, `${path}.${key}`, { from: from[key] as Draft, to: to[key] as Draft });
        }
      };
      const { nodes: from, disk: to } = s as { nodes: Draft; disk: Draft };
      if (answer !== false && !written.has(".disk")) copy(disk, ".disk", { from, to });
      return answer;
    },
  };
}

/** Wraps a draft to record the paths that are written. Comparing values would miss a write of the same value. */
function recordWrites(draft: Draft, type: AnySchemaType, path: string, written: Set<string>): Draft {
  const parts = partsOf(type);
  if (parts.size === 0) return draft;
  const view = (Array.isArray(draft) ? [] : {}) as Draft;
  for (const key of Reflect.ownKeys(draft)) {
    if (Object.hasOwn(view, key)) continue;
    const part = parts.get(String(key));
    const where = `${path}.${String(key)}`;
    Object.defineProperty(view, key, {
      enumerable: Object.prototype.propertyIsEnumerable.call(draft, key),
      get() {
        const value = draft[key];
        if (typeof value !== "function")
          return part ? recordWrites(value as Draft, part, where, written) : value;
        return (...given: number[]) => {
          if (type instanceof MutableScalarArrayType && key === "set")
            written.add(`${path}.${keyOf(type, given[0]!)}`);
          return value.apply(draft, given);
        };
      },
      set(value) {
        written.add(where);
        draft[key] = value;
      },
    });
  }
  return Object.preventExtensions(view);
}

/** The parts of a record or an array by their keys in its draft; a value has none. */
function partsOf(type: AnySchemaType): ReadonlyMap<string, AnySchemaType> {
  if (type instanceof MutableRecordType) return new Map(type.fields);
  if (type instanceof MutableNestedArrayType)
    return new Map(type.index.values().map((i) => [String(i), type.row]));
  if (type instanceof MutableScalarArrayType)
    return new Map(type.index.values().map((i) => [keyOf(type, i), type.item]));
  return new Map();
}

const keyOf = ({ index }: MutableScalarArrayType<unknown>, i: number): string =>
  String(i - Math.min(0, index.low));

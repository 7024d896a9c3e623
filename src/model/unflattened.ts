/** `flat` and `flatMap` open only arrays, and would silently keep a whole list or set as one element. */

import { unopened } from "../schema/attentive-collection.ts";

type Mapper = (this: unknown, ...given: unknown[]) => unknown;

const { flat, flatMap } = Array.prototype;

const refusing = {
  flat(this: unknown[], depth = 1): unknown[] {
    for (let i = 0; i < this.length; i++) requireOpens(this[i], depth);
    return flat.call(this, depth);
  },
  flatMap(this: unknown[], map: Mapper, self?: unknown): unknown[] {
    return flatMap.call(this, (...given) => {
      const mapped = map.apply(self, given);
      requireOpens(mapped, 1);
      return mapped;
    });
  },
};

/** Runs `look` while `flat` and `flatMap` throw a `Misread` for a list or set that they should open. */
export function refusingUnflattened<T>(look: () => T): T {
  Object.assign(Array.prototype, refusing);
  try {
    return look();
  } finally {
    Object.assign(Array.prototype, { flat, flatMap });
  }
}

function requireOpens(value: unknown, depth: number): void {
  if (depth < 1 || typeof value !== "object" || value === null) return;
  if (Array.isArray(value))
    for (let i = 0; depth > 1 && i < value.length; i++) requireOpens(value[i], depth - 1);
  else if ("$path" in value && Symbol.iterator in value) throw unopened(value.$path as string);
}

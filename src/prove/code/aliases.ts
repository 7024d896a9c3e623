/** The objects that a piece of code may stand for, whichever lines run and in whatever order (Andersen 1994). */

import { types } from "node:util";
import { entry } from "../../schema/plain/entry.ts";

/** A growing set of objects: real ones, and {@link Made} ones. Primitives and the parts of a state are left out. */
export class Aliases {
  readonly #objects = new Set<object>();
  readonly #listeners: ((object: object) => void)[] = [];

  static of(value: unknown): Aliases {
    const aliases = new Aliases();
    if (Object(value) === value) aliases.add(value as object);
    return aliases;
  }

  add(object: object): void {
    if (this.#objects.has(object)) return;
    this.#objects.add(object);
    for (const listener of [...this.#listeners]) listener(object);
  }

  /** Calls `listener` for each object, now or when it is added. */
  each(listener: (object: object) => void): void {
    this.#listeners.push(listener);
    for (const object of [...this.#objects]) listener(object);
  }

  /** Gets all that the others have, now or later. */
  include(...others: readonly Aliases[]): this {
    for (const other of others) other.each((object) => this.add(object));
    return this;
  }
}

/** The name of a field; `undefined` for an index or a computed one, which may be any. */
export type Key = string | undefined;

/** All objects that one expression makes. */
export class Made {
  /** Those whose fields or items it copies. */
  readonly originals = new Aliases();
  readonly #all = new Aliases();
  readonly #fields = new Map<Key, Aliases>();

  store(key: Key, value: Aliases): this {
    this.#all.include(value);
    this.#field(key).include(value);
    return this;
  }

  stored(key: Key): Aliases[] {
    return key === undefined ? [this.#all] : [this.#field(key), this.#field(undefined)];
  }

  #field(key: Key): Aliases {
    return entry(this.#fields, key, () => new Aliases());
  }
}

/** The key of all private fields. */
export const PRIVATE = "#";

/** Stands for what cannot be looked into, and for all that is in it. */
const HIDDEN = new Proxy({}, {});

const isHidden = (real: object): boolean => types.isProxy(real) || types.isWeakMap(real);

/** The values and getters that a real object has under a key. None of its code runs. */
export function fieldsOf(real: object, key: Key): PropertyDescriptor[] {
  if (isHidden(real) || key === PRIVATE) return [{ value: HIDDEN }];
  if (key === undefined && typeof real === "function") return [];
  if (key === undefined)
    return types.isMap(real) || types.isSet(real)
      ? [...real.values()].map((value) => ({ value }))
      : Object.values(Object.getOwnPropertyDescriptors(real));
  const [own, prototype] = [Object.getOwnPropertyDescriptor(real, key), Object.getPrototypeOf(real)];
  if (own !== undefined) return [own];
  return prototype === null ? [] : fieldsOf(prototype, key);
}

/** Whether its methods may be those of JavaScript that change it. */
export const isCollection = (real: object): boolean =>
  isHidden(real) || Array.isArray(real) || ArrayBuffer.isView(real) || types.isMap(real) || types.isSet(real);

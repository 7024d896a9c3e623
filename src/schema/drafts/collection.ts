/**
 * What the drafts of sets, lists and networks have in common. They are changed and read by methods; where a whole one is turned
 * into text or JSON, or gone through, it is its elements in order. It has no fields: what copies or compares those is refused.
 */

import { noField, show } from "./type.ts";

/** The draft of something with elements. */
export interface Collection {
  readonly $path: string;
  values(): unknown[];
}

/** Names that are asked for by more than models: what turns values into text looks for them. */
const ASKED_BY_ALL = ["toJSON", "then"];

/** Where names end up that a draft does not have. It costs nothing: only what is found nowhere else is looked for here. */
const nowhere: object = new Proxy(
  {},
  {
    get(target, name, draft) {
      if (typeof name === "symbol" || name in target || ASKED_BY_ALL.includes(name))
        return Reflect.get(target, name, draft);
      throw unknownTo(draft, name);
    },
    set(target, name, value, draft) {
      if (typeof name === "symbol" || Object.isExtensible(draft))
        return Reflect.set(target, name, value, draft);
      throw unknownTo(draft, name);
    },
    ownKeys() {
      throw new TypeError(`a set, list or network has no names to go through: write ".values()" after it`);
    },
  },
);

/** The prototype of the prototypes of collections. */
export const collection: object = Object.setPrototypeOf(
  {
    toJSON(this: Collection) {
      return this.values();
    },
    toString(this: Collection) {
      return String(this.values());
    },
    [Symbol.iterator](this: Collection) {
      return this.values()[Symbol.iterator]();
    },
    [Symbol.for("nodejs.util.inspect.custom")](this: Collection) {
      return this.values();
    },
  },
  nowhere,
);

/** A field for all that copies, clones or compares fields. */
const UNREADABLE = "values()";
const unreadable: PropertyDescriptor = {
  get(this: Collection) {
    throw refusal(this.$path);
  },
  enumerable: true,
};

/** The error of taking a collection for an object with fields. */
export function refusal(path: string): TypeError {
  return new TypeError(
    `${path} cannot be copied or compared field by field: write ${path}.values(), or equal(a, b) to compare`,
  );
}

/** Gives a draft something that only its own accessors look at. */
export function hide(draft: object, name: string | symbol, value: unknown): void {
  Object.defineProperty(draft, name, { value, writable: true });
}

/** Completes the draft of a collection. */
export function seal(draft: object): void {
  Object.defineProperty(draft, UNREADABLE, unreadable);
  Object.preventExtensions(draft);
}

/** Makes a draft of the methods of a collection of plain data. */
export function asCollection<D extends object>(methods: D, path: string): D {
  const prototype = Object.setPrototypeOf(methods, collection);
  const draft = Object.create(prototype, { $path: { value: path } }) as D;
  seal(draft);
  return draft;
}

/** The elements of a list or collection, in their order; an array has them at its indices. */
export function elementsOf(list: Iterable<unknown>): unknown[] {
  return Array.isArray(list) ? Array.from({ length: list.length }, (_, i) => list[i]) : [...list];
}

/** The elements of what a body puts in the place of a whole collection.  @throws TypeError where it has none */
export function elementsFrom(given: unknown, path: string): unknown[] {
  if (typeof given === "object" && given !== null && Symbol.iterator in given)
    return elementsOf(given as Iterable<unknown>);
  throw new TypeError(`${path}: ${show(given)} is no list of elements`);
}

function unknownTo(draft: object & { readonly $path?: string }, name: string): TypeError {
  const names = Object.getOwnPropertyNames(Object.getPrototypeOf(draft));
  const known = names.filter((other) => !other.startsWith("$") && other !== "constructor");
  return noField("", name, draft.$path || "the state", known);
}

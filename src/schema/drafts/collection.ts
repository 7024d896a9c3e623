/**
 * What the drafts of sets, lists and networks have in common. They are changed and read by methods; where a whole one is turned
 * into text or JSON, or gone through, it is its elements in order. It has no fields: what copies or compares those is refused.
 */

import { noted } from "./alarm.ts";
import { Misread, noField, requireAtMost, show } from "./type.ts";

/**
 * The answer of `push`, `add` and `delete`, which is that of an array or a `Set`. Earlier versions declared `void`, and only
 * `any` also fits where their users wrote `(s): void => s.log.push(1)`.
 */
// biome-ignore lint/suspicious/noExplicitAny: see above
export type Answered<_T> = any;

/** The draft of something with elements. */
export interface Collection {
  readonly $path: string;
  values(): unknown[];
}

/** Names that more than models ask for. A debugger reads `splice` at each pause, to see whether `this` is like an array. */
const ASKED_BY_ALL = ["toJSON", "then", "splice"];

/** Where names end up that a draft does not have. It costs nothing: only what is found nowhere else is looked for here. */
const nowhere: object = new Proxy(
  {},
  {
    get(target, name, draft) {
      // A field with this name anywhere would slow down every `concat` of the thread.
      if (name === Symbol.isConcatSpreadable) throw unopened(draft.$path);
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
      throw new Misread(`a set, list or network has no names to go through: write ".values()" after it`);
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
export function refusal(path: string): Misread {
  return new Misread(
    `${path} cannot be copied or compared field by field: write ${path}.values(), or equal(a, b) to compare`,
  );
}

/** The error of flattening a collection. */
export const unopened = (path: string): Misread =>
  new Misread(
    `${path} is no array, so flat, flatMap and concat do not open it: write flatMap((part) => part.values())`,
  );

/** @throws Misread if `method` got more than the one element that it takes */
export function requireOneElement(path: string, method: string, given: ArrayLike<unknown>): void {
  requireAtMost(1, given, `${path}.${method}`, "call it once for each element");
}

/** The prototype of lists. Like an array, a list shows a loop the elements that it has by then. */
export const listPrototype: object = Object.create(collection, {
  splice: {
    value(this: Collection): never {
      throw unknownTo(this, "splice");
    },
  },
  [Symbol.iterator]: {
    *value(this: { readonly length: number; at(position: number): unknown }) {
      for (let i = 0; i < this.length; i++) yield this.at(i);
    },
  },
});

/** Marks collections whose elements have no order of their own. */
export const UNORDERED = Symbol("unordered");

/** The prototype of bags. */
export const bagPrototype: object = Object.create(collection, { [UNORDERED]: { value: true } });

/** The prototype of sets. Like a `Set`, a set shows a loop the elements added meanwhile, and not those deleted. */
export const setPrototype: object = Object.create(bagPrototype, {
  [Symbol.iterator]: {
    *value(this: Collection & { readonly size: number; has(element: unknown): boolean }) {
      const first = this.values();
      let seen: Set<unknown> | undefined;
      for (let rest = first; rest.length > 0; ) {
        for (const element of rest) if (this.has(element)) yield element;
        const now = this.values();
        if (now.every((element, i) => element === first[i])) return;
        seen = new Set([...(seen ?? []), ...rest]);
        rest = now.filter((element) => !seen!.has(element));
      }
    },
  },
});

/** Gives a draft something that only its own accessors look at. */
export function hide(draft: object, name: string | symbol, value: unknown): void {
  Object.defineProperty(draft, name, { value, writable: true });
}

/** Completes the draft of a collection. */
export function seal(draft: object): void {
  Object.defineProperty(draft, UNREADABLE, unreadable);
  Object.preventExtensions(draft);
}

/** Makes a draft of the methods of a collection of plain data; `kind` is their prototype. */
export function asCollection<D extends object>(methods: D, path: string, kind: object): D {
  const prototype = Object.setPrototypeOf(methods, kind);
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
  throw noted(new TypeError(`${path}: ${show(given)} is no list of elements`));
}

function unknownTo(draft: object & { readonly $path?: string }, name: string): TypeError {
  const names = Object.getOwnPropertyNames(Object.getPrototypeOf(draft));
  const known = names.filter((other) => !other.startsWith("$") && other !== "constructor");
  return noField("", name, draft.$path || "the state", known);
}

/**
 * The prototypes shared by the drafts of sets, lists and networks. Model code reads and changes these drafts through
 * methods. Printing, serializing or iterating one yields its elements in order. It has no fields, so copying or
 * comparing it field by field throws.
 */

import { recordPendingError } from "./alarm.ts";
import { noSuchFieldError, requireAtMostArguments, StateMisuse, showValue } from "./errors.ts";

/**
 * The return type of `push`, `add` and `delete`, which return what those of an array or a `Set` do. It is `any` so that
 * `(s): void => s.log.push(1)` compiles too.
 */
// biome-ignore lint/suspicious/noExplicitAny: see above
export type MutatorResult<_T> = any;

/** The draft of a set, list or network. */
export interface CollectionDraft {
  readonly $path: string;
  values(): unknown[];
}

/**
 * Names that JavaScript and its tools read from any object, so reading them is no mistake of the model.
 * `JSON.stringify` reads `toJSON`. `await` and promises read `then`, to recognize a thenable. A debugger reads `splice`
 * at each pause, to see whether `this` is like an array.
 */
export const NAMES_READ_BY_TOOLS = ["toJSON", "then", "splice"];

/** The end of the prototype chain, which throws for unknown names. Names that exist never reach it, so it costs nothing. */
const nowhere: object = new Proxy(
  {},
  {
    get(target, name, draft) {
      // Trapped here, because a real property of this name would slow down every `concat` in the thread.
      if (name === Symbol.isConcatSpreadable) throw collectionFlattenError(draft.$path);
      if (typeof name === "symbol" || name in target || NAMES_READ_BY_TOOLS.includes(name))
        return Reflect.get(target, name, draft);
      throw unknownMemberError(draft, name);
    },
    set(target, name, value, draft) {
      if (typeof name === "symbol" || Object.isExtensible(draft))
        return Reflect.set(target, name, value, draft);
      throw unknownMemberError(draft, name);
    },
    ownKeys() {
      throw new StateMisuse(`a set, list or network has no keys to enumerate: write ".values()" after it`);
    },
  },
);

/** The base prototype of all collections. */
export const collectionPrototype: object = Object.setPrototypeOf(
  {
    toJSON(this: CollectionDraft) {
      return this.values();
    },
    toString(this: CollectionDraft) {
      return String(this.values());
    },
    [Symbol.iterator](this: CollectionDraft) {
      return this.values()[Symbol.iterator]();
    },
    [Symbol.for("nodejs.util.inspect.custom")](this: CollectionDraft) {
      return this.values();
    },
  },
  nowhere,
);

/** The only enumerable field of a collection. It throws when code copies, clones or compares the fields. */
const UNREADABLE = "values()";
const unreadable: PropertyDescriptor = {
  get(this: CollectionDraft) {
    throw fieldwiseUseError(this.$path);
  },
  enumerable: true,
};

/** The error for copying or comparing a collection field by field. */
export function fieldwiseUseError(path: string): StateMisuse {
  return new StateMisuse(
    `${path} cannot be copied or compared field by field: write ${path}.values(), or equal(a, b) to compare`,
  );
}

/** The error for flattening a collection. */
export const collectionFlattenError = (path: string): StateMisuse =>
  new StateMisuse(
    `${path} is no array, so flat, flatMap and concat do not open it: write flatMap((part) => part.values())`,
  );

/** @throws Misread if `method` got more than the one element that it takes */
export function requireSingleArgument(path: string, method: string, given: ArrayLike<unknown>): void {
  requireAtMostArguments(1, given, `${path}.${method}`, "call it once for each element");
}

/** The prototype of lists. As with an array, a loop sees the changes made while it runs. */
export const listPrototype: object = Object.create(collectionPrototype, {
  splice: {
    value(this: CollectionDraft): never {
      throw unknownMemberError(this, "splice");
    },
  },
  [Symbol.iterator]: {
    *value(this: { readonly length: number; at(position: number): unknown }) {
      for (let i = 0; i < this.length; i++) yield this.at(i);
    },
  },
});

/** Marks collections whose elements have no order of their own. */
export const UNORDERED_COLLECTION_MARK = Symbol("unordered");

/** The prototype of bags. */
export const bagPrototype: object = Object.create(collectionPrototype, {
  [UNORDERED_COLLECTION_MARK]: { value: true },
});

/** The prototype of sets. As with a `Set`, a loop sees elements added while it runs, and skips deleted ones. */
export const setPrototype: object = Object.create(bagPrototype, {
  [Symbol.iterator]: {
    *value(this: CollectionDraft & { readonly size: number; has(element: unknown): boolean }) {
      const first = this.values();
      let seen: Set<unknown> | undefined;
      for (let rest = first; rest.length > 0;) {
        for (const element of rest) if (this.has(element)) yield element;
        const now = this.values();
        if (now.every((element, i) => element === first[i])) return;
        seen = new Set([...(seen ?? []), ...rest]);
        rest = now.filter((element) => !seen!.has(element));
      }
    },
  },
});

/** Adds a non-enumerable property to a draft, for use by its accessors. */
export function defineHiddenProperty(draft: object, name: string | symbol, value: unknown): void {
  Object.defineProperty(draft, name, { value, writable: true });
}

/** Finishes the draft of a collection: it can no longer be extended, or copied field by field. */
export function sealCollectionDraft(draft: object): void {
  Object.defineProperty(draft, UNREADABLE, unreadable);
  Object.preventExtensions(draft);
}

/** Creates the draft of a plain collection from its methods; `kind` becomes their prototype. */
export function createCollectionDraft<D extends object>(methods: D, path: string, kind: object): D {
  const prototype = Object.setPrototypeOf(methods, kind);
  const draft = Object.create(prototype, { $path: { value: path } }) as D;
  sealCollectionDraft(draft);
  return draft;
}

/** The elements of an iterable, in order. An array is read by index. */
export function iterableToArray(list: Iterable<unknown>): unknown[] {
  return Array.isArray(list) ? Array.from({ length: list.length }, (_, i) => list[i]) : [...list];
}

/** The elements of a value that a body assigns to a whole collection.  @throws TypeError if it is not iterable */
export function elementsOfAssignedIterable(given: unknown, path: string): unknown[] {
  if (typeof given === "object" && given !== null && Symbol.iterator in given)
    return iterableToArray(given as Iterable<unknown>);
  throw recordPendingError(new TypeError(`${path}: ${showValue(given)} is no list of elements`));
}

function unknownMemberError(draft: object & { readonly $path?: string }, name: string): TypeError {
  const names = Object.getOwnPropertyNames(Object.getPrototypeOf(draft));
  const known = names.filter((other) => !other.startsWith("$") && other !== "constructor");
  return noSuchFieldError("", name, draft.$path || "the state", known);
}

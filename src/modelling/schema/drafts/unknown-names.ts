/**
 * Throws when model code uses a name that a record does not have. JavaScript would read it as `undefined`, and a guard
 * would silently compare with that. The trap is at the end of the prototype chain, so names that exist never reach it.
 */

import { NAMES_READ_BY_TOOLS } from "./collection.ts";
import { noSuchFieldError, type StateMisuse } from "./errors.ts";

/** {@link NAMES_READ_BY_TOOLS}, and the names that test libraries read when they compare or print an object. */
const ASKED_BY_LIBRARIES = [...NAMES_READ_BY_TOOLS, "nodeType", "asymmetricMatch", "length", "size"];

/** Whether libraries read this name from any object, to find out what it is. No field has a name like `$$typeof`. */
export const isNameProbedByLibraries = (name: string): boolean =>
  ASKED_BY_LIBRARIES.includes(name) || /[^\w]/.test(name);

/** Creates a prototype that calls `refusal` for each unknown name, and throws the error that it returns, if any. */
export function unknownNameTrapPrototype(
  refusal: (owner: object, name: string) => Error | undefined,
): object {
  const refuse = (owner: object, name: string | symbol): void => {
    const error = typeof name === "symbol" ? undefined : refusal(owner, name);
    if (error !== undefined) throw error;
  };
  // Libraries recognize the prototype of a plain object by its own `constructor`.
  const plain = Object.defineProperty({}, "constructor", { value: Object, writable: true });
  return new Proxy(plain, {
    get(target, name, owner) {
      if (typeof name === "string" && !(name in target) && !isNameProbedByLibraries(name))
        refuse(owner, name);
      return Reflect.get(target, name, owner);
    },
    set(target, name, value, owner) {
      refuse(owner, name);
      return Reflect.set(target, name, value, owner);
    },
  });
}

/** The error for a name that the record at `path` does not have. */
export const unknownFieldError = (path: string, name: string, names: readonly string[]): StateMisuse =>
  noSuchFieldError("", name, path || "the state", names);

/** The prototype of packed record drafts. Drafts are not extensible, so an extensible object is a library's copy. */
export const recordPrototype: object = unknownNameTrapPrototype((draft, name) =>
  Object.isExtensible(draft)
    ? undefined
    : unknownFieldError((draft as { readonly $path: string }).$path, name, Object.keys(draft)),
);

/** Fields that code can read by name, but that are no keys of a draft and no part of a state. */
export type ConstantFields = { readonly [name: string]: unknown };

export function defineConstantFields<D extends object>(draft: D, constants: ConstantFields): D {
  for (const name in constants) Object.defineProperty(draft, name, { value: constants[name] });
  return draft;
}

/** What code sees of a record that has only constants. */
export const constantRecord = (path: string, constants: ConstantFields): object =>
  Object.freeze(defineConstantFields(Object.create(recordPrototype), { ...constants, $path: path }));

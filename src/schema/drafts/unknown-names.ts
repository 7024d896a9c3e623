/**
 * Throws when model code uses a name that a record does not have. JavaScript would read it as `undefined`, and a guard
 * would silently compare with that. The trap is at the end of the prototype chain, so names that exist never reach it.
 */

import { ASKED_BY_ALL } from "./collection.ts";
import { type Misread, noField } from "./errors.ts";

/** The name of the field of the state that counts faults. */
export const SPENT = "spent";

/** {@link ASKED_BY_ALL}, and the names that test libraries read when they compare or print an object. */
const ASKED_BY_LIBRARIES = [...ASKED_BY_ALL, "nodeType", "asymmetricMatch", "length", "size"];

/** Whether libraries read this name from any object, to find out what it is. No field has a name like `$$typeof`. */
export const isAskedByLibraries = (name: string): boolean =>
  ASKED_BY_LIBRARIES.includes(name) || /[^\w]/.test(name);

/** Creates a prototype that calls `refusal` for each unknown name, and throws the error that it returns, if any. */
export function refusingNames(refusal: (owner: object, name: string) => Error | undefined): object {
  const refuse = (owner: object, name: string | symbol): void => {
    const error = typeof name === "symbol" ? undefined : refusal(owner, name);
    if (error !== undefined) throw error;
  };
  // Libraries recognize the prototype of a plain object by its own `constructor`.
  const plain = Object.defineProperty({}, "constructor", { value: Object, writable: true });
  return new Proxy(plain, {
    get(target, name, owner) {
      if (typeof name === "string" && !(name in target) && !isAskedByLibraries(name)) refuse(owner, name);
      return Reflect.get(target, name, owner);
    },
    set(target, name, value, owner) {
      refuse(owner, name);
      return Reflect.set(target, name, value, owner);
    },
  });
}

/** The error for a name that the record at `path` does not have. */
export function unknownField(path: string, name: string, names: readonly string[]): Misread {
  const error = noField("", name, path || "the state", names);
  if ((path || name) === SPENT) error.message += ". Only a fault with a budget above 0 has a count in spent";
  return error;
}

/** The prototype of packed record drafts. Drafts are not extensible, so an extensible object is a library's copy. */
export const recordPrototype: object = refusingNames((draft, name) =>
  Object.isExtensible(draft)
    ? undefined
    : unknownField((draft as { readonly $path: string }).$path, name, Object.keys(draft)),
);

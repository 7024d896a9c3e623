/**
 * Refuses names that a record does not have. In JavaScript they read as `undefined`, and a guard goes on comparing with that.
 * The trap is at the end of the prototype chain, so it costs nothing until a name is found nowhere else.
 */

import { type Misread, noField } from "./type.ts";

const ASKED_BY_LIBRARIES = ["toJSON", "then", "splice", "nodeType", "asymmetricMatch", "length", "size"];

/** Whether libraries ask any object for this name, to find out what it is. No field is named like `$$typeof`. */
export const isAskedByLibraries = (name: string): boolean =>
  ASKED_BY_LIBRARIES.includes(name) || /[^\w]/.test(name);

/** A prototype that throws the error of `refusal` for unknown names, if there is one. */
export function refusingNames(refusal: (owner: object, name: string) => Error | undefined): object {
  const refuse = (owner: object, name: string | symbol): void => {
    const error = typeof name === "symbol" ? undefined : refusal(owner, name);
    if (error !== undefined) throw error;
  };
  // By its own `constructor`, libraries recognize the prototype of a plain object.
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
export const unknownField = (path: string, name: string, names: readonly string[]): Misread =>
  noField("", name, path || "the state", names);

/** The prototype of the packed drafts of records. An object that can be extended is a copy that a library has made. */
export const recordPrototype: object = refusingNames((draft, name) =>
  Object.isExtensible(draft)
    ? undefined
    : unknownField((draft as { readonly $path: string }).$path, name, Object.keys(draft)),
);

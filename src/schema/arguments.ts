/** Rejects arguments of declarations that would otherwise be ignored. A model may not have been type-checked. */

import { isCallback, show } from "./drafts/errors.ts";
import type { AnyType } from "./drafts/type.ts";
import { equal } from "./equal.ts";
import { nearestTo } from "./plain/suggestion.ts";

/** Returns `type`.  @throws TypeError if `call` got an extra argument that differs from the type's initial value */
export function withoutInitial<T extends AnyType>(call: string, type: T, more: readonly unknown[]): T {
  // `map` adds an index and an array.
  if (more.length > 1 && isCallback([undefined, ...more.slice(-2)])) return type;
  const stray = more.find((given) => given !== undefined && !equal(given, type.initial));
  if (stray === undefined) return type;
  throw new TypeError(
    `${call} takes no further argument, and got ${show(stray)}: set another initial value in init`,
  );
}

/** @throws TypeError if `call` got further arguments, which it would ignore; `advice` says what to write instead */
export function requireNoMore(call: string, more: readonly unknown[], advice: string): void {
  if (more.every((given) => given === undefined) || isCallback([undefined, ...more.slice(-2)])) return;
  throw new TypeError(`${call} takes no further argument: ${advice}`);
}

/** Returns `limit`.  @throws TypeError unless it is a number from 0 */
export function requireLimit(what: string, limit: number): number {
  if (limit >= 0) return limit;
  throw new TypeError(`${what} is ${show(limit)}: write a number from 0, such as 3`);
}

/** @throws TypeError if a name in `options` looks like a misspelling of a `known` one that is absent */
export function requireSpelling(what: string, options: object, known: readonly string[]): void {
  const absent = known.filter((name) => !(name in Object(options)));
  for (const name of Object.keys(options).filter((name) => !known.includes(name))) {
    const meant = nearestTo(name, absent);
    if (meant !== undefined) throw new TypeError(`${name} is no option of ${what}: write ${meant}`);
  }
}

/** Returns `options`.  @throws TypeError unless it is an object with only `known` names */
export function requireOptions<O extends object>(what: string, options: O, known: readonly string[]): O {
  if (typeof options !== "object" || options === null) {
    const given = typeof options === "function" ? "a function" : show(options);
    throw new TypeError(`the options of ${what} are ${given}: write { ${known[0]}: … }, or leave them out`);
  }
  const stray = Object.keys(options).find((name) => !known.includes(name));
  if (stray === undefined) return options;
  throw new TypeError(
    `${stray} is no option of ${what}, which has ${known.join(known.length > 2 ? ", " : " and ")}`,
  );
}

/** Returns `named`.  @throws TypeError if its entries are not properties, as in a `Map` */
export function requireNamed<T>(what: string, named: T): T {
  const kind = typeof named === "object" ? Object.prototype.toString.call(named).slice(8, -1) : typeof named;
  if (["Object", "Array", "Module"].includes(kind)) return named;
  const advice = kind === "Map" ? "Object.fromEntries(…)" : "{ name: … }";
  throw new TypeError(`${what} are a ${kind}, which has no names: write ${advice}`);
}

/** Rejects arguments of declarations that would otherwise be ignored. A model may not have been type-checked. */

import { closestSpelling, didYouMean } from "../../base/suggestion.ts";
import { areArrayCallbackArguments, showValue } from "./drafts/errors.ts";
import type { AnySchemaType } from "./drafts/type.ts";
import { equal } from "./equal.ts";

/** Returns `type`.  @throws TypeError if `call` got an extra argument that differs from the type's initial value */
export function requireNoInitialArgument<T extends AnySchemaType>(
  call: string,
  type: T,
  more: readonly unknown[],
): T {
  // `map` adds an index and an array.
  if (more.length > 1 && areArrayCallbackArguments([undefined, ...more.slice(-2)])) return type;
  const stray = more.find((given) => given !== undefined && !equal(given, type.initial));
  if (stray === undefined) return type;
  throw new TypeError(
    `${call} takes no further argument, and got ${showValue(stray)}: set another initial value in init`,
  );
}

/** @throws TypeError if `call` got further arguments, which it would ignore; `advice` says what to write instead */
export function requireNoExtraArguments(call: string, more: readonly unknown[], advice: string): void {
  if (more.every((given) => given === undefined) || areArrayCallbackArguments([undefined, ...more.slice(-2)]))
    return;
  throw new TypeError(`${call} takes no further argument: ${advice}`);
}

/** The advice for a call that got options in several arguments. */
export const ONE_OPTIONS_OBJECT_ADVICE = "put all options into one object";

/** @throws TypeError for a text such as "false", which would count as true */
export function rejectStringAsFlag(what: string, flag: unknown): void {
  if (typeof flag === "string") throw new TypeError(`${what} is a text: write true or false`);
}

/**
 * For options among which the caller may keep names of its own.
 * @throws TypeError if a name looks like a misspelling of a `known` one that is absent
 */
export function rejectMisspeltOptions(what: string, options: object, known: readonly string[]): void {
  requireObject(what, options, known);
  const absent = known.filter((name) => !(name in options));
  for (const name of Object.keys(options).filter((name) => !known.includes(name))) {
    const meant = closestSpelling(name, absent);
    if (meant !== undefined) throw new TypeError(`${name} is no option of ${what}: write ${meant}`);
  }
}

/** Returns `options`.  @throws TypeError unless it is an object with only `known` names */
export function requireOptions<O extends object>(what: string, options: O, known: readonly string[]): O {
  requireObject(what, options, known);
  const stray = Object.keys(options).find((name) => !known.includes(name));
  if (stray === undefined) return options;
  const all = known.join(known.length > 2 ? ", " : " and ");
  throw new TypeError(`${stray} is no option of ${what}, which has ${all}${didYouMeanSuffix(stray, known)}`);
}

/** The end of a message about an unknown name; empty if no `known` one is near it. */
export function didYouMeanSuffix(stray: string, known: readonly string[]): string {
  const suggestion = didYouMean(stray, known);
  return suggestion === undefined ? "" : `; ${suggestion}`;
}

function requireObject(what: string, options: unknown, known: readonly string[]): void {
  if (typeof options === "object" && options !== null) return;
  const given = typeof options === "function" ? "a function" : showValue(options);
  throw new TypeError(`the options of ${what} are ${given}: write { ${known[0]}: … }, or leave them out`);
}

/** Returns `named`.  @throws TypeError if its entries are not properties, as in a `Map` */
export function requireEntriesAsProperties<T>(what: string, named: T): T {
  const kind = typeof named === "object" ? Object.prototype.toString.call(named).slice(8, -1) : typeof named;
  if (["Object", "Array", "Module"].includes(kind)) return named;
  const advice = kind === "Map" ? "Object.fromEntries(…)" : "{ name: … }";
  throw new TypeError(`${what} are a ${kind}, which has no names: write ${advice}`);
}

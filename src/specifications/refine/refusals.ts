/** The errors for a value that does not fit its place in an observation. */

import { show } from "../../modelling/schema/drafts/errors.ts";

export function requireWhole(value: unknown, least: number, what: string): void {
  if (!Number.isSafeInteger(value) || (value as number) < least)
    refuse(what, value, `a whole number from ${least}`);
}

export function refuse(what: string, value: unknown, wanted: string): never {
  throw new TypeError(`${what} is ${show(value)}, and must be ${wanted}`);
}

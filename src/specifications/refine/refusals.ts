/** The errors for a value that does not fit its place in an observation. */

import { showValue } from "../../modelling/schema/drafts/errors.ts";

export function requireWholeNumber(value: unknown, least: number, what: string): void {
  if (!Number.isSafeInteger(value) || (value as number) < least)
    throwInvalidField(what, value, `a whole number from ${least}`);
}

export function throwInvalidField(what: string, value: unknown, wanted: string): never {
  throw new TypeError(`${what} is ${showValue(value)}, and must be ${wanted}`);
}

/** Checks the numbers that limit a type. */

import { showValue } from "../drafts/errors.ts";

/** Returns `limit`.  @throws TypeError unless it is a number from 0 */
export function requireNonNegativeLimit(what: string, limit: number): number {
  if (limit >= 0) return limit;
  throw new TypeError(`${what} is ${showValue(limit)}: write a number from 0, such as 3`);
}

/** How many items fit: a fraction would take bits of the next field.  @throws TypeError unless it is a number from 0 */
export const floorCapacity = (what: string, capacity: number): number =>
  Math.floor(requireNonNegativeLimit(what, capacity));

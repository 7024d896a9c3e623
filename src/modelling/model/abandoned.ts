/**
 * Lets a search or a simulation that has run out of time break off the call of a property. Muchado's own costly properties, which search or call a
 * library for seconds, ask now and then whether their answer is still wanted.
 */

import { recordPendingError } from "../schema/drafts/alarm.ts";

/** Thrown out of a property whose answer is no longer wanted. */
export class Abandoned extends Error {
  override readonly name = "Abandoned";
}

/** A search sets `isAbandoned` while it calls a property. Other calls, such as those that explain a violation, are never broken off. */
export const propertyCancellation: { isAbandoned: (() => boolean) | undefined } = { isAbandoned: undefined };

/** Call this where the property has no half-made result in its caches.  @throws Abandoned */
export function throwIfAbandoned(): void {
  if (propertyCancellation.isAbandoned?.()) throw recordPendingError(new Abandoned("the search has stopped"));
}

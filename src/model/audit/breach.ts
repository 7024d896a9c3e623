/** The promises of a model's code, and the words for breaking them. */

import { Misread } from "../../schema/drafts/type.ts";

/** A body that is not deterministic, or not done with its guards when it writes. */
export class Breach extends Error {}

/** A mistake that the audit found in a property. The message names the property. */
export class PropertyMisread extends Misread {}

export const BROKEN = {
  wrote: "wrote to the state and then returned false",
  differs: "did something else when it was run again",
  promise: "answered a promise: a body cannot be async",
  generator: "answered a generator, which nobody runs",
} as const;

/** Why a body or property looks at other parts of the state the second time. */
export const KEEPS_ANSWERS =
  "it keeps answers in a variable of its own, where one may be that of another state; it must depend on the state alone";

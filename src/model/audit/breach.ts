/**
 * The error and the messages for model code that breaks its contract: bodies are deterministic and synchronous, and test
 * before they write.
 */

import { Misread } from "../../schema/drafts/errors.ts";

/** The error for a body that is not deterministic, or that writes before its guards have passed. */
export class Breach extends Error {}

/** A mistake that the audit found in a property. The message names the property. */
export class PropertyMisread extends Misread {}

export const BROKEN = {
  wrote: "wrote to the state and then returned false",
  differs: "did something else when it was run again",
  promise: "answered a promise: a body cannot be async",
  generator: "answered a generator, which nobody runs",
} as const;

/** The explanation for a body or property that reads other parts of the state when it runs again. */
export const KEEPS_ANSWERS =
  "it keeps answers in a variable of its own, where one may be that of another state; it must depend on the state alone";

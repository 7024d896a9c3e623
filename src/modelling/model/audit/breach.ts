/**
 * The error and the messages for model code that breaks its contract: bodies are deterministic and synchronous, and test
 * before they write.
 */

import { StateMisuse } from "../../schema/drafts/errors.ts";
import { type BlameSubject, blameProperty, type FailureBlame } from "../blame.ts";
import { thrownText } from "../thrown.ts";

/** The error for a body that is not deterministic, or that writes before its guards have passed. */
export class Breach extends Error {
  readonly blame: FailureBlame | undefined;

  /** @param what the message, or what follows the subject in it */
  constructor(what: string, subject?: BlameSubject) {
    super(subject ? `${subject.kind} ${subject.name} ${what}` : what);
    this.blame = subject && { kind: "breach", subject };
  }
}

/** The breach of the action with that name. */
export const actionPurityError = (name: string, what: string): Breach =>
  new Breach(what, { kind: "action", name });

/** A mistake that the audit found in a property. */
export class PropertyMisuse extends StateMisuse {
  readonly blame: FailureBlame;

  constructor(name: string, cause: unknown) {
    super(`property ${name} threw ${thrownText(cause)}`, { cause });
    this.blame = blameProperty("exception", name);
  }
}

export const PURITY_BREACH_MESSAGES = {
  wrote: "wrote to the state and then returned false",
  differs: "did something else when it was run again",
  promise: "answered a promise: a body cannot be async",
  generator: "answered a generator, which nobody runs",
} as const;

/** The explanation for a body or property that reads other parts of the state when it runs again. */
export const UNSOUND_CACHING_MESSAGE =
  "it keeps answers in a variable of its own, where one may be that of another state; it must depend on the state alone";

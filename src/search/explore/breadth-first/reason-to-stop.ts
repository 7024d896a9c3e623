/** Tells the exceptions that the engine throws through a model's code from the errors of that code. */

import type { Instance } from "../../../modelling/model/instance.ts";
import { Unforeseen } from "../../../modelling/schema/drafts/replaced-parts.ts";
import { DictionaryFull } from "../../../modelling/schema/types/interned.ts";
import { StopReason } from "../kernel/search-memory.ts";

/**
 * The {@link StopReason} that an exception asks for; `undefined` if it is an error of the model. If a body has used its draft in a way
 * that the kernel was not compiled for, this notes that way in `instance`, for the next attempt.
 */
export function stopReasonOfError(error: unknown, instance: Instance): number | undefined {
  if (error instanceof DictionaryFull) return StopReason.memory;
  if (!(error instanceof Unforeseen)) return undefined;
  instance.accessPatterns[error.pattern] = true;
  return StopReason.restart;
}

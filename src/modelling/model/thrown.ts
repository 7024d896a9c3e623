/** Formats thrown values for error messages. */

import { showValue } from "../schema/drafts/errors.ts";

/** Converts any thrown value to text, including values that have no string conversion. */
export function thrownText(thrown: unknown): string {
  try {
    return thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : showValue(thrown);
  } catch {
    return "something that cannot be printed";
  }
}

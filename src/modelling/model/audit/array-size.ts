/**
 * Detects `quorum.size` on an array, where it is `undefined`. Code that then reads `length` is allowed: it handles both sets
 * and arrays.
 */

import { runDiscardingModelReports } from "../../schema/drafts/alarm.ts";
import { StateMisuse } from "../../schema/drafts/errors.ts";

export class ArraySizeMisuseDetector {
  #asked: { readonly array: object; readonly error: StateMisuse } | undefined;

  /** Notes that the code reads the property `name` of an array. */
  note(array: object, name: string | symbol): void {
    if (name === "length" && this.#asked?.array === array) this.#asked = undefined;
    if (name !== "size") return;
    this.#asked ??= {
      array,
      error: runDiscardingModelReports(
        () => new StateMisuse("an array, sequence or subset has no size: write length"),
      ),
    };
  }

  /** Returns the mistake of the run that has just ended, if it made one. */
  take(): StateMisuse | undefined {
    const error = this.#asked?.error;
    this.#asked = undefined;
    return error;
  }
}

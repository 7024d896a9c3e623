/** The sequential specification of a mutual exclusion lock. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import type { Value } from "../operations/value.ts";

/**
 * A mutual-exclusion lock. Its acquire and release return whether they succeeded. Any client may release it, since a
 * client may go on under another name after a crash.
 */
export function sequentialLockObject(isHeld: Value = false): SequentialObject<boolean> {
  if (typeof isHeld !== "boolean") throw new RangeError("a lock begins with true, which is held, or false");
  return {
    initial: isHeld,
    apply(held, method) {
      if (method === "acquire") return [true, !held];
      if (method === "release") return [false, held];
      throw new RangeError(`a lock has no ${method}; it has acquire() and release()`);
    },
    key: Number,
    describe: (held) => (held ? "held" : "free"),
  };
}

/**
 * Adds the matchers for results of `check` and `prove` to jest's `expect`. Import `muchado/jest`, or list it in
 * `setupFilesAfterEnv`.
 */

import { toBeProved, toHold, toViolate } from "./matchers.ts";

const { expect } = globalThis as { expect?: { extend?(matchers: object): void } };
if (expect?.extend === undefined)
  throw new Error(
    "muchado/jest: there is no global `expect`: import it in a test, or name it in setupFilesAfterEnv",
  );
expect.extend({ toBeProved, toHold, toViolate });

declare global {
  namespace jest {
    // biome-ignore lint/complexity/noBannedTypes: the parameters have to be as jest declares them
    interface Matchers<R, T = {}> {
      /** Everything that was checked holds, and what should happen did. With `.not`, something is violated. */
      toHold(): R;
      /** Something is violated, or the property of that name. With `.not`, it holds. */
      toViolate(property?: string): R;
      /** The model is proved for all sizes. With `.not`, there is a counterexample. */
      toBeProved(): R;
    }
  }
}

/** Adds the matchers for results of `check` and `prove` to vitest's `expect`. Import `muchado/vitest`. */

import { expect } from "vitest";
import { toBeProved, toHold, toViolate } from "./matchers.ts";

expect.extend({ toBeProved, toHold, toViolate });

declare global {
  // vitest's `Assertion` extends this one. Its own type parameters differ between versions, and this one has none.
  namespace Chai {
    interface Assertion {
      /** Everything that was checked holds, and what should happen did. With `.not`, something is violated. */
      toHold(): void;
      /** Something is violated, or the property of that name. With `.not`, it holds. */
      toViolate(property?: string): void;
      /** The model is proved for all sizes. With `.not`, there is a counterexample. */
      toBeProved(): void;
    }
  }
}

/** `import "muchado/vitest"` gives vitest's `expect` the matchers for what `check` answers. */

import { expect } from "vitest";
import { toHold, toViolate } from "./matchers.ts";

expect.extend({ toHold, toViolate });

declare global {
  // The interface that vitest's own is made of, and the one that has no type parameters, which differ between versions.
  namespace Chai {
    interface Assertion {
      /** Everything that was checked holds, and what should happen did. With `.not`, something is violated. */
      toHold(): void;
      /** Something is violated, or the property of that name. With `.not`, it holds. */
      toViolate(property?: string): void;
    }
  }
}

/** What the observer takes on trust, each as a clause for the verdict. */

import { assume } from "../explain/assumptions.ts";

/** Those of `withObserver`. The verdict on a library knows its calls, and names only the cases that occur. */
export const assumedOfModel = (reaccepts: boolean): string[] => [
  assume("observed-steps"),
  assume("observed-changes"),
  ...(reaccepts ? [assume("reaccepts")] : []),
];

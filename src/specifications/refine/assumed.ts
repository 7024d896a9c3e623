/** What the observer takes on trust, each as a clause for the verdict. */

import { assumptionText } from "../../base/explanations/assumptions.ts";

/**
 * The assumptions of a model that uses `withObserver`. A library does not get this fixed list: its calls are known, so its verdict
 * names only the cases that occur.
 */
export const observerAssumptions = (reaccepts: boolean): string[] => [
  assumptionText("observed-steps"),
  assumptionText("observed-changes"),
  ...(reaccepts ? [assumptionText("reaccepts")] : []),
];

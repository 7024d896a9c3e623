/** Holds the value of `--step-seconds`, which limits every call of model code in this process. */

import { STEP_SECONDS } from "../../../search/explore/threads/watchdog.ts";

let typedSeconds: number | undefined;

/** Sets the limit as it was typed, before any model file is loaded. */
export function limitCalls(seconds: number | undefined): void {
  typedSeconds = seconds;
}

/** How long one call of model code may take: as typed, or else `standard`. */
export function callSeconds(standard = STEP_SECONDS): number {
  return typedSeconds ?? standard;
}

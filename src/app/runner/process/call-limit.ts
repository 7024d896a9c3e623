/** Holds the value of `--step-seconds`, which limits every call of model code in this process. */

import { DEFAULT_STEP_TIMEOUT_SECONDS } from "../../../search/explore/threads/watchdog.ts";

let typedSeconds: number | undefined;

/** Sets the limit as it was typed, before any model file is loaded. */
export function setModelCallTimeout(seconds: number | undefined): void {
  typedSeconds = seconds;
}

/** How long one call of model code may take: as typed, or else `standard`. */
export function modelCallTimeoutSeconds(standard = DEFAULT_STEP_TIMEOUT_SECONDS): number {
  return typedSeconds ?? standard;
}

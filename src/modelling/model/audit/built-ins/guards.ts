/**
 * Installs the guards: replacements of built-in functions that detect mistakes in every state. They are in place only while
 * a model runs.
 */

import { alarm } from "../../../schema/drafts/alarm.ts";
import { clonePatches, deepEqualPatches } from "./deep-copies.ts";
import {
  impureExportPatches,
  impureGlobalPatches,
  libraryCapturedPatches,
  notePromises,
  refuseGlobalCrypto,
} from "./impure-calls.ts";
import { lostResultPatches } from "./lost-results.ts";
import { applyPatches, guardSwitch } from "./patch.ts";

let isGuarded = false;

/**
 * Runs `code` with built-in functions replaced, and restores them. They refuse nothing outside of {@link watching}. A time limit
 * of `node:vm` skips `finally` blocks, so it belongs inside of `code`.
 */
export function guarded<T>(code: () => T): T {
  const before = { isGuarded, isOn: guardSwitch.isOn, isMuted: alarm.isMuted };
  const undoings = isGuarded ? [] : installGuards();
  isGuarded = true;
  try {
    return code();
  } finally {
    for (const undo of undoings) undo();
    isGuarded = before.isGuarded;
    guardSwitch.isOn = before.isOn;
    alarm.isMuted = before.isMuted;
  }
}

/** @returns the functions that remove them */
function installGuards(): (() => void)[] {
  const patches = [
    impureGlobalPatches,
    impureExportPatches,
    lostResultPatches,
    clonePatches,
    deepEqualPatches,
  ].flatMap((of) => of());
  return [applyPatches(patches, true), refuseGlobalCrypto(), notePromises()];
}

/** Runs code that calls the model.  @throws what the model threw, or the error that it swallowed */
export function watching<T>(code: () => T): T {
  if (!isGuarded) return guarded(() => watching(code));
  const wasOn = guardSwitch.isOn;
  const earlier = alarm.error;
  guardSwitch.isOn = true;
  alarm.error = undefined;
  try {
    const answer = code();
    if (alarm.error !== undefined) throw alarm.error;
    return answer;
  } finally {
    guardSwitch.isOn = wasOn;
    alarm.error = earlier;
  }
}

let hasPrepared = false;

/** Call this on one of Muchado's own threads before a model file loads, so that its libraries capture the guarded functions. */
export function prepareLibraries(): void {
  if (!hasPrepared) applyPatches(libraryCapturedPatches(), false);
  hasPrepared = true;
}

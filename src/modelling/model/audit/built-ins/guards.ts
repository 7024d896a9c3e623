/**
 * Installs the guards: replacements of built-in functions that detect mistakes in every state. They are in place only while
 * a model runs.
 */

import { pendingModelCodeReports } from "../../../schema/drafts/alarm.ts";
import { deepEqualPatches, structuredClonePatches } from "./deep-copies.ts";
import {
  detectPromiseCreation,
  impureExportPatches,
  impureGlobalPatches,
  patchesCapturedByLibraries,
  refuseGlobalCrypto,
} from "./impure-calls.ts";
import { discardedResultCheckPatches } from "./lost-results.ts";
import { applyPatches, builtInGuardSwitch } from "./patch.ts";

let isGuarded = false;

/**
 * Runs `code` with built-in functions replaced, and restores them. They refuse nothing outside of {@link runWithPurityGuards}. A time limit
 * of `node:vm` skips `finally` blocks, so it belongs inside of `code`.
 */
export function runWithPatchedBuiltIns<T>(code: () => T): T {
  const before = { isGuarded, isOn: builtInGuardSwitch.isOn, isMuted: pendingModelCodeReports.isMuted };
  const undoings = isGuarded ? [] : installGuards();
  isGuarded = true;
  try {
    return code();
  } finally {
    for (const undo of undoings) undo();
    isGuarded = before.isGuarded;
    builtInGuardSwitch.isOn = before.isOn;
    pendingModelCodeReports.isMuted = before.isMuted;
  }
}

/** @returns the functions that remove them */
function installGuards(): (() => void)[] {
  const patches = [
    impureGlobalPatches,
    impureExportPatches,
    discardedResultCheckPatches,
    structuredClonePatches,
    deepEqualPatches,
  ].flatMap((of) => of());
  return [applyPatches(patches, true), refuseGlobalCrypto(), detectPromiseCreation()];
}

/** Runs code that calls the model.  @throws what the model threw, or the error that it swallowed */
export function runWithPurityGuards<T>(code: () => T): T {
  if (!isGuarded) return runWithPatchedBuiltIns(() => runWithPurityGuards(code));
  const wasOn = builtInGuardSwitch.isOn;
  const earlier = pendingModelCodeReports.error;
  builtInGuardSwitch.isOn = true;
  pendingModelCodeReports.error = undefined;
  try {
    const answer = code();
    if (pendingModelCodeReports.error !== undefined) throw pendingModelCodeReports.error;
    return answer;
  } finally {
    builtInGuardSwitch.isOn = wasOn;
    pendingModelCodeReports.error = earlier;
  }
}

let hasPrepared = false;

/** Call this on one of Muchado's own threads before a model file loads, so that its libraries capture the guarded functions. */
export function patchBuiltInsForLibraries(): void {
  if (!hasPrepared) applyPatches(patchesCapturedByLibraries(), false);
  hasPrepared = true;
}

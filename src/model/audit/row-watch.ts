/**
 * Decides when a search watches for `s.rows[i] = …` in a model in hand, which has no probes to announce it (see `guarded-arrays.ts`).
 * Watching halves the speed, so a large search stops it if no step has needed it so far.
 */

import type { AccessPatterns } from "../../schema/drafts/replaced.ts";
import type { AnyType } from "../../schema/drafts/type.ts";
import { typesIn } from "../../schema/parts.ts";
import { RowsPlace } from "../../schema/types/array.ts";
import type { Model } from "../model.ts";

const WATCHED_STATES = 16_384;

const LATE_ASSIGNMENT =
  "a late step assigns an element of an array of records, sets or lists. The verdict assumes that it does not assign a constant and then write to that element. A check of the model's file does not assume that";

/** The models that callers have passed as objects. */
export const modelsInHand = new WeakSet<Model>();

const watches = new WeakMap<AccessPatterns, "on" | "ended">();

/** Lets a new instance expect the assignment, if it needs to. */
export function beginRowWatch(model: Model, root: AnyType, patterns: AccessPatterns): void {
  if (!modelsInHand.has(model) || !typesIn(root).some((type) => type instanceof RowsPlace)) return;
  patterns.assignsElements = true;
  watches.set(patterns, "on");
}

/** @returns whether the watch has ended just now, so that the search should begin again with faster code */
export function endRowWatch(patterns: AccessPatterns, states: number): boolean {
  // Only a real assignment sets `keepsReplaced` too.
  if (states <= WATCHED_STATES || patterns.keepsReplaced || watches.get(patterns) !== "on") return false;
  patterns.assignsElements = false;
  watches.set(patterns, "ended");
  return true;
}

export const rowWarnings = (patterns: AccessPatterns): string[] =>
  patterns.assignsElements && watches.get(patterns) === "ended" ? [LATE_ASSIGNMENT] : [];

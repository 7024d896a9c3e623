/**
 * Decides when a search watches for `s.rows[i] = …` in a model in hand, which has no sensors to announce it (see `guarded-arrays.ts`).
 * Watching halves the speed, so a large search stops it if no step has needed it so far.
 */

import type { AccessPatterns } from "../../schema/drafts/replaced-parts.ts";
import type { AnySchemaType } from "../../schema/drafts/type.ts";
import { typesIn } from "../../schema/parts.ts";
import { MutableNestedArrayType } from "../../schema/types/rows.ts";
import type { Model } from "../model.ts";

const WATCHED_STATES = 16_384;

const LATE_ASSIGNMENT =
  "a late step assigns an element of an array of records, sets or lists. The verdict assumes that it does not assign a constant and then write to that element. A check of the model's file does not assume that";

/** For each model in hand, the access patterns of the instances whose watch has ended. Its variants share that list. */
const unwatched = new WeakMap<Model, AccessPatterns[]>();
const watched = new WeakSet<AccessPatterns>();

interface Built {
  readonly model: Model;
  readonly root: AnySchemaType;
  readonly accessPatterns: AccessPatterns;
}

/** Notes that a caller has passed this model as an object. */
export function markModelUninstrumented(model: Model): void {
  if (!unwatched.has(model)) unwatched.set(model, []);
}

/** Returns `variant`, which runs the code of `model`, and so is in hand if that is. */
export function registerModelVariant(model: Model, variant: Model): Model {
  if (unwatched.has(model)) unwatched.set(variant, unwatched.get(model)!);
  return variant;
}

/** Lets a new instance expect the assignment, if it needs to. */
export function beginElementWriteWatch({ model, root, accessPatterns }: Built): void {
  if (!unwatched.has(model) || !typesIn(root).some((type) => type instanceof MutableNestedArrayType)) return;
  accessPatterns.assignsElements = true;
  watched.add(accessPatterns);
}

/** @returns whether the watch has ended just now, so that the search should begin again with faster code */
export function endElementWriteWatchIfDue({ model, accessPatterns }: Built, states: number): boolean {
  // Only a real assignment sets `keepsReplaced` too.
  if (states <= WATCHED_STATES || accessPatterns.keepsReplaced || !watched.delete(accessPatterns))
    return false;
  accessPatterns.assignsElements = false;
  unwatched.get(model)!.push(accessPatterns);
  return true;
}

export const elementWriteWarnings = (model: Model): string[] =>
  unwatched.get(model)?.some(({ assignsElements }) => assignsElements) ? [LATE_ASSIGNMENT] : [];

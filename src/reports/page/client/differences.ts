/** What a step changed, field by field. */

import { multisetDifference } from "../../../base/without.ts";
import type { PrintedField } from "../../../modelling/schema/fields.ts";
import type { DisplayedPath } from "./story.ts";

export type StateDifference =
  | ({ readonly kind: "value"; readonly path: string } & TextDifference)
  | {
      readonly kind: "elements";
      readonly path: string;
      readonly gone: readonly string[];
      readonly come: readonly string[];
    };

/** The changes of the step that leads to state `at`; none for the first state. */
export function stateDifferencesAtStep(story: DisplayedPath, at: number): StateDifference[] {
  const step = story.stepAt(at);
  if (step === undefined) return [];
  const before = story.fieldsAt(at - 1);
  return step.fields.flatMap((after) => {
    const was = before.get(after.path);
    return was === undefined ? [] : [difference(was, after)];
  });
}

function difference(before: PrintedField, after: PrintedField): StateDifference {
  const { path } = after;
  if ("text" in before && "text" in after) {
    return { kind: "value", path, ...textDifference(before.text, after.text) };
  }
  const [was, is] = [elementsOf(before), elementsOf(after)];
  return { kind: "elements", path, gone: multisetDifference(was, is), come: multisetDifference(is, was) };
}

/** The part in which two texts differ, with their common prefix and suffix. */
export interface TextDifference {
  readonly start: string;
  readonly before: string;
  readonly after: string;
  readonly end: string;
}

const wordsOf = (text: string): readonly string[] =>
  text.match(/[\p{L}\p{N}_.]+|\s+|[^\p{L}\p{N}_.\s]/gu) ?? [];

/** Finds the changed part by words, not letters, so that `idle → holding` stays readable. */
export function textDifference(before: string, after: string): TextDifference {
  const [was, is] = [wordsOf(before), wordsOf(after)];
  const shorter = Math.min(was.length, is.length);
  let start = 0;
  while (start < shorter && was[start] === is[start]) start++;
  let end = 0;
  while (end < shorter - start && was.at(-1 - end) === is.at(-1 - end)) end++;
  const excess = (): number =>
    excessOf(was.slice(start, was.length - end)) || excessOf(is.slice(start, is.length - end));
  // Widen the part until its brackets balance: `Some(1)` is a value, but `1)` is not.
  while (start > 0 && excess() < 0) start--;
  while (end > 0 && excess() > 0) end--;
  while (start > 0 && was[start] === "(" && /[\p{L}\p{N}]$/u.test(was[start - 1]!)) start--;
  const part = (words: readonly string[], from: number, to: number): string => words.slice(from, to).join("");
  return {
    start: part(is, 0, start),
    before: part(was, start, was.length - end),
    after: part(is, start, is.length - end),
    end: part(is, is.length - end, is.length),
  };
}

/** The balance of brackets: negative if one closes without having opened, positive if one stays open. */
function excessOf(words: readonly string[]): number {
  let depth = 0;
  for (const word of words) {
    if ("([{".includes(word)) depth++;
    if (")]}".includes(word)) depth--;
    if (depth < 0) break;
  }
  return depth;
}

const elementsOf = (field: PrintedField): readonly string[] =>
  "elements" in field ? field.elements : [field.text];

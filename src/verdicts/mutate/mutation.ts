/**
 * Mutation testing for models and programs. A *mutation* is one small mistake in the source of a system, and a *mutant* is the
 * system with that mistake. A check that passes a mutant cannot notice the mistake in the real system either.
 *
 * This module only finds mutations, as edits of text: `program-mutations.ts` in `.ado` programs, and `script-mutations.ts` in
 * TypeScript and JavaScript, where `system-code.ts` finds the code that steps depend on, with the help of `probes.ts`. Both take their
 * edits from `edits.ts`. Neither edits a property, a view or a specification. `app/runner/mutants` builds and checks the mutants.
 */

import type { AnyNode } from "acorn";
import { getOrCreate } from "../../base/get-or-create.ts";

/** The kind of a planted mistake. */
export type MutationKind = "statement dropped" | "guard dropped" | "comparison turned" | "number off by one";

/** A stretch of a text, by offsets. `end` is exclusive. */
export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** Replaces a stretch of a text. */
export interface MutationEdit extends TextRange {
  readonly kind: MutationKind;
  readonly replacement: string;
}

export interface SourceFile {
  readonly file: string;
  readonly text: string;
}

export interface ParsedScript {
  readonly source: SourceFile;
  readonly tree: AnyNode;
}

export interface Mutation extends MutationEdit {
  readonly source: SourceFile;
}

export const mutatedText = ({ source: { text }, start, end, replacement }: Mutation): string =>
  text.slice(0, start) + replacement + text.slice(end);

/** A place in a file. Lines and columns count from 1. */
export interface SourcePlace {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A mutation as a reader sees it. */
export interface MutationDescription extends SourcePlace {
  readonly kind: MutationKind;
  /** The lines that it touches, joined into one. */
  readonly before: string;
  /** What becomes of them; empty if nothing is left. */
  readonly after: string;
}

export function describeMutation({ kind, source, start, end, replacement }: Mutation): MutationDescription {
  const place = sourcePlaceAtOffset(source, start);
  const head = source.text.slice(start - place.column + 1, start);
  const [tail] = source.text.slice(end).match(/[^\r\n]*/)!;
  const lineWith = (middle: string): string => (head + middle + tail).trim().replaceAll(/\s*[\r\n]\s*/g, " ");
  return {
    kind,
    ...place,
    before: lineWith(source.text.slice(start, end)),
    after: lineWith(kind === "statement dropped" && !/(\)|else)\s*$/.test(head) ? "" : replacement),
  };
}

/** The offsets at which the lines of each file begin. */
const lineStarts = new WeakMap<SourceFile, number[]>();

export function sourcePlaceAtOffset(source: SourceFile, offset: number): SourcePlace {
  const starts = getOrCreate(lineStarts, source, () => [
    0,
    ...Array.from(source.text.matchAll(/\r\n?|\n/g), (found) => found.index + found[0].length),
  ]);
  let [low, high] = [0, starts.length];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (starts[middle]! <= offset) low = middle;
    else high = middle;
  }
  return { file: source.file, line: low + 1, column: offset - starts[low]! + 1 };
}

/** The edits in the order of the text, each once. */
export function sortDistinctEdits<E extends MutationEdit>(edits: readonly E[]): E[] {
  const distinct = new Map(edits.map((edit) => [`${edit.start} ${edit.end} ${edit.replacement}`, edit]));
  return [...distinct.values()].sort((a, b) => a.start - b.start);
}

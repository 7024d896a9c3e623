/**
 * Mutation testing for models and programs. A *mutation* is one small mistake in the source of a system, and a *mutant* is the
 * system with that mistake. A check that passes a mutant cannot notice the mistake in the real system either.
 *
 * This module only finds mutations, as edits of text: `program-mutations.ts` in `.ado` programs, and `script-mutations.ts` in
 * TypeScript and JavaScript, where `system-code.ts` finds the code that steps depend on. Both take their edits from `edits.ts`.
 * Neither edits a property, a view or a specification. `runner/mutants` builds and checks the mutants.
 */

export type MutationKind = "statement dropped" | "guard dropped" | "comparison turned" | "number off by one";

/** A stretch of a text, by offsets. `end` is exclusive. */
export interface Stretch {
  readonly start: number;
  readonly end: number;
}

/** Replaces a stretch of a text. */
export interface Edit extends Stretch {
  readonly kind: MutationKind;
  readonly replacement: string;
}

export interface SourceFile {
  readonly file: string;
  readonly text: string;
}

export interface Mutation extends Edit {
  readonly source: SourceFile;
}

export const mutatedText = ({ source: { text }, start, end, replacement }: Mutation): string =>
  text.slice(0, start) + replacement + text.slice(end);

/** A mutation as a reader sees it. */
export interface ShownMutation {
  readonly kind: MutationKind;
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The lines that it touches, joined into one. */
  readonly before: string;
  /** What becomes of them; empty if nothing is left. */
  readonly after: string;
}

export function showMutation({ kind, source, start, end, replacement }: Mutation): ShownMutation {
  const lines = source.text.slice(0, start).split(LINE_BREAK);
  const head = lines.at(-1)!;
  const [tail] = source.text.slice(end).split(LINE_BREAK, 1);
  const lineWith = (middle: string): string => (head + middle + tail).trim().replaceAll(/\s*[\r\n]\s*/g, " ");
  return {
    kind,
    file: source.file,
    line: lines.length,
    column: head.length + 1,
    before: lineWith(source.text.slice(start, end)),
    after: lineWith(kind === "statement dropped" && !/(\)|else)\s*$/.test(head) ? "" : replacement),
  };
}

const LINE_BREAK = /\r\n?|\n/;

/** The edits in the order of the text, each once. */
export function inTextOrder<E extends Edit>(edits: readonly E[]): E[] {
  const distinct = new Map(edits.map((edit) => [`${edit.start} ${edit.end} ${edit.replacement}`, edit]));
  return [...distinct.values()].sort((a, b) => a.start - b.start);
}

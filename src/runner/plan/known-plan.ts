/** Plans which violations of a target pass. */

import type { KnownViolation } from "../../gate/known-violations.ts";
import type { Model } from "../../model/model.ts";
import { shellWord } from "../../report/text/shell-word.ts";
import type { Known } from "../../verdict/violations.ts";
import type { KnownFile } from "../files/known-file.ts";
import type { Target } from "../targets/targets.ts";

export interface KnownPlan extends Known {
  /** Where the signatures come from. The checks of a sweep lack it, since only the whole sweep reports to the file. */
  readonly source?: {
    readonly file: KnownFile;
    /** The target's name there. */
    readonly target: string;
    readonly entries: readonly KnownViolation[];
  };
}

/**
 * `undefined` if the file has nothing to do with the run. A model that expects a violation passes with any, and ends at its first one.
 * @param expected the verdict that the run expects
 */
export function planKnown(
  target: Target,
  file: KnownFile | undefined,
  expected: Model["expected"] | "holds" = target.model.expected,
): KnownPlan | undefined {
  if (file === undefined || expected === "violated") return undefined;
  const name = file.nameOf(target);
  const entries = file.entriesOf(name);
  if (entries.length === 0 && !file.accepts) return undefined;
  return { signatures: entries.map(({ signature }) => signature), source: { file, target: name, entries } };
}

/** The option that names the file, for the command that repeats a run. */
export function knownWords(known: KnownPlan | undefined): string[] {
  const file = known?.source?.file;
  return file === undefined || file.isStandard ? [] : [`--known ${shellWord(file.path)}`];
}

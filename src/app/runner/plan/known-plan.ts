/** Plans which violations of a target pass. */

import type { Instance } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { quoteShellWord } from "../../../reports/text/shell-word.ts";
import type { KnownViolation } from "../../../verdicts/gate/known-violations.ts";
import type { ToleratedViolations } from "../../../verdicts/judge/violations.ts";
import type { KnownViolationsFile } from "../files/known-file.ts";
import type { CheckTarget } from "../targets/targets.ts";
import { isSignatureOutdated } from "./outdated-signatures.ts";

export interface KnownViolationsPlan extends ToleratedViolations {
  /** Where the signatures come from. The checks of a sweep lack it, since only the whole sweep reports to the file. */
  readonly source?: {
    readonly file: KnownViolationsFile;
    /** The target's name there. */
    readonly target: string;
    readonly entries: readonly KnownViolation[];
    /** Those of them that may hide other bugs of a program. */
    readonly outdated: readonly KnownViolation[];
  };
}

/**
 * `undefined` if the file has nothing to do with the run. A model that expects a violation passes with any, and ends at its first one.
 * @param expected the verdict that the run expects
 */
export function planKnownViolations(
  target: CheckTarget,
  instance: Instance,
  file: KnownViolationsFile | undefined,
  expected: Model["expected"] | "holds" = target.model.expected,
): KnownViolationsPlan | undefined {
  if (file === undefined || expected === "violated") return undefined;
  const name = file.nameOf(target);
  const entries = file.entriesOf(name);
  if (entries.length === 0 && !file.accepts) return undefined;
  const outdated = entries.filter(({ signature }) => isSignatureOutdated(instance, signature));
  // What an outdated entry has let pass is then new, so it gets entries of its own, which replace that one.
  const passing = file.accepts ? entries.filter((one) => !outdated.includes(one)) : entries;
  const signatures = passing.map(({ signature }) => signature);
  return { signatures, source: { file, target: name, entries, outdated } };
}

/** The option that names the file, for the command that repeats a run. */
export function knownFileCliArguments(known: KnownViolationsPlan | undefined): string[] {
  const file = known?.source?.file;
  return file === undefined || file.isStandard ? [] : [`--known ${quoteShellWord(file.path)}`];
}

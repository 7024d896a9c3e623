/** The settings of a suite's run, and how a caller follows it. */

import type { MutationTestResult } from "../../../verdicts/gate/generated-mutants.ts";
import type { MutantWithRuns } from "../../../verdicts/gate/mutants.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { ProgressDisplay } from "../run/progress.ts";
import type { CertificateFolder } from "./certificate-folder.ts";
import type { ConfigFile } from "./config-file.ts";
import type { BudgetOptions } from "./run-within-budget.ts";

export interface SuiteSettings {
  readonly file: ConfigFile;
  /** Where certificates are kept, if they are wanted. */
  readonly certificates: CertificateFolder | undefined;
  /** Whether to rewrite certificates that no longer match. */
  readonly isCertifying: boolean;
  /** The folder in which the parts of a suite are written, or read when they are merged. */
  readonly parts: string;
  readonly isMerging: boolean;
  /** Whether to search again what is certified and has not changed. */
  readonly isFresh: boolean;
  readonly workers: number;
}

export interface SuiteListener {
  readonly display: ProgressDisplay;
  /** Aborted by an interrupt. */
  readonly signal: AbortSignal;
  onRun(run: Run): void;
  onMutant(tried: MutantWithRuns): void;
  onGenerated(generated: MutationTestResult): void;
}

/** The options for the searches of a suite. */
export function budgetOptions(
  { file, workers, isFresh }: SuiteSettings,
  { display, signal }: SuiteListener,
): BudgetOptions {
  return { workers, isFresh, display, signal, budget: file.config.budget ?? {} };
}

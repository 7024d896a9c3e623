/** How a run reports its progress. The command line shows it; other callers need not. */

import type { Progress } from "../../../search/explore/explore.ts";

export interface ProgressDisplay {
  begin(title: string): ProgressLine;
}

/** The progress of one task. */
export interface ProgressLine {
  show(progress: Progress, seconds: number): void;
  /** Shows a bare count, such as that of runs, and the number of workers if that changes. */
  showCount(number: number, noun: string, seconds: number, workers?: number): void;
  /** Shows what a task of several stages is doing. */
  showStage(text: string, seconds: number): void;
  /** Says something that stays in sight. */
  tell(text: string): void;
  end(): void;
}

export const SILENT_PROGRESS_DISPLAY: ProgressDisplay = {
  begin: () => ({ show() {}, showCount() {}, showStage() {}, tell() {}, end() {} }),
};

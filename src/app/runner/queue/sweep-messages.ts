/** What a sweep and its workers tell each other. They use channels alone, so a sweep that is killed leaves nothing at the server. */

import type { SweepScoutResult, SweepScoutTask } from "../sweep/scout-worker.ts";

export const HEARTBEAT_MILLISECONDS = 1000;

/** A task names no file. A worker runs it on the model that it has loaded from its own folder. */
export interface SweepTaskMessage {
  readonly number: number;
  readonly task: Omit<SweepScoutTask, "reference">;
}

export type SweepWorkerReport = { readonly name: string } & (
  | { readonly kind: "here"; readonly threads: number; readonly working: readonly number[] }
  | { readonly kind: "done"; readonly number: number; readonly answer: SweepScoutResult | undefined }
);

export const sweepReportChannel = (sweep: string): string => `scouts:${sweep}`;

export const sweepTaskChannel = (sweep: string, worker: string): string => `scouts:${sweep}:${worker}`;

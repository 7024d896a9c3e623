/** Formats the progress of a search for a terminal or a log file. */

import type { Progress } from "../../search/explore/explore.ts";
import {
  bytesText,
  compactNumberText,
  countWithNoun,
  durationText,
  formatCount,
  roughDurationText,
} from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";
import type { ProgressRateEstimator } from "./progress-rate.ts";

/** One line of at most `width` columns. The least important parts are dropped first. */
export function progressLine(
  title: string,
  progress: Progress,
  pace: ProgressRateEstimator,
  width: number,
): string {
  const left = pace.secondsLeft;
  // The parts in display order, each with its priority.
  const parts: [number, string][] = [
    [2, escapeUnprintable(title)],
    [7, `${compactNumberText(progress.states)} states`],
    [6, `${compactNumberText(pace.rate)}/s`],
    [5, `level ${progress.depth}`],
    [1, `${compactNumberText(progress.frontier)} to go in it`],
    [4, bytesText(progress.bytes)],
    [3, left === undefined ? "" : `${roughDurationText(left)} left`],
    [4.5, progress.restarts ? countWithNoun(progress.restarts, "restart") : ""],
    [0, progress.growing === undefined ? "" : stillGrowing(progress.growing)],
  ];
  const shown = parts.filter(([, text]) => text !== "");
  const line = (): string => shown.map(([, text]) => text).join("  ");
  while (line().length > width && shown.length > 1) {
    const least = Math.min(...shown.map(([priority]) => priority));
    shown.splice(
      shown.findIndex(([priority]) => priority === least),
      1,
    );
  }
  return line().slice(0, Math.max(0, width));
}

/** The progress as a sentence, for a log file. */
export function progressSentence(title: string, progress: Progress, pace: ProgressRateEstimator): string {
  const left = pace.secondsLeft;
  return [
    `${escapeUnprintable(title)}: ${countWithNoun(progress.states, "state")}`,
    `${compactNumberText(pace.rate)}/s`,
    `level ${progress.depth}`,
    `${formatCount(progress.frontier)} to go in it`,
    bytesText(progress.bytes),
    ...(left === undefined ? [] : [`${roughDurationText(left)} left`]),
    ...(progress.restarts ? [`after ${countWithNoun(progress.restarts, "restart")}`] : []),
    ...(progress.growing === undefined ? [] : [stillGrowing(progress.growing)]),
  ].join(", ");
}

const stillGrowing = (field: string): string => `${escapeUnprintable(field)} is still growing`;

/** A progress sentence for work that reports only a count. */
export function countProgressSentence(
  title: string,
  number: number,
  noun: string,
  seconds: number,
  workers?: number,
): string {
  const by = workers === undefined ? "" : ` with ${countWithNoun(workers, "worker")}`;
  return `${escapeUnprintable(title)}: ${countWithNoun(number, noun)} in ${durationText(seconds)}${by}`;
}

export const stageProgressSentence = (title: string, stage: string, seconds: number): string =>
  escapeUnprintable(`${title}: ${durationText(seconds)}, ${stage}`);

/** Formats the progress of a search for a terminal or a log file. */

import type { Progress } from "../../search/explore/explore.ts";
import { bytesText, count, durationText, plural, roughDurationText, roundedFigure } from "../text/figures.ts";
import { printable } from "../text/printable.ts";
import type { ProgressRate } from "./progress-rate.ts";

/** One line of at most `width` columns. The least important parts are dropped first. */
export function progressLine(title: string, progress: Progress, pace: ProgressRate, width: number): string {
  const left = pace.secondsLeft;
  // The parts in display order, each with its priority.
  const parts: [number, string][] = [
    [2, printable(title)],
    [7, `${roundedFigure(progress.states)} states`],
    [6, `${roundedFigure(pace.rate)}/s`],
    [5, `level ${progress.depth}`],
    [1, `${roundedFigure(progress.frontier)} to go in it`],
    [4, bytesText(progress.bytes)],
    [3, left === undefined ? "" : `${roughDurationText(left)} left`],
    [4.5, progress.restarts ? plural(progress.restarts, "restart") : ""],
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
export function progressSentence(title: string, progress: Progress, pace: ProgressRate): string {
  const left = pace.secondsLeft;
  return [
    `${printable(title)}: ${plural(progress.states, "state")}`,
    `${roundedFigure(pace.rate)}/s`,
    `level ${progress.depth}`,
    `${count(progress.frontier)} to go in it`,
    bytesText(progress.bytes),
    ...(left === undefined ? [] : [`${roughDurationText(left)} left`]),
    ...(progress.restarts ? [`after ${plural(progress.restarts, "restart")}`] : []),
    ...(progress.growing === undefined ? [] : [stillGrowing(progress.growing)]),
  ].join(", ");
}

const stillGrowing = (field: string): string => `${printable(field)} is still growing`;

/** A progress sentence for work that reports only a count. */
export function countSentence(
  title: string,
  number: number,
  noun: string,
  seconds: number,
  workers?: number,
): string {
  const by = workers === undefined ? "" : ` with ${plural(workers, "worker")}`;
  return `${printable(title)}: ${plural(number, noun)} in ${durationText(seconds)}${by}`;
}

export const stageSentence = (title: string, stage: string, seconds: number): string =>
  printable(`${title}: ${durationText(seconds)}, ${stage}`);

/** Lays out the space-time diagram for a given width. The lanes leave room for the steps' text, and rows fit their text. */

import { layOut, type SpaceTime } from "../../../verdicts/trace/space-time.ts";
import type { DisplayedPath } from "./story.ts";

/** Height of a row of two lines, in pixels. */
export const ROW_HEIGHT = 46;
const MIN_LANE = 16;
const MAX_LANE = 104;
/** The width at which a lane has room for the names of messages. Long labels shrink the lanes down to this. */
export const MIN_LABELLED_LANE_WIDTH = 60;
/** The minimum width of the text beside the lanes, in pixels and as a share of the whole. */
const MIN_WORDS = 224;
const MIN_SHARE = 0.42;
/** The approximate width of a character, and the padding around a step's number. */
const LETTER = 7;
const AROUND_NUMBER = 20;

/** The name of the lane for steps that belong to no node. */
export const NODELESS_LANE_NAME = "model";

/** The widths of the step numbers, of one lane, and of all lanes. */
export interface ColumnWidths {
  readonly gutter: number;
  readonly laneWidth: number;
  readonly width: number;
}

export interface DiagramLayout extends SpaceTime, ColumnWidths {
  /** Where each row begins, and where the last one ends. */
  readonly tops: readonly number[];
}

/** @param width the width of the whole diagram */
export function columnWidthsOf(story: DisplayedPath, width: number): ColumnWidths {
  const { nodes, first, steps } = story;
  const { lanes } = layOut({ nodes, trace: { first, steps } }, { lane: 1, row: 1 });
  const digits = String(steps.length).length;
  // The row of a call has a range of steps.
  const gutter = AROUND_NUMBER + LETTER * Math.max(2, story.callAt(1) ? 2 * digits + 1 : digits);
  const beside = (words: number): number => Math.floor((width - gutter - words) / lanes.length);
  const longest = steps.reduce((most, { label }) => Math.max(most, label.length), 0);
  const wanted = Math.min(MAX_LANE, Math.max(MIN_LABELLED_LANE_WIDTH, beside(longest * LETTER)));
  const laneWidth = Math.max(MIN_LANE, Math.min(wanted, beside(Math.max(MIN_WORDS, width * MIN_SHARE))));
  return { gutter, laneWidth, width: laneWidth * lanes.length };
}

/** @param heights the height of each row */
export function diagramLayout(
  { nodes, first, steps }: DisplayedPath,
  columns: ColumnWidths,
  heights: readonly number[],
): DiagramLayout {
  const tops = [0];
  for (const height of heights) tops.push(tops.at(-1)! + height);
  const { lanes, rows, arrows } = layOut(
    { nodes, trace: { first, steps } },
    { lane: columns.laneWidth, row: ROW_HEIGHT },
  );
  /** Moves a point from the layout with uniform rows into the actual row of its step. */
  const moved = <T extends { readonly y: number }>(one: T, step: number): T => ({
    ...one,
    y: one.y - (step + 0.5) * ROW_HEIGHT + tops[step]! + heights[step]! / 2,
  });
  return {
    ...columns,
    lanes,
    tops,
    height: tops.at(-1)!,
    rows: rows.map((row) => ({
      ...moved(row, row.step),
      points: row.points.map((one) => moved(one, row.step)),
    })),
    arrows: arrows.map((one) => ({
      ...one,
      from: moved(one.from, one.sentAt),
      to: moved(one.to, one.endsAt),
    })),
  };
}

/** The step whose row contains `y`, or the nearest one. */
export function stepAtYCoordinate({ tops, rows }: DiagramLayout, y: number): number {
  return Math.max(
    0,
    Math.min(
      rows.length - 1,
      tops.findLastIndex((top) => top <= y),
    ),
  );
}

/** The space-time diagram at a width: lanes as wide as the words beside them allow, and rows as high as their words. */

import { layOut, type SpaceTime } from "../../trace/space-time.ts";
import type { Story } from "./story.ts";

/** Height of a row of two lines, in pixels. */
export const ROW = 46;
const LEAST_LANE = 16;
const MOST_LANE = 104;
/** Width of a lane that has room for the names of messages. Lanes give way to long words down to this. */
export const ROOMY_LANE = 60;
/** What the words beside the lanes need at least: pixels, and a share of the width. */
const LEAST_WORDS = 224;
const LEAST_SHARE = 0.42;
/** About what a letter or a digit is wide, and the room around the number of a step. */
const LETTER = 7;
const AROUND_NUMBER = 20;

/** What the lane is called of whatever is not told to happen at a node. */
export const NOBODY = "model";

/** Widths: of the numbers of steps, of one lane, of all lanes. */
export interface Columns {
  readonly gutter: number;
  readonly laneWidth: number;
  readonly width: number;
}

export interface DiagramLayout extends SpaceTime, Columns {
  /** Where each row begins, and where the last one ends. */
  readonly tops: readonly number[];
}

/** @param width of all of the diagram. */
export function columnsOf({ nodes, first, steps }: Story, width: number): Columns {
  const { lanes } = layOut({ nodes, trace: { first, steps } }, { lane: 1, row: 1 });
  const gutter = AROUND_NUMBER + LETTER * Math.max(2, String(steps.length).length);
  const beside = (words: number): number => Math.floor((width - gutter - words) / lanes.length);
  const longest = steps.reduce((most, { label }) => Math.max(most, label.length), 0);
  const wanted = Math.min(MOST_LANE, Math.max(ROOMY_LANE, beside(longest * LETTER)));
  const laneWidth = Math.max(
    LEAST_LANE,
    Math.min(wanted, beside(Math.max(LEAST_WORDS, width * LEAST_SHARE))),
  );
  return { gutter, laneWidth, width: laneWidth * lanes.length };
}

/** @param heights of each row. */
export function diagramLayout(
  { nodes, first, steps }: Story,
  columns: Columns,
  heights: readonly number[],
): DiagramLayout {
  const tops = [0];
  for (const height of heights) tops.push(tops.at(-1)! + height);
  const { lanes, rows, arrows } = layOut(
    { nodes, trace: { first, steps } },
    { lane: columns.laneWidth, row: ROW },
  );
  /** From a row of the usual height to the row of a step as it is. */
  const moved = <T extends { readonly y: number }>(one: T, step: number): T => ({
    ...one,
    y: one.y - (step + 0.5) * ROW + tops[step]! + heights[step]! / 2,
  });
  return {
    ...{ ...columns, lanes, tops, height: tops.at(-1)! },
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

/** The step whose row is at a height, or the nearest one. */
export function stepAt({ tops, rows }: DiagramLayout, y: number): number {
  return Math.max(
    0,
    Math.min(
      rows.length - 1,
      tops.findLastIndex((top) => top <= y),
    ),
  );
}

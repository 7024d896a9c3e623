/** Draws the lanes, steps and messages of the visible rows as SVG. */

import type { Arrow, DiagramPoint, SpaceTimeRow } from "../../../verdicts/trace/space-time.ts";
import { truncate } from "../../text/wrap.ts";
import { type DiagramLayout, MIN_LABELLED_LANE_WIDTH } from "./diagram-layout.ts";
import { joinClassNames, svg } from "./dom.ts";
import type { DisplayedPath } from "./story.ts";

export interface DiagramView {
  readonly story: DisplayedPath;
  readonly layout: DiagramLayout;
  /** The rows to draw, both included. */
  readonly rows: { readonly first: number; readonly last: number };
  /** The selected step. */
  readonly at: number;
}

/** Sizes in pixels: a step's dot, an arrowhead, the cross of a lost message, and the mark of a copy. */
const DOT = 5.5;
const TIP = 8;
const CROSS = 4.5;
const COPY = 3.2;
/** How far the arrow of a message to its own sender curves out of the lane, at most. */
const BULGE = 26;
/** The distance between a message's name and the end of its arrow. */
const FROM_END = 60;
/** The height of a name, and the approximate width of a letter. */
const NAME = 13;
const LETTER = 6.6;

export function drawDiagramRows(view: DiagramView): SVGElement[] {
  const { layout, rows, at } = view;
  const inView = layout.arrows.filter(
    ({ sentAt, endsAt }) => sentAt <= rows.last && endsAt + 1 >= rows.first,
  );
  // The messages of the selected step come last, so that they are drawn on top.
  const ordered = [...inView].sort((a, b) => Number(touches(a, at)) - Number(touches(b, at)));
  return [
    ...drawLanes(view),
    ...ordered.map((arrow) => drawMessage(arrow, view)),
    ...drawSteps(view),
    ...drawNames(
      inView.filter((arrow) => touches(arrow, at)),
      layout,
    ),
  ];
}

function touches({ sentAt, endsAt }: Arrow, at: number): boolean {
  return sentAt === at || endsAt === at;
}

function drawLanes({ layout, rows }: DiagramView): SVGElement[] {
  const top = layout.rows[Math.max(0, rows.first - 1)]!.y;
  const bottom = layout.rows[Math.min(layout.rows.length - 1, rows.last + 1)]!.y;
  return layout.lanes.map(({ node, x }) =>
    svg("line", {
      class: joinClassNames("lane", node === null && "nobody"),
      x1: x,
      x2: x,
      y1: top,
      y2: bottom,
    }),
  );
}

function drawSteps({ story, layout, rows, at }: DiagramView): SVGElement[] {
  return layout.rows.slice(rows.first, rows.last + 1).flatMap((row) => {
    const { step, y } = row;
    if (story.rowOf(step) !== step) return [];
    const isFirst = step === 0;
    const points = isFirst
      ? layout.lanes.flatMap(({ node, x }) => (node === null ? [] : [{ x, y }]))
      : row.points;
    const isBad = story.markAt(step)?.tone === "bad";
    const mark = joinClassNames("event", step === at && "current", isFirst && "first", isBad && "bad");
    return [
      ...(isFirst ? [] : together(row)),
      ...points.map((point, i) => {
        const radius = (i === 0 || isFirst ? DOT : DOT - 1.5) + (step === at ? 1.5 : 0);
        return row.isFault
          ? svg("path", { class: joinClassNames(mark, "fault"), d: cross(point, radius) })
          : svg("circle", { class: mark, cx: point.x, cy: point.y, r: radius });
      }),
    ];
  });
}

/** A line between the nodes that take a step together. */
function together({ points, y }: SpaceTimeRow): SVGElement[] {
  if (points.length < 2) return [];
  const xs = points.map(({ x }) => x);
  return [svg("line", { class: "together", x1: Math.min(...xs), x2: Math.max(...xs), y1: y, y2: y })];
}

const WORDS = { received: "", lost: "lost: ", waiting: "not received: " } as const;

function drawMessage(arrow: Arrow, { layout, at }: DiagramView): SVGElement {
  const { kind, message, isCopy, from, to, sentAt, endsAt } = arrow;
  const bulge = bulgeOf(arrow, layout);
  const isLoop = bulge > 0;
  const d = isLoop
    ? `M${from.x},${from.y} C${from.x + bulge},${from.y + 12} ${to.x + bulge},${to.y - 12} ${to.x},${to.y}`
    : `M${from.x},${from.y} L${to.x},${to.y}`;
  const isCurrent = touches(arrow, at);
  return svg(
    "g",
    {
      class: joinClassNames(
        "message",
        kind,
        isCopy && "copied",
        isCurrent && "current",
        sentAt > at && "ahead",
      ),
      "data-message": message,
      "data-ends": endsAt,
    },
    svg("title", {}, `${WORDS[kind]}${isCopy ? "copy of " : ""}${message}`),
    svg("path", { class: "line", d }),
    // A wider copy of the line, which is easier to hover over.
    svg("path", { class: "reach", d }),
    ...(isCopy ? copyMark(from) : []),
    endMark(arrow, isLoop ? { x: to.x + bulge, y: to.y - 12 } : from),
  );
}

/** A straight arrow for the legend. */
export function drawLegendArrow(arrow: Pick<Arrow, "kind" | "isCopy" | "from" | "to">): SVGElement {
  const { kind, isCopy, from, to } = arrow;
  return svg(
    "g",
    { class: joinClassNames("sample", kind, isCopy && "copied") },
    svg("path", { class: "line", d: `M${from.x},${from.y} L${to.x},${to.y}` }),
    ...(isCopy ? copyMark(from) : []),
    endMark({ kind, to: kind === "received" ? { ...to, x: to.x + DOT + 2 } : to }, from),
  );
}

/** @param before the point from which the line approaches its end */
function endMark({ kind, to }: Pick<Arrow, "kind" | "to">, before: DiagramPoint): SVGElement {
  switch (kind) {
    case "received":
      return svg("path", { class: "tip", d: tip(before, to) });
    case "lost":
      return svg("path", { class: "cross", d: cross(to, CROSS) });
    case "waiting":
      return svg("circle", { class: "open", cx: to.x, cy: to.y, r: 3 });
  }
}

/** Two rings where a message was copied, beside the step that copied it. */
function copyMark({ x, y }: DiagramPoint): SVGElement[] {
  return [DOT + COPY, DOT + 2 * COPY].map((away) =>
    svg("circle", { class: "copy", cx: x + away, cy: y, r: COPY }),
  );
}

/** An arrowhead whose tip just touches the dot of the step. */
function tip(before: DiagramPoint, end: DiagramPoint): string {
  const angle = Math.atan2(end.y - before.y, end.x - before.x);
  const point = { x: end.x - (DOT + 1) * Math.cos(angle), y: end.y - (DOT + 1) * Math.sin(angle) };
  const corner = (side: number): string => {
    const direction = angle + Math.PI + side * 0.42;
    return `${round(point.x + TIP * Math.cos(direction))},${round(point.y + TIP * Math.sin(direction))}`;
  };
  return `M${round(point.x)},${round(point.y)} L${corner(1)} L${corner(-1)} Z`;
}

function cross({ x, y }: DiagramPoint, size: number): string {
  return `M${x - size},${y - size} L${x + size},${y + size} M${x - size},${y + size} L${x + size},${y - size}`;
}

/** How far an arrow curves out of its lane; 0 unless it returns to the same lane. */
function bulgeOf({ kind, from, to }: Arrow, { laneWidth }: DiagramLayout): number {
  return kind !== "waiting" && from.x === to.x ? Math.min(BULGE, laneWidth * 0.36) : 0;
}

interface Name extends DiagramPoint {
  readonly text: string;
  readonly anchor: "start" | "middle" | "end";
}

/** Draws the names of messages, and stacks those that would overlap. */
function drawNames(arrows: readonly Arrow[], layout: DiagramLayout): SVGElement[] {
  if (layout.laneWidth < MIN_LABELLED_LANE_WIDTH) return [];
  const names: Name[] = [];
  for (const arrow of arrows) {
    let name = within(nameOf(arrow, bulgeOf(arrow, layout)), layout);
    // A broadcast is named once.
    if (names.some((other) => other.text === name.text && overlap(name, other))) continue;
    const away = arrow.kind === "waiting" && arrow.sentAt < layout.rows.length - 1 ? NAME : -NAME;
    while (names.some((other) => overlap(name, other))) name = { ...name, y: name.y + away };
    names.push(name);
  }
  return names.map(({ text, x, y, anchor }) =>
    svg("text", { class: "name", x: round(x), y: round(y), "text-anchor": anchor }, text),
  );
}

/** Places a message's name: beside its end if it is not received, and otherwise near the end of its arrow. */
function nameOf({ kind, message, from, to }: Arrow, bulge: number): Name {
  const text = typeOf(message);
  if (kind === "waiting") return { text, x: to.x - 8, y: to.y + 7, anchor: "end" };
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const along = 1 - Math.min(0.5, FROM_END / Math.max(1, length));
  const x = from.x + (to.x - from.x) * along + bulge * 0.75;
  const y = from.y + (to.y - from.y) * along - 4;
  return { text, x, y, anchor: bulge > 0 ? "start" : "middle" };
}

/** The words of a message before its fields, and without its ends: `vote` of `n1→n2 vote term=1`. */
function typeOf(message: string): string {
  const body = message.replace(/^\w+→\w+ /, "");
  return body.split(/ ?[{(]| \S*[=:[]/)[0] || body;
}

/** Shortens and moves a name so that it stays between the numbers of the steps and their text. */
function within(name: Name, { width, height }: DiagramLayout): Name {
  const text = truncate(name.text, Math.floor(width / LETTER));
  const length = text.length * LETTER;
  const left = Math.max(0, Math.min(width - length, name.x - BEFORE[name.anchor] * length));
  return { ...name, text, x: left + BEFORE[name.anchor] * length, y: Math.min(name.y, height - NAME / 3) };
}

/** For each anchor, the fraction of a name that lies to the left of its position. */
const BEFORE = { start: 0, middle: 0.5, end: 1 } as const;

function overlap(a: Name, b: Name): boolean {
  const left = ({ x, text, anchor }: Name): number => x - BEFORE[anchor] * text.length * LETTER;
  const right = (name: Name): number => left(name) + name.text.length * LETTER;
  return Math.abs(a.y - b.y) < NAME && left(a) < right(b) && left(b) < right(a);
}

const round = (pixels: number): number => Math.round(pixels * 10) / 10;

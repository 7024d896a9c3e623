/** The legend of the space-time diagram. It lists the kinds of line that the trace has, once any of them is dashed. */

import type { SpaceTime } from "../../../verdicts/trace/space-time.ts";
import { drawLegendArrow } from "./diagram-drawing.ts";
import { h, svg } from "./dom.ts";

/** The size of a sample, in pixels. */
const WIDTH = 44;
const HEIGHT = 14;
const FROM = { x: 2, y: HEIGHT / 2 };
const TO = { x: WIDTH - 6, y: HEIGHT / 2 };

const MESSAGES = [
  { kind: "received", isCopy: false, text: "received" },
  { kind: "received", isCopy: true, text: "a copy" },
  { kind: "waiting", isCopy: false, text: "sent, and not received in this trace" },
  { kind: "lost", isCopy: false, text: "lost" },
] as const;

/** The items of the legend; none if all lines are plain arrows. */
export function legendItems({ arrows, rows }: SpaceTime): HTMLElement[] {
  const shown = MESSAGES.filter(({ kind, isCopy }) =>
    arrows.some((arrow) => (isCopy ? arrow.isCopy : arrow.kind === kind)),
  );
  const hasJointSteps = rows.some(({ points }) => points.length > 1);
  if (!hasJointSteps && shown.every((one) => one === MESSAGES[0])) return [];
  const joint = svg("line", { class: "sample-together", x1: FROM.x, y1: FROM.y, x2: TO.x, y2: TO.y });
  return [
    ...shown.map(({ text, ...arrow }) => item(drawLegendArrow({ ...arrow, from: FROM, to: TO }), text)),
    ...(hasJointSteps ? [item(joint, "one step of several nodes")] : []),
  ];
}

const item = (sample: SVGElement, text: string): HTMLElement =>
  h("li", {}, svg("svg", { "aria-hidden": "true", width: WIDTH, height: HEIGHT }, sample), text);

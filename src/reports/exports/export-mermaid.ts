/**
 * Exports a trace as a Mermaid sequence diagram, with a note for each step and an arrow at each receipt. A lost message
 * ends in a cross at the step that loses it. A message that is never received is listed where it is sent.
 */

import { type Arrow, layOut } from "../../verdicts/trace/space-time.ts";
import type { TraceDocument } from "../../verdicts/trace/trace-document.ts";
import { traceDiagramCaption } from "../traces/shown-reason.ts";

export function mermaidText(document: TraceDocument): string {
  const { property, target, trace } = document;
  const { lanes, arrows } = layOut(document);
  const participants = new Map(lanes.map(({ node }, i) => [node, `p${i}`]));
  const at = new Map(lanes.map(({ x }, i) => [x, `p${i}`]));
  const arriving = groupArrows(arrows, ({ kind, endsAt }) => (kind === "waiting" ? undefined : endsAt));
  const waiting = groupArrows(arrows, ({ kind, sentAt }) => (kind === "waiting" ? sentAt : undefined));
  const { loop } = trace;
  const hasLoop = loop !== undefined && loop.from < trace.steps.length;
  const steps = trace.steps.flatMap(({ label, isFault, nodes }, i) => {
    const step = i + 1;
    const actor = participants.get(nodes[0] ?? null)!;
    const notes = [
      `${step} ${isFault ? "fault " : ""}${label}`,
      ...(waiting.get(step) ?? []).map(({ message }) => `sends ${message}`),
      ...(step === trace.steps.length && property.why !== null ? [`✗ ${traceDiagramCaption(document)}`] : []),
    ];
    return [
      ...(hasLoop && loop.from === i ? ["loop for ever"] : []),
      ...(arriving.get(step) ?? []).map(
        ({ kind, from, to, message }) =>
          `${at.get(from.x)}${kind === "lost" ? "-x" : "->>"}${at.get(to.x)}: ${escapeMermaid(message)}`,
      ),
      `Note over ${actor}: ${notes.map(escapeMermaid).join("<br/>")}`,
      ...(hasLoop && step === trace.steps.length ? ["end"] : []),
    ];
  });
  const lines = [
    ...lanes.map(({ node }, i) => `participant p${i} as ${escapeMermaid(node ?? "elsewhere")}`),
    ...steps,
  ];
  const title = escapeMermaid(`${target}: ${property.name}`);
  return `sequenceDiagram\n${[`title ${title}`, ...lines].map((line) => `    ${line}\n`).join("")}`;
}

function groupArrows(
  arrows: readonly Arrow[],
  keyOf: (arrow: Arrow) => number | undefined,
): ReadonlyMap<number, Arrow[]> {
  const groups = new Map<number, Arrow[]>();
  for (const arrow of arrows) {
    const key = keyOf(arrow);
    if (key !== undefined) groups.set(key, [...(groups.get(key) ?? []), arrow]);
  }
  return groups;
}

/** Words that Mermaid interprets in any text if a colon follows. */
const KEYWORDS = /wrap|style|classdef/i;

/** Escapes text for Mermaid and HTML, using Mermaid's decimal entity codes. */
export function escapeMermaid(text: string): string {
  const special = KEYWORDS.test(text) ? /[^\p{L}\p{N} .,(){}=+/→✗'-]/gu : /[^\p{L}\p{N} .,:(){}=+/→✗'-]/gu;
  return text.replaceAll(special, (character) => `#${character.codePointAt(0)};`);
}

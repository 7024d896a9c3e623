/** Formats explanations for a terminal. */

import { closestSpelling } from "../../base/suggestion.ts";
import type { TerminalStyler } from "../text/paint.ts";
import { escapeUnprintable } from "../text/printable.ts";
import { wrapText } from "../text/wrap.ts";
import { HELP_TOPIC_SECTIONS, HELP_TOPICS, type HelpTopic } from "./topics.ts";

interface Layout {
  readonly width: number;
  readonly paint: TerminalStyler;
}

/** Text with a hanging indent needs some room, however narrow the terminal is. */
const MIN_WIDTH = 60;

/** Each topic in full, except that a contract lists its assumptions by their summaries. */
export function topicExplanationsText(topics: readonly HelpTopic[], { width, paint }: Layout): string {
  const room = Math.max(width, MIN_WIDTH);
  const texts = topics.map(({ id, summary, parts, members }) => [
    wrapText(`${id}: ${summary}`, room, 4).join("\n").replace(id, paint.strong(id)),
    ...columns(
      parts.map(({ label, text }) => [`${label}:`, text]),
      room,
    ),
    ...summaries(members, room),
  ]);
  const first = topics.flatMap(({ members }) => members)[0];
  const advice = `A run assumes only what it uses of a contract, and --verbose prints that. For an example and a remedy: muchado explain ${first?.id}`;
  return paragraphs(first ? [...texts, wrapText(advice, room).map(paint.faint)] : texts);
}

/** What can be explained. The assumptions are too many for a line each. */
export function topicIndexText({ width, paint }: Layout): string {
  const room = Math.max(width, MIN_WIDTH);
  const sections = Object.entries(HELP_TOPIC_SECTIONS).map(([title, topics]) => [
    paint.strong(title),
    ...(topics === HELP_TOPIC_SECTIONS["Assumptions of particular runs"]
      ? wrapText(`  ${topics.map(({ id }) => id).join(", ")}`, room, 2)
      : summaries(topics, room)),
  ]);
  sections.at(-1)!.push(paint.faint("For one of them: muchado explain ID"));
  return paragraphs(sections);
}

/** Says that `word` names no topic, and which may be meant. */
export function unknownTopicText(word: string): string {
  const ids = HELP_TOPICS.map(({ id }) => id);
  const sought = word.toLowerCase();
  const spellings = new Map(ids.map((id) => [id.toLowerCase(), id]));
  const near = spellings.get(closestSpelling(sought, spellings.keys()) ?? "");
  const meant = near ? [near] : ids.filter((id) => id.toLowerCase().includes(sought)).slice(0, MAX_SUGGESTED);
  const advice =
    meant.length > 0
      ? `did you mean ${meant.map((id) => `\`${id}\``).join(" or ")}?`
      : "`muchado explain` lists what has one";
  return `there is no explanation of ${escapeUnprintable(JSON.stringify(word))}: ${advice}`;
}

const MAX_SUGGESTED = 4;

const paragraphs = (texts: readonly (readonly string[])[]): string =>
  `${texts.map((lines) => lines.join("\n")).join("\n\n")}\n`;

const summaries = (topics: readonly HelpTopic[], width: number): string[] =>
  columns(
    topics.map(({ id, summary }) => [id, summary]),
    width,
  );

function columns(rows: readonly (readonly [string, string])[], width: number): string[] {
  const left = Math.max(...rows.map(([name]) => name.length));
  return rows.flatMap(([name, text]) =>
    wrapText(text, width - left - 4).map((line, i) => `  ${(i === 0 ? name : "").padEnd(left)}  ${line}`),
  );
}

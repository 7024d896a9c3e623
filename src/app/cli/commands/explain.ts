/** `muchado explain`: prints what an assumption, a built-in property or a rule of the ADO means. */

import { explainText, topicsText, unknownTopicText } from "../../../reports/explanations/explain-text.ts";
import { topicNamed } from "../../../reports/explanations/topics.ts";
import { painter } from "../../../reports/text/paint.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "../options/command-line.ts";
import { hasColor, print, proseWidth } from "../output/streams.ts";

/** @returns the exit code.  @throws UsageError */
export function explainCommand(typed: RawArguments): number {
  const topics = typed.targets.map((word) => {
    const topic = topicNamed(word);
    if (topic === undefined) throw new UsageError(unknownTopicText(word));
    return topic;
  });
  const layout = { width: proseWidth(), paint: painter(hasColor(typed.has("no-color"))) };
  print(topics.length === 0 ? topicsText(layout) : explainText([...new Set(topics)], layout));
  return 0;
}

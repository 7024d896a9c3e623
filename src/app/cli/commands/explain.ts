/** `muchado explain`: prints what an assumption, a built-in property or a rule of the ADO means. */

import {
  topicExplanationsText,
  topicIndexText,
  unknownTopicText,
} from "../../../reports/explanations/explain-text.ts";
import { findHelpTopic } from "../../../reports/explanations/topics.ts";
import { createTerminalStyler } from "../../../reports/text/paint.ts";
import { UsageError } from "../../runner/process/usage-error.ts";
import type { RawArguments } from "../options/command-line.ts";
import { print, proseWidth, shouldPrintColor } from "../output/streams.ts";

/** @returns the exit code.  @throws UsageError */
export function explainCommand(typed: RawArguments): number {
  const topics = typed.targets.map((word) => {
    const topic = findHelpTopic(word);
    if (topic === undefined) throw new UsageError(unknownTopicText(word));
    return topic;
  });
  const layout = {
    width: proseWidth(),
    paint: createTerminalStyler(shouldPrintColor(typed.has("no-color"))),
  };
  print(topics.length === 0 ? topicIndexText(layout) : topicExplanationsText([...new Set(topics)], layout));
  return 0;
}

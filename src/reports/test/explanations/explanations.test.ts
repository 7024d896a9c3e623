import { join } from "node:path";
import { expect, test } from "vitest";
import { packageFolder } from "../../../modelling/model/stack.ts";
import { topicExplanationsText, topicIndexText, unknownTopicText } from "../../explanations/explain-text.ts";
import { findHelpTopic, HELP_TOPICS } from "../../explanations/topics.ts";
import { createTerminalStyler } from "../../text/paint.ts";
import { explanationsPage } from "../fixtures/explanations-page.ts";

const layout = { width: 100, paint: createTerminalStyler(false) };

test("docs/reference/explanations.md is current; `vitest -u` writes it again", async () => {
  await expect(explanationsPage()).toMatchFileSnapshot(join(packageFolder, "docs/reference/explanations.md"));
});

test("each topic of explain is found by its id in upper or lower case, and has all its parts", () => {
  for (const topic of HELP_TOPICS) {
    expect(findHelpTopic(topic.id.toUpperCase())).toBe(topic);
    expect(topic.parts.filter(({ text }) => text).length + topic.members.length).toBeGreaterThan(2);
  }
});

test("a contract lists its assumptions", () => {
  expect(topicExplanationsText([findHelpTopic("rust")!], layout)).toMatch(
    /^rust: .*\n {2}whole-dump +the dump shows .*\n {2}rust-state /,
  );
});

test("every explanation fits the terminal, and their list fits a printed page", () => {
  const text =
    topicExplanationsText(HELP_TOPICS, { ...layout, width: 70 }) + topicIndexText({ ...layout, width: 70 });
  expect(text.split("\n").filter((line) => line.length > 70)).toEqual([]);
  expect(topicIndexText(layout).trimEnd().split("\n").length).toBeLessThanOrEqual(66);
});

test.for([
  ["pulpre", "did you mean `PullPre`?"],
  ["snapshot", "did you mean `whole-snapshot`?"],
  ["zebra", "`muchado explain` lists what has one"],
] as const)("the unknown id %s gets advice", ([word, advice]) => {
  expect(unknownTopicText(word)).toBe(`there is no explanation of "${word}": ${advice}`);
});

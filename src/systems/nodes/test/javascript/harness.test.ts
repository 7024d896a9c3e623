import { expect, test } from "vitest";
import { asHarness } from "../../hosts/javascript/harness.ts";

const handler = (): void => {};
const least = { start: handler, receive: handler, observe: handler };

test.for([
  ["a harness has no `recieve`; did you mean `receive`?", { start: handler, recieve: handler }],
  ["the harness lacks `observe`", { start: handler, receive: handler }],
  ["`dump` must be a function", { ...least, dump: true }],
  ["`timers` must have a function for each name", { ...least, timers: { election: 2 } }],
  ["two of its `classes` are named Reply", { ...least, classes: [class Reply {}, class Reply {}] }],
] as const)("a malformed harness is refused: %s", ([problem, node]) => {
  expect(() => asHarness(node, "node.ts")).toThrow(`node.ts: ${problem}`);
});

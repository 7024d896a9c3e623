import { expect, test } from "vitest";
import { markOvertakenMessages } from "../summarize-steps.ts";
import type { TraceStep } from "../trace.ts";

const bare = { action: "", choice: {}, label: "", state: {}, view: null, changes: [], events: [] };
const send = (n: number): TraceStep => ({ ...bare, changes: [`network[n2]: + n1→n2 append{n: ${n}}`] });
const receive = (n: number): TraceStep => ({
  ...bare,
  label: `receive(message: n1→n2 append{n: ${n}})`,
  summary: { cause: "append from n1", effects: [] },
});

test("a trace line names the step that sent a message only if a later message has overtaken it", () => {
  const causes = (...steps: TraceStep[]) =>
    markOvertakenMessages(steps).flatMap(({ summary }) => summary?.cause ?? []);
  expect(causes(send(1), send(2), receive(1), receive(2))).toEqual(["append from n1", "append from n1"]);
  expect(causes(send(1), send(2), receive(2), receive(1))).toEqual([
    "append from n1",
    "append from n1, sent in step 1",
  ]);
});

import { expect, test } from "vitest";
import type { PartitionReport } from "../messages.ts";
import { PartitionReportCollector } from "../partition-reports.ts";

test("the coordinator reports a partition that stops sending progress, and only once", async () => {
  const progress: PartitionReport = {
    kind: "progress",
    progress: { states: 0, transitions: 0, depth: 0, frontier: 0, bytes: 0 },
  };
  const messages = [
    { from: 2, report: progress },
    ...Array.from({ length: 2000 }, (_, i) => ({ from: i % 2, report: progress })),
    ...[0, 1, 2].map((from) => ({ from, report: { kind: "expanded" } as const })),
  ];
  const link = { async order() {}, receive: async () => messages.shift()! };
  const silent: number[] = [];
  const reports = new PartitionReportCollector(link, 3, {
    onProgress() {},
    onSilence: (index) => silent.push(index),
  });
  await reports.ask(undefined, "expanded", new AbortController().signal);
  expect(silent).toEqual([2]);
});

import { expect, onTestFinished, test } from "vitest";
import { sweepReportLines } from "../../../../reports/runs/sweep-text.ts";
import { program } from "../../../../systems/nodes/hosts/process/program.ts";
import { START } from "../../../../systems/nodes/test/process/fixtures/inputs.ts";
import { bareRun } from "../../../../verdicts/judge/test/fixtures/run.ts";
import { newCallTimes, slowCallsOf, timeCallsInto } from "../../sweep/call-times.ts";

/** The times of calls of a shell script that runs a command before each reply. They go on until they count as slow. */
function timesOf(command: string) {
  const script = `cat | while read line; do ${command}; echo '{"effects":[],"observed":{}}'; done`;
  const host = program({ command: ["sh", "-c", script], callSeconds: 120 });
  onTestFinished(() => host.endProcess!());
  const totals = newCallTimes();
  timeCallsInto(totals);
  for (let calls = 0; calls < 2000 && slowCallsOf(totals, 0) === undefined; calls++) host.run([START]);
  return totals;
}

const onLinux = test.runIf(process.platform === "linux");

onLinux("calls that sleep are reported as waiting, unless they take a small part of the sweep", () => {
  const totals = timesOf("sleep 1");
  expect(slowCallsOf(totals, 0)?.cause).toBe("waiting");
  expect(slowCallsOf(totals, 3600)).toBeUndefined();
});

onLinux("calls that a child of the program works on are reported as computing", () => {
  const totals = timesOf("i=0; while [ $i -lt 100000 ]; do i=$((i + 1)); done");
  expect(slowCallsOf(totals, 0)?.cause).toBe("computing");
});

test("a sweep without a row gives the time of slow calls, and does not advise to wait longer", () => {
  const slowCalls = { calls: 4000, seconds: 100, cause: "disk" } as const;
  const sweep = { held: [], searched: 0, recalled: 0, vacuous: 0, randomRuns: 0, seconds: 120, slowCalls };
  const text = sweepReportLines({ ...bareRun, verdict: "inconclusive", limit: "time" }, sweep).join("\n");
  expect(text).toMatch(/4,000 calls took 1 min 40 s, 25 ms each.*they write to a disk.*MUCHADO_SCRATCH/);
  expect(text).not.toContain("more time");
});

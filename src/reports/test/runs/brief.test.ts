import { describe, expect, test } from "vitest";
import {
  type AssumptionId,
  assumptionText,
  assumptionTextsAbout,
} from "../../../base/explanations/assumptions.ts";
import { verdictRemarkText } from "../../../base/explanations/remarks.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { bareRun } from "../../../verdicts/judge/test/fixtures/run.ts";
import { caveatsOf } from "../../caveats/caveats.ts";
import { runReportText } from "../../runs/run-text.ts";
import { createTerminalStyler } from "../../text/paint.ts";
import type { TextReportOptions } from "../../text/text-options.ts";

const all = (...ids: AssumptionId[]): string[] => ids.map((id) => assumptionText(id));
const library: Run = {
  ...bareRun,
  target: "kv.ts",
  bounds: { nodes: 3 },
  faults: { crash: 0 },
  otherFaults: ["duplicate"],
  properties: [{ name: "agreement", kind: "always", verdict: "holds", why: null, trace: null }],
  states: 46,
  transitions: 69,
  depth: 5,
  seconds: 1,
  assumptions: all("js-state", "js-time", "observing", "applied-log", "early-answers"),
  remarks: [verdictRemarkText("bounds-off", { names: "reads, snapshot, transfer, preVote" })],
  repeat: "muchado check kv.ts",
};
const HEAD = "holds kv.ts (nodes=3; faults: crash=0): 46 states, 69 steps, depth 5, 1.00 s";

const text = (run: Partial<Run>, options: Partial<TextReportOptions> = {}): string =>
  runReportText(
    { ...library, ...run },
    { width: undefined, paint: createTerminalStyler(false), hasCoverage: false, ...options },
  );

const crowded: Partial<Run> = {
  assumptions: [
    ...library.assumptions!,
    ...assumptionTextsAbout("lost-in-json", ["a", "b", "c", "d", "e"]),
    ...assumptionTextsAbout("entry-fields", ["type"]),
    "disks never lie",
  ],
  remarks: [
    verdictRemarkText("inputs", { most: 3 }),
    verdictRemarkText("prepared", { script: "election at n1" }),
  ],
};

describe("the report of a run that passes", () => {
  test("lists the checked properties, the untried options, advice, and the command that explains assumptions", () => {
    expect(text({})).toBe(`${HEAD}
  within these bounds: agreement
  not tried: --faults crash=1,duplicate=1; --bound reads=1, likewise snapshot and 2 more
  not observed: what nodes apply; observe a list \`applied\`
  rests on 5 assumptions: muchado explain javascript nodes applied-log early-answers
`);
  });

  test("fits six lines, keeps the restrictions on the search, and counts the notes left out", () => {
    const lines = text(crowded).trimEnd().split("\n");
    expect(lines).toHaveLength(6);
    expect(lines.join(" ").split(/ +/).length).toBeLessThanOrEqual(80);
    expect(lines[3]).toBe("  only runs with inputs limited to 3, and a prepared start");
    expect(lines[5]).toMatch(/ entry-fields inputs prepared; --verbose prints 3 more notes$/);
  });

  test("prints a model's own restrictions and its unchecked built-in properties in full, however long", () => {
    const remarks = [`only runs ${"far ".repeat(80)}away`, "the built-in property one-leader is not checked"];
    for (const remark of remarks) expect(text({ remarks })).toContain(`\n  ${remark}\n`);
  });

  test("prints every sentence with --verbose", () => {
    const verbose = text(crowded, { isVerbose: true, isQuiet: true });
    for (const one of [...crowded.assumptions!, ...crowded.remarks!, "with one worker", "repeat: "])
      expect(verbose.split(one)).toHaveLength(2);
  });

  test("is one line with --quiet, which names the assumptions, followed only by warnings", () => {
    expect(text({ warnings: ["too few"] }, { isQuiet: true })).toBe(
      `${HEAD}; assumes javascript, nodes, applied-log, early-answers\n  warning: too few\n`,
    );
    expect(text({ assumptions: ["disks never lie"] }, { isQuiet: true })).toBe(
      `${HEAD}; assumes 1 of its own\n`,
    );
  });
});

test("the caveats of a row have a few words each", () => {
  const ranOut = verdictRemarkText("ran-out", { one: "time", steps: 7, bound: "times", flag: "" });
  expect(caveatsOf({ ...library, ...crowded, remarks: [...crowded.remarks!, ranOut, "odd"] })).toEqual([
    "only runs with inputs limited to 3, and a prepared start",
    "times ran out",
    "one remark (--verbose)",
    "assumes javascript, nodes, applied-log, early-answers, 3 more",
  ]);
  expect(caveatsOf({ ...library, assumptions: [], remarks: [] })).toEqual([]);
});

test.for<Partial<Run>>([{ verdict: "inconclusive", limit: "time" }, { vacuous: ["no leader"] }])(
  "a run that does not pass names its assumptions too, and how to repeat it",
  (run) => {
    expect(text(run, { isQuiet: true })).toMatch(
      /\n {2}rests on 5 assumptions: muchado explain .*\n {2}repeat: .*\n$/,
    );
    expect(text(run)).not.toContain("assumed: ");
  },
);

import { describe, expect, test } from "vitest";
import type { Run } from "../../../verdicts/judge/run.ts";
import { bareRun } from "../../../verdicts/judge/test/fixtures/run.ts";
import type { Trace } from "../../../verdicts/trace/trace.ts";
import { runReportText } from "../../runs/run-text.ts";
import {
  bytesText,
  compactNumberText,
  durationText,
  formatCount,
  roughDurationText,
} from "../../text/figures.ts";
import { createTerminalStyler } from "../../text/paint.ts";
import { escapeUnprintable } from "../../text/printable.ts";
import { wrapText } from "../../text/wrap.ts";
import { traceLines } from "../../traces/trace-text.ts";

const trace: Trace = {
  first: { state: {}, view: ["log: []"] },
  steps: [
    {
      action: "promise",
      choice: {},
      label: "promise(message: prepare{ballot: 1}, at: n2)",
      state: {},
      view: ["log: []"],
      changes: ["nodes[n2].promised: 0 → 1"],
      events: [],
    },
    {
      action: "lead",
      choice: {},
      label: "lead(at: n1)",
      state: {},
      view: ["log: [a]"],
      changes: [],
      events: ["PushOk"],
    },
    {
      action: "forget",
      choice: {},
      label: "forget()",
      state: {},
      view: ["log: []"],
      changes: [],
      events: [],
    },
  ],
};

const run: Run = {
  ...bareRun,
  target: "lamp",
  theorem: "the lamp burns",
  bounds: { uses: 3 },
  faults: { crash: 1 },
  workers: 2,
  properties: [{ name: "late", kind: "sometimes", verdict: "holds", why: null, trace }],
  states: 1_234_567,
  transitions: 7_654_321,
  depth: 12,
  seconds: 1.5,
  bytes: 5 * 2 ** 20,
  coverage: { actions: { flip: 1200, drop: 7 }, faults: {}, events: {} },
  repeat: "muchado check lamp",
};

const options = { width: undefined, paint: createTerminalStyler(false), hasCoverage: false };
const plain = (text: Partial<Run>): string => runReportText({ ...run, ...text }, options);

describe("the text of a run", () => {
  test("tells verdict, figures, theorem, witnesses and the command that repeats it", () => {
    expect(runReportText(run, { ...options, isVerbose: true })).toBe(
      `holds lamp (uses=3; faults: crash=1): 1,234,567 states, 7,654,321 steps, depth 12, 1.50 s with 2 workers, 823 k states/s, 5.00 MiB
  within these bounds: the lamp burns
  witnessed: late (after 3 steps)
  repeat: muchado check lamp
`,
    );
  });

  test("names what is still growing where a limit was met", () => {
    const levels = [0, 4, 8].map((depth) => ({ depth, size: depth }));
    const growing: Run["growing"] = [
      { field: "clock", unit: "number", least: -9, most: 9999, levels },
      { field: "log", unit: "elements", least: 0, most: 500, levels },
      { field: "text", unit: "characters", least: 0, most: null, levels },
    ];
    expect(plain({ verdict: "inconclusive", limit: "depth", growing })).toContain(
      `the rest
  still growing: clock (4 at depth 4, 8 at depth 8; its range is -9..9999)
  still growing: log (4 elements at depth 4, 8 at depth 8; at most 500)
  still growing: text (4 characters at depth 4, 8 at depth 8)
`,
    );
  });

  test("lists the checked properties if they do not make up the whole theorem", () => {
    const properties: Run["properties"] = [
      { name: "safe", kind: "always", verdict: "holds", why: null, trace: null },
    ];
    expect(plain({ theorem: null, properties })).toContain("\n  within these bounds: safe\n");
    expect(plain({ theorem: null, properties: [] })).toContain("\n  no property was checked");
  });

  test("never claims the theorem for a run that was cut, is vacuous, or failed", () => {
    const failure = {
      message: "boom",
      step: "flip()",
      state: { at: [1, 0] },
      fields: ["at: [n2, off]"],
      way: ["flip()", "flip()"],
    };
    const others = [
      plain({ verdict: "inconclusive", limit: "time" }),
      plain({ vacuous: ["action flip never happened"] }),
      plain({ verdict: "inconclusive", failure }),
    ];
    expect(others.map((text) => text.split(" ")[0])).toEqual(["inconclusive", "vacuous", "failed"]);
    for (const text of others) expect(text).not.toContain("within these bounds");
    expect(others[2]).toContain(
      "  at the step: flip()\n  in the state:\n    at: [n2, off]\n  reached by 2 steps:\n    1  flip()\n",
    );
  });

  test("calls a `sometimes` theorem false if it has no witness", () => {
    const properties: Run["properties"] = [
      { name: "late", kind: "sometimes", verdict: "vacuous", why: null, trace: null },
    ];
    const vacuous = ["late was never witnessed"];
    const text = plain({ theorem: "sometimes late", properties, vacuous, remarks: ["it was early"] });
    expect(text.split(" ")[0]).toBe("false");
    expect(text).toContain(
      "\n  false within these bounds, for no reachable state is a witness: sometimes late\n  it was early\n",
    );
    expect(text).not.toContain("nothing is violated");
  });

  test("lists coverage when asked to", () => {
    const text = runReportText(run, { ...options, hasCoverage: true });
    expect(text).toContain("\n  steps by action:\n    1,200  flip\n        7  drop\n");
  });

  test("is coloured by meaning", () => {
    expect(runReportText(run, { ...options, paint: createTerminalStyler(true) })).toContain(
      "\x1b[32mholds\x1b[39m ",
    );
  });

  test("lets no model move the cursor", () => {
    expect(plain({ theorem: "a\x1b[2Jb\u202ec\nd" })).toContain("a\\u{1b}[2Jb\\u{202e}c\\nd");
    expect(escapeUnprintable("na\u00efve → {x}")).toBe("na\u00efve → {x}");
  });

  test.each([
    ["::error file=a.ts::no", "\\u{3a}:error file=a.ts::no"],
    ["  ::add-mask::no", "  \\u{3a}:add-mask::no"],
    ["a ##[group]b", "a #\\u{23}[group]b"],
    ["##vso[task.complete]", "#\\u{23}vso[task.complete]"],
    // No pipeline knows these.
    ["::1 is down", "::1 is down"],
    ["n1::error::no", "n1::error::no"],
    ["## Title", "## Title"],
  ])("escapes what a CI pipeline would take for a command: %s", (text, shown) => {
    expect(escapeUnprintable(text)).toBe(shown);
  });
});

describe("the text of a trace", () => {
  test("has the abstract level below the concrete one on a narrow terminal", () => {
    expect(traceLines(trace, { ...options, width: 80 }, "a was forgotten")).toEqual([
      "0  first state",
      "   │   log: []",
      "1  promise(message: prepare{ballot: 1}, at: n2)",
      "     nodes[n2].promised: 0 → 1",
      "2  lead(at: n1)",
      "   │ PushOk",
      "   │   log: [a]",
      "3  forget()",
      "   │ ✗ a was forgotten",
      "   │   log: []",
    ]);
  });

  test("has the abstract level beside the concrete one on a wide terminal, within its width", () => {
    const lines = traceLines(trace, { ...options, width: 100 });
    expect(lines[0]).toMatch(/^concrete +│ abstract$/);
    expect(lines).toContainEqual(expect.stringMatching(/^2 {2}lead\(at: n1\) +│ PushOk$/));
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(98);
  });

  test("fits the width of the terminal, and indents wrapped lines", () => {
    const lines = traceLines(trace, { ...options, width: 44 });
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(42);
    const [first] = trace.steps;
    const changes = ["nodes[n2].promised: a long value before → another long value after"];
    const long = traceLines({ ...trace, steps: [{ ...first!, changes }] }, { ...options, width: 44 });
    expect(long).toContain("       before → another long value after");
  });

  test("has one level if the property has no abstraction", () => {
    const steps = trace.steps.map((step) => ({ ...step, view: null, events: [] }));
    const lines = traceLines({ first: { state: {}, view: null }, steps }, { ...options, width: 200 });
    expect(lines.join("\n")).not.toContain("│");
  });
});

test("text is wrapped at spaces, and words that are too long are cut", () => {
  expect(wrapText("one two three", 8)).toEqual(["one two", "three"]);
  expect(wrapText("abcdefghij", 4)).toEqual(["abcd", "efgh", "ij"]);
  expect(wrapText("one two three four", 9, 2)).toEqual(["one two", "  three", "  four"]);
});

test("figures are short and keep their units", () => {
  expect([0, 999, 1000, 1234567].map(formatCount)).toEqual(["0", "999", "1,000", "1,234,567"]);
  expect([7, 999, 1000, 12_345, 999_600, 3_210_000_000, 1e15].map(compactNumberText)).toEqual([
    ...["7", "999", "1.00 k", "12.3 k", "1.00 M", "3.21 G", "1000 T"],
  ]);
  expect([512, 2 ** 20, 1.5 * 2 ** 30, 2 ** 50].map(bytesText)).toEqual([
    ...["1 KiB", "1.00 MiB", "1.50 GiB", "1.00 PiB"],
  ]);
  expect([0.004, 12.34, 125, 3780].map(durationText)).toEqual(["0.00 s", "12.3 s", "2 min 5 s", "1 h 3 min"]);
  expect([0.3, 12.3, 300, 10 ** 6, 10 ** 10].map(roughDurationText)).toEqual([
    ...["less than a second", "about 12 s", "about 5 min", "about 12 days", "years"],
  ]);
});

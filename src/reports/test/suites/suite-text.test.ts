import { describe, expect, test } from "vitest";
import type { Run } from "../../../verdicts/judge/run.ts";
import { suiteOutcomeText } from "../../pipeline/ci-text.ts";
import { canOmitRunReport } from "../../suites/suite-table.ts";
import { type FinishedSuiteResults, suiteText } from "../../suites/suite-text.ts";
import { createTerminalStyler } from "../../text/paint.ts";
import { fairReport, ILL, run } from "../fixtures/pipeline-reports.ts";

const options = { width: undefined, paint: createTerminalStyler(false), hasCoverage: false };
const checking = (name: string, verdict: Run["verdict"] = "holds"): Partial<Run> => ({
  verdict,
  properties: [{ name, kind: "always", verdict, why: null, trace: null }],
});
const textOf = (runs: readonly Run[], more: Partial<FinishedSuiteResults> = {}, style = {}): string =>
  suiteText({ runs, exitCode: 0, seconds: 9, ...more }, { ...options, ...style });

describe("the text of a suite", () => {
  const runs = [
    run({ target: "store", unbounded: ["times"], ...checking("linearizable") }),
    run({ target: "paxos", ...checking("refines-ado") }),
    run({ target: "stuck", expected: "violated", ...checking("linearizable", "violated") }),
    run({ target: "raft", bounds: { servers: 3 }, states: 8131, ...checking("refines-ado") }),
    run(),
  ];

  test("is a table, grouped by what the runs show, and ends with the result", () => {
    expect(textOf(runs)).toBe(`Protocols refine the ADO
  ✓ paxos  uses=3 crash=1     10 states
  ✓ raft   servers=3 crash=1  8,131 states
Applications are linearizable
  ✓ store  uses=3 times=any crash=1  10 states
Other properties
  ✓ lamp  uses=3 crash=1  10 states
Known counterexamples
  ✓ stuck  uses=3 crash=1  violated, as expected
5 of 5 passed in 9.00 s
`);
  });

  test.for<Partial<Run>>([
    { properties: [...checking("no-trap").properties!, ...checking("linearizable").properties!] },
    { ...checking("linearizable"), uncheckedProperties: ["no-trap"] },
  ])("lists a library under the heading for libraries, not under applications", (library) => {
    expect(textOf([...runs, run({ target: "raft-js", ...library })])).toMatch(
      /✓ store .*\nLibraries are linearizable\n {2}✓ raft-js .*\nOther properties\n/,
    );
  });

  test("fits a narrow terminal, and keeps a model's text from acting on it", () => {
    const lines = textOf([...runs, run({ target: ILL })], {}, { width: 30 }).split("\n");
    expect(lines.filter((line) => line.length > 30 || line.includes("\u001b"))).toEqual([]);
  });

  test("ends with each cause and its remedy if the suite fails", () => {
    const failing = [
      run(),
      run(checking("lit", "violated")),
      run({ verdict: "inconclusive", limit: "time" }),
    ];
    expect(textOf(failing, { exitCode: 1 }).split("\n").slice(2)).toEqual([
      "  ✗ lamp  uses=3 crash=1  violated: lit",
      "  ? lamp  uses=3 crash=1  inconclusive: stopped at the limit of time (--max-seconds)",
      "1 of 3 passed in 9.00 s: 1 violated, 1 inconclusive (exit code 1)",
      "violated lamp: lit",
      "  read its trace above; repeat: muchado check lamp",
      "inconclusive lamp: stopped at the limit of time (--max-seconds)",
      "  raise the limit, or lower its bounds; repeat: muchado check lamp",
      "",
    ]);
  });

  test("says what was not begun", () => {
    expect(textOf([run()], { exitCode: 130, missing: 2 })).toContain(
      "1 of 3 passed in 9.00 s: interrupted, 2 runs not begun (exit code 130)",
    );
  });

  test("prints composed theorems in full if there is only one or with --verbose, and otherwise counts them", () => {
    const bounds = { bounds: { times: 2, lost: 1 }, clusterBounds: { nodes: 3 } };
    const composed = ["paxos", "raft"].map((protocol) => ({
      program: "a",
      protocol,
      theorem: `all is well over ${protocol}`,
      ...bounds,
    }));
    const inFull = "\n  all is well over paxos (times=2, lost=1; each cluster: nodes=3)\n";
    expect(textOf(runs, { composed })).toContain("the claims of one theorem also hold over 2 protocols");
    expect(textOf(runs, { composed }, { isVerbose: true })).toContain(inFull);
    expect(textOf(runs, { composed: composed.slice(0, 1) })).toContain(inFull);
  });
});

describe("a run's row in the table of a suite", () => {
  test.each<[Partial<Run>, string]>([
    [{ reductions: ["symmetry"] }, "reduced by symmetry"],
    [{ properties: [] }, "no property was checked"],
    [{ properties: [{ ...run().properties[0]!, remark: "nothing ends" }] }, "lit: nothing ends"],
    [{ assumptions: ["all is well"] }, "assumes 1 of its own"],
    [{ uncheckedProperties: ["lasts"] }, "not checked: lasts"],
    [{ isRecalled: true }, "as certified"],
  ])("notes what weakens a pass: %o", (differences, note) => {
    expect(textOf([run(differences)])).toContain(`10 states, ${note}\n`);
  });

  test.each<Partial<Run>>([
    { verdict: "violated" },
    { verdict: "inconclusive" },
    { vacuous: ["nothing happens"] },
    { warnings: ["too few"] },
  ])("is followed by a full report if the run has %o", (differences) => {
    expect([canOmitRunReport(run()), canOmitRunReport(run(differences))]).toEqual([true, false]);
  });
});

test("a failed gate marks its run, and ends the report with its cause and remedy", () => {
  const failures = [{ gate: "counts", run: 0, message: "states: 10, expected 11" }] as const;
  expect(suiteOutcomeText({ ...fairReport.outcome, failures, exitCode: 3 }, 2, options)).toBe(
    `  ✗ lamp  uses=3 crash=1  10 states, fails a gate
0 of 1 passed in 2.00 s; one gate failed (exit code 3)
gate counts: states: 10, expected 11 (in lamp uses=3 crash=1)
  if the model was meant to change, put the new \`counts\` into the configuration
`,
  );
});

test("a report of ci that fails by a violation does not say that no gate failed", () => {
  const runs = [run(checking("lit", "violated"))];
  expect(suiteOutcomeText({ ...fairReport.outcome, runs, failures: [], exitCode: 1 }, 2, options)).toContain(
    "\n0 of 1 passed in 2.00 s: 1 violated (exit code 1)\n",
  );
});

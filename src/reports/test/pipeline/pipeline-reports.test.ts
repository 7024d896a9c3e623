import { describe, expect, test } from "vitest";
import type { Run } from "../../../verdicts/judge/run.ts";
import { githubAnnotationsText } from "../../pipeline/annotations.ts";
import { suiteOutcomeDocument } from "../../pipeline/ci-json.ts";
import { junitXml } from "../../pipeline/junit.ts";
import { markdownSummary } from "../../pipeline/markdown.ts";
import { sarifLog } from "../../pipeline/sarif.ts";
import { fairReport, ILL, illReport, run } from "../fixtures/pipeline-reports.ts";
import { junitErrors, sarifErrors } from "../fixtures/published-schemas.ts";
import { schemaErrors } from "../fixtures/schemas.ts";

const reports = [
  ["everything goes wrong", illReport],
  ["nothing does", fairReport],
] as const;

describe("the published format of a report", () => {
  test.for(reports)("is kept by JUnit XML, where %s", async ([, report]) => {
    expect(await junitErrors(junitXml(report))).toEqual([]);
  });

  test("is not met by damaged JUnit XML", async () => {
    const xml = junitXml(fairReport).replace("<testcase name=", "<testcase title=");
    expect(await junitErrors(xml)).not.toEqual([]);
  });

  test.for(reports)("is kept by SARIF, where %s", ([, report]) => {
    const log = JSON.parse(sarifLog(report)) as { runs: object[] };
    expect(sarifErrors(log)).toBeNull();
    expect(sarifErrors({ ...log, runs: [{}] })).not.toBeNull();
  });

  test.for(reports)("is kept by JSON, where %s", ([, report]) => {
    expect(schemaErrors("ci", JSON.parse(JSON.stringify(suiteOutcomeDocument(report.outcome))))).toBeNull();
  });
});

describe("JUnit XML", () => {
  const xml = junitXml(illReport);

  test("has a suite for each run, and counts how its cases ended", () => {
    const suites = [
      ...xml.matchAll(/<testsuite .*?tests="(\d+)" failures="(\d+)" errors="(\d+)" skipped="(\d+)"/g),
    ];
    expect(suites.map((suite) => suite.slice(1).join(" "))).toEqual([
      ...["3 1 0 0", "2 1 0 0", "2 0 0 1", "2 0 1 0", "2 0 0 0"],
      // The mutant that survives, and the two gates that are of no run: a generated mutant and a certificate.
      ...["1 1 0 0", "2 2 0 0"],
    ]);
    expect(xml).toContain('<testsuites name="muchado" tests="14" failures="5" errors="1" time="9.000">');
  });
});

describe("the cases of JUnit XML", () => {
  const casesOf = (runs: readonly Run[]): string[] => {
    const xml = junitXml({ ...fairReport, outcome: { ...fairReport.outcome, runs } });
    return [...xml.matchAll(/<testcase name="([^"]*)" classname="([^"]*)"/g)].map(
      ([, name, classname]) => `${classname}: ${name}`,
    );
  };

  test("differ in class or name, even for one model at two bounds, or twice at the same", () => {
    const cases = casesOf([run(), run({ bounds: { uses: 4 } }), run()]);
    expect(cases).toContain("lamp (uses=3; faults: crash=1): lit");
    expect(cases).toContain("lamp (uses=4; faults: crash=1): lit");
    expect(cases).toContain("lamp (uses=3; faults: crash=1): lit #2");
    expect(new Set(cases).size).toBe(6);
  });

  test.each([
    ["lease.ts", "lease"],
    ["./models/my.lease.mts:small", "models.my_lease:small"],
    ["..\\models\\kv.ado:KV_correct", "models.kv:KV_correct"],
  ])("have a class after their model, in which only folders are packages: %s", (target, classname) => {
    expect(casesOf([run({ target, bounds: {}, faults: {} })])).toContain(`${classname}: lit`);
  });
});

describe("SARIF", () => {
  interface Log {
    runs: {
      tool: { driver: { rules: object[] } };
      results: {
        ruleId: string;
        message: { text: string };
        locations: object[];
        partialFingerprints: { primaryLocationLineHash: string };
        codeFlows?: {
          threadFlows: { id: string; locations: { executionOrder: number; location: object }[] }[];
        }[];
      }[];
    }[];
  }
  const { results, tool } = (JSON.parse(sarifLog(illReport)) as Log).runs[0]!;

  test("has a result for each complaint, the gravest first", () => {
    expect(results.map(({ ruleId }) => ruleId)).toEqual([
      ...["failure", "violated", "counts", "certificate", "mutants", "inconclusive"],
    ]);
  });

  test("has a place for each result: where nothing else is known, the configuration", () => {
    const uris = results.map(({ locations }) => JSON.stringify(locations));
    expect(uris.filter((uri) => uri.includes("muchado.config.ts"))).toHaveLength(5);
    for (const uri of uris) expect(uri).toMatch(/"region":\{"startLine":\d+,"startColumn":\d+\}/);
  });

  test("has rules that say what they mean and what is to be done", () => {
    const text = { text: expect.stringMatching(/^[A-Z].*\.$/) };
    const rule = expect.objectContaining({ shortDescription: text, fullDescription: text, help: text });
    expect(tool.driver.rules).toEqual(Array(8).fill(rule));
  });

  test("tells apart two properties that one action breaks, whatever their figures are", () => {
    const hashes = (why: string, count: number): string[] => {
      const properties = ["one", "other"].map(
        (name) => ({ name, kind: "always", verdict: "violated", why, trace: null }) as const,
      );
      const runs = [run({ verdict: "violated", properties })];
      const failures = ["states", "depth"].map(
        (figure) => ({ gate: "counts", run: 0, message: `${figure}: ${count}, expected 1` }) as const,
      );
      const log = sarifLog({ ...fairReport, outcome: { ...fairReport.outcome, runs, failures } });
      const { results } = (JSON.parse(log) as Log).runs[0]!;
      return results.map(({ partialFingerprints }) => partialFingerprints.primaryLocationLineHash);
    };
    expect(new Set(hashes("no", 2)).size).toBe(4);
    expect(hashes("no", 2)).toEqual(hashes("not at all", 3));
  });

  test("tells a counterexample node by node, each step where its action is written", () => {
    const violation = results.find(({ ruleId }) => ruleId === "violated")!;
    const { threadFlows } = violation.codeFlows![0]!;
    expect(
      threadFlows.map(({ id, locations }) => [id, ...locations.map((step) => step.executionOrder)]),
    ).toEqual([
      ["environment", 2],
      ["n1", 1],
      ["n3", 3],
    ]);
    const place = {
      physicalLocation: {
        artifactLocation: { uri: "models/l%C3%A4mp%20post.ts", uriBaseId: "%SRCROOT%" },
        region: { startLine: 7, startColumn: 3 },
      },
    };
    expect(threadFlows.flatMap(({ locations }) => locations.map(({ location }) => location))).toEqual(
      Array(3).fill(expect.objectContaining(place)),
    );
    expect(violation.locations).toEqual([place]);
    expect(violation.message.text).toContain("{{0}}[x]\\(y)%0A");
  });
});

describe("annotations", () => {
  test("are one line each, whatever a model says", () => {
    const lines = githubAnnotationsText(illReport).split("\n").slice(0, -1);
    expect(
      lines.map(
        (line) => /^::(error|warning) (?:file=([^,]*),line=7,col=3,)?title=[^,\n]*::/.exec(line)?.[1],
      ),
    ).toEqual([...Array(5).fill("error"), "warning"]);
    expect(lines[1]).toContain("file=models/lämp post.ts,line=7,col=3,");
    expect(lines[1]).toContain("%250A%0A");
    // biome-ignore lint/suspicious/noControlCharactersInRegex: that is what must not be there
    expect(lines.join("")).not.toMatch(/[\u0000-\u001f\u202e]/);
  });

  test("are no more than GitHub shows, and say how many are not shown", () => {
    const { outcome } = fairReport;
    const failures = Array.from({ length: 25 }, () => ({ gate: "counts", run: 0, message: "no" }) as const);
    const lines = githubAnnotationsText({ ...fairReport, outcome: { ...outcome, failures } })
      .split("\n")
      .slice(0, -1);
    expect(lines).toHaveLength(10);
    expect(lines[9]).toBe("::error::16 more complaints: the summary and the log list them all");
  });
});

describe("the Markdown summary", () => {
  test("has a row for each run and a section for each complaint", () => {
    const text = markdownSummary(illReport);
    expect(text.match(/^\| \*\*\w+\*\* /gm)).toHaveLength(5);
    expect(text.match(/^### /gm)).toHaveLength(6);
    // The model's text has one backtick, so what it stands in begins and ends with two.
    expect(text).toContain(`\`\`a"b<c>&]]>--{0}[x](y)%0A\\n::error::\\u{1b}[2J\\u{0}\\u{d800}\\u{fffe}\`|`);
    expect(text).not.toContain(ILL);
    // The steps of a counterexample are drawn, and nothing that the model says ends the drawing.
    const [, drawing] = /^```mermaid\n([\s\S]*?)\n```$/m.exec(text)!;
    expect(drawing).toMatch(/^sequenceDiagram\n/);
    expect(drawing!.match(/^ {4}Note over p\d: \d write/gm)).toHaveLength(3);
  });

  test("escapes a pipe in its table, and nowhere else", () => {
    const { outcome } = illReport;
    const runs = outcome.runs.map((run) => ({ ...run, target: "a|b", assumptions: ["c|d"] }));
    const lines = markdownSummary({ ...illReport, outcome: { ...outcome, runs } }).split("\n");
    const rows = lines.filter((line) => line.startsWith("| **"));
    expect(rows.map((row) => row.includes("a\\|b"))).toEqual(runs.map(() => true));
    const others = lines.filter((line) => /^(###|\*|`+[^`]+`)/.test(line)).join("\n");
    expect(others).toMatch(/^### .*`a\|b/m);
    expect(others).toContain("assumes: `c|d`");
    expect(others).not.toContain("\\|");
  });

  test("leaves out a drawing that is too large for Mermaid", () => {
    const { outcome, sources } = illReport;
    const long = sources.map(({ traces, ...source }) => ({
      ...source,
      traces: traces.map((document) => ({
        ...document,
        trace: { ...document.trace, steps: Array(500).fill(document.trace.steps[0]) },
      })),
    }));
    const text = markdownSummary({ ...illReport, outcome, sources: long });
    expect(text).not.toContain("```mermaid");
    expect(text).toContain("\nThe counterexample is too long to be drawn here.\n");
  });

  test("is never longer than there is room for, and says what it leaves out", () => {
    for (const maxBytes of [0, 10, 200, 500, 1000, 3000]) {
      expect(Buffer.byteLength(markdownSummary(illReport, { maxBytes }))).toBeLessThanOrEqual(maxBytes);
    }
    expect(markdownSummary(illReport, { maxBytes: 1500 })).toMatch(
      /parts left out: there is no room for more here\.\n$/,
    );
  });
});

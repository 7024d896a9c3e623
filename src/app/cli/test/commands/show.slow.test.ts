import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { xmlProblem } from "../../../../reports/test/fixtures/exports.ts";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { encodeTrace } from "../../../../verdicts/trace/trace-bytes.ts";
import type { TraceDocument } from "../../../../verdicts/trace/trace-document.ts";
import { counting, expectRefused, folder, muchado } from "../fixtures/command.ts";
import { traceFolder } from "../fixtures/traces.ts";

const { cwd, document } = await traceFolder();

describe.concurrent("muchado show", () => {
  test("writes an HTML page even if the bundler's process cannot be started", async () => {
    const words = ["show", "t.trace", "--html", "alone.html"];
    const { stderr } = await muchado(words, { cwd, environment: { ESBUILD_BINARY_PATH: "/nowhere" } });
    expect(stderr).toBe("");
    expect(readFileSync(join(cwd, "alone.html"), "utf8")).toContain("</html>");
  });

  test("prints whole states with --full, a range of steps with --from and --to, and JSON with --json", async () => {
    const [full, json] = await Promise.all([
      muchado(["show", "t.trace", "--full", "--from", "1", "--to", "1"], { cwd }),
      muchado(["show", "t.trace", "--json"], { cwd }),
    ]);
    expect(full.stdout.split("\n").slice(2, -3)).toEqual([
      "  1  h2: count(hand: h2)",
      "         hands[h1]: 0",
      "       • hands[h2]: 0 → 1",
    ]);
    expect(JSON.parse(json.stdout)).toEqual(document);
  });

  test("shows the whole of a changed field, and what changed in it", async () => {
    const { first, steps } = document.trace;
    const sent = (elements: string[]) => ({ path: "net.job", elements });
    const trace = {
      first: { ...first, fields: [...first.fields, sent(["job{at: h1}"])] },
      steps: steps.map((step) => ({
        ...step,
        fields: [...step.fields, sent(["job{at: h1}", "job{at: h2}"])],
        changes: [...step.changes, "net.job: + job{at: h2}"],
      })),
    };
    writeFileSync(join(cwd, "sent.trace"), encodeTrace({ ...document, trace } as TraceDocument, "msgpack"));
    const words = ["show", "sent.trace", "--full", "--to", "1"];
    const [all, only] = await Promise.all(
      [words, [...words, "--only", "net"]].map((w) => muchado(w, { cwd })),
    );
    const message = ["       • net.job: {job{at: h1}, job{at: h2}}", "           net.job: + job{at: h2}"];
    expect(all!.stdout.split("\n").slice(-7, -3)).toEqual([
      ...["         hands[h1]: 0", "       • hands[h2]: 0 → 1"],
      ...message,
    ]);
    expect(only!.stdout.split("\n").slice(2, -3)).toEqual([
      ...["  0  first state", "         net.job: {job{at: h1}}", "  1  h2: count(hand: h2)"],
      ...message,
    ]);
  });

  test("exports to stdout or to a file", async () => {
    const [itf, svg] = await Promise.all([
      muchado(["show", "t.trace", "--export", "itf"], { cwd }),
      muchado(["show", "t.trace", "--export", "svg", "--out", "t.svg"], { cwd }),
    ]);
    expect(JSON.parse(itf.stdout)).toMatchObject({ vars: ["hands", "mbt::actionTaken", "mbt::nondetPicks"] });
    expect([svg.stdout, svg.stderr, svg.exitCode]).toEqual(["", "", 0]);
    expect(xmlProblem(readFileSync(join(cwd, "t.svg"), "utf8"))).toBeUndefined();
  });
});

describe.concurrent("muchado replay", () => {
  test.each([
    ["model.ts", 1, expect.stringMatching(/^still fails: model.ts \(top=3\), at step 2\n {2}small: h2 went/)],
    [
      "refusing.ts",
      3,
      "diverges: refusing.ts (top=3), at step 2 of 2\n  count(hand: h2) cannot be taken: its guard refuses, having read\n    hands[h2]: 1\n",
    ],
    [
      "grown.ts",
      3,
      "diverges: grown.ts (top=3), at step 1 of 2\n  count(hand: h2) cannot be taken: it does not say what by is\n",
    ],
  ])("on %s exits with %i", async (target, code, text) => {
    const [plain, json] = await Promise.all([
      muchado(["replay", "t.trace", "--target", target], { cwd }),
      muchado(["replay", "t.trace", "--target", target, "--json"], { cwd }),
    ]);
    expect(plain.stdout).toEqual(text);
    const answer = JSON.parse(json.stdout) as { exitCode: number };
    expect(schemaErrors("replay", answer)).toBeNull();
    expect([plain.exitCode, json.exitCode, answer.exitCode]).toEqual([code, code, code]);
  });

  test("uses the model that the trace names, and says if that no longer fails", async () => {
    const own = folder({ "model.ts": counting({ properties: "small: always(() => true)" }) });
    writeFileSync(join(own, "t.trace"), encodeTrace(document, "msgpack"));
    const { exitCode, stdout } = await muchado(["replay", "t.trace"], { cwd: own });
    expect(stdout).toBe(
      "no longer fails: model.ts (top=3)\n  all 2 steps can be taken, and small holds in each\n",
    );
    expect(exitCode).toBe(0);
  });
});

describe.concurrent("wrong usage of show or replay exits with 64 and one line:", () => {
  const cases: [string, string[], string | RegExp][] = [
    ["two files are named", ["show", "--", "t.trace", "t.json"], "name one trace file"],
    ["there is no such file", ["show", "nowhere.trace"], "nowhere.trace: there is no such file"],
    ["a folder", ["replay", "."], ".: it is not a file"],
    [
      "cut short",
      ["replay", "cut.trace"],
      "cut.trace: a damaged trace: the file is cut short, or was changed",
    ],
    [
      "of a model that is not here",
      ["replay", "moved.json"],
      "there is no gone.ts, which the trace is of: say where it is with --target",
    ],
    ["newer", ["show", "new.json"], /^new\.json: a trace of version 9; /],
    [
      "no such field",
      ["show", "t.trace", "--only", "hand"],
      'the state has no field "hand"; did you mean `hands`?',
    ],
    ["no such step", ["show", "t.trace", "--to", "3"], '--to: "3" is not a whole number from 0 to 2'],
    [
      "no such format",
      ["show", "t.trace", "--export", "pdf"],
      '--export: "pdf" is none of itf, itf-nested, mermaid, svg, inputs',
    ],
    [
      "a choice that means nothing",
      ["show", "t.trace", "--html", "t.html", "--from", "1"],
      "--from chooses what is printed as text: leave it out with --html",
    ],
    [
      "nothing to write",
      ["show", "t.trace", "--out", "x"],
      "--out needs --export: what is to be written there?",
    ],
    [
      "no such property",
      ["replay", "t.trace", "--target", "fixed.ts"],
      'fixed.ts has no property "small"; its properties: fine',
    ],
    ["no such bound", ["replay", "t.trace", "--target", "paxos"], /^paxos has no bound "top"/],
  ];
  beforeAll(() => {
    writeFileSync(join(cwd, "cut.trace"), encodeTrace(document, "msgpack").subarray(0, 200));
    writeFileSync(join(cwd, "moved.json"), JSON.stringify({ ...document, target: "gone.ts" }));
    writeFileSync(join(cwd, "new.json"), JSON.stringify({ ...document, version: 9 }));
  });
  test.for(cases)("%s", async ([, words, message]) => {
    await expectRefused(words, message, { cwd });
  });
});

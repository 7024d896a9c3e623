import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { ResultsDocument } from "../../../../verdicts/judge/document.ts";
import { decodeTrace } from "../../../../verdicts/trace/trace-bytes.ts";
import { counting, folder, muchado, telling } from "../fixtures/command.ts";

const answerOf = (stdout: string): ResultsDocument => JSON.parse(stdout) as ResultsDocument;

describe.concurrent("muchado check", () => {
  test("exits with 0 and says within which bounds a model holds", async () => {
    const cwd = folder({ "model.ts": counting() });
    const { exitCode, stdout, stderr } = await muchado(["check", "model.ts", "--quiet", "--verbose"], {
      cwd,
    });
    expect(stdout).toMatch(/^holds model\.ts \(top=3\): 16 states, 24 steps, depth 6, /);
    expect(stdout).toContain("\n  within these bounds: no hand goes too far\n");
    expect(stdout).toContain("\n  repeat: muchado check model.ts --bound top=3\n");
    expect(stderr).toBe("");
    expect(exitCode).toBe(0);
  });

  test("exits with 1 and tells the shortest way to a violation", async () => {
    const properties = 'small: always((s) => s.hands.get(1) < 2 || "h2 went too far")';
    const cwd = folder({ "model.ts": counting({ properties }) });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect(stdout.split("\n").slice(1)).toEqual([
      "  small: h2 went too far",
      "  0  first state",
      "  1  count(hand: h2)",
      "       hands[h2]: 0 → 1",
      "  2  count(hand: h2)",
      "       hands[h2]: 1 → 2",
      "  diagram: muchado show --html trace.html    every field: muchado show --verbose    after a fix: muchado replay",
      "  repeat: muchado check model.ts --bound top=3",
      "",
    ]);
    expect(exitCode).toBe(1);
  });

  test("exits with 3 where an action never happens or a witness is missing", async () => {
    const actions = "never: action({}, () => false)";
    const properties = "far: sometimes((s) => s.hands.get(0) > top)";
    const cwd = folder({ "model.ts": counting({ actions, properties }) });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect(stdout).toMatch(/^vacuous /);
    expect(stdout).toContain("\n  vacuous: action never never happened\n");
    expect(stdout).toContain("\n  vacuous: far was never witnessed\n");
    expect(stdout).not.toContain("within these bounds");
    expect(exitCode).toBe(3);
  });

  test("exits with 70 and the step where an action throws", async () => {
    const actions = "leap: action({ hand }, (s, { hand }) => { s.hands.set(hand, 9); })";
    const cwd = folder({ "model.ts": counting({ actions }) });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect(stdout).toMatch(/^failed /);
    expect(stdout).toContain("\n  at the step: leap(hand: h1)\n");
    expect(stdout).toMatch(/9 is not in 0\.\.3/);
    expect(exitCode).toBe(70);
  });

  test("exits with 130 on Ctrl-C, and tells what was found and what was not begun", async () => {
    const cwd = folder({ "a.ts": counting({ top: 50_000, properties: telling }), "b.ts": counting() });
    const { exitCode, stdout, stderr } = await muchado(["check", "a.ts", "b.ts", "--workers", "1"], {
      cwd,
      meanwhile(child) {
        child.stderr!.once("data", () => child.kill("SIGINT"));
      },
    });
    expect(stderr).toMatch(/^searching/);
    expect(stdout).toMatch(/^inconclusive a\.ts .*\n {2}interrupted: nothing is violated so far/);
    expect(stdout).toContain("interrupted, one run not begun (exit code 130)");
    expect(exitCode).toBe(130);
  });

  test("prints exactly one document with --json, whatever a model prints", async () => {
    const cwd = folder({ "model.ts": counting({ first: 'console.log("hello");' }), "other.ts": counting() });
    const { exitCode, stdout } = await muchado(["check", "model.ts", "other.ts", "--json"], { cwd });
    const { tool, verdict, exitCode: told, runs } = answerOf(stdout);
    expect(tool.name).toBe("muchado");
    expect([verdict, told, exitCode]).toEqual(["holds", 0, 0]);
    expect(runs.map(({ target, states }) => [target, states])).toEqual([
      ["model.ts", 16],
      ["other.ts", 16],
    ]);
  });

  test("writes a trace of each violation and each witness with --out, and says how to look at it", async () => {
    const properties =
      'small: always((s) => s.hands.get(1) < 2), "far/one": sometimes((s) => s.hands.get(0) === 1)';
    const cwd = folder({ "model.ts": counting({ properties }) });
    const [binary, text] = await Promise.all([
      muchado(["check", "model.ts", "--out", "runs"], { cwd }),
      muchado(["check", "model.ts", "--out", "texts", "--trace-format", "json"], { cwd }),
    ]);
    const stems = ["model.ts-top=3-far-one", "model.ts-top=3-small"];
    expect(readdirSync(join(cwd, "runs")).sort()).toEqual([
      ...stems.map((stem) => `${stem}.trace`),
      "model.ts-top=3.json",
    ]);
    for (const stem of stems) {
      const [asBinary, asText] = [`runs/${stem}.trace`, `texts/${stem}.trace.json`].map((file) =>
        decodeTrace(readFileSync(join(cwd, file))),
      );
      expect(asBinary).toEqual(asText);
      expect(asBinary!.target).toBe("model.ts");
    }
    expect(binary.stdout).toContain(
      "\n  trace: runs/model.ts-top=3-small.trace\n  show: muchado show runs/model.ts-top=3-small.trace\n",
    );
    expect([binary.exitCode, text.exitCode]).toEqual([1, 1]);
  });

  test("checks a model of the catalog by name, and only the properties that are asked for", async () => {
    const words = ["check", "two-phase-commit", "--property", "consistent", "--workers", "1", "--coverage"];
    const { exitCode, stdout } = await muchado([...words, "--verbose"], { cwd: folder() });
    expect(stdout).toMatch(/^holds two-phase-commit \(participants=3\): 288 states, 1,145 steps, depth 10, /);
    expect(stdout).toContain("\n     96  managerHearsPrepared\n");
    expect(stdout).toContain("--bound participants=3 --property consistent\n");
    expect(exitCode).toBe(0);
  });
});

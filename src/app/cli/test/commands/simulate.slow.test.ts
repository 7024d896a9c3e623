import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import type { ResultsDocument } from "../../../../verdicts/judge/document.ts";
import { counting, expectRefused, folder, interruptAt, muchado, PATIENCE } from "../fixtures/command.ts";
import { keptIn } from "../fixtures/kept.ts";

function documentOf(stdout: string): ResultsDocument {
  const document = JSON.parse(stdout) as ResultsDocument;
  expect(schemaErrors("check", document)).toBeNull();
  return document;
}

const properties = 'small: always((s) => s.hands.get(1) < 5 || "h2 went too far")';

describe.concurrent("muchado simulate", () => {
  test("never says that a model holds: exits with 2, or with 0 where that is only a warning", async () => {
    const actions = "never: action({}, () => false)";
    const cwd = folder({ "model.ts": counting({ actions }) });
    const words = ["simulate", "model.ts", "--runs", "20", "--seed", "3"];
    const [strict, lenient] = await Promise.all([
      muchado(words, { cwd }),
      muchado([...words, "--inconclusive=warn", "--json"], { cwd }),
    ]);
    expect(strict.stdout).toMatch(/^inconclusive model\.ts \(top=3\): seed 3, 20 runs of at most 100 steps/);
    expect(strict.stdout).toContain(
      "all runs were done (--runs): nothing is violated so far, which says nothing of the rest",
    );
    expect(strict.stdout).toContain("\n  not seen: action never never happened\n");
    expect(strict.stdout).not.toContain("holds");
    expect(strict.exitCode).toBe(2);
    expect(lenient.exitCode).toBe(0);
    const { verdict, runs } = documentOf(lenient.stdout);
    expect([verdict, runs[0]!.limit, runs[0]!.simulation!.runs]).toEqual(["inconclusive", "runs", 20]);
    expect(runs[0]!.properties.map((property) => property.verdict)).toEqual(["inconclusive"]);
  });

  test("exits with 1, a shrunk trace and the command that repeats it, whatever the workers", async () => {
    const cwd = folder({ "model.ts": counting({ top: 9, properties }) });
    const words = ["simulate", "model.ts", "--seed", "7", "--workers", "2", "--out", "runs", "--json"];
    const { exitCode, stdout } = await muchado(words, { cwd });
    const run = documentOf(stdout).runs[0]!;
    expect(run.properties[0]).toMatchObject({ verdict: "violated", why: "h2 went too far" });
    expect(run.properties[0]!.trace!.steps.map(({ label }) => label)).toEqual(
      new Array(5).fill("count(hand: h2)"),
    );
    expect(readdirSync(join(cwd, "runs")).sort()).toEqual([
      "model.ts-top=9-small.trace",
      "model.ts-top=9.json",
    ]);
    expect(exitCode).toBe(1);
    const [, ...repeat] = run.repeat.split(" ");
    const again = documentOf((await muchado([...repeat, "--json"], { cwd })).stdout).runs[0]!;
    expect(again.properties).toEqual(run.properties);
    expect(again.workers).toBe(1);
    expect(again.simulation).toMatchObject({ runs: 1, failingRun: run.simulation!.failingRun });
  });

  test("exits with 64 for an unknown strategy", async () => {
    const cwd = folder({ "model.ts": counting() });
    await expectRefused(["simulate", "model.ts", "--strategy", "unifrom"], /did you mean `uniform`/, { cwd });
  });

  test("exits with 130 on Ctrl-C and tells what was found", async () => {
    // A run has at most 100 steps, so many runs are over when the model says so.
    const actions =
      'tell: action({}, () => { if (++calls === 100000) console.log("walked"); return false; })';
    const properties = "far: sometimes((s) => s.hands.get(0) > 2)";
    const cwd = folder({ "model.ts": counting({ top: 500, actions, properties, first: "let calls = 0;" }) });
    const words = ["simulate", "model.ts", "--seed", "1", "--max-seconds", "600"];
    const { exitCode, stdout } = await muchado(words, { cwd, meanwhile: interruptAt("walked") });
    expect(stdout).toMatch(/^inconclusive model\.ts .*\n {2}interrupted: nothing is violated so far/);
    expect(stdout).toMatch(/\n {2}witnessed: far \(after \d+ steps\)\n/);
    expect(exitCode).toBe(130);
  });

  test("exits with 70 and the step where an action throws", async () => {
    const actions = "leap: action({ hand }, (s, { hand }) => { s.hands.set(hand, 9); })";
    const cwd = folder({ "model.ts": counting({ actions }) });
    // Without a seed it draws one, and tells it. Every run throws in its first state.
    const { exitCode, stdout } = await muchado(["simulate", "model.ts"], { cwd });
    expect(stdout).toContain("\n  at the step: leap(hand: h1)\n");
    expect(stdout).toMatch(/--seed \d+ --steps 100 --strategy mixed --path 0\n/);
    expect(exitCode).toBe(70);
  });

  test.each([
    [
      "step",
      {
        actions: "leap: action({ hand }, (s) => { while (s.hands.get(0) === 1); return false; })",
      },
      "leap(hand: h1)",
    ],
    [
      "property",
      { properties: "calm: always((s) => { while (s.hands.get(0) === 1); return true; })" },
      "property calm",
    ],
  ])("exits with 70 and the %s that does not end", async (_what, parts, name) => {
    const cwd = folder({ "model.ts": counting(parts) });
    const words = ["simulate", "model.ts", "--seed", "1", "--step-seconds", PATIENCE];
    const { exitCode, stdout } = await muchado(words, { cwd });
    expect(stdout).toContain(`\n  ${name} did not end within ${PATIENCE} s (model.ts:`);
    expect(stdout).toMatch(/\n {2}in the state:\n {4}hands: \[h1: 1, h2: \d\]\n/);
    expect(stdout).toMatch(/--seed \d+ --steps 100 --strategy mixed --path \d+\n/);
    expect(exitCode).toBe(70);
  });

  test.each([
    ["--path 3", /--path names a run of a seed: give --seed as well/],
    ["--path 3 --seed 1 --runs 4", /--path names one run/],
    ["--steps 0", /--steps: "0" is not a whole number from 1/],
    ["--max-states 7", /unknown option --max-states/],
  ])("exits with 64 for %s", async (words, message) => {
    const cwd = folder({ "model.ts": counting() });
    const { exitCode, stdout, stderr } = await muchado(["simulate", "model.ts", ...words.split(" ")], {
      cwd,
    });
    expect(stderr).toMatch(message);
    expect([exitCode, stdout]).toEqual([64, ""]);
  });
});

describe.concurrent("muchado simulate --keep", () => {
  const pairsOf = (runs: readonly string[][]): string[] => {
    const pairs = runs.flatMap((run) => run.map((action, i) => `${run[i - 1] ?? "first"} ${action}`));
    return [...new Set(pairs)].sort();
  };

  test("writes every run, or just enough to cover each action and each two actions in a row", async () => {
    const cwd = folder();
    const words = ["simulate", "two-phase-commit", "--runs", "30", "--seed", "5"];
    const [all, covering] = await Promise.all(
      ["all", "covering"].map((keep) => muchado([...words, "--keep", keep, "--out", keep], { cwd })),
    );
    expect([all!.exitCode, covering!.exitCode]).toEqual([0, 0]);
    expect(all!.stdout).toBe("kept 30 of 30 runs of two-phase-commit in all, with seed 5\n");
    const [runs, few] = [keptIn(join(cwd, "all")), keptIn(join(cwd, "covering"))];
    expect(runs).toHaveLength(30);
    expect(few.length).toBeLessThan(30);
    expect(covering!.stdout).toMatch(new RegExp(`^kept ${few.length} of 30 runs`));
    expect(pairsOf(few)).toEqual(pairsOf(runs));
  });

  const properties = 'small: always((s) => s.hands.get(1) < 5 || "h2 went too far")';

  test("blames the model if an action throws", async () => {
    const actions = "leap: action({ hand }, (s, { hand }) => s.hands.set(hand, 99))";
    const cwd = folder({ "model.ts": counting({ actions }) });
    const { exitCode, stderr } = await muchado(
      ["simulate", "model.ts", "--keep", "all", "--out", "runs", "--seed", "1"],
      { cwd },
    );
    expect(stderr).toMatch(/^muchado: the model is at fault: leap\(hand: h\d\) threw OutOfRange/);
    expect(exitCode).toBe(70);
  });

  test("writes runs that can be replayed, with the same steps in ITF", async () => {
    const cwd = folder({ "model.ts": counting({ properties }) });
    await muchado(["simulate", "model.ts", "--runs", "1", "--seed", "3", "--keep", "all", "--out", "."], {
      cwd,
    });
    const [itf, trace] = readdirSync(cwd).filter((name) => name.includes("-run1."));
    const { states } = JSON.parse(readFileSync(join(cwd, itf!), "utf8"));
    expect(states).toHaveLength(keptIn(cwd)[0]!.length + 1);
    const again = await muchado(["replay", trace!], { cwd });
    expect(again.stdout).toMatch(/^can be followed: /);
  });
});

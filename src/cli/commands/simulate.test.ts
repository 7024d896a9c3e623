import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../report/test-schemas.ts";
import type { Document } from "../../verdict/document.ts";
import { counting, expectRefused, folder, muchado } from "../test-command.ts";
import { keptIn } from "../test-kept.ts";

function documentOf(stdout: string): Document {
  const document = JSON.parse(stdout) as Document;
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

  test("exits with 64 for a strategy that there is not", async () => {
    const cwd = folder({ "model.ts": counting() });
    await expectRefused(["simulate", "model.ts", "--strategy", "unifrom"], /did you mean `uniform`/, { cwd });
  });
});

describe.concurrent("muchado simulate --keep", () => {
  const pairsOf = (runs: readonly string[][]): string[] => {
    const pairs = runs.flatMap((run) => run.map((action, i) => `${run[i - 1] ?? "first"} ${action}`));
    return [...new Set(pairs)].sort();
  };

  test("writes each run, or as few as have every action and every two in a row that any run has", async () => {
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
});

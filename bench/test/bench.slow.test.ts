import { execFile, spawnSync } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { lacksCargo } from "../../src/systems/nodes/test/fixtures/cargo.ts";
import { isLong } from "../../src/test/fixtures/tiers.ts";
import { root } from "../contenders.ts";
import { measure } from "../measure.ts";
import { insert } from "../report.ts";

test.runIf(isLong)("the benchmark runs, and all explorers count the same states and steps", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    `${root}dist/bench/bench.js`,
    "spin",
    "--quick",
  ]);
  const hasCompiler = spawnSync("gcc", ["--version"]).error === undefined;
  const rows = hasCompiler
    ? ["Muchado, 1 worker", "C, plain", "C, prefetch", "C, limit"]
    : ["Muchado, 1 worker"];
  for (const row of rows) {
    expect(stdout).toContain(`| two-phase-commit, 7 participants | ${row} | 296,448 | 2,744,705 |`);
    expect(stdout).toContain(`| paxos, 3 ballots | ${row} | 185,369 | 1,350,915 |`);
  }
  expect(stdout).toContain("with all its properties, refinement among them");
  expect(stdout).toContain("`muchado --help`");
  expect(stdout).toMatch(/two workers that had nothing to share would be \d+\.\d\d times as fast/);
});

test.runIf(isLong && !lacksCargo)(
  "Stateright and Muchado count the same states of three models",
  async () => {
    const words = [`${root}dist/bench/bench.js`, "stateright", "--quick"];
    const { stdout } = await promisify(execFile)(process.execPath, words);
    expect(stdout).toContain("| two-phase-commit participants=5 | 8,832 |");
  },
);

test("the measurement of a process includes all its threads", async () => {
  const busy = "while (process.cpuUsage().user < 200_000); console.log('done');";
  const { wallSeconds, cpuSeconds, output, peakBytes } = await measure([process.execPath, "-e", busy]);
  expect(output).toBe("done\n");
  expect(wallSeconds).toBeGreaterThan(0);
  expect(cpuSeconds).toBeGreaterThan(0.15);
  if (process.platform === "linux") expect(peakBytes).toBeGreaterThan(10_000_000);
});

test("a process that fails is not measured, unless its exit code is expected", async () => {
  await expect(measure([process.execPath, "-e", "process.exit(3)"])).rejects.toThrow("exit code 3");
  await expect(measure(["false"], [0, 1])).resolves.toMatchObject({ output: "" });
});

test("new figures replace the old ones on the page, and leave the text around them", () => {
  const text = "before\n<!-- figures of spin -->\n\nold\n\n<!-- end of spin -->\nafter\n";
  expect(insert(insert(text, "spin", "first"), "spin", "new")).toBe(text.replace("old", "new"));
  expect(() => insert(text, "liveness", "new")).toThrow("no place for the figures");
});

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { root } from "../contenders.ts";

const bench = (...words: readonly string[]) =>
  spawnSync(process.execPath, [`${root}dist/bench/bench.js`, ...words], { encoding: "utf8" });

test("without a name, bench lists the benchmarks, including all that have figures on the page", () => {
  const { stdout, status } = bench();
  const listed = [...stdout.matchAll(/^ {2}(\w+) /gm)].map(([, name]) => name);
  const page = readFileSync(`${root}bench/README.md`, "utf8");
  const named = [...page.matchAll(/(?:<!-- figures of|npm run bench --) ([a-z]+)/g)].map(([, name]) => name);
  expect(listed).toEqual(expect.arrayContaining(named));
  expect(status).toBe(0);
});

test("an unknown name is refused with the list of benchmarks", () => {
  const { stderr, status } = bench("spinn");
  expect(stderr).toMatch(/^there is no benchmark "spinn"\n.*\n {2}spin /);
  expect(status).toBe(64);
});

test("a benchmark gets the arguments that follow its name", () => {
  expect(bench("against", "main", "--pairs", "0").stderr).toBe("--pairs takes a whole number from 1 up\n");
});

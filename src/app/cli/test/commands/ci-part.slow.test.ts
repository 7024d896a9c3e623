import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run, small, wrong } from "../fixtures/ci.ts";
import { counting, folder, muchado } from "../fixtures/command.ts";

const suite = {
  runs: [run("small.ts"), run("wrong.ts"), run("two.ts")],
  mutants: [{ target: "wrong.ts" }],
};
const files = { "small.ts": small, "wrong.ts": wrong, "two.ts": counting({ top: 2 }) };

test("the merged parts of a suite give the same answer as the whole suite", async () => {
  const cwd = folder({ ...files, "muchado.config.json": JSON.stringify(suite) });
  const ci = (...words: string[]) => muchado(["ci", "--workers", "1", "--quiet", ...words], { cwd });
  const whole = await ci("--json");

  const parts = [];
  for (const part of ["1/3", "2/3", "3/3"]) parts.push(await ci("--shard", part));
  expect(parts.map(({ exitCode }) => exitCode)).toEqual([0, 1, 0]);
  const merged = await ci("--merge", "muchado-parts", "--json");
  const timeless = (text: string): string => text.replaceAll(/"seconds": [\d.e-]+/g, '"seconds": 0');
  expect(timeless(merged.stdout)).toBe(timeless(whole.stdout));
  expect(merged.exitCode).toBe(whole.exitCode);

  const second = join(cwd, "muchado-parts/2-of-3.json");
  renameSync(second, `${second}.away`);
  const without = await ci("--merge", "muchado-parts");
  expect(without.exitCode).toBe(64);
  expect(without.stderr).toContain("muchado-parts: of 3 parts, 2/3 is missing");

  writeFileSync(second, readFileSync(join(cwd, "muchado-parts/1-of-3.json")));
  expect((await ci("--merge", "muchado-parts")).stderr).toContain("part 1 is there twice");

  renameSync(`${second}.away`, second);
  writeFileSync(join(cwd, "two.ts"), counting({ top: 1 }));
  expect((await ci("--merge", "muchado-parts")).stderr).toContain(
    "a model has changed since; run all parts again",
  );
});

test.each([
  [["--shard", "0/3"], "write which part of how many, as in 2/5"],
  [["--shard", "4/3"], "write which part of how many, as in 2/5"],
  [["--shard", "1/3", "--merge", "parts"], "write one of them"],
  [["--shard", "1/3", "--certify"], "write --certify with --merge"],
  [["--merge", "parts"], "--merge parts: it cannot be read"],
])("muchado ci %j is refused", async (words, message) => {
  const cwd = folder({ ...files, "muchado.config.json": JSON.stringify({ runs: [run("small.ts")] }) });
  const { exitCode, stderr } = await muchado(["ci", ...words], { cwd });
  expect(exitCode).toBe(64);
  expect(stderr).toContain(message);
});

test("parts of a suite merge from any folder, but not after an expected verdict has changed", async () => {
  const config = (expected: string) => JSON.stringify({ runs: [run("wrong.ts", { expected })] });
  const cwd = folder({ ...files, "muchado.config.json": config("violated") });
  const path = join(cwd, "muchado.config.json");
  const merge = async (from: string) =>
    (await muchado(["ci", "--config", path, "--merge", join(cwd, "muchado-parts")], { cwd: from })).exitCode;
  await muchado(["ci", "--shard", "1/1", "--workers", "1"], { cwd });
  const elsewhere = await merge(join(cwd, "muchado-parts"));
  writeFileSync(path, config("holds"));
  expect([elsewhere, await merge(cwd)]).toEqual([0, 64]);
});

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { loadCatalog } from "../../../../../models/catalog.ts";
import { muchado } from "../../../cli/test/fixtures/command.ts";
import { isFirstReleaseDigest } from "../../old-formats/old-digests.ts";
import { modelWithLegacyTimeBound } from "../../old-formats/released-times.ts";

const cwd = fileURLToPath(new URL("../../../../../../results/released/catalog/", import.meta.url));

test.each([
  ["two-phase-commit --bound participants=5", "8,832 states, 58,145 steps"],
  ["single-paxos --bound ballots=2", "6,545 states, 29,798 steps"],
  ["cas-paxos --bound ballots=2", "6,545 states, 29,798 steps"],
  ["multi-paxos", "7,733 states, 34,159 steps"],
  ["vertical-paxos", "12,922 states, 58,400 steps"],
  ["chain-replication", "15,408 states, 63,908 steps"],
  ["mutex_over_multi_paxos", "11,764 states, 46,403 steps"],
])("a checkpoint that the first release wrote of %s resumes to the same counts", async (target, counts) => {
  const words = target.split(" ");
  const { stdout, stderr, exitCode } = await muchado(
    ["check", ...words, "--resume", `${words[0]}.checkpoint`],
    { cwd },
  );
  expect(stdout, stderr).toContain(counts);
  expect(exitCode).toBe(0);
});

test.each([
  ["single-paxos/proposes-own-value", /^$/],
  ["vertical-paxos/no-fencing", /laid out in another way, so \S+ begins anew/],
  ["KV_preempted", /stated the theorem differently, so \S+ begins anew/],
])("a checkpoint of %s leads to the same violation as a new search", async (target, remark) => {
  const run = (...words: string[]) =>
    muchado(["check", target, "--workers", "1", "--quiet", ...words], { cwd });
  const fresh = await run();
  const resumed = await run("--resume", `${target.split("/").at(-1)}.checkpoint`);
  expect(resumed.stderr).toMatch(remark);
  expect(resumed.stdout).toContain(/^.* steps, depth \d+/.exec(fresh.stdout)![0]);
  expect(resumed.exitCode).toBe(fresh.exitCode);
});

test("the first release's digests still match all bundled models except the rewritten KV_preempted", async () => {
  const digests: Record<string, string> = JSON.parse(readFileSync(join(cwd, "digests.json"), "utf8"));
  const catalog = await loadCatalog();
  const unknown: string[] = [];
  for (const [name, digest] of Object.entries(digests)) {
    const { reference } = catalog.find(({ model }) => model.name === name)!;
    if (!(await isFirstReleaseDigest(modelWithLegacyTimeBound(reference), digest))) unknown.push(name);
    expect(await isFirstReleaseDigest(reference, "0".repeat(64))).toBe(false);
  }
  expect(unknown).toEqual(["KV_preempted"]);
});

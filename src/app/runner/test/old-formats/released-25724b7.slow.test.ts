/** Files that release 25724b7 wrote; `results/released/README.md` says how. The figures are those of its whole searches. */

import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { loadCatalog } from "../../../../../models/catalog.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { RELEASED_DIGEST_SCHEME } from "../../old-formats/old-digests.ts";
import { modelWithLegacyTimeBound } from "../../old-formats/released-times.ts";
import { moduleDigest } from "../../targets/model-digest.ts";

const cwd = folder();
beforeAll(() =>
  cpSync(new URL("../../../../../../results/released/25724b7/", import.meta.url), cwd, { recursive: true }),
);
const run = (line: string) => muchado(line.split(" "), { cwd });

test.each([
  ["lease.trace", "c1: grant(to: c1)", "2 clients hold the lock"],
  ["lease.trace.json", "c1: grant(to: c1)", "2 clients hold the lock"],
  ["retry.trace", "c1: get(): count.pull() = OK (n = 0)", "c1's get answered 0"],
  ["retry.trace.json", "c1: get(): count.pull() = OK (n = 0)", "c1's get answered 0"],
])("%s is shown and replayed", async (trace, lastStep, why) => {
  const shown = await run(`show traces/${trace}`);
  expect(shown).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`3  ${lastStep}`) });
  const replayed = await run(`replay traces/${trace}`);
  expect(replayed).toMatchObject({ exitCode: 1, stdout: expect.stringMatching(/^still fails.* at step 3/) });
  expect(replayed.stdout).toContain(why);
});

test.each([
  ["counters", "counters.ts", "343 states, 1,239 steps, depth 15"],
  ["counters-symmetry", "counters.ts --reduce symmetry", "84 states, 297 steps, depth 15"],
  ["journal", "journal.ts", "765 states, 1,272 steps, depth 8"],
  ["wide", "wide.ts", "729 states, 1,944 steps, depth 24"],
  ["wide", "wide.ts --disk states", "729 states, 1,944 steps, depth 24"],
  ["wide-symmetry", "wide.ts --reduce symmetry", "165 states, 440 steps, depth 24"],
  ["visits", "visits.ado", "7,106 states, 24,320 steps, depth 23"],
  ["lock-symmetry", "lock.ado --reduce symmetry", "167 states, 433 steps, depth 12"],
  ["raft", "raft", "8,131 states, 30,384 steps, depth 15"],
  ["multi-paxos", "multi-paxos", "7,733 states, 34,159 steps, depth 19"],
  ["multi-paxos-c", "multi-paxos-c --bound nodes=2", "800 states, 2,897 steps, depth 14"],
  ["mutex_over_multi_paxos", "mutex_over_multi_paxos", "11,764 states, 46,403 steps, depth 24"],
])("the checkpoint %s resumes `check %s` to the counts of a whole search", async (name, target, counts) => {
  // A search that begins anew would say so on stderr.
  expect(await run(`check ${target} --resume checkpoints/${name}.checkpoint --workers 1 --quiet`)).toEqual({
    exitCode: 0,
    stdout: expect.stringContaining(counts),
    stderr: "",
  });
});

test.each([
  ["the parts of a suite merge", "--merge parts"],
  ["a new search repeats the figures", "--workers 1"],
])("a suite of release 25724b7 keeps its certificates, and %s", async (_, options) => {
  const { stdout, stderr, exitCode } = await run(`ci ${options} --json --quiet`);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({
    gates: [],
    runs: [
      { verdict: "holds", states: 343 },
      { verdict: "violated" },
      { verdict: "holds", states: 765 },
      { verdict: "holds", states: 165 },
      { verdict: "holds", states: 853 },
      { verdict: "holds", states: 288 },
    ],
    mutants: [{}],
  });
});

test("every built-in target keeps its digest from release 25724b7", async () => {
  const digests: Record<string, string> = JSON.parse(readFileSync(join(cwd, "digests.json"), "utf8"));
  const now: Record<string, string> = {};
  for (const { model, reference } of await loadCatalog())
    now[model.name] = await moduleDigest(modelWithLegacyTimeBound(reference), RELEASED_DIGEST_SCHEME);
  expect(now).toMatchObject(digests);
});

test("stored results of Raft with at most six entries stay valid, and a search goes further", async () => {
  const inRaft = (line: string) => muchado(line.split(" "), { cwd: join(cwd, "raft") });
  const check = "check raft --bound servers=2 --bound terms=4 --bound entries=2 --faults crash=0 --quiet";
  expect(await inRaft("ci --quiet")).toMatchObject({ exitCode: 0 });
  const resumed = await inRaft(`${check} --resume raft.checkpoint`);
  expect(resumed.stdout).toContain("4,991 states, 15,700 steps");
  expect(resumed.stderr).toContain("it goes on with that version's model");
  expect((await inRaft(check)).stdout).toContain("5,073 states, 16,314 steps");
});

test("a checkpoint under symmetry resumes, though ids are now sorted by finer keys", async () => {
  const { stdout } = await run("check raft --reduce symmetry --resume raft/raft-symmetry.checkpoint");
  expect(stdout).toContain("1,401 states, 5,209 steps");
});

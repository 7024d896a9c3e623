/** Files that release a9bfe7f wrote; `results/released/README.md` says how. The figures are those of its whole searches. */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../../systems/nodes/nodes.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";

const cwd = folder();
beforeAll(() =>
  cpSync(new URL("../../../../../../results/released/a9bfe7f/", import.meta.url), cwd, { recursive: true }),
);
const environment = { XDG_CACHE_HOME: folder() };
const run = (line: string) => muchado(line.split(" "), { cwd, environment });

test.each([
  ["votes", "votes.ts --reduce dead", "309 states, 852 steps, depth 8"],
  ["declared", "declared.ts --reduce dead", "309 states, 852 steps, depth 8"],
  ["servers", "servers.ts", "46 states, 69 steps, depth 5"],
  ["elector", "elector.ts --faults crash=1", "2,956 states, 9,048 steps, depth 10"],
])("the checkpoint %s resumes `check %s` to the counts of a whole search", async (name, target, counts) => {
  const resumed = await run(`check ${target} --resume checkpoints/${name}.checkpoint --workers 1 --quiet`);
  expect(resumed).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(counts) });
  // A search that begins anew would say so too.
  expect(resumed.stderr).toMatch(
    /^(muchado: \S+ this search began without commit-grows.*\n)?(muchado: \S+ may read files or the environment.*\n)?$/,
  );
  expect(resumed.stdout.includes("not checked: commit-grows")).toBe(["servers", "elector"].includes(name));
});

test("a checkpoint with the dumps of an older Node can be resumed in stages, and on two workers", async () => {
  const first = "--resume checkpoints/servers.checkpoint --max-depth 4 --checkpoint later.checkpoint";
  expect(await run(`check servers.ts ${first} --workers 2`)).toMatchObject({ exitCode: 2 });
  expect(await run("check servers.ts --resume later.checkpoint --workers 2")).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining("46 states, 69 steps, depth 5"),
  });
});

test("a library's old certificate stays valid without the property commit-grows, until --certify adds it", async () => {
  const own = { cwd: folder(), environment };
  for (const file of ["servers.ts", "server.ts"]) cpSync(join(cwd, file), join(own.cwd, file));
  const ci = (properties: string[] | undefined, ...flags: string[]) => {
    const config = { certificates: "certificates", runs: [{ target: "servers.ts", properties }] };
    writeFileSync(join(own.cwd, "muchado.config.json"), JSON.stringify(config));
    return muchado(["ci", "--json", "--quiet", "--workers", "1", ...flags], own);
  };
  const released = [
    "no-trap",
    "term-grows",
    "one-leader",
    "agreement",
    "committed-on-quorum",
    "log-match",
    "refines-ado",
  ];
  expect((await ci(released, "--certify")).exitCode).toBe(0);
  const kept = await ci(undefined);
  expect(kept).toMatchObject({ exitCode: 0, stderr: expect.stringContaining("as an earlier version") });
  const checked = ({ stdout }: { stdout: string }) =>
    (JSON.parse(stdout).runs[0] as Run).properties.map(({ name }) => name);
  expect(checked(kept)).not.toContain("commit-grows");
  expect(checked(await ci(undefined, "--certify"))).toContain("commit-grows");
});

test.each(["weak.trace", "weak.trace.json"])("%s is shown and replayed", async (trace) => {
  const shown = await run(`show traces/${trace}`);
  expect(shown).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/^not inductive weak.ts/) });
  expect(shown.stdout).toContain("1  c2: write(by: c2)");
  const replayed = await run(`replay traces/${trace}`);
  expect(replayed).toMatchObject({ exitCode: 1, stdout: expect.stringMatching(/^still fails.* at step 1/) });
});

test.each(
  sampleOf(
    [
      ["a suite runs", "--workers 1"],
      ["its parts merge", "--merge parts"],
    ],
    1,
  ),
)("a suite of release a9bfe7f keeps its certificates and proves again, and %s", async (_, options) => {
  const { stdout, stderr, exitCode } = await run(`ci ${options} --json --quiet`);
  expect(exitCode, stdout + stderr).toBe(0);
  const { gates, runs } = JSON.parse(stdout);
  expect(gates).toEqual([]);
  expect(runs).toMatchObject([
    { verdict: "holds", states: 147 },
    { proof: { verdict: "proved", free: ["clients", "tokens"] } },
    { proof: { verdict: "proved", free: ["tokens"], fixed: { clients: 2 } } },
    { proof: { verdict: "proved", free: ["participants"] } },
  ]);
  const stored: Run[] = JSON.parse(readFileSync(join(cwd, "parts/1-of-1.json"), "utf8")).runs;
  for (const [i, { seconds, isRecalled }] of (runs as Run[]).entries())
    if (i > 0) expect([isRecalled, seconds === stored[i]!.seconds]).toEqual([undefined, false]);
});

test("a proof's certificate from release a9bfe7f fails ci once the model has changed", async () => {
  const changed = folder();
  cpSync(cwd, changed, { recursive: true });
  const text = readFileSync(join(cwd, "fenced.ts"), "utf8");
  writeFileSync(join(changed, "fenced.ts"), text.replace("with one token", "with the same token"));
  const { stdout, exitCode } = await muchado(["ci", "--json", "--quiet"], { cwd: changed, environment });
  const objection = { gate: "certificate", message: expect.stringContaining("the model has changed") };
  expect([exitCode, JSON.parse(stdout).gates]).toMatchObject([3, [objection, objection, objection]]);
});

describe("a harness program of release a9bfe7f", () => {
  test("understands every input of a search", async () => {
    const { stdout } = await run("check program/keeper.ts --workers 1 --json --quiet");
    expect(JSON.parse(stdout).runs).toMatchObject([
      { verdict: "violated", properties: expect.arrayContaining([violation("n1 failed: asked to fail")]) },
      { verdict: "holds", states: 12, transitions: 12, depth: 4, vacuous: [] },
    ]);
  });

  const violation = (why: string) => expect.objectContaining({ name: "no-trap", why });

  test("is understood in each reply of the recorded conversation", () => {
    const host = program({ command: [process.execPath, "keeper.mjs"], folder: join(cwd, "program") });
    const conversation = readFileSync(join(cwd, "program/conversation.txt"), "utf8");
    const exchanges = [...conversation.matchAll(/^> (.*)\r?\n< (.*)/gm)];
    expect(exchanges).toHaveLength(34);
    for (const [, line, reply] of exchanges) {
      const { failure, effects, observed, dump } = JSON.parse(reply!);
      const outcome = failure === undefined ? { effects: effects ?? [], observed, dump } : { failure };
      expect(host.run(JSON.parse(line!).inputs)).toEqual(outcome);
    }
  });
});

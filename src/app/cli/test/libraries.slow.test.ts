/** The commands on black-box nodes, with worker threads. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { expectRefused, folder, muchado } from "./fixtures/command.ts";

const fixture = fileURLToPath(new URL("../../../systems/nodes/test/fixtures/small-raft.js", import.meta.url));
const harness = (mistake: string): string =>
  `import { smallRaft } from ${JSON.stringify(fixture)}; export default smallRaft(${mistake}, { symmetric: true });`;
const files = { "good.js": harness("undefined"), "bad.js": harness('"sends-first"') };

async function runOf(cwd: string, command: string) {
  const { stdout } = await muchado([...command.split(" "), "--json"], { cwd });
  return JSON.parse(stdout).runs[0];
}

test.runIf(isLong)(
  "a library's search has the same figures on one thread, on three, and from a checkpoint",
  async () => {
    const cwd = folder(files);
    const whole = { verdict: "holds", states: 1527, transitions: 3850, vacuous: [] };
    expect(await runOf(cwd, "check good.js --workers 1")).toMatchObject(whole);
    expect(await runOf(cwd, "check good.js --workers 3")).toMatchObject(whole);
    expect(await runOf(cwd, "check good.js --max-states 500 --checkpoint saved")).toMatchObject({
      limit: "states",
    });
    expect(await runOf(cwd, "check good.js --resume saved")).toMatchObject(whole);
  },
);

test("a library's trace replays, diverges on mended code, and lists the inputs of each node", async () => {
  const cwd = folder(files);
  await muchado("check bad.js --property committed-on-quorum --out runs".split(" "), { cwd });
  const trace = join("runs", readdirSync(join(cwd, "runs")).find((name) => name.endsWith("quorum.trace"))!);
  expect((await muchado(["replay", trace], { cwd })).stdout).toMatch(/^still fails/);
  expect((await muchado(["replay", trace, "--target", "good.js"], { cwd })).stdout).toMatch(
    /^diverges.*at step 5/,
  );
  const { nodes } = JSON.parse((await muchado(["show", trace, "--export", "inputs"], { cwd })).stdout);
  expect(nodes[0].map(({ input }: { input: { kind: string } }) => input.kind)).toEqual([
    "start",
    "timer",
    "message",
    "request",
    "message",
  ]);
});

test("simulating a library with one seed gives the same counts and coverage on one worker and on two", async () => {
  const cwd = folder(files);
  const command = "simulate good.js --seed 1 --runs 200 --steps 1000 --workers";
  const [one, two] = [await runOf(cwd, `${command} 1`), await runOf(cwd, `${command} 2`)];
  expect(one).toMatchObject({ simulation: { runs: 200, unseen: [] }, failure: null });
  expect([two.states, two.coverage]).toEqual([one.states, one.coverage]);
});

test("ci checks a harness and its mutant", async () => {
  const config =
    'export default { runs: [{ target: "good.js", counts: { states: 1527 } }], mutants: [{ target: "bad.js" }] };';
  const { exitCode, stdout } = await muchado(["ci"], {
    cwd: folder({ ...files, "muchado.config.js": config }),
  });
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining("good.js")]);
});

test.for(["symmetry", "order"])("--reduce %s is refused for a library", async (reduction) => {
  await expectRefused(["check", "good.js", "--reduce", reduction], /is not possible: .*black-box nodes/, {
    cwd: folder(files),
  });
});

/** Files that release 3383f2e wrote; `results/released/README.md` says how. */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readRevisions } from "../../../../../build/revisions.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";

const released = new URL("../../../../../../results/released/3383f2e/", import.meta.url);

function copyOf(part: string): string {
  const cwd = folder();
  cpSync(new URL(part, released), cwd, { recursive: true });
  return cwd;
}

const run = (line: string, cwd: string) => muchado(line.split(" "), { cwd });

test("every built-in model keeps its revision from release 3383f2e", () => {
  expect(readRevisions()).toMatchObject(
    JSON.parse(readFileSync(new URL("revisions.json", released), "utf8")),
  );
});

test("the default suite's certificates from release 3383f2e stay valid", async () => {
  const { stdout, exitCode } = await run("ci --json --quiet", copyOf("suite"));
  expect([exitCode, JSON.parse(stdout).gates]).toEqual([0, []]);
});

describe("bundled theorems that had a bound on times", () => {
  test.each([
    ["certificates", "ci", "certificates"],
    ["pinned counts", "ci", false],
    ["parts", "ci --merge parts", false],
  ])("pass with their %s", async (_, line, certificates) => {
    const cwd = copyOf("theorems");
    const config = join(cwd, "muchado.config.json");
    writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), certificates }));
    const { runs, gates } = JSON.parse((await run(`${line} --json --quiet`, cwd)).stdout);
    expect(runs[0]).toMatchObject({ verdict: "holds", bounds: { times: 3 }, states: 9886 });
    expect(gates).toEqual([]);
  });

  test.each([
    ["KV_correct --resume KV_correct.checkpoint", [9886]],
    ["KV_correct --bound times=3 --resume KV_correct.checkpoint", [9886]],
    ["mutex TM_repaired_transaction --resume checkpoints", [2476, 182]],
  ])("resume with `check %s`", async (line, states) => {
    const { stdout, stderr } = await run(`check ${line} --json --quiet --workers 1`, copyOf("theorems"));
    expect(JSON.parse(stdout).runs.map((one: Run) => one.states)).toEqual(states);
    expect(stderr).toMatch(
      /^muchado: \S+ an earlier version began this search, so it goes on with times=\d\n$/,
    );
  });

  test("replay their traces", async () => {
    const { stdout } = await run("replay witness.trace --json", copyOf("theorems"));
    expect(JSON.parse(stdout)).toMatchObject({ outcome: "fails" });
  });
});

describe("a sweep stored by release 3383f2e", () => {
  test("has its results recalled", async () => {
    const { stdout } = await run("sweep lease.ts --faults expire=0 --results held --json", copyOf("."));
    expect(JSON.parse(stdout).runs[0].sweep).toMatchObject({
      recalled: 5,
      held: [{ bounds: { clients: 5 } }],
    });
  });

  test("has its violation repeated", async () => {
    const { stdout } = await run("sweep lease.ts --results violated --json", copyOf("."));
    expect(JSON.parse(stdout).runs[0]).toMatchObject({
      verdict: "violated",
      faults: { expire: 2 },
      sweep: { searched: 0 },
    });
  });
});

test("an invariant that release 3383f2e inferred is still proved", async () => {
  const { stdout, exitCode } = await run("prove inferred/weak-inferred.ts --quiet", copyOf("."));
  expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/^proved .* 3 conjuncts/)]);
});

/** Files that release ebc706bf wrote; `results/released/README.md` says how. The figures are those of its whole searches. */

import { cpSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { lacksJava } from "../../../../systems/nodes/hosts/java/test/fixtures/java.ts";
import { lacksPython } from "../../../../systems/nodes/hosts/python/test/fixtures/python.ts";
import { lacksCargo } from "../../../../systems/nodes/test/fixtures/cargo.ts";
import { lacksGo } from "../../../../systems/nodes/test/process/fixtures/go.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { folder, muchado, project } from "../../../cli/test/fixtures/command.ts";

const released = new URL("../../../../../../results/released/ebc706bf/", import.meta.url);
const environment = { XDG_CACHE_HOME: folder() };

/** A copy of one of the folders, at the same place below a `node_modules`. */
function copyOf(part: string): string {
  const cwd = join(project({}), part);
  cpSync(new URL(part, released), cwd, { recursive: true });
  return cwd;
}

const run = (line: string, cwd: string) => muchado(line.split(" "), { cwd, environment });

async function documentOf(line: string, cwd: string): Promise<{ runs: Run[]; gates?: unknown[] }> {
  const { stdout, stderr, exitCode } = await run(`${line} --json --quiet`, cwd);
  expect(exitCode, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
}

describe("a project from `init`", () => {
  test.for([
    ["application", [5622, 2518]],
    ["protocol", [11603, 9050]],
  ] as const)("passes `ci` if its kind is %s", async ([kind, states]) => {
    const { runs } = await documentOf("ci --workers 1", copyOf(`init/${kind}`));
    expect(runs.map((one) => one.states)).toEqual(states);
  });

  test.for([
    ["javascript", 202, false],
    ["python", 103, lacksPython],
    ["go", 103, lacksGo || !isLong],
    ["java", 103, lacksJava || !isLong],
    ["rust", 103, lacksCargo || !isLong],
  ] as const)("checks its library in %s", async ([kind, states, isSkipped], { skip }) => {
    skip(isSkipped);
    const line = "check model.ts --bound election=1 --faults crash=0 --workers 1";
    const { runs } = await documentOf(line, copyOf(`init/${kind}`));
    expect(runs).toMatchObject([{ verdict: "holds", states }]);
  });
});

test("the known violations of a model file and of JavaScript nodes pass under their ids", async () => {
  const { runs } = await documentOf("check stock.js voters.ts --workers 1", copyOf("known"));
  expect(runs.flatMap(({ violations }) => violations!.map(({ id }) => id)).sort()).toEqual([
    "no-trap-b224ecd3",
    "one-leader-f17fa37c",
    "refines-ado-087262e2",
    "stocked-8bdce700",
  ]);
});

test("the known violations of a program pass", async () => {
  const { runs } = await documentOf("check shop.ado --workers 1", copyOf("known"));
  expect(runs).toMatchObject([{ known: { gone: [], unmet: [] } }, { known: { gone: [], unmet: [] } }]);
});

describe("a program whose calls are requests", () => {
  test.for(["--workers 1", "--merge parts"])("keeps its certificates with `ci %s`", async (options) => {
    const { gates, runs } = await documentOf(`ci ${options}`, copyOf("programs"));
    expect(gates).toEqual([]);
    expect(runs).toMatchObject([
      { verdict: "holds", states: 1235 },
      { verdict: "holds", states: 1193 },
      { proof: { verdict: "proved" } },
      { proof: { verdict: "proved" } },
    ]);
  });

  test.for([
    ["never_negative", "never_negative", "1,235 states, 4,080 steps, depth 17"],
    ["once", "once", "1,193 states, 4,736 steps, depth 13"],
    ["once-symmetry", "once --reduce symmetry", "601 states, 2,394 steps, depth 13"],
  ])("resumes the checkpoint %s to the counts of a whole search", async ([name, theorem, counts]) => {
    const line = `check till.ado:${theorem} --resume checkpoints/${name}.checkpoint --workers 1 --quiet`;
    // A search that begins anew would say so on stderr.
    expect(await run(line, copyOf("programs"))).toEqual({
      exitCode: 0,
      stdout: expect.stringContaining(counts!),
      stderr: "",
    });
  });

  test.for(["twice.trace", "twice.trace.json"])("has its %s shown and replayed", async (trace) => {
    const cwd = copyOf("programs");
    const shown = await run(`show traces/${trace}`, cwd);
    expect(shown).toMatchObject({ exitCode: 0, stdout: expect.stringContaining("read returned 2") });
    const replayed = await run(`replay traces/${trace} --json`, cwd);
    expect(JSON.parse(replayed.stdout)).toMatchObject({ outcome: "fails" });
  });

  test("has the results of its sweep recalled", async () => {
    const line = "sweep till.ado:once --faults crash=..1,lost=..1 --results held --workers 1";
    const { runs } = await documentOf(line, copyOf("programs"));
    expect(runs[0]!.sweep).toMatchObject({ recalled: 4, held: [{ states: 1193 }] });
  });

  test("has the results of its sweep recalled by a sweep that adds late requests", async () => {
    const line = "sweep till.ado:once --faults crash=..1,lost=..1,late=..1 --results held --workers 1";
    const { runs } = await documentOf(line, copyOf("programs"));
    expect(runs[0]!.sweep!.recalled).toBeGreaterThan(0);
  });

  test("has the violation of its sweep repeated", async () => {
    const { stdout } = await run("sweep till.ado:twice --results violated --json", copyOf("programs"));
    expect(JSON.parse(stdout).runs[0]).toMatchObject({ verdict: "violated", sweep: { searched: 0 } });
  });
});

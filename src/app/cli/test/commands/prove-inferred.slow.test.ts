import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { muchado } from "../fixtures/command.ts";
import { project, proof } from "../fixtures/prove-command.ts";

test.runIf(isLong).for(["single-paxos", "cas-paxos"])("%s is proved by inference alone", async (name) => {
  const { verdict, conjuncts, inferred } = await proof(project(""), name, "--infer");
  expect([verdict, conjuncts.length]).toEqual(["proved", inferred.conjuncts.length]);
});

test.runIf(isLong)(
  "the inferred file for a bundled model imports it by name, and is proved in any folder",
  async () => {
    const here = project("");
    await proof(here, "two-phase-commit", "--infer", "--out", "out");
    const text = readFileSync(join(here.cwd, "out/two-phase-commit-inferred.ts"), "utf8");
    expect(text).toContain('import model from "muchado/models/two-phase-commit";');
    const elsewhere = { ...here, cwd: project("", { "moved.ts": text }).cwd };
    const { exitCode, stdout, stderr } = await muchado(["prove", "moved.ts", "--quiet"], elsewhere);
    expect([exitCode, stderr]).toEqual([0, ""]);
    expect(stdout).toMatch(/^proved moved.ts /);
  },
);

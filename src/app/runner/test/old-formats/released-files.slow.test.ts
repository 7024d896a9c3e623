import { cpSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";

/** What users of the first release have on their disks; its README says how it was made. */
const released = fileURLToPath(new URL("../../../../../../results/released/", import.meta.url));

describe("files of the first release", () => {
  const cwd = folder();
  beforeAll(() => cpSync(released, cwd, { recursive: true }));
  const run = (...words: string[]) => muchado([...words, "--workers", "1"], { cwd });

  test.each(["lease.trace", "lease.trace.json"])("are shown and replayed: %s", async (trace) => {
    const shown = await muchado(["show", trace], { cwd });
    expect(shown.exitCode).toBe(0);
    expect(shown.stdout).toContain("grant(to: c2)");
    const replayed = await muchado(["replay", trace], { cwd });
    expect(replayed.stdout).toContain("still fails");
    expect(replayed.exitCode).toBe(1);
  });

  test("include a checkpoint that resumes to the states of the whole search", async () => {
    const { stdout, exitCode } = await run("check", "counters.ts", "--resume", "counters.checkpoint");
    expect(stdout).toContain("343 states, 1,239 steps, depth 15");
    expect(exitCode).toBe(0);
  });

  test("still replay, resume and pass ci for programs that now have fewer states and steps", async () => {
    const programs = { cwd: join(cwd, "programs") };
    const replayed = await muchado(["replay", "retry.trace"], programs);
    expect(replayed.stdout).toContain("still fails");
    const resumed = await muchado(["check", "visits.ado", "--resume", "visits.checkpoint"], programs);
    expect(resumed.stdout).toContain("10,970 states, 37,886 steps, depth 23");
    const { stdout, exitCode } = await muchado(["ci", "--workers", "1"], programs);
    expect(stdout).toContain("no gate failed");
    expect(exitCode).toBe(0);
    const checked = await muchado(["check", "visits.ado"], programs);
    expect(checked.stdout).toContain("7,106 states, 24,320 steps, depth 23");
  });

  test("configure a pipeline, whose certificate stays valid", async () => {
    const { stdout, exitCode } = await run("ci");
    expect(stdout).not.toContain("certificate");
    expect(exitCode).toBe(0);
  });
});

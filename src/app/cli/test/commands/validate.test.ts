import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { folder, muchado } from "../fixtures/command.ts";
import { files, words } from "../fixtures/logs.ts";

describe("muchado validate", () => {
  test("writes a replayable run for a log that is explained", async () => {
    const cwd = folder(files);
    const { exitCode, stdout } = await muchado(["validate", "good.log", ...words, "--out", "run.trace"], {
      cwd,
    });
    expect(stdout).toMatch(/^explained good\.log by two-phase-commit .*: 5 events, 3 steps filled in, /);
    expect(exitCode).toBe(0);
    const again = await muchado(["replay", "run.trace"], { cwd });
    expect([again.exitCode, again.stdout]).toEqual([0, expect.stringMatching(/^can be followed: /)]);
  });

  test("prints a document that its schema describes, with the event that cannot come next", async () => {
    const { exitCode, stdout } = await muchado(["validate", "bad.log", ...words, "--json"], {
      cwd: folder(files),
    });
    const document = JSON.parse(stdout);
    expect(schemaErrors("validate", document)).toBeNull();
    expect(document).toMatchObject({ verdict: "not explained", end: [{ place: "bad.log:5" }], exitCode: 1 });
    expect(exitCode).toBe(1);
  });
});

import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { counting, folder, muchado, telling } from "./fixtures/command.ts";

/** Runs a command, and sends Ctrl-C to its whole process group once the model says that it is searched. */
async function interrupted(line: string, top: number) {
  const cwd = folder({ "model.ts": counting({ properties: telling, top }) });
  let isSent = false;
  const outcome = await muchado(line.split(" "), {
    cwd,
    isDetached: true,
    meanwhile: (child) =>
      child.stderr!.on("data", (text: string) => {
        if (isSent || !text.includes("searching")) return;
        isSent = true;
        process.kill(-child.pid!, "SIGINT");
      }),
  });
  return { ...outcome, cwd };
}

describe.skipIf(process.platform === "win32")("Ctrl-C, which ends the bundler's process too,", () => {
  test.each([
    ["mutants model.ts --generate", 3],
    ["sweep model.ts --accept --known known.json --results sweeps", 3],
  ])("ends `%s` with 130", async (line, top) => {
    const { exitCode, stderr } = await interrupted(line, top);
    expect(stderr).not.toContain("The service");
    expect(exitCode).toBe(130);
  });

  test("leaves a checkpoint", async () => {
    const { exitCode, cwd } = await interrupted("check model.ts --checkpoint kept", 100_000);
    expect([exitCode, existsSync(join(cwd, "kept"))]).toEqual([130, true]);
  });
});

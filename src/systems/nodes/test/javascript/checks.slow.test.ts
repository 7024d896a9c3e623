import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { folder, muchado } from "../../../../app/cli/test/fixtures/command.ts";

const root = new URL("../../../../../../", import.meta.url);

test("a harness of at most 25 lines finds that a plain JavaScript class elects two leaders", async () => {
  const file = fileURLToPath(new URL("src/systems/nodes/test/javascript/fixtures/voter-model.ts", root));
  const { exitCode, stdout } = await muchado(["check", file, "--workers", "1"], { cwd: folder() });
  expect(stdout).toMatch(/one-leader: n\d and n\d both lead term 1/);
  expect(exitCode).toBe(1);
  expect(readFileSync(file, "utf8").trimEnd().split("\n").length).toBeLessThanOrEqual(25);
});

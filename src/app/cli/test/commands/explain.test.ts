import { expect, test } from "vitest";
import { expectRefused, folder, muchado } from "../fixtures/command.ts";

test("explain prints each entry that it is asked for", async () => {
  const { exitCode, stdout } = await muchado(["explain", "pullpre", "applied-log"], { cwd: folder() });
  expect(stdout).toMatch(/^PullPre: .*\n {2}Demands: [\s\S]*\n\napplied-log: .*\n {2}Assumes: /);
  expect(exitCode).toBe(0);
});

test("explain refuses an unknown id", () =>
  expectRefused(["explain", "go", "javscript"], /did you mean `javascript`\?$/, { cwd: folder() }));

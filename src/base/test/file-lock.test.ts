import { readdirSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../app/cli/test/fixtures/command.ts";
import { withFileLock } from "../file-lock.ts";

test("A lock is given up even if its work throws", () => {
  const cwd = folder();
  expect(() => withFileLock(join(cwd, "file"), () => JSON.parse("{"))).toThrow(SyntaxError);
  expect(readdirSync(cwd)).toEqual([]);
});

test("The lock of a command that was killed long ago is removed", () => {
  const cwd = folder({ ".file.lock-killed": "" });
  utimesSync(join(cwd, ".file.lock-killed"), 1, 1);
  expect(withFileLock(join(cwd, "file"), () => "done")).toBe("done");
  expect(readdirSync(cwd)).toEqual([]);
});

test("A lock that cannot be written names its file", () => {
  expect(() => withFileLock(join(folder(), "missing/file"), () => {})).toThrow(/file cannot be written/);
});

import { chmodSync, lstatSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../app/cli/test/fixtures/command.ts";
import { writeAtomically } from "../atomic-write.ts";
import { writeFailureOf } from "../write-error.ts";

test("An atomic write follows a link, and keeps the mode of the file", () => {
  const cwd = folder({ real: "old" });
  const [real, link] = [join(cwd, "real"), join(cwd, "link")];
  chmodSync(real, 0o660);
  symlinkSync(real, link);
  writeAtomically(link, "new");
  expect([readFileSync(real, "utf8"), statSync(real).mode & 0o777]).toEqual(["new", 0o660]);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
});

test("An atomic write that fails names the file, and leaves nothing behind", () => {
  const cwd = folder();
  const taken = join(cwd, "taken");
  mkdirSync(taken);
  expect(() => writeAtomically(taken, "new")).toThrow(/^\S.*taken cannot be written: [a-z ]+ \(E[A-Z]+\)$/);
  expect(readdirSync(cwd)).toEqual(["taken"]);
});

test.for([
  [{ code: "ENOSPC", syscall: "write" }, true],
  [{ code: "EFBIG", syscall: "write" }, true],
  [{ code: "UNKNOWN", errno: -constants.errno.EDQUOT }, true],
  [{ code: "ENOSPC", syscall: "watch" }, false],
  [{ code: "EACCES", syscall: "open" }, false],
  [null, false],
] as const)("Whether %j means a full disk: %s", ([error, isDiskFull]) => {
  expect(writeFailureOf(error).isDiskFull).toBe(isDiskFull);
});

import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { folder } from "./fixtures/command.ts";

const inPackage = (path: string): string => fileURLToPath(new URL(`../../../../../${path}`, import.meta.url));

test("the declarations compile in a strict project without skipLibCheck and without Node's types", () => {
  const doors = ["index", "systems/language/load", "systems/compiled/compiled-system", "app/testing/drive"];
  const flags = "--strict --noEmit --module nodenext --target es2026 --listFiles".split(" ");
  const words = [
    inPackage("node_modules/typescript/bin/tsc"),
    ...flags,
    ...doors.map((door) => inPackage(`lib/src/${door}.d.ts`)),
  ];
  const { stdout, status } = spawnSync(process.execPath, words, { cwd: folder(), encoding: "utf8" });
  expect(stdout.split("\n").filter((line) => /error TS|@types\/node/.test(line))).toEqual([]);
  expect(status).toBe(0);
});

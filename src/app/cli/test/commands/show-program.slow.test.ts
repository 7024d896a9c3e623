import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { folder, muchado } from "../fixtures/command.ts";

test("show names a program's client and its call once in each step", async () => {
  const cwd = folder({});
  await muchado(["check", "KV_preempted", "--out", "."], { cwd });
  const file = readdirSync(cwd).find((name) => name.endsWith(".trace"))!;
  const { stdout } = await muchado(["show", file, "--verbose"], { cwd });
  expect(stdout).toContain("2  c2: lk.pull() = OK (owner = None)\n");
  expect(stdout).toContain('clients.c2: in set(k = "a", v = "x") before lk.pull() → lk.tryAcquire()\n');
});

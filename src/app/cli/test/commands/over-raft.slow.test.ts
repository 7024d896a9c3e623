import { expect, test } from "vitest";
import { folder, muchado } from "../fixtures/command.ts";

test("Raft holds within its default bounds, and a program composes with it", async () => {
  const { exitCode, stdout } = await muchado(["check", "raft", "KV_correct"], { cwd: folder() });
  expect(stdout).toMatch(/✓ raft .* 8,131 states/);
  expect(stdout).toMatch(/It follows, .*\n {2}KVLock implements KV .* over raft/);
  expect(exitCode).toBe(0);
});

import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { muchado } from "./test-command.ts";

const cwd = fileURLToPath(new URL("../../../results/released/catalog/", import.meta.url));

test.each([
  ["two-phase-commit --bound participants=5", "8,832 states, 58,145 steps"],
  ["single-paxos --bound ballots=2", "6,545 states, 29,798 steps"],
  ["cas-paxos --bound ballots=2", "6,545 states, 29,798 steps"],
  ["multi-paxos", "7,733 states, 34,159 steps"],
  ["vertical-paxos", "12,922 states, 58,400 steps"],
  ["chain-replication", "15,408 states, 63,908 steps"],
  ["mutex_over_multi_paxos", "11,764 states, 46,403 steps"],
])("a checkpoint that the first release wrote of %s resumes to the same counts", async (target, counts) => {
  const words = target.split(" ");
  const { stdout, stderr, exitCode } = await muchado(
    ["check", ...words, "--resume", `${words[0]}.checkpoint`],
    { cwd },
  );
  expect(stdout, stderr).toContain(counts);
  expect(exitCode).toBe(0);
});

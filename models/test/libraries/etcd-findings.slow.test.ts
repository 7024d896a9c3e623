import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../src/app/cli/test/fixtures/command.ts";
import { requireFolderPath } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { lacksGo } from "../../../src/systems/nodes/test/process/fixtures/go.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { folder as harnessFolder } from "../../libraries/etcd-raft/etcd-raft.ts";
import { findings } from "../../libraries/etcd-raft/findings.ts";
import { check, outcome } from "../fixtures/check.ts";

const outcomeOf = (name: string) => outcome(check(findings.find((one) => one.name === `etcd-raft/${name}`)!));

describe.skipIf(lacksGo)("a finding in etcd's raft", () => {
  test("is confirmed without Muchado", () => {
    const { stdout } = spawnSync("go", ["test", "./findings"], {
      cwd: requireFolderPath(harnessFolder),
      encoding: "utf8",
    });
    expect(stdout).toMatch(/^ok/);
  });

  // These need the command, which drops ignored messages. Their searches with the precaution are too long for a test.
  test.runIf(isLong).for(["read-removed-leader", "term-led-twice", "torn-change"])(
    "is reproduced by a check: %s",
    async (name) => {
      const { exitCode, stdout } = await muchado(["check", `etcd-raft/${name}`, "--workers", "1"], {
        cwd: folder(),
      });
      expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/^refuted /)]);
    },
  );

  test.for([
    ["read-after-restart", /^linearizable, 9 steps/],
    ["removed-leader", /^recovers, 4 steps/],
    ["removed-longest-log", /^recovers, 9 steps/],
    ["ignored-leader", /^recovers, 12 steps/],
    ["lost-snapshot", /^recovers, 9 steps/],
    ...(isLong ? ([["lagging-leader", /^recovers, 17 steps/]] as const) : []),
  ] as const)("is reproduced, and goes away with its precaution: %s", ([name, violation]) => {
    expect(outcomeOf(name)).toMatch(violation);
    expect(outcomeOf(`${name}-avoided`)).toEqual(expect.any(Array));
  });
});

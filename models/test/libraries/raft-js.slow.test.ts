import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../src/app/cli/test/fixtures/command.ts";
import type { PinnedRun } from "../../../src/index.ts";
import { sampleOf } from "../../../src/test/fixtures/tiers.ts";
import { mutants } from "../../libraries/raft-js/mutants.ts";

/** The command drops ignored messages, which these searches need. */
function check(target: string, { bounds = {}, faults = {} }: PinnedRun) {
  const flags = (flag: string, values: object): string[] =>
    Object.entries(values).flatMap(([name, value]) => [flag, `${name}=${value}`]);
  const words = ["check", target, ...flags("--bound", bounds), ...flags("--faults", faults)];
  return muchado([...words, "--workers", "1"], { cwd: folder() });
}

/** At the bounds of these mutants, the search of the sound Raft is too long for a test. */
const TOO_LARGE = ["raft-js/reads-alone", "raft-js/transfer-trusted", "raft-js/outdated-ignored"];

test.each([
  ["raft-js/joint-not-inherited", "the change of members does not end"],
  ["raft-js/learner-deposes", "the cluster keeps no leader"],
])("%s commits again, but fails because %s", async (name, reason) => {
  const { at } = mutants.find(({ model }) => model.name === name)!;
  expect((await check(name, at)).stdout).toContain(reason);
});

describe.each(sampleOf(mutants, 1))("$model.name", ({ model, at }) => {
  const isOnlyStuck = at.bounds!.recovers === 1;

  test(isOnlyStuck ? "is stuck, and safe" : "is unsafe", async () => {
    const { stdout } = await check(model.name, at);
    expect(stdout).toMatch(/^violated /);
    expect(/^ {2}recovers: /m.test(stdout)).toBe(isOnlyStuck);
    if (isOnlyStuck) {
      const safety = await check(model.name, { ...at, bounds: { ...at.bounds, recovers: 0 } });
      expect(safety.stdout).toMatch(/^holds /);
    }
  });

  test.skipIf(TOO_LARGE.includes(model.name))("holds at the same bounds without its defect", async () => {
    expect(await check("raft-js", at)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^holds /),
    });
  });
});

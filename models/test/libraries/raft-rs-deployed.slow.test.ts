import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../src/cli/test/fixtures/command.ts";
import { Cargo } from "../../../src/nodes/hosts/process/cargo.ts";
import { lacksCargo } from "../../../src/nodes/test/fixtures/cargo.ts";
import { isDue, isLong, TEST_SEED } from "../../../src/test/fixtures/length.ts";
import raftRs from "../../libraries/raft-rs-deployed.ts";
import { findings } from "../../libraries/raft-rs-findings.ts";
import { check, outcome } from "../fixtures/check.ts";
import { callsAt, features, runs } from "./raft-rs-features.ts";

/** Only every fourth seed builds the crate, so `sliceOf` would never reach most cases. */
const dueOf = <T>(cases: readonly T[], slices: number): readonly T[] =>
  cases.filter((_, i) => isLong || i % slices === Math.floor(TEST_SEED / 4) % slices);

/** The search of this twin is too long for a test. */
const targets = findings.filter(({ name }) => name !== "raft-rs/campaign-during-write-avoided");

describe.skipIf(lacksCargo || !isDue(2))("the deployed raft-rs", () => {
  test("has the defects without Muchado, too", () => {
    const crate = fileURLToPath(new URL("../../../../models/libraries/raft-rs", import.meta.url));
    expect(new Cargo(crate, []).run("test", "--locked", "--test=findings")).toContain("7 passed; 0 failed");
  });

  test.each(dueOf(targets, targets.length))("$name ends as expected", async ({ name, expected }) => {
    const { stdout } = await muchado(["check", name, "--workers", "1"], { cwd: folder() });
    expect(stdout).toMatch(expected === "violated" ? /^refuted / : /^holds /);
  });

  describe.each(dueOf(runs, Math.ceil(runs.length / 2)))("with $title", ({ names, at }) => {
    // Without `recovers`, whose own calls would count too.
    test("uses these features", () => {
      const calls = [...callsAt(at)];
      expect(names.filter((name) => !calls.some((call) => features[name].sign.test(call)))).toEqual([]);
    });

    test("is safe and recovers", () => {
      const run = check(raftRs, { ...at, bounds: { ...at.bounds, recovers: 1 } });
      expect(outcome(run)).toEqual(expect.any(Array));
    });
  });
});

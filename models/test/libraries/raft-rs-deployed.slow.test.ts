import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../src/cli/test/fixtures/command.ts";
import { Cargo } from "../../../src/nodes/hosts/process/cargo.ts";
import { folderAt } from "../../../src/nodes/hosts/process/toolchain.ts";
import raftRs, { crate, withFeatures } from "../../libraries/raft-rs-deployed.ts";
import { findings } from "../../libraries/raft-rs-findings.ts";
import { check, outcome } from "../fixtures/check.ts";
import { watchedModel } from "./calls.ts";
import { features, runs } from "./raft-rs-features.ts";
import { dueOf, isTested } from "./raft-rs-turns.ts";

describe.runIf(isTested("deployed"))("the deployed raft-rs", () => {
  test("has the defects without Muchado, too", () => {
    const printed = new Cargo(folderAt(crate), []).run("test", "--locked", "--test=findings");
    expect(printed).toContain("10 passed; 0 failed");
  });

  test.each(dueOf(findings, 1))("$name ends as expected", async ({ name, expected }) => {
    const { stdout } = await muchado(["check", name, "--workers", "1"], { cwd: folder() });
    expect(stdout).toMatch(expected === "violated" ? /^refuted / : /^holds /);
  });

  describe.each(dueOf(runs, 2))("with $title", ({ names, at }) => {
    // Without `recovers`, whose own calls would count too.
    test("uses these features", () => {
      const { model, calls } = watchedModel(withFeatures());
      check(model, at);
      expect(names.filter((name) => !features[name].happens(calls))).toEqual([]);
    });

    test("is safe and recovers", () => {
      const run = check(raftRs, { ...at, bounds: { ...at.bounds, recovers: 1 } });
      expect(outcome(run)).toEqual(expect.any(Array));
      expect(run.verdict).toBe("holds");
    });
  });
});

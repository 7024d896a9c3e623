import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../src/app/cli/test/fixtures/command.ts";
import { instantiate, simulate } from "../../../src/index.ts";
import { requireFolderPath } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { Cargo } from "../../../src/systems/nodes/hosts/rust/cargo.ts";
import { nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { lacksCargo } from "../../../src/systems/nodes/test/fixtures/cargo.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import raftRs, { crate, type Precaution, withFeatures } from "../../libraries/raft-rs/deployed.ts";
import { findings } from "../../libraries/raft-rs/findings.ts";
import { check, outcome } from "../fixtures/check.ts";
import { watchedModel } from "./calls.ts";
import { features, runs } from "./raft-rs-features.ts";

// The harness takes minutes to build.
describe.skipIf(lacksCargo || !isLong)("the deployed raft-rs", () => {
  test("shows its defects without Muchado, too", () => {
    const printed = new Cargo(requireFolderPath(crate), []).run("test", "--locked", "--test=findings");
    expect(printed).toContain("11 passed; 0 failed");
  });

  test.each(findings)("gives the expected verdict for $name", async ({ name, expected }) => {
    const { stdout } = await muchado(["check", name, "--workers", "1"], { cwd: folder() });
    expect(stdout).toMatch(expected === "violated" ? /^refuted / : /^holds /);
  });

  test("serves a stale read in a random run, unless it takes each forwarded read once", async () => {
    const violationWithout = async (precaution: Precaution | null) => {
      const bounds = { election: 2, request: 4, reads: 1, forward: 1 };
      const instance = instantiate(nodeModel(withFeatures(precaution)), bounds, { duplicate: 2 });
      const runs = { strategy: "scenarios", steps: 100, seed: 2, from: 0, to: 1000, isRaw: true } as const;
      return (await simulate(instance, { properties: ["linearizable"], ...runs })).violation;
    };
    expect(await violationWithout("read-once")).toBeDefined();
    expect(await violationWithout(null)).toBeUndefined();
  });

  test.for([0, 1])("leaves writes unsynced, and needs no sync of them, with slowDisk=%i", (slowDisk) => {
    const { model, calls } = watchedModel(withFeatures());
    const bounds = { nodes: 2, election: 1, request: 1, slowDisk, unsynced: 1 };
    expect(check(model, { bounds, faults: { crash: 1 } }).verdict).toBe("holds");
    const effects = calls.flatMap((call) => call.effects);
    const unsynced = effects.flatMap((one) =>
      one.kind === "store" && one.unsynced ? Object.keys(one.values) : [],
    );
    expect(new Set(unsynced)).toEqual(new Set(["state"]));
  });

  describe.each(runs)("with $title", ({ names, at }) => {
    // Without `recovers`, whose own calls would count too.
    test("uses these features in its runs", () => {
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

import { describe, expect, test } from "vitest";
import { goProgram, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { lacksGo } from "../../../src/systems/nodes/test/process/fixtures/go.ts";
import { isLong, sampleOf } from "../../../src/test/fixtures/tiers.ts";
import etcdRaft, { deployedOptions } from "../../libraries/etcd-raft/deployed.ts";
import { folder } from "../../libraries/etcd-raft/etcd-raft.ts";
import { check, outcome } from "../fixtures/check.ts";
import { watchedModel } from "./calls.ts";
import { features, runs } from "./etcd-features.ts";

describe.skipIf(lacksGo).each(sampleOf(runs, 4))("etcd's raft with $title", ({ names, at }) => {
  // Without `recovers`, whose own calls would count too.
  test("uses these features in its runs", () => {
    const { model, calls } = watchedModel(deployedOptions());
    check(model, at);
    expect(names.filter((name) => !features[name].happens(calls))).toEqual([]);
  });

  test("is safe and recovers", () => {
    const run = check(etcdRaft, { ...at, bounds: { ...at.bounds, recovers: 1 } });
    expect(outcome(run)).toEqual(expect.any(Array));
    expect(run.verdict).toBe("holds");
  });
});

test.skipIf(lacksGo)("a slow applier goes on after a joint configuration is left by hand", () => {
  const change = { nodes: 2, outside: 1, election: 1, request: 0, addVoter: 1, leaveJoint: 1 };
  const bounds = { ...change, window: 1, slowApplier: 1, recovers: 1 };
  expect(check(etcdRaft, { bounds, faults: { crash: 0 } }).verdict).toBe("holds");
});

describe.skipIf(lacksGo || !isLong).each([0, 1])("etcd's raft with slowDisk=%i", (slowDisk) => {
  const at = { bounds: { nodes: 2, election: 1, request: 1, slowDisk, unsynced: 1 }, faults: { crash: 1 } };

  test("needs no sync that it does not ask for", () => {
    expect(check(etcdRaft, at).verdict).toBe("holds");
  });

  test("loses a committed entry if entries are not synced", () => {
    const replace = [{ text: "mustSync = mustSync ||", by: "mustSync = mustSync && len(entries) == 0 ||" }];
    const host = goProgram({ folder: new URL("deployed", folder), replace });
    expect(outcome(check(nodeModel({ ...deployedOptions(), host }), at))).toMatch(/^committed-on-quorum/);
  });
});

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { instantiate, type PinnedRun } from "../../../src/index.ts";
import { legacyDigestsOf } from "../../../src/modelling/model/foreign-code.ts";
import { requireFolderPath } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { type Host, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { searchDropping, searchWhole, sightsIn } from "../../../src/systems/nodes/test/fixtures/searches.ts";
import { lacksGo } from "../../../src/systems/nodes/test/process/fixtures/go.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import etcdRaft, { folder, options } from "../../libraries/etcd-raft/etcd-raft.ts";
import { mutants } from "../../libraries/etcd-raft/mutants.ts";
import { check, outcome } from "../fixtures/check.ts";

test("the harness of etcd's raft and its model have at most 150 lines", () => {
  const files = ["main.go", "etcd-raft.ts"].map((file) => join(requireFolderPath(folder), file));
  const text = files.map((file) => readFileSync(file, "utf8")).join("");
  expect(text.match(/\n/g)!.length).toBeLessThanOrEqual(150);
});

// `.ci/run` checks the default bounds and all mutants, which takes longer.
describe.skipIf(lacksGo)("etcd's raft", () => {
  const small: PinnedRun = { bounds: { election: 1, request: 1 }, faults: { crash: 1 } };

  test("still accepts the digest that certificates of a9bfe7f have for its sources", () => {
    expect(legacyDigestsOf((options.host as Host).prepare!().digest)).toContain(
      "ae701f374ef32b4520a65215d3943b03e565fbf42dbe32709b5adc7f4ae0473f",
    );
  });

  test.runIf(isLong)("reaches the same local states and views with and without dropping", () => {
    const instance = () => instantiate(etcdRaft, small.bounds, small.faults);
    const [one, other] = [instance(), instance()];
    const dropping = searchDropping(one);
    const whole = searchWhole(other);
    expect(sightsIn(one, dropping)).toEqual(sightsIn(other, whole));
    expect(dropping.states).toBeLessThan(whole.states);
  });

  test("holds where a follower catches up by a snapshot", () => {
    const host = options.host as Host;
    let restored = 0;
    const run: Host["run"] = (inputs) => {
      const outcome = host.run(inputs);
      const isMessage = inputs.at(-1)!.kind === "message";
      const hasCompacted = inputs.some((input) => input.kind === "timer" && input.name === "snapshot");
      if (isMessage && !hasCompacted && "observed" in outcome && outcome.observed.compacted) restored++;
      return outcome;
    };
    const model = nodeModel({ ...options, host: { run } });
    const at = { bounds: { election: 1, request: 1, snapshot: 1 }, faults: { crash: 0 } };
    expect(outcome(check(model, at))).toEqual(expect.any(Array));
    expect(restored).toBeGreaterThan(0);
  });

  test.for([
    ["sends-before-storing", /^committed-on-quorum, 5 steps/],
    ["vote-not-stored", /^one-leader, 7 steps/],
    ["entries-lost-at-restart", /^committed-on-quorum, 6 steps/],
    [
      "commit-stored-first",
      /^no-trap, \d+ steps: .*panic: .*state.commit 2 is out of range .* at raft.go:\d+/,
    ],
  ] as const)("fails a check if the harness has the defect %s", ([defect, caught]) => {
    const { model, at } = mutants.find((mutant) => mutant.model.name === `etcd-raft/${defect}`)!;
    expect(outcome(check(model, at))).toMatch(caught);
  });
});

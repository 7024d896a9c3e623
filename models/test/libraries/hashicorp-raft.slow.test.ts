import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import type { PinnedRun } from "../../../src/index.ts";
import { requireFolderPath } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { goProgram, type Host, type Input, nodeModel } from "../../../src/systems/nodes/nodes.ts";
import { lacksGo } from "../../../src/systems/nodes/test/process/fixtures/go.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { findings } from "../../libraries/hashicorp-raft/findings.ts";
import hashicorpRaft, { harness, options } from "../../libraries/hashicorp-raft/hashicorp-raft.ts";
import { mutants } from "../../libraries/hashicorp-raft/mutants.ts";
import { check, outcome } from "../fixtures/check.ts";

const host = options.host as Host;
const findingOf = (name: string) => findings.find((one) => one.name === `hashicorp-raft/${name}`)!;
const at = ({ crash = 0, ...bounds }: { readonly [name: string]: number }): PinnedRun => ({
  bounds: { election: 1, request: 1, ...bounds },
  faults: { crash },
});

describe.skipIf(lacksGo)("hashicorp/raft", () => {
  test("holds with an election, a request and a crash, and gives equal replies to 10,000 repeated calls", () => {
    const replies = new Map<readonly Input[], string>();
    const run: Host["run"] = (inputs) => {
      const reply = host.run(inputs);
      replies.set([...inputs], JSON.stringify(reply));
      return reply;
    };
    expect(outcome(check(nodeModel({ ...options, host: { run } }), at({ crash: 1 })))).toEqual([
      2183, 4707, 14,
    ]);
    const calls = [...replies];
    const repeated = Array.from({ length: 10_000 }, (_, i) => calls[i % calls.length]!);
    expect(repeated.filter(([inputs, reply]) => JSON.stringify(host.run(inputs)) !== reply)).toEqual([]);
  });

  test.for([
    ["the heartbeat that a deposed leader owes to a second read", { request: 2, reads: 1, checkQuorum: 1 }],
    ["the entries that a leader sends after a failed call", { request: 3, sendFailed: 1, commit: 1 }],
  ] as const)("has a dump that shows %s", ([, bounds]) => {
    expect(outcome(check(hashicorpRaft, at({ nodes: 2, ...bounds })))).toEqual(expect.any(Array));
  });

  test.for([
    ["fast-heartbeat", /^one-leader, 8 steps/],
    ["stuck-transfer", /^recovers, 7 steps/],
  ] as const)("violates a property in %s", ([name, violation]) => {
    expect(outcome(check(findingOf(name)))).toMatch(violation);
  });
});

describe.skipIf(lacksGo || !isLong)("hashicorp/raft, in long checks,", () => {
  test("has findings that are confirmed without Muchado", () => {
    const cwd = requireFolderPath(harness.folder);
    expect(spawnSync("go", ["test", "./findings"], { cwd, encoding: "utf8" }).stdout).toMatch(/^ok/);
  });

  test.for([
    ["torn-vote", /^log-match, 12 steps/],
    ["read-late-heartbeat", /^linearizable, 19 steps/],
    ["refused-newcomer", /^recovers, 9 steps/],
    ["compacted-follower", /^recovers, 12 steps/],
    ["endless-snapshots", /^recovers, 11 steps/],
    ["older-snapshot", /^agreement, 13 steps/],
    ["removed-longest-log", /^recovers, 13 steps/],
    ["snapshot-conflict", /^recovers, 14 steps/],
    ["failed-write", /^recovers, 13 steps/],
  ] as const)("violates a property in %s", ([name, violation]) => {
    expect(outcome(check(findingOf(name)))).toMatch(violation);
  });

  test.for([
    "endless-snapshots",
    "older-snapshot",
    "removed-longest-log",
    "fast-heartbeat",
    "stuck-transfer",
    "snapshot-conflict",
    "failed-write",
  ])("holds with the precaution against %s", (name) => {
    expect(check(findingOf(`${name}-avoided`)).verdict).toBe("holds");
  });

  test("lets a term fall if a heartbeat on the fast path is paused before it writes its term", () => {
    const run = check(findingOf("fast-heartbeat"), { faults: { pause: 1 }, properties: ["term-grows"] });
    expect(outcome(run)).toMatch(/^term-grows, 8 steps/);
  });

  test("serves a stale read after VerifyLeader, unless the harness waits for a paused state machine", () => {
    const verdictOn = (host: Host) => {
      const requests = (id: number) => [id === 1 ? ["swap", "v1"] : ["read"]];
      const bounds = { nodes: 2, election: 2, request: 2, reads: 1, prepared: 1 };
      return check(nodeModel({ ...options, host, requests }), { bounds, faults: { crash: 1, pause: 1 } })
        .verdict;
    };
    const hasty = goProgram({ ...harness, replace: [{ text: " || s.machine.isBehind", by: "" }] });
    expect([verdictOn(hasty), verdictOn(host)]).toEqual(["violated", "holds"]);
  });

  test.for([
    [{ election: 2 }, { pause: 1, fail: 1 }],
    // In this order, a leader that resumes takes a request before it steps down.
    [{ election: 2, order: 7 }, { pause: 1 }],
    [{ request: 2, reads: 1, snapshot: 1 }, { pause: 1 }],
    [{ election: 2 }, { crash: 1, fail: 1 }],
  ])("holds with all precautions on two nodes, with %o and the faults %o", ([bounds, faults]) => {
    const run = check(findingOf("all-avoided"), {
      bounds: { nodes: 2, election: 1, ...bounds },
      faults: { crash: 0, ...faults },
    });
    expect(run.verdict).toBe("holds");
  });

  test.for([
    { election: 2, request: 0, preVote: 1 },
    { request: 2, reads: 1 },
    { snapshot: 1, recovers: 1 },
    { outside: 1, addVoter: 1 },
    { removeVoter: 1, crash: 1 },
    { outside: 1, addVoter: 1, removeVoter: 1, request: 0 },
    { sendFailed: 1, commit: 1 },
    { order: 7, crash: 1 },
    { transfer: 1, transferTimeout: 1, request: 0 },
    { snapshot: 1, trailing: 1, crash: 1 },
  ])("holds with %o", (bounds) => {
    expect(outcome(check(hashicorpRaft, at(bounds)))).toEqual(expect.any(Array));
  });

  test.for([
    ["vote-not-stored", /^one-leader, 7 steps/],
    ["log-written-late", /^committed-on-quorum, 6 steps/],
    ["lost-leadership-ignored", /^linearizable, 8 steps/],
  ] as const)("fails a check if the harness has the defect %s", ([defect, caught]) => {
    const { model, at } = mutants.find((mutant) => mutant.model.name === `hashicorp-raft/${defect}`)!;
    expect(outcome(check(model, at))).toMatch(caught);
  });
});

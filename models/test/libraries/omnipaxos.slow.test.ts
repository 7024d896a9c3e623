import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { muchado, folder as testFolder } from "../../../src/app/cli/test/fixtures/command.ts";
import { instantiate, type PinnedRun } from "../../../src/index.ts";
import { requireFolderPath } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { Cargo } from "../../../src/systems/nodes/hosts/rust/cargo.ts";
import { nodeModel, rustProgram } from "../../../src/systems/nodes/nodes.ts";
import { lacksCargo } from "../../../src/systems/nodes/test/fixtures/cargo.ts";
import { searchWhole, sightsIn } from "../../../src/systems/nodes/test/fixtures/searches.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { at } from "../../libraries/features.ts";
import { folder, optionsOf } from "../../libraries/omnipaxos/omnipaxos.ts";
import { check } from "../fixtures/check.ts";
import { type Call, fires, sends, watchedModel } from "./calls.ts";

/** The calls of a search that holds. */
function callsAt(run: PinnedRun): Call[] {
  const { model, calls } = watchedModel(optionsOf());
  expect(check(model, run).verdict).toBe("holds");
  return calls;
}

// The harness takes a minute to build. `.ci/long` checks its default bounds and its mutants.
describe.skipIf(lacksCargo || !isLong)("omnipaxos", () => {
  const printed = async (target: string): Promise<string> =>
    (await muchado(["check", target, "--workers", "1"], { cwd: testFolder() })).stdout;

  test("holds with two elections, in which proposals are buffered and forwarded", () => {
    const calls = callsAt(at(2, 1, 0));
    expect(calls.some((call) => call.input.kind === "request" && sends(call, /^ProposalForward/))).toBe(true);
    expect(calls.some((call) => call.input.kind === "message" && sends(call, /^ProposalForward/))).toBe(true);
  });

  test("holds with heartbeats, by which a node takes over in a new round", () => {
    const calls = callsAt(at(4, 1, 1, { nodes: 2, heartbeats: 1, prepared: 1, deviations: 1 }));
    expect(calls.some((call) => fires(call, "election") && sends(call, /^Prepare \{n: \{n: 2/))).toBe(true);
  });

  test("holds with a crash and snapshots, which are made and sent", () => {
    const calls = callsAt(at(1, 1, 1, { snapshot: 1 }));
    expect(calls.some((call) => fires(call, "snapshot") && call.after.paxos!.compacted! > 0)).toBe(true);
    expect(calls.some((call) => sends(call, /Complete/))).toBe(true);
  });

  test("holds if a node tries to become the leader, and ticks send messages again", () => {
    const calls = callsAt(at(2, 1, 0, { nodes: 2, takeOver: 1, retransmit: 1 }));
    expect(calls.some((call) => fires(call, "takeOver") && sends(call, /^Prepare /))).toBe(true);
    expect(calls.some((call) => fires(call, "election") && sends(call, /^Promise /))).toBe(true);
  });

  test("gives the same observations with its dump as the unchanged crate does without one", () => {
    const [dumped, plain] = [optionsOf().host, rustProgram({ folder })].map((host) => {
      const instance = instantiate(nodeModel({ ...optionsOf(), host }), { election: 1 }, { crash: 0 });
      const sights = [...sightsIn(instance, searchWhole(instance))];
      return new Set(sights.map((sight) => sight.replaceAll(/"identity":"[^"]*"/g, "")));
    });
    expect(dumped!.size).toBeGreaterThan(100);
    expect(dumped).toEqual(plain);
  });

  test("loses entries by a delta snapshot, unless it sends complete ones", async () => {
    expect(await printed("omnipaxos/delta-snapshot")).toMatch(
      /^refuted .*has applied \[20\], but the committed values are \[10, 20\]/s,
    );
    expect(await printed("omnipaxos/delta-snapshot-avoided")).toMatch(/^holds /);
  });

  test("loses entries by a delta snapshot without Muchado, too", () => {
    expect(new Cargo(join(requireFolderPath(folder), "findings"), []).run("test", "--locked")).toContain(
      "1 passed; 0 failed",
    );
  });

  test("uses a Rust kit whose own tests of Paxos reports pass", () => {
    const words = ["test", "--locked", "--package=muchado-node", "--lib", "paxos"];
    expect(new Cargo(requireFolderPath(folder), []).run(...words)).toContain("1 passed; 0 failed");
  });
});

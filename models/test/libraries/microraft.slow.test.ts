import { delimiter, join } from "node:path";
import { describe, expect, test } from "vitest";
import { filesBelow } from "../../../src/systems/nodes/hosts/java/class-path.ts";
import { Jdk } from "../../../src/systems/nodes/hosts/java/jdk.ts";
import { MavenProject } from "../../../src/systems/nodes/hosts/java/maven.ts";
import { lacksMaven } from "../../../src/systems/nodes/hosts/java/test/fixtures/java.ts";
import { requireFolderPath, runTool } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import {
  type Host,
  type Input,
  javaProgram,
  nodeModel,
  type Outcome,
} from "../../../src/systems/nodes/nodes.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import microraft, { deployedOptions } from "../../libraries/microraft/deployed.ts";
import { findings } from "../../libraries/microraft/findings.ts";
import { harness, options } from "../../libraries/microraft/microraft.ts";
import { mutants } from "../../libraries/microraft/mutants.ts";
import { check, outcome } from "../fixtures/check.ts";

/** The calls of a run in which each node is elected in turn and takes a request, with their outcomes. */
function callsOfRun(host: Host): (readonly [Input[], Outcome])[] {
  const histories = [0, 1, 2].map((node): Input[] => [
    { kind: "start", node, nodes: 3, stored: {}, settings: {} },
  ]);
  const calls: (readonly [Input[], Outcome])[] = [];
  const give = (first: number, input: Input): void => {
    const open: [number, Input][] = [[first, input]];
    for (const [node, next] of open) {
      const inputs = [...histories[node]!, next];
      const reply = host.run(inputs);
      histories[node] = inputs;
      calls.push([inputs, reply]);
      for (const effect of "effects" in reply ? reply.effects : [])
        if (effect.kind === "send")
          open.push([effect.to, { kind: "message", from: node, message: effect.message }]);
    }
  };
  for (const node of [0, 1, 2]) {
    give(node, { kind: "timer", name: "election" });
    give(node, { kind: "request", id: node + 1, request: ["swap", `v${node + 1}`] });
  }
  return calls;
}

const outcomeOf = (name: string) => outcome(check(findings.find((one) => one.name === `microraft/${name}`)!));

describe.skipIf(lacksMaven)("MicroRaft", () => {
  test("holds with an election and a request", () => {
    expect(outcome(check(microraft, { bounds: { election: 1 } }))).toEqual([9795, 26029, 20]);
  });

  test("gives the same replies to repeated calls, also in another JVM", () => {
    const calls = callsOfRun(options.host as Host);
    expect(calls.at(-1)![1]).toMatchObject({ observed: { term: 3, committed: 6 } });
    const other = javaProgram(harness);
    for (let i = 0; i < (isLong ? 10_000 : 500); i++) {
      const [inputs, reply] = calls[i % calls.length]!;
      expect(other.run(inputs)).toEqual(reply);
    }
  });

  test("fails in a transfer to a node that is removed", () => {
    expect(outcomeOf("transfer-to-removed")).toMatch(/^no-trap, \d+ steps: .*Unknown follower/);
  });
});

describe.skipIf(lacksMaven || !isLong)("MicroRaft, in long checks,", () => {
  test.for([
    ["vote-not-stored", /^one-leader, 13 steps/],
    ["log-not-flushed", /^committed-on-quorum, 11 steps/],
    ["entries-not-truncated", /^committed-on-quorum, 16 steps/],
  ] as const)("fails a check if the harness has the defect %s", ([defect, caught]) => {
    const { model, at } = mutants.find((mutant) => mutant.model.name === `microraft/${defect}`)!;
    expect(outcome(check(model, at))).toMatch(caught);
  });

  test.for([
    ["stuck-pre-vote", /^recovers, 11 steps/],
    ["added-again", /^no-trap, \d+ steps: .*on termination/],
    ["removed-counts-itself", /^one-leader, \d+ steps/],
    ["removed-longest-log", /^recovers, 10 steps/],
    ["learner-keeps-leader", /^recovers, 36 steps/],
    ["promoted-by-snapshot", /^no-trap, 20 steps: .*Promotion to voting member failed/],
    ["send-to-nobody", /^no-trap, 14 steps: .*"to" is null/],
  ] as const)("has the defect %s", ([name, violation]) => {
    expect(outcomeOf(name)).toMatch(violation);
  });

  test.for([
    "transfer-to-removed",
    "added-again",
    "removed-counts-itself",
    "removed-longest-log",
    "promoted-by-snapshot",
  ])("holds with the precaution against %s", (name) => {
    expect(outcomeOf(`${name}-avoided`)).toEqual(expect.any(Array));
  });

  test("lets a deposed leader without a learner step down by its own timeout", () => {
    const options = deployedOptions("needsVotersToLead");
    const at = { bounds: { request: 0, removeVoter: 1, recovers: 1, prepared: 1 } };
    const timeless = nodeModel({ ...options, recovery: { elects: "election", keepsAlive: "heartbeat" } });
    expect(outcome(check(timeless, at))).toMatch(/^recovers/);
    expect(check(nodeModel(options), at).verdict).toBe("holds");
  });

  test("shows each defect without Muchado", () => {
    const root = requireFolderPath(harness.folder);
    const jdk = new Jdk(root);
    const jars = new MavenProject(join(root, "pom.xml"), []).build(jdk, new Map());
    const classes = jdk.compile(filesBelow(join(root, "findings")), jars, new Map());
    const classPath = [classes, ...jars].join(delimiter);
    const printed = runTool({ command: [jdk.java, "-cp", classPath, "Findings"], folder: root });
    const confirmed = printed.replaceAll("confirmed: ", "microraft/").trim().split("\n");
    const shown = findings.filter(({ expected }) => expected === "violated").map(({ name }) => name);
    // No search has reached this one, so it has no target.
    expect(confirmed.sort()).toEqual([...shown, "microraft/stale-after-snapshot"].sort());
  });
});

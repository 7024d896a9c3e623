/** What `recovers` demands besides one commit: a leader stays, and a change of members ends. */

import { describe, expect, test } from "vitest";
import { check } from "../../../index.ts";
import { nodeModel } from "../node-model.ts";
import type { Recovery } from "../node-options.ts";
import { plainHost } from "./fixtures/plain-host.ts";

interface Peer {
  /** The term with which n2 starts. */
  readonly term: number;
  /** Whether n2 raises its term when it times out. */
  readonly campaigns?: boolean;
  /** Whether n1 takes over the term that deposes it. */
  readonly isHeeded?: boolean;
  /** Whether n2 is no learner, and deposes n1 by its campaigns. */
  readonly isRemoved?: boolean;
}

/** n1 is the only voter, and steps down when n2 tells it of a later term. */
function checkWith({ term, campaigns, isHeeded, isRemoved }: Peer) {
  const host = plainHost({
    start: ({ node }) => ({ id: node, term: node === 0 ? 0 : term, leads: false, committed: 0 }),
    step(s, input, effects) {
      const tell = () => effects.push({ kind: "send", to: 1 - s.id, message: [s.term, s.committed] });
      if (input.kind === "message") {
        const [theirs, committed] = input.message as [number, number];
        if (s.id === 0) Object.assign(s, { leads: false }, isHeeded && { term: Math.max(s.term, theirs) });
        else if (theirs < s.term) tell();
        else Object.assign(s, { term: theirs, committed });
        return;
      }
      if (input.kind === "timer" && input.name === "election") {
        if (s.id === 0 || campaigns) s.term++;
        s.leads = s.id === 0;
        if (s.id === 1 && isRemoved) tell();
      }
      if (!s.leads) return;
      if (input.kind === "request") effects.push({ kind: "answer", id: input.id, result: ++s.committed });
      if (!isRemoved) tell();
    },
    observe: ({ term, leads, committed }) => ({
      term,
      leads,
      committed,
      members: { voters: [0], learners: isRemoved ? [] : [1] },
    }),
  });
  const timers = { election: 0, heartbeat: 0 };
  const recovery = { elects: "election", keepsAlive: "heartbeat" };
  const model = nodeModel({ name: "terms", about: "n2 is ahead", host, nodes: 2, timers, recovery });
  return check(model, { properties: ["recovers"] });
}

describe("a cluster in which n2 has a later term", () => {
  test("violates `recovers` if n2 keeps deposing leaders, though enough elections would overtake it", async () => {
    const report = String(await checkWith({ term: 3, campaigns: true }));
    expect(report).toContain("the cluster keeps no leader: it loses 10 in a row");
    expect(report).toContain("n1 in term 10: n2→n1");
  });

  test.for<[string, Peer]>([
    ["n1 takes that term over", { term: 3, campaigns: true, isHeeded: true }],
    ["n1 catches up, though only after more than ten leaders", { term: 18 }],
    ["n2 is removed, and counts as shut down", { term: 3, campaigns: true, isRemoved: true }],
  ])("keeps a leader if %s", async ([, peer]) => {
    const { counterexample, remarks } = await checkWith(peer);
    expect(counterexample).toBeUndefined();
    expect(remarks).toContainEqual(expect.stringContaining("the cluster keeps a leader unless"));
  });
});

/** One leader in a joint configuration, which it leaves when the timer `leaver` fires. */
function checkJoint(leaver: string, leavesJoint: Recovery["leavesJoint"]) {
  const host = plainHost({
    start: () => ({ committed: 0, outgoing: [0] }),
    step(s, input, effects) {
      if (input.kind === "request") effects.push({ kind: "answer", id: input.id, result: ++s.committed });
      if (input.kind === "timer" && input.name === leaver) s.outgoing = [];
    },
    observe: ({ committed, outgoing }) => ({ leads: true, committed, members: { voters: [0], outgoing } }),
  });
  const timers = { heartbeat: 0, leave: 0 };
  const recovery = { elects: [], keepsAlive: "heartbeat", ...(leavesJoint && { leavesJoint }) };
  const model = nodeModel({ name: "joint", about: "one node", host, nodes: 1, timers, recovery });
  return check(model, { properties: ["recovers"] });
}

describe("a joint configuration", () => {
  test("violates `recovers` if a leader should leave it by itself, and does not", async () => {
    expect(String(await checkJoint("leave", true))).toContain(
      "the change of members does not end: n1 stays in {n1} joint with {n1}",
    );
  });

  test("violates `recovers` if the operator's timer does not end it", async () => {
    expect((await checkJoint("none", "leave")).counterexample?.name).toBe("recovers");
  });

  test.for([
    ["is left by the leader", "heartbeat", true, "a change of members has ended once"],
    ["is left by the operator", "leave", "leave", "a change of members has ended once"],
    ["need not end", "none", undefined, "a joint configuration may last for ever"],
  ] as const)("passes if it %s, and the verdict says so", async ([, leaver, leavesJoint, remark]) => {
    const { counterexample, remarks } = await checkJoint(leaver, leavesJoint);
    expect(counterexample).toBeUndefined();
    expect(remarks).toContainEqual(expect.stringContaining(remark));
  });

  test("is refused if the timer for leaving it is not a timer of the model", async () => {
    await expect(checkJoint("leave", "leaf")).rejects.toThrow(/leaf.*leave/);
  });
});

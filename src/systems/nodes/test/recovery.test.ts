import { describe, expect, test } from "vitest";
import { check } from "../../../index.ts";
import { majorityOf } from "../../../specifications/refine/members.ts";
import type { Observation } from "../../../specifications/refine/observation.ts";
import type { Host } from "../hosts/host.ts";
import { nodeModel } from "../node-model.ts";
import { hasLiveQuorums } from "../recovery/spared-nodes.ts";
import { type PlainNode, plainHost } from "./fixtures/plain-host.ts";

interface Replica {
  readonly id: number;
  log: string[];
  committed: number;
  /** The backups to which the primary has sent its log and heard nothing since. */
  waiting: number[];
}

/** n1 is the only voter, and sends its log to two learners. It writes through a queue, and waits for each answer. */
function primary(hearsFailures: boolean, wrap = (host: Host) => host) {
  const host = plainHost<Replica>({
    start: ({ node }) => ({ id: node, log: [], committed: 0, waiting: [] }),
    step(s, input, effects) {
      if (input.kind === "request" && s.id === 0)
        effects.push({ kind: "job", queue: "disk", job: s.log.push(String(input.request)) });
      if (input.kind === "job") s.committed = Number(input.job);
      if (input.kind === "sendFailed") s.waiting = s.waiting.filter((peer) => peer !== input.peer);
      if (input.kind === "message" && s.id === 0) s.waiting = s.waiting.filter((peer) => peer !== input.from);
      if (input.kind === "message" && s.id > 0) {
        const log = input.message as string[];
        if (log.length > s.committed) [s.log, s.committed] = [log, log.length];
        effects.push({ kind: "send", to: 0, message: "got" });
      }
      if (input.kind !== "timer" || s.id > 0) return;
      for (const to of [1, 2].filter((peer) => !s.waiting.includes(peer)))
        effects.push({ kind: "send", to, message: s.log.slice(0, s.committed), canFail: hearsFailures });
      s.waiting = [1, 2];
    },
    observe: ({ id, log, committed }) => ({
      term: 1,
      leads: id === 0,
      log: log.map((value) => ({ term: 1, value })),
      committed,
      members: { voters: [0], learners: [1, 2] },
    }),
  });
  return nodeModel({
    name: "primary",
    about: "a primary with two learners",
    host: wrap(host),
    timers: { heartbeat: 2 },
    request: 2,
    queues: ["disk"],
    ...(hearsFailures && { sendFailed: 1 }),
    recovery: { elects: [], keepsAlive: "heartbeat" },
  });
}

test("a primary that hears of failed sends recovers, and finishes its jobs in order", async () => {
  const { verdict, remarks } = await check(primary(true));
  expect(verdict).toBe("holds");
  expect(remarks).toContainEqual(expect.stringMatching(/observations lack.*: applied$/));
});

/** Leaders tell their peers how much they have committed, and each peer does what `hear` says. */
function counting(start: (node: number) => Counter, hear: (self: Counter, sender: Counter) => void) {
  const host = plainHost<Counter>({
    start: ({ node }) => start(node),
    step(s, input, effects) {
      if (input.kind === "message") return hear(s, input.message as unknown as Counter);
      if (!s.leads) return;
      if (input.kind === "request") effects.push({ kind: "answer", id: input.id, result: ++s.committed });
      for (const to of s.peers) effects.push({ kind: "send", to, message: { ...s } });
    },
    observe: ({ term, leads, committed, peers, id }) => ({
      term,
      leads,
      committed,
      members: { voters: [0], learners: [id, ...peers].filter((node) => node > 0) },
    }),
  });
  const recovery = { elects: [], keepsAlive: "heartbeat" };
  const model = nodeModel({ name: "counting", about: "", host, timers: { heartbeat: 0 }, recovery });
  return check(model, { properties: ["recovers"] });
}

type Counter = { id: number; term: number; leads: boolean; committed: number; peers: number[] };

const peersOf = (id: number): number[] => [0, 1, 2].filter((node) => node !== id);

test("`recovers` is violated if the leader has dropped a member that the followers still list", async () => {
  const withPeers = (ofLeader: number[]) =>
    counting(
      (id) => ({ id, term: 1, leads: id === 0, committed: 0, peers: id === 0 ? ofLeader : peersOf(id) }),
      (self, sender) => Object.assign(self, { committed: sender.committed }),
    );
  expect((await withPeers([1, 2])).counterexample).toBeUndefined();
  expect((await withPeers([1])).counterexample?.name).toBe("recovers");
});

test("recovery tries each of two leaders as the first to send a heartbeat", async () => {
  const result = await counting(
    (id) => ({ id, term: id + 1, leads: id < 2, committed: 0, peers: peersOf(id) }),
    (self, sender) => {
      // The first leader to be heard wins, and n1 fails if it is not that one.
      if (self.id === 0 && self.leads) throw new Error("deposed");
      Object.assign(self, { leads: false, term: sender.term, committed: sender.committed });
    },
  );
  expect(String(result)).toContain("n1 fails: deposed");
});

test("a field that JSON drops is reported even if it is sent only during the test of recovery", async () => {
  const lossy = (host: Host): Host => ({
    run: (inputs) => ({ ...host.run(inputs), lost: inputs.at(-1)!.kind === "timer" ? ["Beat.hint"] : [] }),
  });
  const { remarks } = await check(primary(true, lossy), { bounds: { heartbeat: 0 } });
  expect(remarks).toContainEqual(expect.stringMatching(/JSON leaves out.*: Beat.hint$/));
});

test("a primary that waits for ever for a lost message violates `recovers`, with an explanation", async () => {
  const result = await check(primary(false));
  expect(result.verdict).toBe("violated");
  expect(JSON.stringify(result)).toContain("no new request is committed");
  expect(JSON.stringify(result)).toContain("n1 heartbeat: reaches nobody");
});

interface Single {
  ticks: number;
  log: string[];
}

/** One node that leads from its start, and commits each entry at once. */
async function checkSingle(node: Pick<PlainNode<Single>, "step" | "dump">): Promise<string> {
  const host = plainHost<Single>({
    start: () => ({ ticks: 0, log: [] }),
    observe: ({ log }) => ({
      leads: true,
      log: log.map((value) => ({ term: 1, value })),
      committed: log.length,
    }),
    ...node,
  });
  const recovery = { elects: [], keepsAlive: "tick" };
  const model = nodeModel({
    name: "single",
    about: "one node",
    host,
    nodes: 1,
    timers: { tick: 0 },
    recovery,
  });
  return JSON.stringify(await check(model));
}

test("entries that a leader appends by itself do not count as the request that `recovers` awaits", async () => {
  const result = await checkSingle({ step: (s, { kind }) => kind === "timer" && s.log.push("lease") });
  expect(result).toContain("no new request is committed");
});

test("a recovery that depends on a counter missing from the dump is reported as an incomplete dump", async () => {
  const step: PlainNode<Single>["step"] = (s, { kind }) => {
    if (kind === "timer") s.ticks++;
    if (kind === "request" && s.ticks > 50) s.log.push("write");
  };
  expect(await checkSingle({ step })).toContain('"verdict":"holds"');
  expect(await checkSingle({ step, dump: ({ log }) => log.join() })).toContain("the dump leaves out state");
});

test("a cycle of states ends the test of recovery, and the report says that it never ends", async () => {
  const step: PlainNode<Single>["step"] = (s, { kind }) => {
    if (kind === "timer") s.ticks = (s.ticks + 1) % 5;
  };
  expect(await checkSingle({ step })).toContain("back to exactly this state, so it never ends");
});

test("a counter that keeps growing ends the test of recovery after 20 rounds, not as a cycle", async () => {
  const result = await checkSingle({ step: (s, { kind }) => kind === "timer" && s.ticks++ });
  expect(result).toContain("after 20 rounds");
  expect(result).not.toContain("never ends");
});

test("the test of recovery reports an incomplete dump even if the hidden counter rarely acts", async () => {
  const step: PlainNode<Single>["step"] = (s, { kind }, effects) => {
    if (kind === "timer" && ++s.ticks === 25) effects.push({ kind: "send", to: 0, message: "retry" });
  };
  expect(await checkSingle({ step, dump: () => "" })).toContain("the dump leaves out state");
});

test.for([
  [Infinity, "these go round and round, without any timer"],
  [2000, "the dump leaves out state"],
] as const)("nodes that echo %d messages, by a hidden count, get the report: %s", async ([most, report]) => {
  let steps = 0;
  const host = plainHost({
    start: ({ node }) => ({ id: node, heard: 0 }),
    step(s, { kind }, effects) {
      steps++;
      if (kind === "timer" || (kind === "message" && s.heard++ < most))
        effects.push({ kind: "send", to: 1 - s.id, message: "again" });
    },
    observe: ({ id }) => ({ term: 1, leads: id === 0, committed: 0 }),
    dump: ({ id }) => String(id),
  });
  const options = { name: "echo", about: "two nodes", host, nodes: 2, timers: { tick: 0 } };
  const result = await check(nodeModel({ ...options, recovery: { elects: [], keepsAlive: "tick" } }));
  expect(JSON.stringify(result)).toContain(report);
  expect(steps).toBeLessThan(2_000_000);
});

test("a value applied before a snapshot does not count as the request that `recovers` awaits", async () => {
  const host = plainHost<Single>({
    start: () => ({ ticks: 0, log: [] }),
    step: (s, input) => input.kind === "request" && s.log.push(String(input.request)),
    // It compacts and applies its first entry, and applies no other.
    observe: ({ log }) => ({
      leads: true,
      compacted: log.length > 1 ? 1 : 0,
      log: log.slice(log.length > 1 ? 1 : 0).map((value) => ({ term: 1, value })),
      committed: log.length,
      applied: log.slice(0, 1),
    }),
  });
  const options = { name: "stalled", about: "one node", host, nodes: 1, timers: { tick: 0 }, request: 1 };
  const model = nodeModel({ ...options, recovery: { elects: [], keepsAlive: "tick" } });
  expect((await check(model, { properties: ["recovers"] })).verdict).toBe("violated");
});

test("checking `recovers` is an error if no node's observation has `committed`", async () => {
  const host = plainHost<string[]>({
    start: () => [],
    step: (log, input) => input.kind === "request" && log.push(String(input.request)),
    observe: (log) => ({ leads: true, log: log.map((value) => ({ term: 1, value })) }),
  });
  const options = { name: "silent", about: "one node", host, nodes: 1, timers: { tick: 0 } };
  const result = await check(nodeModel({ ...options, recovery: { elects: [], keepsAlive: "tick" } }));
  expect(result.failure?.message).toMatch(/cannot tell whether a request is committed: observe `committed`/);
});

describe("with a leader that answers and forwards each request, the property `recovers`", () => {
  const logOf = (length: number, value: string) => Array.from({ length }, () => ({ term: 1, value }));

  test.for<[string, string, (count: number, leads: boolean) => Observation]>([
    ["holds", "both count it as applied", (applied) => ({ committed: 0, applied })],
    ["holds", "neither has a count", () => ({ committed: 0 })],
    ["violated", "the follower does not count it", (count, leads) => ({ applied: leads ? count : 0 })],
    [
      "violated",
      "the follower lists nothing",
      (count, leads) => (leads ? { applied: logOf(count, "a") } : {}),
    ],
    ["violated", "only the first is committed", (count) => ({ committed: Math.min(1, count) })],
    [
      "violated",
      "the follower commits another value",
      (committed, leads) => ({ committed, log: logOf(committed, leads ? "a" : "b") }),
    ],
  ])("has the verdict %s if %s", async ([verdict, , show]) => {
    const host = plainHost({
      start: ({ node }) => ({ leads: node === 0, count: 0 }),
      step(s, input, effects) {
        if (input.kind === "message") s.count = Math.max(s.count, Number(input.message));
        if (input.kind === "request" && s.leads)
          effects.push(
            { kind: "send", to: 1, message: ++s.count },
            { kind: "answer", id: input.id, result: null },
          );
      },
      observe: ({ leads, count }) => ({ leads, ...show(count, leads) }),
    });
    const options = { name: "pair", about: "two nodes", host, nodes: 2, request: 1 };
    const model = nodeModel({ ...options, recovery: { elects: [], keepsAlive: [] } });
    expect((await check(model, { properties: ["recovers"] })).verdict).toBe(verdict);
  });
});

test("a node that ignores its leader times out, and takes over", async () => {
  const host = plainHost({
    start: ({ node }) => ({ id: node, term: 1, leads: node === 0, done: 0 }),
    step(s, input, effects) {
      if (input.kind === "timer" && input.name === "election" && s.id === 1) [s.term, s.leads] = [2, true];
      if (input.kind === "timer" && s.leads) effects.push({ kind: "send", to: 1 - s.id, message: s.done });
      if (input.kind === "message" && s.id === 0)
        [s.term, s.leads, s.done] = [2, false, Number(input.message)];
      if (input.kind !== "request" || !s.leads || s.id === 0) return;
      s.done = 1;
      effects.push({ kind: "answer", id: input.id, result: null });
    },
    observe: ({ term, leads, done }) => ({ term, leads, committed: done }),
  });
  const timers = { election: 0, heartbeat: 0 };
  const recovery = { elects: "election", keepsAlive: "heartbeat" };
  const model = nodeModel({ name: "deaf", about: "n2 ignores n1", host, nodes: 2, timers, recovery });
  expect((await check(model, { properties: ["recovers"] })).verdict).toBe("holds");
});

test("the latest voters decide which nodes may be down during recovery", () => {
  const knowing = (entries: number, voters: number[]) => ({
    log: Array.from({ length: entries }, () => ({ term: 1 })),
    committed: entries,
    members: { voters },
  });
  // n2 has not heard that n3 was added.
  expect(hasLiveQuorums([undefined, knowing(1, [0, 1]), knowing(2, [0, 1, 2])], majorityOf)).toBe(true);
  // Only the removed n1 knows that n3 is the last voter.
  expect(hasLiveQuorums([knowing(3, [2]), knowing(1, [0, 1, 2]), undefined], majorityOf)).toBe(false);
  // n3 holds its addition, but has not acted on it.
  expect(hasLiveQuorums([undefined, knowing(1, [0, 1]), knowing(2, [])], majorityOf)).toBe(false);
});

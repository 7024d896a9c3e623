import { expect, test } from "vitest";
import { check } from "../../index.ts";
import { nodeModel } from "../node-model.ts";
import { plainHost } from "./fixtures/plain-host.ts";

interface Replica {
  readonly id: number;
  log: string[];
  committed: number;
  /** The backups to which the primary has sent its log and heard nothing since. */
  waiting: number[];
}

/** n1 is the only voter, and sends its log to two learners. It writes through a queue, and waits for each answer. */
function primary(hearsFailures: boolean) {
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
    host,
    timers: { heartbeat: 2 },
    request: 2,
    queues: ["disk"],
    ...(hearsFailures && { sendFailed: 1 }),
    recovery: { elects: [], keepsAlive: "heartbeat" },
  });
}

test("a primary that hears of failed sends recovers, and finishes its jobs in order", async () => {
  expect((await check(primary(true))).verdict).toBe("holds");
});

test("one that waits for a lost message for good does not, and the reason says what it keeps doing", async () => {
  const result = await check(primary(false));
  expect(result.verdict).toBe("violated");
  expect(JSON.stringify(result)).toContain("no new request is committed");
  expect(JSON.stringify(result)).toContain("n1 heartbeat: nothing arrives");
});

import { describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { blackBoxOf } from "../../../../modelling/model/generated-parts.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { nodeModel } from "../../nodes.ts";
import { searchWhole } from "../fixtures/searches.ts";
import { hostOf } from "./fixtures/host-of.ts";
import { message, start } from "./fixtures/inputs.ts";

const TICKS = { name: "ticks", about: "", nodes: 2, timers: { tick: 3 }, without: ["refines-ado"] } as const;

describe("the fields of a node are named to the user", () => {
  const host = hostOf({
    "harness.js": `class Detector { #missed = 0; miss() { return ++this.#missed; } }
export const node = {
  start: (env) => ({ leads: env.id === 0, detector: new Detector(), sent: [0] }),
  receive() {},
  timers: {
    tick(self, env) {
      if (self.leads) self.sent[0]++;
      else if (self.detector.miss() === 3) self.leads = true;
    },
  },
  observe: ({ leads }) => ({ leads }),
  dump: ({ leads, sent }) => ({ leads, sent }),
};`,
  });
  const model = nodeModel({ ...TICKS, host });

  test("if a dump leaves them out", async () => {
    expect((await check(model)).failure?.message).toMatch(
      /n2 has the same dump after \[\] and after \[tick ×2\], .* Before that input, detector.#missed is 0 one time and 2 the other$/,
    );
  });

  test("if they take many values", () => {
    const instance = instantiate(model, { tick: 6 });
    searchWhole(instance);
    expect(blackBoxOf(instance)!.variedFields()).toMatch(/most distinct values: dump.sent\[\] \(6\)\. If/);
  });
});

describe("an exception", () => {
  const harness = (head: string): string => `import assert from "node:assert";
${head}
export const node = {
  start: (env) => new Server(env.peers.sort().reverse()),
  receive(server, deed, from, env) {
    if (deed === "sort") env.send(from, server.peers);
    if (deed === "slip") server.recieve();
    if (deed === "throw") throw new Error("on purpose");
    if (deed === "assert") assert.ok(false, "claimed");
    if (deed === "library") server.receive();
  },
  observe: () => ({}),
};`;
  const server =
    "class Server { constructor(peers) { this.peers = peers; } receive() { this.log.push(1); } }";
  const hosts = {
    apart: hostOf({
      "harness.js": harness('import { Server } from "./server.js";'),
      "server.js": `export ${server}`,
    }),
    together: hostOf({ "harness.js": harness(`import "muchado/nodes"; ${server}`) }),
  };
  const run = (files: keyof typeof hosts, deed: string) => hosts[files].run([start(), message(deed)]);

  test("is not thrown when a node sorts env.peers", () => {
    expect(run("apart", "sort")).toMatchObject({ effects: [{ message: [2, 1] }] });
  });

  test.for([
    ["apart", "slip"],
    ["apart", "throw"],
    ["together", "slip"],
  ] as const)(
    "is blamed on the harness if it and the library are %s, for the mistake `%s`",
    ([files, deed]) => {
      expect(() => run(files, deed)).toThrow(/^the harness's own code throws \w*Error: .* at harness.js:\d/);
    },
  );

  test.for([
    ["apart", "library"],
    ["apart", "assert"],
    ["together", "library"],
    ["together", "throw"],
  ] as const)(
    "is a trap of the node if harness and library are %s, for the mistake `%s`",
    ([files, deed]) => {
      expect(run(files, deed)).toHaveProperty("failure");
    },
  );
});

test("a race on awaited storage is assumed away, and is found once the storage waits for a timer", async () => {
  const host = hostOf({
    "harness.js": `async function vote(self, to, env) {
  if (self.voted) return;
  await (env.settings.isSlow && new Promise((resolve) => setTimeout(resolve, 1)));
  self.voted = true;
  if (to !== env.id) env.send(to, "vote");
  else for (const peer of env.peers) env.send(peer, "ask");
}
export const node = {
  start: () => ({ voted: false, leads: false }),
  receive: (self, message, from, env) => (message === "ask" ? vote(self, from, env) : (self.leads = true)),
  timers: { election: (self, env) => vote(self, env.id, env), disk: (_, env) => env.fire() },
  observe: ({ leads }) => ({ leads }),
};`,
  });
  const run = (disk: number) =>
    check(
      nodeModel({
        ...TICKS,
        host,
        nodes: 3,
        timers: { election: 2, disk },
        settings: () => ({ isSlow: disk > 0 }),
      }),
    );
  expect((await run(0)).remarks).toContainEqual(
    expect.stringMatching(/^assumed: storage that a node awaits/),
  );
  expect((await run(4)).verdict).toBe("violated");
});

test("extra arguments of env.send and private fields passed to env.store are reported as lost", () => {
  const host = hostOf({
    "harness.js": `class Vote { #term = 1; }
export const node = {
  start: (env) => [env.send(1, "vote", () => {}), env.store(new Vote(), undefined)],
  receive() {},
  observe: () => ({}),
};`,
  });
  expect(host.run([start()])).toMatchObject({ lost: ["the further arguments of env.send", "Vote.#term"] });
});

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../../app/cli/test/fixtures/command.ts";
import { blocksOf, filesAfter } from "../../../../app/cli/test/fixtures/guide.ts";
import type { Effect, Input, Outcome } from "../../nodes.ts";
import { hostOf } from "./fixtures/host-of.ts";
import { message, start, timer } from "./fixtures/inputs.ts";

test("the guide's slow-disk example holds once the server records its vote before it awaits", async () => {
  const guide = readFileSync(new URL("../../../../../../docs/how-to/deployed.md", import.meta.url), "utf8");
  const racing = filesAfter(blocksOf(guide)).at(-1)!["slow-disk.ts"]!;
  const repaired = racing.replace(/( +await this.*\n)( +this.hasVoted = true;\n)/, "$2$1");
  const cwd = folder({ "slow-disk.ts": repaired });
  expect(await muchado(["check", "slow-disk.ts", "--workers", "1"], { cwd })).toMatchObject({
    exitCode: 0,
    stderr: expect.not.stringMatching(/hidden/),
  });
});

describe("a node with work that finishes later", () => {
  const host = hostOf({
    "harness.js": `export const node = {
  start: () => ({}),
  async receive(node, value, from, env) {
    await env.storeLater({ last: new Set([1]) });
    env.send(from, [value, [...env.stored.last]]);
  },
  timers: {
    job: (node, env) => env.later("disk", { $store: 1n }),
    send: (node, env) => env.trySend(2, new Set([5])),
    swapped: (node, env) => env.later({}, "disk"),
    list: (node, env) => env.storeLater([1]),
  },
  work: (node, job, queue, env) => env.send(1, [typeof job.$store, queue]),
  sendFailed: (node, message, peer, env) => env.send(peer, message.has(5)),
  observe: (node, env) => ({ keys: Object.keys(env.stored) }),
  dump: () => "all alike",
};`,
  });
  const run = (...inputs: Input[]) => host.run([start(), ...inputs]) as Exclude<Outcome, { failure: string }>;
  const jobOf = (input: Input): Input => {
    const { queue, job } = run(input).effects[0] as Effect & { kind: "job" };
    return { kind: "job", queue, job };
  };

  test("stores nothing before the step of the disk, and resumes in order after it", () => {
    const write = jobOf(message("a"));
    expect(run(message("a"))).toMatchObject({ effects: [{ queue: "disk" }], observed: { keys: [] } });
    expect(run(message("a"), message("b"), write).effects).toEqual([
      { kind: "store", values: { last: { $Set: [1] } } },
      { kind: "send", to: 1, message: ["a", [1]] },
    ]);
  });

  test("has no dump while an async function is suspended, and has a dump again afterwards", () => {
    const write = jobOf(message("a"));
    expect(run(message("a"))).not.toHaveProperty("dump");
    expect(run(message("a"), message("b"), write)).not.toHaveProperty("dump");
    expect(run(message("a"), write).dump).toEqual(expect.any(String));
    expect(run(message("a"), write).dump).toBe(run(message("b"), write).dump);
  });

  test("receives its own job unchanged, even if the job looks like a storage write", () => {
    expect(run(timer("job"), jobOf(timer("job"))).effects).toMatchObject([{ message: ["bigint", "disk"] }]);
  });

  test("gets back a message that has failed", () => {
    const sent = { $Set: [5] };
    expect(run(timer("send")).effects).toEqual([{ kind: "send", to: 2, message: sent, canFail: true }]);
    expect(run(timer("send"), { kind: "sendFailed", peer: 2, message: sent }).effects).toEqual([
      { kind: "send", to: 2, message: true },
    ]);
  });

  test("gets an error for wrong arguments", () => {
    expect(() => run(timer("swapped"))).toThrow("env.later takes the name of a queue first");
    expect(() => run(timer("list"))).toThrow("env.storeLater takes an object");
  });
});

test("a missing `work` or `sendFailed` handler is reported, and env enumerates only its released keys", () => {
  const host = hostOf({
    "harness.js": `export const node = {
  start: () => ({}),
  receive: (node, [method, first], from, env) => env[method](first, "it"),
  observe: (node, env) => ({ copied: Object.keys(env).join(" ") }),
};`,
  });
  expect(() => host.run([start(), message(["later", "disk"])])).toThrow("the harness has no `work(");
  expect(() => host.run([start(), message(["trySend", 1])])).toThrow("the harness has no `sendFailed(");
  expect(host.run([start()])).toHaveProperty(
    "observed.copied",
    "id nodes peers settings stored send call store answer fire advance",
  );
});

test("a reply that is returned at once goes out before a store that nobody awaits", () => {
  const host = hostOf({
    "harness.js": `export const node = {
  start: () => ({}),
  receive(node, request, from, env) {
    Promise.resolve().then(() => env.store({ hasVoted: true }));
    return true;
  },
  observe: () => ({}),
};`,
  });
  const outcome = host.run([start(), message({ $rpc: { call: "1.1", request: "vote" } })]);
  expect(outcome).toMatchObject({ effects: [{ kind: "send" }, { kind: "store" }] });
});

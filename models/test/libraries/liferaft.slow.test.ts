import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { folder, muchado } from "../../../src/app/cli/test/fixtures/command.ts";

test("liferaft commits two values at one index, as the manual shows", async () => {
  const { exitCode, stdout } = await muchado(
    ["check", "liferaft", "--property", "agreement", "--workers", "1"],
    {
      cwd: folder(),
    },
  );
  expect(stdout).toContain("agreement: Two values are committed at index 1");
  expect(exitCode).toBe(1);
  const page = readFileSync(new URL("../../../../docs/reference/command-line.md", import.meta.url), "utf8");
  const [, shown] = /^\$ npx muchado check liferaft .*\n([^`]+)/m.exec(page)!;
  for (const excerpt of shown!.split(/ *…\n/)) expect(stdout).toContain(excerpt);
});

test("liferaft commits two values at one index without Muchado, too, on LevelDB", async () => {
  const require = createRequire(import.meta.url);
  const Raft = require("@markwylde/liferaft");
  const Log = require("@markwylde/liferaft/log.js");
  const names = ["a", "b", "c"];
  const flying: { from: string; to: string; packet: { type: string; data?: unknown } }[] = [];
  const committed: { [name: string]: string[] } = { a: [], b: [], c: [] };
  const post = (from: string, to: string) => (packet?: object) =>
    packet && flying.push({ from, to, packet: JSON.parse(JSON.stringify(packet)) });
  const rafts = names.map((name) => {
    const never = { "election min": "1 hour", "election max": "1 hour", heartbeat: "1 hour" };
    const raft = new Raft(name, { Log, path: join(folder(), name), ...never });
    for (const peer of names) raft.join(peer, post(name, peer));
    onTestFinished(() => void raft.end());
    return raft.on("commit", (command: string) => committed[name]!.push(command));
  });
  const [a, b] = rafts;
  const until = (condition: () => boolean) => vi.waitUntil(condition, { timeout: 60_000, interval: 5 });
  const deliver = async (from: string, to: string, type: string): Promise<void> => {
    const find = (): number =>
      flying.findIndex(
        (one) =>
          one.from === from &&
          one.to === to &&
          one.packet.type === type &&
          (type !== "append" || one.packet.data),
      );
    await until(() => find() >= 0);
    rafts[names.indexOf(to)].emit("data", flying.splice(find(), 1)[0]!.packet, post(to, from));
  };
  const commitWithC = async (leader: typeof a, command: string): Promise<void> => {
    await leader.promote();
    await deliver(leader.address, "c", "vote");
    await deliver("c", leader.address, "voted");
    await until(() => leader.state === Raft.LEADER);
    await leader.command(command);
    await deliver(leader.address, "c", "append");
    await deliver("c", leader.address, "append ack");
    await until(() => committed[leader.address]!.length > 0);
  };

  await commitWithC(a, "first");
  await deliver("a", "b", "vote");
  await until(() => flying.some(({ from }) => from === "b"));
  // c holds the committed entry and b holds none, yet c votes for b.
  await commitWithC(b, "second");

  expect(committed).toMatchObject({ a: ["first"], b: ["second"] });
  expect([a.log.committedIndex, b.log.committedIndex]).toEqual([1, 1]);
});

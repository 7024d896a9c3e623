import { expect, test, vi } from "vitest";
import { counting, expectRefused, folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { start, startWorker } from "../fixtures/processes.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

const cwd = folder({ "model.ts": counting({ top: 60 }) });
const simulating = (url: string, ...limit: string[]): string[] => [
  ...["simulate", "model.ts", "--workers", "1", "--queue", url],
  ...(limit.length > 0 ? limit : ["--runs", "300"]),
];
const patience = { timeout: 300_000 };

describeWithRedis("a server", () => {
  test("a queue server that falls silent ends every process that uses it", async () => {
    const redis = await startRedis();
    const worker = await startWorker(cwd, `${redis.url}?keyPrefix=other:`);
    const search = start(["check", "model.ts", "--workers", "1", "--queue", redis.url], cwd);
    await search.says("waits for one worker");
    const simulation = start(simulating(redis.url, "--max-seconds", "8"), cwd);
    await vi.waitFor(() => expect(redis.ask("keys *")).toContain("simulation"), patience);
    redis.kill("SIGSTOP");
    const late = start(simulating(redis.url), cwd);
    for (const { outcome } of [worker, search, simulation, late]) {
      const { exitCode, stdout, stderr } = await outcome;
      expect([exitCode, stdout + stderr]).toEqual([70, expect.stringContaining("has not answered for 10 s")]);
    }
    await redis.end();
  });

  test.each([
    ["config set maxmemory 1", "is full: raise its maxmemory (OOM command not allowed"],
    ["acl setuser default -@scripting", "refuses a command (NOPERM"],
    ["acl setuser default resetchannels", "refuses a command (NOPERM"],
  ])("the queue server's error is quoted if it refuses after %s", async (command, words) => {
    const redis = await startRedis();
    redis.ask(command);
    const { exitCode, stdout } = await muchado(simulating(redis.url), { cwd });
    expect([exitCode, stdout]).toEqual([70, expect.stringContaining(`${redis.url} ${words}`)]);
    await redis.end();
  });

  test("a queue server may deny INFO, restrict a prefix, and have any password", async () => {
    const redis = await startRedis();
    redis.ask("acl setuser team on >50%@/x ~team:* &team:* +@all -info");
    const url = `${redis.url.replace("//", "//team:50%25@%2Fx@")}/3?keyPrefix=team:`;
    const worker = await startWorker(cwd, url);
    expect((await muchado(simulating(url), { cwd })).stdout).toContain("300 runs");
    expect((await muchado(["check", "model.ts", "--workers", "1", "--queue", url], { cwd })).stdout).toMatch(
      /^holds/,
    );
    worker.kill("SIGINT");
    await worker.outcome;
    await expectRefused(
      simulating(`${redis.url}/99`),
      /refuses the connection \(ERR DB index is out of range/,
      { cwd },
    );
    await redis.end();
  });

  test("the Redis keys of killed runs expire, and a worker that uses another database does not join", async () => {
    const redis = await startRedis();
    const worker = await startWorker(cwd, `${redis.url}/1`);
    const simulation = start(simulating(redis.url, "--max-seconds", "600"), cwd);
    await worker.says("takes no part in the simulation of model.ts: the worker uses another database");
    await vi.waitFor(() => expect(redis.ask("keys *")).toContain(":lock"), patience);
    worker.kill("SIGKILL");
    simulation.kill("SIGKILL");
    const search = start(["check", "model.ts", "--workers", "1", "--queue", redis.url], cwd);
    await vi.waitFor(() => expect(redis.ask("keys *")).toContain("seats"), patience);
    search.kill("SIGKILL");
    await search.outcome;
    expect(redis.ask("info keyspace")).toMatch(/db0:keys=(\d+),expires=\1,/);
    await redis.end();
  });
});

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isLong, scaled } from "../../../../test/fixtures/tiers.ts";
import { counting, folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { answerOf, start, startWorker } from "../fixtures/processes.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

/** While there is a file named `hold`, it keeps each thread in its first stretch, and says so. */
const holding = counting({
  top: 60,
  first: 'import { existsSync, writeSync } from "node:fs"; let isFree = false;',
  properties: `fine: always((s) => {
    if (s.hands.get(0) !== 2 || isFree) return true;
    writeSync(2, "walking");
    while (existsSync("hold")) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    isFree = true;
    return true;
  })`,
});
/** Violated in hardly any run. */
const rare = "rare: always((s) => s.hands.get(0) !== 13 || s.hands.get(1) !== 52)";

describeWithRedis("a simulation that is shared out", () => {
  test("a split simulation counts every run once, though one worker is killed and one is late", async () => {
    const redis = await startRedis();
    const cwd = folder({ "model.ts": holding });
    const runs = scaled(1500);
    const words = ["simulate", "model.ts", "--seed", "3", "--runs", `${runs}`, "--workers", "1", "--json"];
    words.push("--step-seconds", "600");
    const alone = await muchado(words, { cwd });
    const workers = await Promise.all([1, 2, 3].map(() => startWorker(cwd, redis.url)));
    writeFileSync(join(cwd, "hold"), "");
    const shared = start([...words, "--queue", redis.url], cwd);
    await workers[0]!.says("walking");
    workers[0]!.kill("SIGKILL");
    workers.push(await startWorker(cwd, redis.url));
    for (const worker of workers) await worker.says("takes part");
    rmSync(join(cwd, "hold"));
    const outcome = await shared.outcome;
    expect(answerOf(outcome)).toEqual(answerOf(alone));
    expect(answerOf(outcome).simulation!.runs).toBe(runs);
    for (const worker of workers.slice(1)) worker.kill("SIGINT");
    const codes = (await Promise.all(workers.map((one) => one.outcome))).map(({ exitCode }) => exitCode);
    expect(codes).toEqual([null, 130, 130, 130]);
    expect(redis.ask("keys *")).toBe("");
    await redis.end();
  });

  test.runIf(isLong)(
    "a split simulation counts every run once, though the server restarts without its jobs",
    async () => {
      const redis = await startRedis();
      const cwd = folder({ "model.ts": holding });
      const words = ["simulate", "model.ts", "--seed", "3", "--runs", "1000", "--workers", "1", "--json"];
      words.push("--step-seconds", "600");
      const alone = await muchado(words, { cwd });
      writeFileSync(join(cwd, "hold"), "");
      const shared = start([...words, "--queue", redis.url], cwd);
      await shared.says("walking");
      await redis.end();
      const restarted = await startRedis(Number(new URL(redis.url).port));
      rmSync(join(cwd, "hold"));
      expect(answerOf(await shared.outcome)).toEqual(answerOf(alone));
      expect(restarted.ask("keys *")).toBe("");
      await restarted.end();
    },
  );

  test("a split simulation finds and shrinks the same violation as one process", async () => {
    const redis = await startRedis();
    const cwd = folder({ "model.ts": counting({ top: 60, properties: rare }) });
    const worker = await startWorker(cwd, redis.url);
    const words = ["simulate", "model.ts", "--seed", "1", "--workers", "1", "--json"];
    const alone = await muchado(words, { cwd });
    const shared = await muchado([...words, "--queue", redis.url], { cwd });
    expect(answerOf(shared)).toEqual(answerOf(alone));
    expect([shared.exitCode, alone.exitCode]).toEqual([1, 1]);
    // Others have to be done before it.
    expect(answerOf(alone).simulation!.failingRun).toBeGreaterThan(500);
    worker.kill("SIGINT");
    await worker.outcome;
    await redis.end();
  });

  test("a worker with another model refuses a split simulation, until the model is mended", async () => {
    const redis = await startRedis();
    const [here, there] = [2, 3].map((top) => folder({ "model.ts": counting({ top }) }));
    const worker = await startWorker(there!, redis.url);
    const words = ["simulate", "model.ts", "--max-seconds", "600", "--queue", redis.url];
    const why =
      "the worker's model.ts is not the model of the simulation: bring both folders to the same state";
    const first = start(words, here!);
    await first.says(` takes no part in this: ${why}\n`);
    await worker.says(`takes no part in the simulation of model.ts: ${why}\n`);
    first.kill("SIGINT");
    expect((await first.outcome).exitCode).toBe(130);
    writeFileSync(join(there!, "model.ts"), readFileSync(join(here!, "model.ts")));
    const second = start(words, here!);
    await worker.says("takes part in the simulation of model.ts");
    for (const one of [second, worker]) one.kill("SIGINT");
    const { exitCode, stderr } = await second.outcome;
    expect([exitCode, (await worker.outcome).exitCode]).toEqual([130, 130]);
    expect(stderr).not.toContain("takes no part");
    await redis.end();
  });

  test("a split simulation and its workers each end with one message when the server goes away", async () => {
    const redis = await startRedis();
    const cwd = folder({ "model.ts": counting({ top: 60 }) });
    const worker = await startWorker(cwd, redis.url);
    const shared = muchado(["simulate", "model.ts", "--max-seconds", "600", "--queue", redis.url], { cwd });
    await worker.says("takes part");
    await redis.end();
    const { exitCode, stdout } = await shared;
    expect(stdout).toContain(`the simulation broke off: ${redis.url} went away\n`);
    expect(exitCode).toBe(70);
    const { exitCode: code, stderr } = await worker.outcome;
    expect(stderr).toMatch(new RegExp(`\nmuchado: ${redis.url} went away\n$`));
    expect(code).toBe(70);
  });
});

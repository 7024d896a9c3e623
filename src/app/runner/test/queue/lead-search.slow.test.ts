import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { counting, expectRefused, folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { CHECK_WORDS, HOLDABLE_MODEL, hold } from "../fixtures/held-runs.ts";
import { answerOf, start, startWorker } from "../fixtures/processes.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";
import { stranger } from "../fixtures/stranger.ts";

/** The same search on one machine, which all tests compare with. */
let alone: ReturnType<typeof muchado> | undefined;

async function setUp() {
  const redis = await startRedis();
  const cwd = folder({ "model.ts": HOLDABLE_MODEL });
  alone ??= muchado(CHECK_WORDS, { cwd: folder({ "model.ts": HOLDABLE_MODEL }) });
  const expected = answerOf(await alone);
  expect(expected).toMatchObject({ verdict: "violated", depth: 30 });
  return { redis, cwd, expected, shared: [...CHECK_WORDS, "--queue", redis.url] };
}

// Half of the time of these tests is waiting, and the other half keeps several processes busy.
vi.setConfig({ maxConcurrency: 2 });

describeWithRedis("a search on several machines", () => {
  test.each([
    ["its last checkpoint", ["--checkpoint", "saved", "--checkpoint-every", "0.001"]],
    ["the first states", []],
  ])("a split search goes on from %s when a worker is killed and another comes late", async (from, words) => {
    const { redis, cwd, expected, shared } = await setUp();
    const [killed, other] = await Promise.all([startWorker(cwd, redis.url), startWorker(cwd, redis.url)]);
    hold(cwd, killed.pid());
    const search = start([...shared, "--machines", "3", ...words], cwd);
    await killed.says("held");
    killed.kill("SIGKILL");
    await search.says(`a worker is gone: the search goes on from ${from}`);
    const late = await startWorker(cwd, redis.url);
    expect(answerOf(await search.outcome)).toEqual(expected);
    for (const worker of [other, late]) worker.kill("SIGINT");
    await Promise.all([other.outcome, late.outcome]);
    expect(redis.ask("dbsize")).toBe("0");
    await redis.end();
  });

  test("a split search resumes from its checkpoints, but not on a single machine or with a changed model", async () => {
    const { redis, cwd, expected, shared } = await setUp();
    await startWorker(cwd, redis.url);
    const files = () => readdirSync(join(cwd, "saved"));
    const cut = await muchado([...shared, "--max-depth", "12", "--checkpoint", "saved"], { cwd });
    expect([cut.exitCode, files().length]).toEqual([2, 2]);
    const part = [...CHECK_WORDS.slice(0, -1), "--resume", `saved/${files()[0]}`];
    await expectRefused(part, /the states are partition 1 of 2 there and all here/, { cwd });
    writeFileSync(join(cwd, "model.ts"), HOLDABLE_MODEL.replace("< 30", "< 3"));
    const changed = await muchado([...shared, "--resume", "saved"], { cwd });
    expect([changed.exitCode, changed.stderr]).toEqual([64, expect.stringContaining("code has changed")]);
    writeFileSync(join(cwd, "model.ts"), HOLDABLE_MODEL);
    const atOnce = await muchado([...shared, "--resume", "saved", "--max-depth", "1"], { cwd });
    expect(answerOf(atOnce).states).toBe(answerOf(cut).states);
    const resumed = await muchado([...shared, "--resume", "saved", "--checkpoint", "saved"], { cwd });
    expect([answerOf(resumed), files()]).toEqual([expected, []]);
    await redis.end();
  });

  test("a split search says that it waits for workers, and can be interrupted meanwhile", async () => {
    const { redis, cwd, shared } = await setUp();
    const search = start(shared, cwd);
    await search.says("waits for one worker");
    search.kill("SIGINT");
    const outcome = await search.outcome;
    expect([outcome.exitCode, answerOf(outcome).verdict]).toEqual([130, "inconclusive"]);
    await redis.end();
  });

  test("a split search frees its workers when it is killed, and fails when the server is", async () => {
    const { redis, cwd, shared } = await setUp();
    const worker = await startWorker(cwd, redis.url);
    const killed = start([...shared, "--machines", "3"], cwd);
    await worker.says("keeps partition 2 of 3");
    killed.kill("SIGKILL");
    const search = start([...shared, "--machines", "4"], cwd);
    await worker.says("keeps partition 2 of 4");
    await redis.end();
    const outcome = await search.outcome;
    expect(outcome.exitCode).toBe(70);
    expect(answerOf(outcome).failure?.message).toBe(`the search broke off: ${redis.url} went away`);
  });

  test("two split searches that each wait for the other's workers do not deadlock, and both finish", async () => {
    const { redis, cwd, expected, shared } = await setUp();
    const searches = [];
    while (searches.length < 2) {
      const search = start([...shared, "--machines", "3"], cwd);
      await (await startWorker(cwd, redis.url)).says("keeps partition 2 of 3");
      // The next worker must not hear of it.
      search.kill("SIGSTOP");
      searches.push(search);
    }
    for (const search of searches) search.kill("SIGCONT");
    for (const { outcome } of searches) expect(answerOf(await outcome)).toEqual(expected);
    await redis.end();
  });

  test("a split search refuses a worker with another database, or that builds other states", async () => {
    const redis = await startRedis();
    const reading = counting({ first: 'import { readFileSync } from "node:fs";' }).replace(
      "node(2,",
      'node(Number(readFileSync("hands")),',
    );
    const [cwd, other] = ["2", "3"].map((hands) => folder({ "model.ts": reading, hands })) as [
      string,
      string,
    ];
    await Promise.all([startWorker(other, redis.url), startWorker(cwd, `${redis.url}/1`)]);
    const search = start([...CHECK_WORDS, "--queue", redis.url], cwd);
    await search.says("model.ts may read files or the environment");
    await search.says("builds other states or actions");
    await search.says("uses another database");
    await redis.end();
  });

  test("a split search can be interrupted while a trace from its checkpoint waits for a worker", async () => {
    const { redis, cwd, shared } = await setUp();
    const worker = await startWorker(cwd, redis.url);
    await muchado([...shared, "--all", "--max-depth", "35", "--checkpoint", "saved"], { cwd });
    worker.kill("SIGKILL");
    const search = start([...shared, "--all", "--resume", "saved"], cwd);
    await search.says("waits for one worker");
    search.kill("SIGINT");
    expect(answerOf(await search.outcome)).toMatchObject({ verdict: "violated", failure: null });
    await redis.end();
  });

  test("a split search keeps its answer if the folder of its checkpoints vanishes", async () => {
    const { redis, cwd, expected, shared } = await setUp();
    const worker = await startWorker(cwd, redis.url);
    const held = hold(cwd, worker.pid());
    const search = start([...shared, "--checkpoint", "saved"], cwd);
    await worker.says("held");
    for (const path of [join(cwd, "saved"), held]) rmSync(path, { recursive: true });
    expect(answerOf(await search.outcome)).toEqual(expected);
    await redis.end();
  });

  test("a split search leaves nothing in a server that is full, and refuses one that evicts", async () => {
    const { redis, cwd, shared } = await setUp();
    const search = start(shared, cwd);
    await vi.waitFor(() => expect(redis.ask("dbsize")).not.toBe("0"), { timeout: 300_000 });
    redis.ask("config set maxmemory 1");
    expect(answerOf(await search.outcome).failure?.message).toContain("raise its maxmemory");
    expect(redis.ask("dbsize")).toBe("0");
    redis.ask("config set maxmemory-policy allkeys-lru");
    await expectRefused(
      shared.filter((word) => word !== "--json"),
      /may evict/,
      { cwd },
    );
    await redis.end();
  });

  test("a split search lets a worker leave while the server hangs", async () => {
    const { redis, cwd, shared } = await setUp();
    start([...shared, "--machines", "3"], cwd);
    const worker = await startWorker(cwd, redis.url);
    await worker.says("keeps partition");
    redis.kill("SIGSTOP");
    worker.kill("SIGINT");
    expect((await worker.outcome).exitCode).toBe(130);
    await redis.end();
  });

  test.runIf(process.platform === "linux")(
    "a worker frees its reserved memory after it has left a split search",
    async () => {
      const { redis, cwd, shared } = await setUp();
      const worker = start(["worker", "--queue", redis.url, "--workers", "1", "--max-memory", "8G"], cwd);
      const reservedGiB = () =>
        Number(/VmSize:\s*(\d+)/.exec(readFileSync(`/proc/${worker.pid()}/status`, "utf8"))![1]) / 2 ** 20;
      await worker.says("waits for");
      const before = reservedGiB();
      await muchado(shared, { cwd });
      await worker.says("has left the search");
      // The engine frees it in the background.
      await vi.waitFor(() => expect(reservedGiB()).toBeLessThan(before + 3), { timeout: 300_000 });
      await redis.end();
    },
  );
});

describe.concurrent("a search is not split", () => {
  const placeOfStranger = stranger();

  test.each([
    ["mutex", /mutex cannot be split: its states have interned values/],
    ["two-phase-commit --property settles", /settles is a liveness property/],
    ["paxos --reduce order", /^--reduce order needs all states on one machine/],
    ["paxos --disk states", /leave out --disk$/],
    ["paxos --checkpoint ..", /is outside of this folder/],
    ["--quiet", /^--queue needs a target/],
  ])("with %s", (words, message) =>
    expectRefused(["check", ...words.split(" "), "--queue", `redis://${placeOfStranger()}`], message, {
      cwd: folder(),
    }),
  );
});

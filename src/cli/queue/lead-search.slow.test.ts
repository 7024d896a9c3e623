import { execFileSync } from "node:child_process";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { counting, expectRefused, folder, muchado } from "../test-command.ts";
import { answerOf, start, startWorker } from "./test-processes.ts";
import { describeWithRedis, startRedis } from "./test-redis.ts";
import { stranger } from "./test-stranger.ts";

/** Violated at depth 30. While there is a file named `hold`, it keeps each thread in level 20, and says so. */
const model = counting({
  top: 25,
  first: 'import { existsSync, writeSync } from "node:fs";',
  properties: `low: always((s) => {
    const sum = s.hands.get(0) + s.hands.get(1);
    if (sum === 20 && existsSync("hold")) writeSync(2, "held");
    while (sum === 20 && existsSync("hold")) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    return sum < 30;
  })`,
});
const check = ["check", "model.ts", "--workers", "1", "--step-seconds", "600", "--json"];

async function setUp() {
  const redis = await startRedis();
  const cwd = folder({ "model.ts": model });
  const expected = answerOf(await muchado(check, { cwd }));
  expect(expected).toMatchObject({ verdict: "violated", depth: 30 });
  return { redis, cwd, expected, shared: [...check, "--queue", redis.url], hold: join(cwd, "hold") };
}

describeWithRedis("a search on several machines", () => {
  test.each([
    ["its last checkpoint", ["--checkpoint", "saved", "--checkpoint-every", "0.001"]],
    ["the first states", []],
  ])("goes on from %s when a worker is killed and another comes late", async (from, words) => {
    const { redis, cwd, expected, shared, hold } = await setUp();
    const [killed, other] = await Promise.all([startWorker(cwd, redis.url), startWorker(cwd, redis.url)]);
    writeFileSync(hold, "");
    const search = start([...shared, "--machines", "3", ...words], cwd);
    await killed.says("held");
    killed.kill("SIGKILL");
    rmSync(hold);
    await search.says(`a worker is gone: the search goes on from ${from}`);
    const late = await startWorker(cwd, redis.url);
    expect(answerOf(await search.outcome)).toEqual(expected);
    for (const worker of [other, late]) worker.kill("SIGINT");
    await Promise.all([other.outcome, late.outcome]);
    expect(execFileSync("redis-cli", ["-u", redis.url, "dbsize"], { encoding: "utf8" })).toBe("0\n");
    await redis.end();
  });

  test("resumes where a limit stopped it, but not as another search", async () => {
    const { redis, cwd, expected, shared } = await setUp();
    await startWorker(cwd, redis.url);
    const files = () => readdirSync(join(cwd, "saved"));
    const cut = await muchado([...shared, "--max-depth", "12", "--checkpoint", "saved"], { cwd });
    expect([cut.exitCode, files().length]).toEqual([2, 2]);
    const part = [...check.slice(0, -1), "--resume", `saved/${files()[0]}`];
    await expectRefused(part, /the states are partition 1 of 2 there and all here/, { cwd });
    writeFileSync(join(cwd, "model.ts"), model.replace("< 30", "< 3"));
    const changed = await muchado([...shared, "--resume", "saved"], { cwd });
    expect([changed.exitCode, changed.stderr]).toEqual([64, expect.stringContaining("code has changed")]);
    writeFileSync(join(cwd, "model.ts"), model);
    const atOnce = await muchado([...shared, "--resume", "saved", "--max-depth", "1"], { cwd });
    expect(answerOf(atOnce).states).toBe(answerOf(cut).states);
    const resumed = await muchado([...shared, "--resume", "saved", "--checkpoint", "saved"], { cwd });
    expect([answerOf(resumed), files()]).toEqual([expected, []]);
    await redis.end();
  });

  test("says that it waits for workers, and can be interrupted meanwhile", async () => {
    const { redis, cwd, shared } = await setUp();
    const search = start(shared, cwd);
    await search.says("waits for one worker");
    search.kill("SIGINT");
    const outcome = await search.outcome;
    expect([outcome.exitCode, answerOf(outcome).verdict]).toEqual([130, "inconclusive"]);
    await redis.end();
  });

  test("frees its workers when it is killed, and fails when the server is", async () => {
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
});

describe.concurrent("a search is not split", () => {
  const placeOfStranger = stranger();

  test.each([
    ["mutex", /mutex cannot be split: its states have interned values/],
    ["two-phase-commit --property settles", /settles is a property of whole runs/],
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

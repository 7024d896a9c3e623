import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { counting, folder, muchado, type Outcome } from "../../../cli/test/fixtures/command.ts";
import { start, startWorker } from "../fixtures/processes.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

/** While there is a file named `hold`, a thread waits before it loads a batch of mutants, and says so. */
const model = counting({
  first: `import { existsSync, writeSync } from "node:fs";
    import { workerData } from "node:worker_threads";
    const isHeld = () => workerData?.trials?.length > 1 && workerData.trials[0].variant.kind === "script" && existsSync("hold");
    if (isHeld()) writeSync(2, "held");
    while (isHeld()) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);`,
  actions: `back: action({ hand }, (s, { hand }) => {
    if (s.hands.get(hand) < 2 || s.hands.get(0) === 1) return false;
    s.hands.set(hand, s.hands.get(hand) - 2);
  }),`,
});
const WORDS = ["mutants", "model.ts", "--generate", "--workers", "1", "--step-seconds", "600", "--json"];

const mutantsIn = ({ stdout }: Outcome): unknown[] => JSON.parse(stdout).targets[0].mutants;

describeWithRedis("a mutation test that is shared out", () => {
  test("workers give the mutants the fates that one process does, and one with other mutants stays out", async () => {
    const redis = await startRedis();
    const alone = await muchado(WORDS, { cwd: folder({ "model.ts": model }) });
    const here = folder({ "model.ts": model, hold: "" });
    const there = folder({ "model.ts": model, hold: "" });
    const worker = await startWorker(there, redis.url);
    const stranger = await startWorker(folder({ "model.ts": model.replace("< 2", "< 3") }), redis.url);
    const shared = start([...WORDS, "--queue", redis.url], here);
    await shared.says("takes no part in this: the worker's model.ts has other mutants");
    await worker.says("held");
    rmSync(join(there, "hold"));
    rmSync(join(here, "hold"));
    const outcome = await shared.outcome;
    expect([outcome.exitCode, mutantsIn(outcome)]).toEqual([alone.exitCode, mutantsIn(alone)]);
    for (const one of [worker, stranger]) one.kill("SIGINT");
    expect((await worker.outcome).stderr).toMatch(
      /did (one|[1-9]\d*) jobs? of the mutation test of model.ts/,
    );
    expect(redis.ask("keys *")).toBe("");
    await redis.end();
  });
});

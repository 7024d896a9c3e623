import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { SWEEP_WORDS, sweepAnswerOf, TICKING_LIBRARY } from "../fixtures/held-runs.ts";
import { start, startWorker } from "../fixtures/processes.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

describeWithRedis("a sweep that is shared out", () => {
  test("a split sweep searches all choices of a library, though one of two workers is killed", async () => {
    const redis = await startRedis();
    const cwd = folder({ "model.ts": TICKING_LIBRARY });
    const alone = sweepAnswerOf(await muchado(SWEEP_WORDS, { cwd }));
    expect(alone).toMatchObject({ limit: null, held: [{ bounds: { nodes: 3, tick: 3 } }] });
    const [killed, other] = await Promise.all([startWorker(cwd, redis.url), startWorker(cwd, redis.url)]);
    writeFileSync(join(cwd, "hold"), "");
    const shared = start([...SWEEP_WORDS, "--queue", redis.url], cwd);
    await Promise.all([killed.says("ticking"), other.says("ticking")]);
    killed.kill("SIGKILL");
    rmSync(join(cwd, "hold"));
    const outcome = await shared.outcome;
    expect(sweepAnswerOf(outcome)).toEqual(alone);
    expect(outcome.stderr).toMatch(/takes part\n.*no longer answers: the others take over its jobs/s);
    await other.says("of the sweep of model.ts");
    other.kill("SIGINT");
    expect((await other.outcome).exitCode).toBe(130);
    expect(redis.ask("keys *")).toBe("");
    await redis.end();
  });

  test.runIf(isLong).each(["only worker", "server"])(
    "a split sweep goes on alone when its %s is killed",
    async (killed) => {
      const redis = await startRedis();
      const cwd = folder({ "model.ts": TICKING_LIBRARY, hold: "" });
      const worker = await startWorker(cwd, redis.url);
      const shared = start([...SWEEP_WORDS, "--queue", redis.url], cwd);
      await worker.says("ticking");
      (killed === "server" ? redis : worker).kill("SIGKILL");
      rmSync(join(cwd, "hold"));
      expect(sweepAnswerOf(await shared.outcome)).toMatchObject({
        limit: null,
        held: [{ bounds: { nodes: 3, tick: 3 } }],
      });
      await redis.end();
    },
  );
});

import { Redis } from "ioredis";
import { expect, test } from "vitest";
import { RedisExchange } from "../../queue/exchange.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

describeWithRedis("an exchange", () => {
  test("a lagging machine that is ordered to stop skips the batches of states still in its inbox", async () => {
    const redis = await startRedis();
    const server = {
      prefix: "muchado",
      connectOnce: () => new Redis(redis.url, { retryStrategy: () => null }),
    };
    const [leading, joining] = [new RedisExchange(server, "0", 1), new RedisExchange(server, "0", 1)];
    const coordinator = await leading.coordinate();
    const { link } = (await joining.claimPartition())!;
    // These are more than an inbox takes before its senders wait.
    const sends = Array.from({ length: 100 }, () =>
      link.send(0, { kind: "piece", piece: new Int32Array(2) }),
    );
    await link.report({ kind: "expanded" });
    await coordinator.order({ kind: "stop", ending: "time" });
    let pieces = 0;
    while ((await link.receive()).kind === "piece") pieces++;
    await Promise.all(sends);
    await Promise.all([leading.leave(), joining.leave()]);
    await redis.end();
    expect(pieces).toBeLessThan(100);
  });
});

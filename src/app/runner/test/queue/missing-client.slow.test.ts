import { expect, test } from "vitest";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

const HIDES_CLIENT = `const Module = require("node:module");
  const resolve = Module._resolveFilename;
  Module._resolveFilename = (name, ...rest) => resolve(name === "ioredis" ? "./absent" : name, ...rest);`;

describeWithRedis("a worker without the package of the queue's client", () => {
  test("says what to install", async () => {
    const redis = await startRedis();
    const { stderr } = await muchado(["worker", "--queue", redis.url], {
      cwd: folder({ "hide.cjs": HIDES_CLIENT }),
      environment: { NODE_OPTIONS: "--require ./hide.cjs" },
    });
    expect(stderr).toContain("--queue needs a package that is not installed: npm install ioredis");
    await redis.end();
  });
});

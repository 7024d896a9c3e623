import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";
import { start, startWorker } from "../fixtures/processes.ts";
import { describeWithRedis, startRedis } from "../fixtures/redis.ts";

/** Nodes that count their inputs. While there is a file named `hold`, each input waits, and says so. */
const LIBRARY = `import { existsSync, writeSync } from "node:fs";
import { nodeModel } from "muchado/nodes";
function run(inputs) {
  if (inputs.length > 1 && existsSync("hold")) writeSync(2, "ticking");
  while (inputs.length > 1 && existsSync("hold")) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  const effects = inputs.at(-1).kind === "timer" ? [{ kind: "send", to: 0, message: "tick" }] : [];
  return { effects, observed: { term: inputs.length }, dump: String(inputs.length) };
}
const host = { run, isDeterministic: true };
export default nodeModel({ name: "ticks", about: "", host, nodes: 2, timers: { tick: 2 }, without: ["refines-ado"] });
`;

const WORDS = [
  ...["sweep", "model.ts", "--bound", "nodes=1..3,tick=1..3,deviations=0,inputs=0,prepared=0"],
  ...["--faults", "crash=0,duplicate=0", "--workers", "1", "--step-seconds", "600", "--no-types", "--json"],
];

function answerIn({ stdout }: { readonly stdout: string }): unknown {
  const [{ limit, sweep }] = JSON.parse(stdout).runs;
  return { limit, held: sweep.held.map(({ bounds, states }: never) => ({ bounds, states })) };
}

describeWithRedis("a sweep that is shared out", () => {
  test("a split sweep searches all choices of a library, though one of two workers is killed", async () => {
    const redis = await startRedis();
    const cwd = folder({ "model.ts": LIBRARY });
    const alone = answerIn(await muchado(WORDS, { cwd }));
    expect(alone).toMatchObject({ limit: null, held: [{ bounds: { nodes: 3, tick: 3 } }] });
    const [killed, other] = await Promise.all([startWorker(cwd, redis.url), startWorker(cwd, redis.url)]);
    writeFileSync(join(cwd, "hold"), "");
    const shared = start([...WORDS, "--queue", redis.url], cwd);
    await Promise.all([killed.says("ticking"), other.says("ticking")]);
    killed.kill("SIGKILL");
    rmSync(join(cwd, "hold"));
    const outcome = await shared.outcome;
    expect(answerIn(outcome)).toEqual(alone);
    expect(outcome.stderr).toContain("no longer answers: the others take over its searches");
    await other.says("of the sweep of model.ts");
    other.kill("SIGINT");
    expect((await other.outcome).exitCode).toBe(130);
    await redis.end();
  });
});

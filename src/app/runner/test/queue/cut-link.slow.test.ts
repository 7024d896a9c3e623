import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { lacks } from "../../../../test/fixtures/tools.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";
import {
  CHECK_WORDS,
  HOLDABLE_MODEL,
  hold,
  SWEEP_WORDS,
  sweepAnswerOf,
  TICKING_LIBRARY,
} from "../fixtures/held-runs.ts";
import { canMakeNetworks, startNetwork, type TestNetwork } from "../fixtures/network.ts";
import { answerOf, start, startWorker } from "../fixtures/processes.ts";

async function startWorkerMachine(network: TestNetwork, cwd: string) {
  const { url, within, cutLink } = await network.addMachine();
  return { ...(await startWorker(cwd, url, within)), cutLink };
}

const isSkipped = !isLong || lacks("redis-server", "--version") || !canMakeNetworks();

describe.skipIf(isSkipped)("machines in network namespaces of their own", () => {
  test("a sweep gives the answer of one machine, though a worker's link is cut during a job", async () => {
    const cwd = folder({ "model.ts": TICKING_LIBRARY });
    const alone = sweepAnswerOf(await muchado(SWEEP_WORDS, { cwd }));
    expect(alone).toMatchObject({ limit: null, held: [{ bounds: { nodes: 3, tick: 3 } }] });
    const network = await startNetwork();
    const cut = await startWorkerMachine(network, cwd);
    const other = await startWorkerMachine(network, cwd);
    const { url, within } = await network.addMachine();
    writeFileSync(join(cwd, "hold"), "");
    const sweep = start([...SWEEP_WORDS, "--queue", url], cwd, within);
    await Promise.all([cut.says("ticking"), other.says("ticking")]);
    cut.cutLink();
    rmSync(join(cwd, "hold"));
    expect(sweepAnswerOf(await sweep.outcome)).toEqual(alone);
    await sweep.says(`worker ${cut.pid()} on `);
    other.kill("SIGINT");
    expect([(await cut.outcome).exitCode, (await other.outcome).exitCode]).toEqual([70, 130]);
    expect(network.keys()).toBe("");
  });

  test("a search gives the answer of one machine, though the link of a worker with a partition is cut", async () => {
    const cwd = folder({ "model.ts": HOLDABLE_MODEL });
    const alone = answerOf(await muchado(CHECK_WORDS, { cwd }));
    expect(alone).toMatchObject({ verdict: "violated", depth: 30 });
    const network = await startNetwork();
    const cut = await startWorkerMachine(network, cwd);
    const held = hold(cwd, cut.pid());
    const { url, within } = await network.addMachine();
    const search = start([...CHECK_WORDS, "--queue", url], cwd, within);
    await cut.says("held");
    const other = await startWorkerMachine(network, cwd);
    await other.says("stands by");
    cut.cutLink();
    rmSync(held);
    expect(answerOf(await search.outcome)).toEqual(alone);
    await search.says("a worker is gone: the search goes on from the first states");
    other.kill("SIGINT");
    expect([(await cut.outcome).exitCode, (await other.outcome).exitCode]).toEqual([70, 130]);
    expect(network.keys()).toBe("");
  });
});

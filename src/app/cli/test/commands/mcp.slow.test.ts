import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { checkInChild } from "../../../runner/check-in-child.ts";
import { counting, folder, launcher, muchado } from "../fixtures/command.ts";
import { connect } from "../fixtures/mcp-client.ts";
import { CONJUNCTS, election } from "../fixtures/proofs.ts";

test("an assistant checks a model, looks at a state of its counterexample, and is told of its mistakes", async () => {
  const properties = "small: always((s) => s.hands.get(0) < 2)";
  const cwd = folder({
    "wrong.ts": counting({ properties }),
    "long.ts": counting({ properties: 'wordy: always(() => "why ".repeat(9000))' }),
  });
  const { ask, call, close } = await connect(cwd);
  expect((await ask("tools/list", {})).tools.map(({ name }) => name)).toEqual([
    "check",
    "sweep",
    "prove",
    "explain",
    "state",
    "list",
  ]);
  const answer = await call("check", { target: "wrong.ts", bounds: { top: 2 } });
  expect(answer).toMatch(/^answered: violated wrong\.ts \(top=2\)/);
  const [, trace] = /^ {2}trace: (.*)$/m.exec(answer)!;
  expect(await call("state", { trace, step: 1 })).toContain("hands[h1]: 0 → 1");
  expect(await call("explain", { trace, from: 2 })).not.toContain("first state");
  expect(await call("check", { target: "none.ts" })).toContain("refused: muchado: none.ts: there is no such");
  expect(await call("check", { bounds: {} })).toMatch(/^refused: .*'target'/);
  const long = await call("check", { target: "long.ts" });
  expect(long).toMatch(/^answered: violated .* more characters.*^ {2}trace: /ms);
  expect(await close()).toBe(0);
});

test.runIf(isLong)("an assistant proves a model, and reads a counterexample to induction", async () => {
  const cwd = folder({
    "whole.js": election(),
    "part.js": election({ conjuncts: { voted: CONJUNCTS.voted } }),
  });
  const { call, close } = await connect(cwd);
  const answer = await call("prove", { target: "part.js" });
  expect(answer).toMatch(/^answered: not inductive part\.js \(nodes=any/);
  const [, trace] = /^ {2}trace: (.*)$/m.exec(answer)!;
  expect(await call("explain", { trace })).toContain("lead(at: ");
  expect(await call("prove", { target: "whole.js", assumeInRange: true, verbose: true })).toMatch(
    /^answered: proved .*--assume-in-range/s,
  );
  await close();
});

/** Far too large to finish. It writes the id of its process to the file `pid`. */
const endless = counting({
  top: 100_000,
  first:
    'import { writeFileSync } from "node:fs"; writeFileSync(new URL("pid", import.meta.url), String(process.pid));',
});

test("an assistant gets the whole list of models, and a default limit below its own timeout", async () => {
  const cwd = folder();
  const { ask, call, close } = await connect(cwd);
  const wordsOf = (text: string): string[] => text.trim().split(/\s+/);
  const { stdout } = await muchado(["list", "--verbose"], { cwd });
  expect(wordsOf(await call("list", {}))).toEqual(["answered:", ...wordsOf(stdout)]);
  const [, seconds] = /stop then; (\d+) unless given/.exec(JSON.stringify(await ask("tools/list", {})))!;
  expect(Number(seconds)).toBeLessThanOrEqual(45);
  await close();
});

test("an assistant's check that exceeds its total time returns an inconclusive result", async () => {
  const target = join(folder({ "endless.ts": endless }), "endless.ts");
  const reply = await checkInChild({ target, workers: 1, maxSeconds: 600 }, { wholeSeconds: 1 });
  expect(reply).toMatchObject({ document: { runs: [{ verdict: "inconclusive", limit: "interrupted" }] } });
});

test.each(["SIGTERM", "SIGKILL"] as const)(
  "an assistant's search reports its progress, and ends when the server gets %s",
  async (signal) => {
    const cwd = folder({ "endless.ts": endless });
    const { ask, notified, close } = await connect(cwd);
    const request = {
      name: "check",
      arguments: { target: "endless.ts", maxSeconds: 600 },
      _meta: { progressToken: "p" },
    };
    ask("tools/call", request).catch(() => {});
    const patience = { timeout: 60_000 };
    const progress = {
      progressToken: "p",
      message: expect.stringMatching(/^endless\.ts: [\d,]+ states, depth/),
    };
    await vi.waitFor(() => expect(notified.at(-1)).toMatchObject(progress), patience);
    await close(signal);
    // A process whose parent is gone may stay as a zombie.
    const status = `/proc/${readFileSync(join(cwd, "pid"), "utf8")}/status`;
    await vi.waitFor(
      () => expect(existsSync(status) ? readFileSync(status, "utf8") : "zombie").toContain("zombie"),
      patience,
    );
  },
);

test("an MCP server without input ends quietly", () => {
  const { status, stderr } = spawnSync(process.execPath, [launcher, "mcp"], {
    stdio: ["ignore", "pipe", "pipe"],
    encoding: "utf8",
  });
  expect([status, stderr]).toEqual([0, ""]);
});

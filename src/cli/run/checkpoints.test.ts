import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Document } from "../../verdict/document.ts";
import type { Run } from "../../verdict/run.ts";
import { counting, folder, muchado } from "../test-command.ts";

const check = ["check", "model.ts", "--bound", "top=40"];

/** The answer of a run, without what differs from run to run. */
function answerOf(stdout: string): Partial<Run> {
  const { seconds, bytes, workers, repeat, ...answer } = (JSON.parse(stdout) as Document).runs[0]!;
  return answer;
}

describe.concurrent("muchado check --checkpoint", () => {
  test("leaves a file to go on from, and the answer is that of one run", async () => {
    const cwd = folder({ "model.ts": counting() });
    const words = [...check, "--max-states", "500", "--checkpoint", "here"];
    const cut = await muchado(words, { cwd });
    expect(cut.stderr).toMatch(
      /^muchado: left a checkpoint of \d+ states; --resume here goes on from there\n$/,
    );
    expect(cut.exitCode).toBe(2);
    expect(readdirSync(cwd).sort()).toEqual(["here", "model.ts"]);
    const [whole, rest] = await Promise.all([
      muchado([...check, "--json"], { cwd }),
      muchado([...check, "--json", "--resume", "here", "--checkpoint", "here", "--workers", "1"], { cwd }),
    ]);
    expect(answerOf(rest.stdout)).toEqual(answerOf(whole.stdout));
    expect(rest.exitCode).toBe(0);
    expect(readdirSync(cwd)).toEqual(["model.ts"]);
  });
});

describe.concurrent("muchado check --resume", () => {
  test("is not for a search that may have to begin again", async () => {
    const words = ["check", "paxos", "--reduce", "order", "--checkpoint", "here"];
    const { exitCode, stderr } = await muchado(words, { cwd: folder({}) });
    expect(stderr).toBe(
      "muchado: --reduce order: such a run may have to begin again, so it has no checkpoints\n",
    );
    expect(exitCode).toBe(64);
  });
});

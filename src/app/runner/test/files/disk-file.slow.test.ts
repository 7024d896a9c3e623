import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import type { ResultsDocument } from "../../../../verdicts/judge/document.ts";
import {
  counting,
  expectRefused,
  folder,
  muchado,
  type Outcome,
} from "../../../cli/test/fixtures/command.ts";

describe("check --disk", () => {
  const model = counting({
    top: 700,
    first: 'import { existsSync } from "node:fs";',
    // Leads back to states that memory has forgotten. While it is doomed, it dawdles until there is a checkpoint, and kills the process.
    actions: `halve: action({}, (s) => {
      if (s.hands.get(0) === 0 && s.hands.get(1) > 350 && existsSync("doomed")) {
        if (existsSync("here")) process.kill(process.pid, "SIGKILL");
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
      }
      s.hands.set(0, s.hands.get(0) >> 1);
    }),`,
    properties: "near: always((s) => s.hands.get(0) < 390 || s.hands.get(1) < 390)",
  });
  const cwd = folder({ "model.ts": model });
  const check = ["check", "model.ts", "--quiet"];
  const onDisk = [...check, "--disk", "states", "--max-memory", "1M", "--checkpoint", "here"];
  const answerOf = ({ stdout }: Outcome): object => {
    const { verdict, states, transitions, depth, properties } = (JSON.parse(stdout) as ResultsDocument)
      .runs[0]!;
    return { verdict, states, transitions, depth, properties };
  };
  let inMemory: object;
  beforeAll(async () => {
    inMemory = answerOf(await muchado([...check, "--json"], { cwd }));
    expect(inMemory).toMatchObject({ verdict: "violated" });
  });

  test("leaves no file when it is killed, and resumes to the same counts and trace", async () => {
    writeFileSync(join(cwd, "doomed"), "");
    const killed = await muchado([...onDisk, "--checkpoint-every", "0.2"], { cwd });
    rmSync(join(cwd, "doomed"));
    expect([killed.exitCode, readdirSync(join(cwd, "states"))]).toEqual([null, []]);
    expect(answerOf(await muchado([...onDisk, "--resume", "here", "--json"], { cwd }))).toEqual(inMemory);
    expect(existsSync(join(cwd, "here"))).toBe(false);
  });

  test.runIf(isLong)("fails at --max-disk with a checkpoint to resume from", async () => {
    const full = await muchado([...onDisk, "--max-disk", "1.1M"], { cwd });
    expect(full.stdout).toContain(
      "--disk states takes no more states: they have filled the 1 MiB that --max-disk allows",
    );
    expect(full.exitCode).toBe(70);
    const resume = [...onDisk, "--resume", "here"];
    await expectRefused(
      [...resume, "--max-disk", "1M"],
      "here: its states take 2 MiB, more than --max-disk",
      { cwd },
    );
    expect(answerOf(await muchado([...resume, "--json"], { cwd }))).toEqual(inMemory);
  });

  test.each([
    [["--max-disk", "1G"], "--max-disk needs --disk"],
    [["--disk", ""], /^--disk needs/],
    [["--disk", "model.ts"], /^--disk model\.ts: it cannot be written/],
  ])("refuses %j", (words, message) => expectRefused([...check, ...words], message, { cwd }));
});

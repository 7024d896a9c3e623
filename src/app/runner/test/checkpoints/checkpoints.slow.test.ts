import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import {
  counting,
  folder,
  knowingThreads,
  muchado,
  stableAnswer,
} from "../../../cli/test/fixtures/command.ts";

const check = ["check", "model.ts", "--bound", "top=40"];

describe.concurrent("muchado check --checkpoint, end to end", () => {
  test("leaves a file to resume from, and the final answer equals that of one run", async () => {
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
    expect(stableAnswer(rest)).toEqual(stableAnswer(whole));
    expect(rest.exitCode).toBe(0);
    expect(readdirSync(cwd)).toEqual(["model.ts"]);
  });
});

describe.concurrent("muchado check --resume, end to end", () => {
  test("exits with 64 for a checkpoint under --reduce order, whose search may have to restart", async () => {
    const words = ["check", "paxos", "--reduce", "order", "--checkpoint", "here"];
    const { exitCode, stderr } = await muchado(words, { cwd: folder({}) });
    expect(stderr).toBe(
      "muchado: --reduce order: such a run may have to begin again, so it has no checkpoints\n",
    );
    expect(exitCode).toBe(64);
  });
});

/** A folder with a model and a checkpoint of a run of it that was cut. */
async function cutRun(): Promise<string> {
  const cwd = folder({ "model.ts": counting() });
  await muchado([...check, "--max-states", "500", "--checkpoint", "here"], { cwd });
  return cwd;
}

describe("muchado check --checkpoint", () => {
  test("leaves a checkpoint when it is interrupted", async () => {
    const properties =
      'fine: always((s) => { if (!isCommandThread && s.hands.get(0) === 99) console.error("far"); return true; })';
    const cwd = folder({ "model.ts": counting({ top: 50_000, properties, first: knowingThreads }) });
    const { exitCode, stderr } = await muchado(["check", "model.ts", "--checkpoint", "runs/", "--quiet"], {
      cwd,
      meanwhile: (child) => child.stderr!.once("data", () => child.kill("SIGTERM")),
    });
    expect(stderr).toContain("left a checkpoint of");
    expect(readdirSync(join(cwd, "runs"))).toEqual(["model.ts-top=50000.checkpoint"]);
    expect(exitCode).toBe(130);
  });

  test("takes a folder for several runs, and goes on with those that have a file there", async () => {
    const cwd = folder({ "a.ts": counting({ top: 2 }), "b.ts": counting({ top: 50 }) });
    const both = ["check", "a.ts", "b.ts"];
    await muchado([...both, "--max-states", "100", "--checkpoint", "runs"], { cwd });
    expect(readdirSync(join(cwd, "runs"))).toEqual(["b.ts-top=50.checkpoint"]);
    const { stdout } = await muchado([...both, "--resume", "runs"], { cwd });
    expect(stdout).toMatch(/^2 of 2 passed/m);
  });

  test("says before the search if the checkpoint cannot be written", async () => {
    const cwd = folder({ "model.ts": counting(), file: "" });
    const { exitCode, stderr } = await muchado([...check, "--checkpoint", "file/below"], { cwd });
    const other = await muchado([...check, "--checkpoint", "model.ts"], { cwd });
    expect(other.stderr).toBe(
      "muchado: --checkpoint model.ts: it cannot be written (it is there already and is not a checkpoint)\n",
    );
    expect(other.exitCode).toBe(64);
    expect(stderr).toMatch(/^muchado: --checkpoint file\/below: it cannot be written \(ENOTDIR[^\n]+\)\n$/);
    expect(exitCode).toBe(64);
  });
});

describe("muchado check --resume", () => {
  test.each([
    ["another bound", [["--bound", "top=41"]], "bounds are top=40 there and top=41 here"],
    ["other properties", [["--property", "other"]], "properties are fine there and other here"],
  ])("refuses %s", async (_, more, why) => {
    const properties = "fine: always(() => true), other: always(() => true)";
    const cwd = folder({ "model.ts": counting({ properties }) });
    const words = [...check, "--max-states", "500", "--checkpoint", "here", "--property", "fine"];
    await muchado(words, { cwd });
    const given = more[0]![0] === "--bound" ? [...check.slice(0, 2), "--property", "fine"] : check;
    const { exitCode, stderr, stdout } = await muchado([...given, ...more.flat(), "--resume", "here"], {
      cwd,
    });
    expect(stderr).toBe(`muchado: here: this run cannot go on from there: ${why}\n`);
    expect([stdout, exitCode]).toEqual(["", 64]);
  });

  test("refuses a model that has changed, but not one that has moved or been commented", async () => {
    const cwd = await cutRun();
    const elsewhere = folder({ "model.ts": `// moved\n${counting()}` });
    const here = join(cwd, "here");
    const same = await muchado([...check, "--resume", here, "--quiet"], { cwd: elsewhere });
    expect([same.stderr, same.exitCode]).toEqual(["", 0]);
    writeFileSync(join(cwd, "model.ts"), counting().replace("+ 1", "+ 2"));
    const { exitCode, stderr } = await muchado([...check, "--resume", "here"], { cwd });
    expect(stderr).toBe(
      "muchado: here: this run cannot go on from there: the model's code has changed since, or it is another model of that name\n",
    );
    expect(exitCode).toBe(64);
  });
});

/** A limit on the size of files stands for a full disk: a write fails in the same way, after a part of the bytes. */

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { counting, folder, launcher, muchado } from "./fixtures/command.ts";

function onFullDisk(words: readonly string[], cwd: string) {
  const command = ["-c", 'ulimit -f 0 && exec "$@"', "sh", process.execPath, launcher, ...words];
  return spawnSync("sh", command, { cwd, encoding: "utf8" });
}

const filesIn = (path: string): object =>
  Object.fromEntries(readdirSync(path).map((name) => [name, readFileSync(join(path, name), "utf8")]));

describe("on a full disk", () => {
  test("a sweep still answers, and its kept results stay", async () => {
    const cwd = folder();
    const sweep = ["sweep", "two-phase-commit", "--workers", "1", "--results", ".", "--bound"];
    expect((await muchado([...sweep, "participants=1..2"], { cwd })).exitCode).toBe(0);
    // A half line makes the next sweep write the file again.
    writeFileSync(join(cwd, "two-phase-commit.sweep.jsonl"), '["half', { flag: "a" });
    const kept = filesIn(cwd);
    const { status, stderr } = onFullDisk([...sweep, "participants=1..3"], cwd);
    expect(stderr).toBe("muchado: two-phase-commit.sweep.jsonl cannot be written: file too large (EFBIG)\n");
    expect([status, filesIn(cwd)]).toEqual([0, kept]);
  });

  test.for([
    ["the bundle of a model", ["check", "model.ts"], { "model.ts": counting() }],
    ["a formatted program", ["format", "empty.ado"], { "empty.ado": "const   N=1\n\n\n" }],
    ["a template", ["init", "protocol"], {}],
  ] as const)("%s ends the command with one line and 70, and no file changes", ([, words, files]) => {
    const cwd = folder(files);
    const { status, stderr } = onFullDisk(words, cwd);
    expect(stderr).toMatch(/^muchado: .+ cannot be written: file too large \(EFBIG\)\n$/);
    expect(status).toBe(70);
    const left = readdirSync(cwd, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
    expect(left.map(({ name }) => [name, readFileSync(join(cwd, name), "utf8")])).toEqual(
      Object.entries(files),
    );
  });
});

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, openSync, renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { counting, expectRefused, folder, muchado } from "./fixtures/command.ts";
import { mistakenFolder } from "./fixtures/mistakes.ts";

describe.concurrent("wrong usage exits with 64 and one line:", () => {
  const cases: [string, string[], string | RegExp][] = [
    [
      "an unknown command with options",
      ["chekc", "--bound", "a=1"],
      'unknown command "chekc"; did you mean `check`?',
    ],
    ["an option without a command", ["--quiet"], /^say what to do/],
    ["an option of another command", ["list", "--bound", "a=1"], "unknown option --bound"],
    ["a target called as an option", ["check", "--", "--version"], /^unknown target "--version"/],
    ["an unknown target", ["check", "papxos"], 'unknown target "papxos"; did you mean `paxos`?'],
    ["a missing file", ["check", "nowhere.ts"], "nowhere.ts: there is no such file"],
    ["a file that is no model", ["check", "notes.txt"], /^notes\.txt: not a model file; those end in \.ts, /],
    [
      "an unknown import",
      ["check", "import.ts"],
      'import.ts:1:10: No matching export in "muchado" for import "modle"',
    ],
    ["a module without a model", ["check", "empty.ts"], /^empty\.ts: no model is exported/],
    [
      "a bound that there is not",
      ["check", "paxos", "model.ts", "--bound", "top=2"],
      /^paxos has no bound "top"/,
    ],
    [
      "a way of writing traces, and nowhere to write",
      ["check", "model.ts", "--trace-format", "json"],
      "--trace-format needs --out",
    ],
    [
      "times of checkpoints, and nowhere to write",
      ["check", "model.ts", "--checkpoint-every", "5"],
      "--checkpoint-every needs --checkpoint",
    ],
    [
      "more clients than have calls",
      ["check", "TM_linearizable", "--bound", "clients=3"],
      /^TM_linearizable: with clients=3, client 3 has no calls$/,
    ],
    ["a mutant of one's own", ["mutants", "model.ts"], /^no mutant .* called "model\.ts"; add --generate/],
    [
      "an unwritable folder",
      ["check", "model.ts", "--out", "notes.txt/runs"],
      /^--out notes\.txt\/runs: it cannot be/,
    ],
    ["a program without a theorem", ["check", "kv.ado"], /^kv\.ado: it states no theorem/],
  ];
  test.for(cases)("%s", async ([, words, message]) => {
    await expectRefused(words, message, { cwd: mistakenFolder() });
  });
});

test.skipIf(!existsSync("/dev/full"))("muchado says in one line that a disk is full", async () => {
  const cwd = folder({ "model.ts": counting() });
  const stdout = openSync("/dev/full", "w");
  const answers = await Promise.all(
    [["check", "model.ts", "--quiet"], ["check", "model.ts", "--json", "--quiet"], ["list"], ["--help"]].map(
      (words) => muchado(words, { cwd, stdout }),
    ),
  );
  for (const { exitCode, stderr } of answers) {
    expect(stderr).toBe("muchado: the output cannot be written (ENOSPC)\n");
    expect(exitCode).toBe(70);
  }
});

test("an installation that has run and is then moved knows its new path", () => {
  const root = fileURLToPath(new URL("../../../../..", import.meta.url));
  const parent = folder({});
  const [first, moved] = [join(parent, "first"), join(parent, "moved")];
  for (const file of ["package.json", "bin", "lib/src/engine.cjs"])
    cpSync(join(root, file), join(first, file), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(parent, "node_modules"), "junction");
  const script = `try { require("./bin/load-engine.js")["index.js"]().range(1, 0); } catch (error) { console.log(error.stack); }`;
  const stackIn = (cwd: string): string =>
    execFileSync(process.execPath, ["-e", script, "muchado", "check"], { cwd, encoding: "utf8" });
  expect(stackIn(first)).toContain(join("first", "lib"));
  renameSync(first, moved);
  expect(stackIn(moved)).toContain(join("moved", "lib"));
});

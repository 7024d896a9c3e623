import { cpSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { expectRefused, folder, launcher, muchado } from "./fixtures/command.ts";
import { mistakenFolder } from "./fixtures/mistakes.ts";

describe.concurrent("wrong usage exits with 64 and one line:", () => {
  const cases: [string, string[], string | RegExp][] = [
    ["no command", [], /^say what to do/],
    ["an unknown command", ["chekc"], 'unknown command "chekc"; did you mean `check`?'],
    ["an unknown option", ["check", "--bonud", "a=1"], "unknown option --bonud; did you mean `--bound`?"],
    ["a syntax error", ["check", "syntax.ts"], /^syntax\.ts:3:16: Unexpected "="/],
    ["a module that throws", ["check", "throws.ts"], "throws.ts:4:9: TypeError: no way \\u{1b}[2J"],
    [
      "a bound out of range",
      ["check", "model.ts", "--bound", "top=0"],
      "model.ts: top=0 is not an integer in 1..100000",
    ],
    ["a program with an error", ["check", "bad.ado"], /bad\.ado:1:/],
  ];
  test.for(cases)("%s", async ([, words, message]) => {
    await expectRefused(words, message, { cwd: mistakenFolder() });
  });
});

describe("muchado", () => {
  test("answers --help with its commands and exit codes, and --version with the version", async () => {
    const cwd = folder();
    const [help, version] = await Promise.all([
      muchado(["--help"], { cwd }),
      muchado(["--version"], { cwd }),
    ]);
    expect(help.stdout).toMatch(/ check \[target\.\.\][\s\S]*Exit codes: 0 everything holds/);
    expect(help.exitCode).toBe(0);
    expect(version.stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    expect(version.exitCode).toBe(0);
  });

  test("says what to run if it has not been built", async () => {
    const root = folder();
    const bare = join(root, "bin/muchado.js");
    cpSync(dirname(launcher), dirname(bare), { recursive: true });
    writeFileSync(join(root, "package.json"), '{ "type": "module" }');
    const { exitCode, stderr } = await muchado([], { cwd: root, launcher: bare });
    expect(stderr).toBe("muchado: it is not built yet: run `npm run build` in its folder\n");
    expect(exitCode).toBe(70);
  });
});

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { bitFields, long, rust, rustWithHeap, sameName } from "../fixtures/cases/cases.ts";

const cases = { bitFields, long, rust, rustWithHeap, sameName };
const file = new URL("../fixtures/cases/cases.js", import.meta.url);
const command = fileURLToPath(new URL("../../../../../../bin/muchado.js", import.meta.url));

/** What one command prints for each case. */
let printed: string[];
beforeAll(async () => {
  const targets = Object.keys(cases).map((name) => `${fileURLToPath(file)}:${name}`);
  const words = [command, "check", ...targets, "--workers", "1", "--verbose"];
  const all = await new Promise<string>((resolve) =>
    execFile(process.execPath, words, (_, stdout, stderr) => resolve(stdout + stderr)),
  );
  printed = all.split(/^(?=\w)/m);
});

describe.each([
  {
    name: "long" as const,
    result: { verdict: "holds", warnings: [expect.stringMatching(/long, size_t and pointers have 32 bits/)] },
    text: /^holds[\s\S]*warning: test-long.c:10: .*unsigned long/,
  },
  { name: "sameName" as const, result: { verdict: "violated", states: 4 }, text: /^violated/ },
  { name: "bitFields" as const, result: { verdict: "holds", states: 3 }, text: /^holds/ },
  { name: "rust" as const, result: { verdict: "violated", states: 284 }, text: /^violated.* 284 states/ },
  {
    name: "rustWithHeap" as const,
    result: { verdict: "violated", states: 284 },
    text: /^violated.* 284 states/,
  },
])("the case $name gives its expected result", ({ name, result, text }) => {
  test("when it is checked as a model object", async () => {
    expect(await check(cases[name])).toMatchObject(result);
  });

  test("when it is checked by its URL", async () => {
    expect(await check(new URL(`#${name}`, file), { workers: 1 })).toMatchObject(result);
  });

  test("when it is checked from the command line", () => {
    expect(printed.find((run) => new RegExp(`cases\\.js:${name}\\b`).test(run))).toMatch(text);
  });
});

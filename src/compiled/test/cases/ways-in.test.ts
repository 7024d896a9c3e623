import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { check } from "../../../embed/check.ts";
import { bitFields, long, rust, rustWithHeap, sameName } from "../fixtures/cases/cases.ts";

const cases = { bitFields, long, rust, rustWithHeap, sameName };
const file = new URL("../fixtures/cases/cases.js", import.meta.url);
const command = fileURLToPath(new URL("../../../../../bin/muchado.js", import.meta.url));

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
])("$name has its result", ({ name, result, text }) => {
  test("as a model in hand", async () => {
    expect(await check(cases[name])).toMatchObject(result);
  });

  test("as a URL", async () => {
    expect(await check(new URL(`#${name}`, file), { workers: 1 })).toMatchObject(result);
  });

  test("by the command", async () => {
    const words = [command, "check", `${fileURLToPath(file)}:${name}`, "--workers", "1"];
    const printed = new Promise((resolve) =>
      execFile(process.execPath, words, (_, stdout, stderr) => resolve(stdout + stderr)),
    );
    expect(await printed).toMatch(text);
  });
});

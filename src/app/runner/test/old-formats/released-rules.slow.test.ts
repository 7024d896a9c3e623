/** Files of programs that the first release searched with other steps, locals or representatives. The counts are those that it printed. */

import { cpSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";

const cwd = folder();
beforeAll(() =>
  cpSync(new URL("../../../../../../results/released/rules/", import.meta.url), cwd, { recursive: true }),
);
const run = (line: string) => muchado(`${line} --workers 1 --quiet`.split(" "), { cwd });

test.each([
  ["served --reduce symmetry --resume symmetry", "264 states, 651 steps"],
  ["served --reduce symmetry --resume symmetry --disk states", "264 states, 651 steps"],
  ["sold_out --reduce symmetry --resume symmetry", "255 states, 604 steps"],
  ["faultless --resume plain", "130 states, 210 steps"],
])("`%s` from an older checkpoint reaches the same counts", async (line, counts) => {
  expect(await run(`check tickets.ado:${line}`)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining(counts),
    stderr: "",
  });
});

test("a resumed search keeps the rules of its release through later checkpoints", async () => {
  await run("check tickets.ado:retries --resume plain --max-depth 7 --checkpoint later");
  expect((await run("check tickets.ado:retries --resume later")).stdout).toContain("791 states, 2,134 steps");
});

test("a search that missed runs under older rules begins anew", async () => {
  const { exitCode, stderr } = await run("check tickets.ado:ends --resume plain");
  expect(stderr).toContain("missed the runs in which a pull skips a time, so ends begins anew");
  expect(exitCode).toBe(0);
});

test("old certificates stay valid, except that of a search that missed runs", async () => {
  expect(JSON.parse((await run("ci --reporter json")).stdout).gates).toMatchObject([
    { gate: "certificate", run: 3, message: expect.stringContaining("missed the runs") },
  ]);
});

test("an older checkpoint resumed under symmetry does not count equivalent states twice", async () => {
  const { stdout } = await run("check wide.ado --reduce symmetry --resume wide.checkpoint");
  expect(stdout).toContain("942 states, 4,638 steps");
});

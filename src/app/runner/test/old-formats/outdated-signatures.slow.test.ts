/** Release ebc706bf gave the violations of a program signatures that name no procedures. */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { BUY_UNGUARDED, edited, RACE_FIXED } from "../../../../verdicts/triage/test/fixtures/programs.ts";
import { muchado, project } from "../../../cli/test/fixtures/command.ts";

const released = new URL("../../../../../../results/released/ebc706bf/known", import.meta.url);
const OUTDATED = "always-8e486bb0";
const THEOREM = "shop.ado:never_oversold";

function releasedProject(): string {
  const cwd = project({});
  cpSync(released, cwd, { recursive: true });
  return cwd;
}

const run = (cwd: string, line: string) => muchado(line.split(" "), { cwd });
const commandIn = (report: string): string => /may hide other bugs; .*: muchado (.*)/.exec(report)![1]!;

test.concurrent("a known violation with an outdated signature passes with a warning, and once renewed hides no new bug", async () => {
  const cwd = releasedProject();
  const warned = await run(cwd, `check ${THEOREM}`);
  expect(warned).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`warning: ${OUTDATED} `) });
  expect((await run(cwd, commandIn(warned.stdout))).stdout).toMatch(
    /needs: gift, \.get\(\), \.take\(\).*2 added, 1 gone and removed/s,
  );
  const renewed = await run(cwd, `check ${THEOREM}`);
  expect(renewed).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining("warning") });

  const file = join(cwd, "shop.ado");
  writeFileSync(file, edited(readFileSync(file, "utf8"), RACE_FIXED, BUY_UNGUARDED));
  expect(await run(cwd, `check ${THEOREM}`)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringMatching(/buy\(2\).*needs: buy, \.takeIfThere\(\).* 2 gone/s),
  });
});

test.concurrent("--accept renews an outdated known violation that was found at larger bounds, and leaves the others", async () => {
  const cwd = releasedProject();
  const file = join(cwd, "muchado.known.json");
  const before = readFileSync(file, "utf8");
  writeFileSync(file, before.replaceAll('"clients": 2', '"clients": 3'));
  await run(cwd, `check ${THEOREM} --accept`);
  const idsIn = (text: string): string[] => text.match(/\w[\w-]*-[\da-f]{8}/g)!;
  const kept = idsIn(readFileSync(file, "utf8"));
  expect(idsIn(before).filter((id) => !kept.includes(id))).toEqual([OUTDATED]);
});

test.concurrent("the summary of ci warns of the outdated entries of programs, and of no others", async () => {
  const cwd = releasedProject();
  const { stdout, exitCode } = await run(cwd, "ci --reporter markdown");
  const warned = Array.from(stdout.matchAll(/^warning: (\S+)/gm), ([, id]) => id);
  expect([exitCode, warned]).toEqual([0, [OUTDATED, "linearizable-96e98148"]]);
});

test.concurrent("a configuration that expects an outdated id passes, and is told how to get the new ones", async () => {
  const cwd = project({});
  cpSync(new URL("known/shop.ado", released), join(cwd, "shop.ado"));
  const ciExpecting = (violation: readonly string[]) => {
    const runs = [{ target: THEOREM, expected: "violated", violation }];
    writeFileSync(join(cwd, "muchado.config.json"), JSON.stringify({ runs }));
    return run(cwd, "ci");
  };
  const warned = await ciExpecting([OUTDATED]);
  expect(warned.exitCode).toBe(0);
  const shown = await run(cwd, commandIn(warned.stdout));
  expect(await ciExpecting(shown.stdout.match(/always-[\da-f]{8}/g)!)).toMatchObject({
    exitCode: 0,
    stdout: expect.not.stringContaining("warning"),
  });
});

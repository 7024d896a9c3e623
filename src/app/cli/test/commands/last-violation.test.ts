import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { counting, expectRefused, folder, muchado } from "../fixtures/command.ts";

const broken = counting({ properties: 'small: always((s) => s.hands.get(1) < 2 || "h2 went too far")' });
const mended = counting({ properties: "small: always(() => true)" });

/** A project with a cache of its own. */
function project() {
  const cache = folder();
  return { cwd: folder({ "model.ts": broken }), environment: { XDG_CACHE_HOME: cache }, cache };
}

describe.concurrent("show and replay without a file", () => {
  test("use the last violation found in the folder, name its command, and write no file there", async () => {
    const here = project();
    await muchado(["check", "model.ts", "--workers", "1"], here);
    const shown = await muchado(["show"], here);
    expect(shown.stdout).toMatch(/^violated model\.ts \(top=3\), after 2 steps\n.* muchado replay\n$/s);
    expect(shown.stderr).toMatch(
      /^muchado: the last violation here, found .* ago by: muchado check model\.ts/,
    );
    expect(readdirSync(here.cwd)).toEqual(["model.ts"]);

    writeFileSync(join(here.cwd, "model.ts"), mended);
    expect(await muchado(["replay"], here)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^no longer fails/),
    });
    await expectRefused(["show"], /^no violation is kept for this folder: /, { ...here, cwd: folder() });
  });

  test("take a violation that ci has found", async () => {
    const here = project();
    writeFileSync(join(here.cwd, "muchado.config.json"), '{ "runs": [{ "target": "model.ts" }] }');
    await muchado(["ci", "--workers", "1"], here);
    expect((await muchado(["show"], here)).stdout).toMatch(/^violated model\.ts /);
  });

  test("refuse a kept violation that is damaged", async () => {
    const here = project();
    await muchado(["simulate", "model.ts", "--workers", "1", "--seed", "1"], here);
    const kept = readdirSync(join(here.cache, "muchado")).find((name) => name.startsWith("last-violation-"))!;
    writeFileSync(join(here.cache, "muchado", kept), "{");
    await expectRefused(["replay"], /^the last violation of this folder cannot be read: /, here);
  });
});

test("a check reports a violation that it cannot save, and does not suggest show", async () => {
  const here = project();
  const temporary = folder({ [`muchado-cache-${process.geteuid?.() ?? "user"}`]: "" });
  const environment = { XDG_CACHE_HOME: join(here.cwd, "model.ts"), TMPDIR: temporary };
  const { exitCode, stdout } = await muchado(["check", "model.ts", "--workers", "1"], {
    ...here,
    environment,
  });
  expect(exitCode).toBe(1);
  expect(stdout).toContain("h2 went too far");
  expect(stdout).not.toContain("muchado show");
});

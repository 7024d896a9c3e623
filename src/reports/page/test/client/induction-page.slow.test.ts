import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { folder, muchado } from "../../../../app/cli/test/fixtures/command.ts";
import { accessibilityProblems, describeInBrowser, expectSilence, openPage } from "../fixtures/browser.ts";

const cwd = folder();
const environment = { XDG_CACHE_HOME: folder() };
const run = (line: string) => muchado(line.split(" "), { cwd, environment });

const ASSUMED = "tate 0 is assumed: it satisfies every conjunct, but no run need reach it";
const VIOLATION = /violated|does not hold/i;

/** A trace of a conjunct that gives no reason. */
let trace: string;

beforeAll(async () => {
  cpSync(new URL("../../../../../../results/released/a9bfe7f/", import.meta.url), cwd, { recursive: true });
  const fenced = readFileSync(join(cwd, "fenced.ts"), "utf8");
  writeFileSync(join(cwd, "twice.ts"), fenced.replace(/distinct: .*/, ""));
  const throwing =
    'if (s.seen > s.issued) throw new Error("ahead"); s.holder = null;\n        }),\n      },\n      prop';
  const weak = readFileSync(join(cwd, "weak.ts"), "utf8").replace("now.seen > was.seen", "true");
  writeFileSync(join(cwd, "throws.ts"), weak.replace(/s.holder = null;\s*}\),\s*},\s*prop/, throwing));
  trace = /trace: (.*)/.exec((await run("prove twice.ts --html proved.html --out out")).stdout)![1]!;
  await run("prove throws.ts --html throws.html");
  await run(`show ${trace} --html shown.html`);
  await run("show traces/weak.trace --html released.html");
});

test.for(["show", "replay"])("%s calls a counterexample to induction no violation", async (command) => {
  const { stdout } = await run(`${command} ${trace}`);
  for (const words of ["not inductive", "cannot show that write keeps owned", ASSUMED])
    expect(stdout).toContain(words);
  expect(stdout).not.toMatch(VIOLATION);
});

test.for(["svg", "mermaid"])("the %s diagram of a failed induction claims no violation", async (format) => {
  const { stdout } = await run(`show ${trace} --export ${format}`);
  expect(stdout).toContain("not inductive");
  expect(stdout).not.toMatch(VIOLATION);
});

describeInBrowser("the page of a counterexample to induction", () => {
  test.for([
    ["proved.html", "write keeps owned"],
    ["shown.html", "write keeps owned"],
    ["released.html", "write keeps fenced"],
    ["throws.html", "every step runs without an error"],
  ])("%s says that the first state of a failed induction may be unreachable", async ([file, obligation]) => {
    const opened = await openPage(pathToFileURL(join(cwd, file!)).href);
    const { page } = opened;
    await expect.poll(() => page.locator("[aria-live]").textContent()).toContain("not inductive");
    expect(await page.locator(".tag.bad").allTextContents()).toEqual(["not inductive", "not inductive"]);
    expect(await page.locator(".assumption").textContent()).toContain(
      `Cannot show that ${obligation}. S${ASSUMED}.`,
    );
    expect(String(await page.locator("header, main").allTextContents())).not.toMatch(VIOLATION);
    await page.keyboard.press("Home");
    expect(await page.locator(".step .nothing").textContent()).toMatch(
      /^No run need reach this state. It has /,
    );
    expect(await accessibilityProblems(page)).toEqual([]);
    expectSilence(opened);
  });
});

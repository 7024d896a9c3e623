import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { folder, muchado, project } from "../../../../app/cli/test/fixtures/command.ts";
import { HtmlTraceFile } from "../../../../app/runner/files/page-file.ts";
import type { Mistake } from "../../../../systems/nodes/test/fixtures/small-raft.ts";
import type { TraceDocument } from "../../../../verdicts/trace/trace-document.ts";
import { accessibilityProblems, describeInBrowser, expectSilence, openPage } from "../fixtures/browser.ts";

const SEQUEL = ["they keep doing:", "  n1 sends <b>ask</b>"];
let url: string;

/** Checks in another process, because one that has reserved the memory of a search may not be able to start a browser. */
async function violationOf(mistake: Mistake, property: string, ...options: string[]): Promise<TraceDocument> {
  const fixture = (name: string) =>
    JSON.stringify(new URL(`../../../../systems/nodes/test/fixtures/${name}.js`, import.meta.url));
  const cwd = project({
    "raft.mjs": `import { nodeModel } from "muchado/nodes";
import { plainHost } from ${fixture("plain-host")};
import { raftNode } from ${fixture("small-raft")};
const host = plainHost(raftNode("${mistake}"));
export default nodeModel({ name: "raft", about: "Raft", host, timers: { election: 2 }, request: 2, symmetric: true });`,
  });
  const output = ["--out", ".", "--trace-format", "json", "--workers", "1"];
  await muchado(["check", "raft.mjs", "--property", property, ...options, ...output], { cwd });
  const name = readdirSync(cwd).find((one) => one.endsWith(`${property}.trace.json`))!;
  return JSON.parse(readFileSync(join(cwd, name), "utf8"));
}

beforeAll(async () => {
  const path = join(folder(), "nodes.html");
  const file = new HtmlTraceFile(path);
  file.add(await violationOf("commits-alone", "agreement"));
  const crashed = await violationOf("sends-first", "committed-on-quorum", "--faults", "crash=1");
  const why = ["no request is committed", ...SEQUEL].join("\n");
  file.add({ ...crashed, property: { kind: "always", verdict: "violated", name: "recovers", why } });
  await file.write();
  url = pathToFileURL(path).href;
});

describeInBrowser("the page of a library's trace", () => {
  test("a library's trace page draws two conflicting committed values, and marks the first wrong step", async () => {
    const opened = await openPage(url);
    const { page } = opened;
    expect(await page.locator(".logs .entry.committed.wrong").count()).toBe(2);
    expect(await page.locator(".cache.method:is(.committed, .refused)").count()).toBe(2);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole("button", { name: /first goes wrong/ }).click();
    expect(await page.locator(".row.current .tag.suspect").textContent()).toBe("first goes wrong");
    expect(await page.locator(".step .why").textContent()).toMatch(/^refines-ado: n1 commits /);
    expect(await page.locator(".row:has-text('conflicts with step 7') .milestone").textContent()).toBe(
      "n3 leads term 2",
    );
    const names = await page.locator(".drawing .name").allTextContents();
    expect(new Set(names)).toEqual(new Set(["append"]));
    expectSilence(opened);
  });

  test("a library's trace page shows the writes that a crash loses and a liveness violation at phone width", async () => {
    const opened = await openPage(url, { viewport: { width: 360, height: 1600 }, colorScheme: "dark" });
    const { page } = opened;
    await page.getByLabel("Trace", { exact: true }).selectOption({ index: 1 });
    expect(await page.locator(".row .loss").textContent()).toMatch(/^lost write: .*log = /);
    expect(await page.locator(".disks li").first().isVisible()).toBe(true);
    expect(await page.locator(".why").allTextContents()).toEqual(Array(2).fill("no request is committed"));
    expect(await page.locator(".sequel p").allTextContents()).toEqual(SEQUEL.map((line) => line.trim()));
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    expect(await accessibilityProblems(page)).toEqual([]);
    expectSilence(opened);
  });
});

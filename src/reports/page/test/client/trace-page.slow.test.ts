import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { folder, muchado } from "../../../../app/cli/test/fixtures/command.ts";
import { HtmlTraceFile } from "../../../../app/runner/files/page-file.ts";
import { isLong, sampleOf } from "../../../../test/fixtures/tiers.ts";
import { documentsOf, pinging, unreliable } from "../../../../verdicts/trace/test/fixtures/documents.ts";
import type { TraceDocument } from "../../../../verdicts/trace/trace-document.ts";
import { accessibilityProblems, describeInBrowser, expectSilence, openPage } from "../fixtures/browser.ts";
import { ring } from "../fixtures/ring.ts";

const MUTANT = "multi-paxos/adopts-lowest";
const STEPS = 2000;

const PROGRAM = `ADO Counter {
  shared count : int := 0;
  method add() { this.count := this.count + 1; }
}
theorem few: always Counter count < 1 given clients = 1, each add(), times = 1;
`;

let place: string;
const urlOf = (name: string): string => pathToFileURL(join(place, name)).href;

async function write(name: string, traces: readonly TraceDocument[]): Promise<void> {
  const file = new HtmlTraceFile(join(place, name));
  for (const trace of traces) file.add(trace);
  await file.write();
}

beforeAll(async () => {
  place = folder();
  const words = ["check", MUTANT, "--property", "refines-ado", "--html", "mutant.html", "--quiet"];
  const { exitCode } = await muchado(words, { cwd: place });
  expect(exitCode).toBe(1);
  writeFileSync(join(place, "counter.ado"), PROGRAM);
  await muchado(["check", "counter.ado", "--html", "program.html", "--quiet"], { cwd: place });
  await write("faults.html", [...documentsOf(unreliable).values()]);
  await write("long.html", [documentsOf(ring, { laps: STEPS }).get("endless")!]);
});

describeInBrowser("the page of a trace", () => {
  test("the trace page has a legend for the lines that the trace has", async () => {
    const { page } = await openPage(urlOf("faults.html"));
    await expect
      .poll(() => page.locator(".legend li").allTextContents())
      .toEqual(["received", "a copy", "lost"]);
  });

  test("the trace page shows the source line of a step", async () => {
    const document = documentsOf(pinging).get("endless")!;
    const source = { file: "ping.ado", line: 7, text: "  end();" };
    const steps = document.trace.steps.map((step) => ({ ...step, source }));
    await write("source.html", [{ ...document, trace: { ...document.trace, steps } }]);
    const { page } = await openPage(urlOf("source.html"));
    expect(await page.locator(".step .source").textContent()).toBe("ping.ado:7 end();");
    expect(await page.locator(".row.current .source-line").textContent()).toBe("7 | end();");
  });

  test("the trace page opens at the last step, and says what is wrong there", async () => {
    const opened = await openPage(urlOf("mutant.html"));
    const { page } = opened;
    expect(await page.locator("h1").textContent()).toBe(MUTANT);
    expect(await page.locator(".step h2").textContent()).toMatch(/^Step 11 of 11 becomeLeader/);
    expect(await page.locator(".step .why").textContent()).toMatch(
      /^Round 2 starts from the empty log, but round 1 has committed \[/,
    );
    expect(await page.locator(".step .rule").allTextContents()).toEqual([
      "A new leader must keep every committed entry (PullPre).",
      expect.stringMatching(
        /^An entry is lost: \[m1\.1\] was committed, but the latest leader, of round 2, has /,
      ),
    ]);
    expect(await page.locator(".row.current .tag.bad").textContent()).toBe("violated");
    expectSilence(opened);
  });

  test("the trace page can be stepped through by keyboard, from the first state to the last", async () => {
    const opened = await openPage(urlOf("mutant.html"));
    const { page } = opened;
    const current = (): Promise<string | null> => page.locator("[aria-selected=true] .number").textContent();
    await page.keyboard.press("Home");
    expect(await current()).toBe("0");
    for (let step = 1; step <= 11; step++) {
      await page.keyboard.press(step % 2 === 0 ? "ArrowRight" : "ArrowDown");
      expect(await current()).toBe(String(step));
    }
    await page.keyboard.press("ArrowRight");
    expect(await current()).toBe("11");
    await page.keyboard.press("ArrowLeft");
    expect(await current()).toBe("10");
    await page.keyboard.press("End");
    expect(await current()).toBe("11");
    expectSilence(opened);
  });

  test("the trace page tells a screen reader the current step, and names its step controls", async () => {
    const { page } = await openPage(urlOf("mutant.html"));
    await page.keyboard.press("Home");
    await page.keyboard.press("ArrowRight");
    await expect
      .poll(() => page.locator("[aria-live=polite]").textContent())
      .toContain("Step 1 of 11: startElection");
    const slider = page.getByRole("slider", { name: "Step" });
    expect(await slider.getAttribute("aria-valuetext")).toBe("1 of 11: startElection(ballot: 1)");
    await page.getByRole("button", { name: "Last step" }).click();
    expect(await slider.inputValue()).toBe("11");
    await page.getByRole("option", { name: /^3 promise/ }).click();
    expect(await slider.inputValue()).toBe("3");
  });

  test("the trace page shows where the focus is, all the way through", async () => {
    const { page } = await openPage(urlOf("mutant.html"));
    const reached: string[] = [];
    for (let stop = 0; stop < 12; stop++) {
      await page.keyboard.press("Tab");
      const focused = await page.evaluate(() => {
        const element = document.activeElement ?? document.body;
        const { outlineStyle } = getComputedStyle(element);
        const name = element.getAttribute("aria-label") ?? element.textContent ?? "";
        return { name, isVisible: outlineStyle !== "none", isBody: element === document.body };
      });
      if (focused.isBody) break;
      expect(focused).toMatchObject({ isVisible: true });
      reached.push(focused.name);
    }
    expect(reached).toEqual(expect.arrayContaining(["Dark theme", "Steps", "Step", "Step back"]));
  });

  test("the trace page shows each receipt of a message, and lost and copied messages", async () => {
    for (const name of ["mutant.html", "faults.html"]) {
      const opened = await openPage(urlOf(name), { viewport: { width: 1400, height: 1600 } });
      const { page } = opened;
      const written = await page.locator("#muchado-data").textContent();
      const { traces } = JSON.parse(written!) as { traces: TraceDocument[] };
      for (const [i, { trace }] of traces.entries()) {
        if (traces.length > 1) await page.getByLabel("Trace", { exact: true }).selectOption({ index: i });
        const transfers = trace.steps.flatMap((step) => step.transfers);
        for (const [kind, shown] of [
          ["received", "received"],
          ["lost", "lost"],
          ["duplicated", "copied"],
        ]) {
          const messages = transfers
            .filter((transfer) => transfer.kind === kind)
            .map(({ message }) => message);
          const drawn = await page
            .locator(`.message.${shown}`)
            .evaluateAll((all) => all.map((one) => one.getAttribute("data-message")!));
          expect(drawn.sort()).toEqual(messages.sort());
        }
      }
      expectSilence(opened);
    }
  });

  test("the trace page shows the tree, the log and what the step changed", async () => {
    const { page } = await openPage(urlOf("mutant.html"));
    expect(await page.locator(".tree .cache").count()).toBe(3);
    expect(await page.locator(".cache.committed").count()).toBe(2);
    expect(await page.locator(".log .method").allTextContents()).toEqual(["m1.1"]);
    expect(await page.locator(".changes li").allTextContents()).toContain(
      "nodes[n2].role candidate → leader",
    );
    expect(await page.locator("td.changed").allTextContents()).toContain("candidate → leader");
    expect(await page.locator(".head.owner").textContent()).toBe("n2round 2");
  });

  test("the trace page shows a program's clients, and its objects with commits and owners", async () => {
    const opened = await openPage(urlOf("program.html"));
    const { page } = opened;
    const [client, object] = await page.locator(".lane-name").allTextContents();
    expect(client).toBe("c1");
    expect(await page.locator(".object h3").textContent()).toBe(`${object} nobody owns it`);
    expect(await page.locator(".object .log .method").textContent()).toBe("count = 1");
    await page.keyboard.press("ArrowLeft");
    expect(await page.locator(".object h3").textContent()).toBe(`${object} owned by c1`);
    expect(await page.locator(".object .cache").count()).toBe(2);
    expectSilence(opened);
  });

  test("the trace page prints all steps, however many are in view", async () => {
    const { page } = await openPage(urlOf("mutant.html"), { viewport: { width: 900, height: 300 } });
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    expect(await page.locator(".row").count()).toBe(12);
  });

  test.for(["screen", "print"] as const)("the page of %s cuts no words on a phone", async (media) => {
    for (const name of ["mutant.html", "program.html"]) {
      const { page } = await openPage(urlOf(name), { viewport: { width: 340, height: 1600 } });
      if (media === "print") await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      const cut = await page
        .locator(".words, .words *, .lane-name")
        .evaluateAll((all) =>
          all
            .filter(
              (one) =>
                one.scrollWidth > one.clientWidth ||
                one.clientHeight > one.closest(".row, .heads")!.clientHeight,
            )
            .map((one) => one.textContent),
        );
      expect(cut).toEqual([]);
    }
  });

  test("the trace page prints in light colours, even if dark ones were chosen", async () => {
    const { page } = await openPage(urlOf("mutant.html"), { colorScheme: "light" });
    await page.getByRole("button", { name: "Dark theme" }).click();
    await page.emulateMedia({ media: "print" });
    expect(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme)).toBe("light");
  });

  test.runIf(isLong)(`the trace page scrolls through ${STEPS} steps, and renders those in view`, async () => {
    const opened = await openPage(urlOf("long.html"));
    const { page } = opened;
    await expect.poll(() => page.locator("[aria-selected=true]").getAttribute("id")).toBe(`step-${STEPS}`);
    const { most, seen } = await page.evaluate(async (steps) => {
      const scroller = document.querySelector(".scroller")!;
      const seen = new Set<string>();
      let most = 0;
      for (let at = 0; at <= 100; at++) {
        scroller.scrollTop = (at / 100) * scroller.scrollHeight;
        await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
        const rows = [...document.querySelectorAll(".row")];
        most = Math.max(most, rows.length);
        for (const row of rows) seen.add(row.id);
      }
      return { most, seen: seen.has("step-0") && seen.has(`step-${steps}`) };
    }, STEPS);
    expect(seen).toBe(true);
    expect(most).toBeLessThan(60);
    const made = await page.evaluate(() => {
      const observer = new MutationObserver(() => {});
      observer.observe(document.body, { childList: true, subtree: true });
      return ["Home", "End", "Home", "PageDown", "ArrowRight", "End", "ArrowLeft"].map((key) => {
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
        const added = observer.takeRecords().flatMap(({ addedNodes }) => [...addedNodes]);
        return added.flatMap((node) => (node instanceof Element ? [node, ...node.querySelectorAll("*")] : []))
          .length;
      });
    });
    // No key makes an element for each step.
    expect(Math.max(...made)).toBeLessThan(STEPS);
    expect(Math.min(...made)).toBeGreaterThan(0);
    expect(await page.locator(".step h2").textContent()).toContain(`Step ${STEPS - 1} of ${STEPS}`);
    expectSilence(opened);
  });

  test.for(
    sampleOf(
      [
        ["dark", 1400],
        ["light", 1400],
        ["dark", 400],
        ["light", 400],
      ] as const,
      2,
    ),
  )("the trace page passes an accessibility check in %s at %d pixels", async ([colorScheme, width]) => {
    const opened = await openPage(urlOf("mutant.html"), { colorScheme, viewport: { width, height: 900 } });
    expect(await accessibilityProblems(opened.page)).toEqual([]);
    await opened.page.keyboard.press("Home");
    expect(await accessibilityProblems(opened.page)).toEqual([]);
    const { scrollWidth } = await opened.page.evaluate(() => ({
      scrollWidth: document.documentElement.scrollWidth,
    }));
    expect(scrollWidth).toBeLessThanOrEqual(width);
    expectSilence(opened);
  });

  test("the trace page is dark or light like the system, until the user chooses", async () => {
    const { page } = await openPage(urlOf("mutant.html"), { colorScheme: "dark" });
    const paper = (): Promise<string> =>
      page.evaluate(() => getComputedStyle(document.querySelector(".top")!).backgroundColor);
    const dark = await paper();
    const button = page.getByRole("button", { name: "Dark theme" });
    expect(await button.getAttribute("aria-pressed")).toBe("true");
    await button.click();
    expect(await button.getAttribute("aria-pressed")).toBe("false");
    expect(await paper()).not.toBe(dark);
  });

  test("the trace page needs no network and no other file", () => {
    const text = readFileSync(join(place, "mutant.html"), "utf8");
    expect(text).not.toMatch(/(?:src|href)="(?!data:)/);
    expect(text).not.toMatch(/@import|url\(/);
  });
});

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import type { MutationTestResult } from "../../../../verdicts/gate/generated-mutants.ts";
import type { ResultsDocument } from "../../../../verdicts/judge/document.ts";
import { folder, muchado, stableAnswer } from "../fixtures/command.ts";

const code = `import { client } from "muchado/clients";
import { next } from "./next.ts";
const store = client.service("store");
export async function add() {
  await store.put(next(await store.get()));
}
export async function addToPeek() {
  await store.put(next(await store.peek()));
}
export async function addSafely() {
  for (;;) {
    const count = await store.get();
    if (await store.swap(count, next(count))) return;
  }
}
export async function misspell() {
  await store.get();
  await store.get();
  await store.gett();
}`;

const program = `ADO Store {
  shared count : int := 0;
  method get() { return this.count; }
  method peek() { return this.count; }
  method put(count) { this.count := count; }
  method swap(old, count) { if (this.count != old) { return false; } this.count := count; return true; }
}`;

/** A folder with a check of clients that call these operations. No addition may be lost. */
const countingProject = (operations: readonly string[], files = {}): string =>
  folder({
    "count.ts": code,
    "next.ts": "export const next = (count) => count + 1;",
    "store.ado": program,
    "check.ts": `import { adoService, clientModel } from "muchado/clients";
export default clientModel({
  name: "count",
  code: new URL("./count.ts", import.meta.url),
  services: { store: adoService(new URL("./store.ado", import.meta.url), "Store") },
  workload: ${JSON.stringify(operations.map((one) => [one]))},
  faults: { late: 0 },
  atEnd: {
    counted: ({ services, clients }) =>
      services.store.count >= clients.filter(({ calls }) => "value" in calls[0]).length || "an addition is lost",
  },
});`,
    ...files,
  });

const edit = (cwd: string, file: string, { text, by }: { text: string; by: string }): void =>
  writeFileSync(join(cwd, file), readFileSync(join(cwd, file), "utf8").replace(text, by));

const ADDS_NOTHING = { text: "+ 1", by: "+ 0" };
const CHECK = ["check", "check.ts", "--no-types"];

describe("the commands on a model of clients", () => {
  test("a request that no service knows ends the check with one message", async () => {
    const { exitCode, stdout } = await muchado(CHECK, { cwd: countingProject(["misspell"]) });
    expect(stdout.split("\n").slice(2, -2)).toEqual([
      "  store: a client calls gett, but the methods are get, peek, put, swap; did you mean `get`?",
    ]);
    expect(exitCode).toBe(70);
  });

  test("a known violation passes, and the same mistake in another operation does not", async () => {
    const cwd = countingProject(["add"]);
    await muchado([...CHECK, "--accept"], { cwd });
    expect(readFileSync(join(cwd, "muchado.known.json"), "utf8")).toContain('"at": "put in add"');
    if (isLong) expect((await muchado(CHECK, { cwd })).exitCode).toBe(0);
    edit(cwd, "check.ts", { text: '["add"]', by: '["add"], ["addToPeek"]' });
    const { exitCode, stdout } = await muchado(CHECK, { cwd });
    expect(stdout).toMatch(/needs: .*addToPeek.*\.peek\(\)/);
    expect(exitCode).toBe(1);
  });
});

describe.runIf(isLong)("the other commands on a model of clients", () => {
  test("generated mutants are of the clients' files, and not of the check", async () => {
    const words = [
      "mutants",
      "check.ts",
      "--generate",
      "--json",
      "--faults",
      "lost=0",
      "--max-states",
      "300",
    ];
    const { stdout } = await muchado(words, { cwd: countingProject(["addSafely"]) });
    const [{ mutants, hasForeignCode }]: [MutationTestResult] = JSON.parse(stdout).targets;
    const tried = mutants.filter(({ fate }) => fate !== "not called");
    expect(tried.map(({ file, line, fate }) => `${file}:${line} ${fate}`)).toEqual([
      "count.ts:13 caught",
      "next.ts:1 caught",
      expect.stringMatching(/^next\.ts:1 (survives|undecided)$/),
    ]);
    expect(mutants.filter(({ fate }) => fate === "not called").map(({ line }) => line)).toEqual([
      5, 8, 17, 18, 19,
    ]);
    expect(hasForeignCode).toBeUndefined();
  });

  test("a search that two workers resume has the result of one that was never stopped, unless the code has changed", async () => {
    const cwd = countingProject(["addSafely"]);
    const words = [...CHECK, "--bound", "clients=3", "--json"];
    const whole = await muchado([...words, "--workers", "1"], { cwd });
    const stopped = await muchado([...words, "--max-states", "200", "--checkpoint", "saved"], { cwd });
    expect(stopped.exitCode).toBe(2);
    edit(cwd, "next.ts", ADDS_NOTHING);
    expect((await muchado([...words, "--resume", "saved"], { cwd })).stderr).toContain(
      "the model's code has changed",
    );
    edit(cwd, "next.ts", { text: ADDS_NOTHING.by, by: ADDS_NOTHING.text });
    const resumed = await muchado([...words, "--resume", "saved", "--workers", "2"], { cwd });
    const { verdict, states, transitions } = stableAnswer(whole);
    expect(stableAnswer(resumed)).toMatchObject({ verdict, states, transitions });
    expect(verdict).toBe("holds");
  });

  test("a watched check runs again when a file of the clients or of a service is saved", async () => {
    const cwd = countingProject(["addSafely"]);
    const edits = [
      () => edit(cwd, "next.ts", ADDS_NOTHING),
      () => edit(cwd, "store.ado", { text: ":= 0", by: ":= 9" }),
    ];
    let expected = /^holds/m;
    const { stdout } = await muchado([...CHECK, "--watch", "--quiet"], {
      cwd,
      meanwhile(child) {
        child.stdout!.on("data", (text) => {
          if (!expected.test(String(text))) return;
          expected = edits.length === 2 ? /^violated/m : /^holds/m;
          (edits.shift() ?? (() => child.kill("SIGINT")))();
        });
      },
    });
    expect(stdout).toMatch(/^holds [\s\S]*^violated [\s\S]*^holds /m);
  });

  test("a sweep leaves the bound requests alone, and forgets its results when the clients' code changes", async () => {
    const cwd = countingProject(["addSafely"]);
    const fixed = [
      "--bound",
      "clients=2",
      "--bound",
      "calls=1",
      "--faults",
      "fails=0,lost=0,late=0,crash=0,outage=0,slow=0",
    ];
    const sweep = () =>
      muchado(
        [
          "sweep",
          "check.ts",
          ...fixed,
          "--results",
          "kept",
          "--workers",
          "1",
          "--max-seconds",
          "600",
          "--json",
        ],
        { cwd },
      );
    const sweepOf = ({ stdout }: { stdout: string }) =>
      (JSON.parse(stdout) as ResultsDocument).runs[0]!.sweep;
    expect(sweepOf(await sweep())).toMatchObject({ searched: 1, recalled: 0 });
    expect(sweepOf(await sweep())).toMatchObject({ searched: 1, recalled: 1 });
    edit(cwd, "next.ts", ADDS_NOTHING);
    const changed = await sweep();
    expect(changed.stderr).toContain("the sweep begins anew");
    expect(changed.exitCode).toBe(1);
  });

  test("a certificate stands until the clients' code changes", async () => {
    const config = { runs: [{ target: "check.ts" }], certificates: "certificates" };
    const cwd = countingProject(["addSafely"], { "muchado.config.json": JSON.stringify(config) });
    expect((await muchado(["ci", "--certify"], { cwd })).exitCode).toBe(0);
    expect((await muchado(["ci"], { cwd })).exitCode).toBe(0);
    edit(cwd, "next.ts", { text: "+ 1", by: "+ 2" });
    const { exitCode, stdout } = await muchado(["ci"], { cwd });
    expect(stdout).toMatch(/certificate/);
    expect(exitCode).not.toBe(0);
  });

  test("a simulated violation replays, has a page, and is gone after the fix", async () => {
    const cwd = countingProject(["add"]);
    expect((await muchado(["simulate", "check.ts", "--no-types", "--seed", "1"], { cwd })).exitCode).toBe(1);
    expect((await muchado(["replay"], { cwd })).stdout).toMatch(/^still fails/);
    await muchado(["show", "--html", "page.html"], { cwd });
    expect(readFileSync(join(cwd, "page.html"), "utf8")).toContain('"nodes":["c1","c2","store"]');
    edit(cwd, "next.ts", { text: "+ 1", by: "+ 2" });
    expect((await muchado(["replay"], { cwd })).stdout).not.toMatch(/^still fails/);
  });

  test("the explorer offers the faults of a request, and the list and the estimate know the model", async () => {
    const cwd = countingProject(["addSafely"]);
    let moves = Promise.resolve("");
    await muchado(["explore", "check.ts"], {
      cwd,
      meanwhile(child) {
        child.stdout!.once("data", (url) => {
          moves = fetch(`${String(url).trim()}moves?way=0.0`).then((answer) => answer.text());
          moves.finally(() => child.kill("SIGINT"));
        });
      },
    });
    expect(await moves).toContain("lost(move: c1: store.get(), connection cut)");
    expect((await muchado(["list", "check.ts"], { cwd })).stdout).toContain("no-trap, counted, calls-end");
    expect((await muchado(["estimate", "check.ts"], { cwd })).stdout).toMatch(/states +\d+, counted/);
  });

  test("a proof is refused with its reason", async () => {
    const { exitCode, stdout } = await muchado(["prove", "check.ts"], {
      cwd: countingProject(["addSafely"]),
    });
    expect(stdout).toContain(
      "it cannot follow .ado programs, compiled code, libraries or the code of clients",
    );
    expect(exitCode).toBe(64);
  });
});

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { ResultsDocument } from "../../../../verdicts/judge/document.ts";
import {
  counting,
  expectRefused,
  folder,
  interruptAt,
  knowingThreads,
  muchado,
  telling,
} from "../fixtures/command.ts";

const answerOf = (stdout: string): ResultsDocument => JSON.parse(stdout) as ResultsDocument;

describe.concurrent("muchado check", () => {
  test("checks a watched file again when it is saved, and tells what is wrong with it meanwhile", async () => {
    const cwd = folder({ "model.ts": counting() });
    const save = (text: string): void => writeFileSync(join(cwd, "model.ts"), text);
    const { exitCode, stdout } = await muchado(["check", "model.ts", "--watch", "--quiet"], {
      cwd,
      meanwhile(child) {
        child.stdout!.on("data", (text) => {
          if (/^holds/m.test(String(text))) save("export default");
          if (/^violated/m.test(String(text))) child.kill("SIGINT");
        });
        child.stderr!.on("data", (text) => {
          if (!String(text).startsWith("muchado: model.ts:1:")) return;
          save(counting({ properties: "small: always((s) => s.hands.get(0) < 1)" }));
        });
      },
    });
    // The smallest bounds that show it come first.
    expect(stdout).toMatch(/^holds model\.ts \(top=3\)[\s\S]*^violated model\.ts \(top=1\)/m);
    expect(exitCode).toBe(130);
    await expectRefused(["check", "ado", "--watch"], "--watch needs model files, and ado is none", { cwd });
  });

  test("checks a watched program again when a file that it imports is saved, also one that was missing", async () => {
    const program = `import "counter.ado";
theorem few: always Counter count < 2 given clients = 1, each add(), times = 2;`;
    const cwd = folder({ "program.ado": program });
    const save = (step: number): void => {
      const method = `method add() { this.count := this.count + ${step}; }`;
      writeFileSync(join(cwd, "counter.ado"), `ADO Counter { shared count : int := 0; ${method} }`);
    };
    const { exitCode, stdout, stderr } = await muchado(["check", "program.ado", "--watch", "--quiet"], {
      cwd,
      meanwhile(child) {
        child.stderr!.on("data", () => save(1));
        child.stdout!.on("data", (text) => {
          if (/^holds/m.test(String(text))) save(2);
          if (/^violated/m.test(String(text))) child.kill("SIGINT");
        });
      },
    });
    expect(stderr).toContain("program.ado:1:8: counter.ado: there is no such file");
    expect(stdout).toMatch(/^holds [\s\S]*^violated /m);
    expect(exitCode).toBe(130);
  });

  test("prints the fields of a counterexample's first state if the model has several first states", async () => {
    const init = "init: action({ hand }, (s, { hand }) => { s.hands.set(hand, 1); }), actions:";
    const properties = "low: always((s) => s.hands.get(1) < 2)";
    const cwd = folder({ "model.ts": counting({ properties }).replace("actions:", init) });
    const { stdout } = await muchado(["check", "model.ts", "--quiet", "--out", "."], { cwd });
    const first = "\n  0  first state\n       hands[h1]: 0\n       hands[h2]: 1\n  1  ";
    expect(stdout).toContain(first);
    const file = readdirSync(cwd).find((name) => name.endsWith(".trace"))!;
    expect((await muchado(["show", file], { cwd })).stdout).toContain(first);
  });

  test("searches with both reductions on two workers, and names them", async () => {
    const words = ["paxos", "--reduce", "symmetry,order", "--workers", "2", "--json"];
    const { exitCode, stdout } = await muchado(["check", ...words], { cwd: folder({}) });
    expect(exitCode).toBe(0);
    const [run] = (JSON.parse(stdout) as ResultsDocument).runs;
    expect(run).toMatchObject({ verdict: "holds", reductions: ["symmetry", "order"], states: 275 });
  });

  test("runs a target only once if it is named twice, and says so", async () => {
    const words = ["check", "model.ts", "model.ts", "--json", "--quiet"];
    const { stdout, stderr } = await muchado(words, { cwd: folder({ "model.ts": counting() }) });
    expect(stderr).toBe("muchado: model.ts is named more than once: it is run once\n");
    expect(answerOf(stdout).runs).toHaveLength(1);
  });

  test("takes a seed as every command does, and says that it changes nothing", async () => {
    const words = ["check", "model.ts", "--seed", "3", "--quiet", "--verbose"];
    const { exitCode, stdout, stderr } = await muchado(words, { cwd: folder({ "model.ts": counting() }) });
    expect(stderr).toMatch(/^muchado: --seed changes nothing: .*\n$/);
    expect(stdout).toContain("\n  repeat: muchado check model.ts --bound top=3\n");
    expect(exitCode).toBe(0);
  });

  test("exits with 2 where a limit stops the search, and with 0 where that is only a warning", async () => {
    const cwd = folder({ "model.ts": counting() });
    const words = ["check", "model.ts", "--bound", "top=99", "--max-states", "50"];
    const [strict, lenient] = await Promise.all([
      muchado(words, { cwd }),
      muchado([...words, "--inconclusive=warn"], { cwd }),
    ]);
    expect(strict.stdout).toMatch(/^inconclusive .*\n {2}stopped at the limit of states \(--max-states\)/);
    expect(strict.exitCode).toBe(2);
    expect(lenient.stdout).toMatch(/^inconclusive /);
    expect(lenient.exitCode).toBe(0);
  });

  test("exits with 2 where time runs out", async () => {
    const cwd = folder({ "model.ts": counting({ top: 50_000 }) });
    const { exitCode, stdout } = await muchado(["check", "model.ts", "--max-seconds", "0.2"], { cwd });
    expect(stdout).toContain("stopped at the limit of time (--max-seconds)");
    expect(exitCode).toBe(2);
  });

  test("exits with 70 and does not hang where a worker dies", async () => {
    const actions = "die: action({}, (s) => { if (s.hands.get(0) > 1) process.exit(5); return false; })";
    const cwd = folder({ "model.ts": counting({ actions }) });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect(stdout).toMatch(/the search broke off: .*code: 5/);
    expect(exitCode).toBe(70);
  });

  test("reports at Ctrl-C what each of the parallel runs has found", async () => {
    const endless = counting({ top: 50_000, properties: telling });
    const cwd = folder({ "a.ts": endless, "b.ts": endless });
    const { exitCode, stdout } = await muchado(["check", "a.ts", "b.ts", "--workers", "2", "--verbose"], {
      cwd,
      meanwhile(child) {
        child.stderr!.once("data", () => child.kill("SIGINT"));
      },
    });
    expect(stdout.match(/^inconclusive .* with one worker/gm)).toHaveLength(2);
    expect(stdout).toContain("0 of 2 passed");
    expect(exitCode).toBe(130);
  });

  test("does one run after another where there is not memory enough for two", async () => {
    const words = ["check", "two-phase-commit", "ado", "--max-memory", "1M", "--workers", "2", "--json"];
    const { exitCode, stdout } = await muchado(words, { cwd: folder({}) });
    const { runs } = JSON.parse(stdout) as ResultsDocument;
    expect(runs.map(({ verdict, workers }) => [verdict, workers])).toEqual([
      ["holds", 2],
      ["holds", 2],
    ]);
    expect(exitCode).toBe(0);
  });

  test("ends at once on a second Ctrl-C, even in a body that never ends", async () => {
    const actions = 'loop: action({}, () => { if (!isCommandThread) console.log("looping"); for (;;); })';
    const { exitCode, stdout } = await muchado(["check", "model.ts"], {
      cwd: folder({ "model.ts": counting({ actions, first: knowingThreads }) }),
      meanwhile: interruptAt("looping", "a second interrupt ends at once"),
    });
    expect(stdout).toBe("");
    expect(exitCode).toBe(130);
  });

  test("writes a file for each run with --out, and leaves no partial file", async () => {
    const cwd = folder({ "model.ts": counting(), "other.ts": counting() });
    const words = ["check", "model.ts", "other.ts", "--bound", "top=4", "--out", "deep/runs"];
    const { exitCode } = await muchado(words, { cwd });
    const names = readdirSync(join(cwd, "deep/runs"));
    expect(names.sort()).toEqual(["model.ts-top=4.json", "other.ts-top=4.json"]);
    const [run] = answerOf(readFileSync(join(cwd, "deep/runs", names[0]!), "utf8")).runs;
    expect([run!.verdict, run!.states]).toEqual(["holds", 25]);
    expect(exitCode).toBe(0);
  });

  test("prints no error when its standard output is closed early", async () => {
    const cwd = folder({ "model.ts": counting() });
    const { stderr } = await muchado(["check", "model.ts", "model.ts:default", "--quiet"], {
      cwd,
      meanwhile: (child) => child.stdout!.destroy(),
    });
    expect(stderr).toBe("");
  });

  test("colours output that goes to no terminal only if asked to", async () => {
    const cwd = folder({ "model.ts": counting() });
    const outputs = await Promise.all(
      [{}, { FORCE_COLOR: "1" }, { FORCE_COLOR: "1", NO_COLOR: "1" }].map(async (environment) => {
        const { stdout } = await muchado(["check", "model.ts"], { cwd, environment });
        return stdout.includes("\x1b[");
      }),
    );
    expect(outputs).toEqual([false, true, false]);
  });
});

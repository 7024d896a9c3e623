import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { type Answer, broken, ci, idle, run, small, wrong } from "../fixtures/ci.ts";
import { counting, expectRefused, folder, muchado, telling } from "../fixtures/command.ts";

describe.concurrent("muchado ci", () => {
  test("exits with 0 if runs and mutants end as expected, and unused actions are listed", async () => {
    const { exitCode, answer } = await ci(
      {
        runs: [
          run("small.ts", { counts: { states: 16, transitions: 24, depth: 6 }, coverage: { count: 24 } }),
          run("wrong.ts", { expected: "violated" }),
          run("idle.ts", { absent: ["never"] }),
        ],
        mutants: ["wrong.ts"],
        coverage: 1,
      },
      { "small.ts": small, "wrong.ts": wrong, "idle.ts": idle },
    );
    expect(answer.gates).toEqual([]);
    expect(answer.mutants).toMatchObject([{ name: "counting", verdict: "killed" }]);
    expect([exitCode, answer.exitCode, answer.verdict]).toEqual([0, 0, "holds"]);
  });

  test("exits with 3 for each gate that a run fails, including that of its certificate", async () => {
    const runs = [run("small.ts", { counts: { states: 1 } })];
    const { exitCode, answer } = await ci({ runs, certificates: "kept" }, { "small.ts": small });
    expect(answer.gates).toEqual([
      { gate: "counts", run: 0, message: "states: 16, expected 1" },
      {
        gate: "certificate",
        run: 0,
        message:
          "there is no certificate in kept; `muchado ci --certify` writes it once the run passes the other gates",
      },
    ]);
    expect(exitCode).toBe(3);
  });

  test("exits with 3 for a failed gate, even if a run was cut off", async () => {
    const { exitCode, answer } = await ci(
      { runs: [run("idle.ts"), run("small.ts", { budget: { states: 3 } })], mutants: ["small.ts"] },
      { "small.ts": small, "idle.ts": idle },
    );
    expect(answer.gates).toEqual([
      { gate: "vacuity", run: 0, message: "action never never happened" },
      { gate: "mutants", run: null, message: "counting at its default bounds: survives, expected killed" },
    ]);
    expect(exitCode).toBe(3);
  });

  test("exits with 3 if an expected counterexample is not found", async () => {
    const { exitCode } = await ci(
      { runs: [run("small.ts", { expected: "violated" })] },
      { "small.ts": small },
    );
    expect(exitCode).toBe(3);
  });

  test("exits with 2 if the suite's budget runs out, and reports each run that was not begun", async () => {
    const { exitCode, answer } = await ci(
      { runs: [run("small.ts"), run("small.ts"), run("small.ts")], budget: { states: 20 } },
      { "small.ts": small },
    );
    expect(answer.runs.map(({ verdict, limit }) => [verdict, limit])).toEqual([
      ["holds", null],
      ["inconclusive", "states"],
      ["inconclusive", "states"],
    ]);
    expect(exitCode).toBe(2);
  });

  test("exits with 2 if the budget of seconds ends a search that would take hours", async () => {
    const files = { "huge.ts": counting({ top: 100_000 }) };
    const { exitCode, answer } = await ci({ runs: [run("huge.ts")], budget: { seconds: 1 } }, files);
    expect([exitCode, answer.runs[0]!.limit]).toEqual([2, "time"]);
  });

  test("exits with 70 for a faulty model, whatever the other runs find", async () => {
    const { exitCode, answer } = await ci(
      { runs: [run("wrong.ts"), run("broken.ts"), run("idle.ts")] },
      { "wrong.ts": wrong, "broken.ts": broken, "idle.ts": idle },
    );
    expect(answer.verdict).toBe("violated");
    expect(exitCode).toBe(70);
  });

  test("exits with 130 on Ctrl-C, and reports what was found", async () => {
    const cwd = folder({
      "large.ts": counting({ top: 50_000, properties: telling }),
      "small.ts": small,
      "muchado.config.json": JSON.stringify({ runs: [run("large.ts"), run("small.ts")] }),
    });
    const { exitCode, stdout } = await muchado(["ci", "--json", "--workers", "1"], {
      cwd,
      meanwhile(child) {
        child.stderr!.once("data", () => child.kill("SIGINT"));
      },
    });
    const answer = JSON.parse(stdout) as Answer;
    expect(answer.runs.map(({ limit }) => limit)).toEqual(["interrupted", "interrupted"]);
    expect([exitCode, answer.exitCode]).toEqual([130, 130]);
  });
});

describe.concurrent("certificates", () => {
  test("are written by --certify, and are valid until the model changes", async () => {
    const config =
      'import { defineConfig } from "muchado";\nexport default defineConfig({ runs: [{ target: "small.ts" }] });';
    const cwd = folder({ "muchado.config.ts": config, "small.ts": small });
    const quick = ["ci", "--workers", "1"];
    const certified = await muchado([...quick, "--certify"], { cwd });
    expect(certified.stdout).toContain("; no gate failed; one certificate written\n");
    expect(readdirSync(join(cwd, "results/certificates"))).toEqual(["small.ts-top=3.json"]);
    const path = join(cwd, "results/certificates/small.ts-top=3.json");
    const written = readFileSync(path, "utf8");
    expect(JSON.parse(written)).toMatchObject({
      target: "small.ts",
      states: 16,
      exact: true,
      bounds: { top: 3 },
    });

    // Layout and comments are no change.
    writeFileSync(join(cwd, "small.ts"), `// A remark.\n\n${small.replaceAll("  ", " ")}`);
    const again = await muchado([...quick, "--certify"], { cwd });
    expect(again.stdout).toContain("; no gate failed\n");
    expect(readFileSync(path, "utf8")).toBe(written);

    writeFileSync(join(cwd, "small.ts"), small.replace("<= top", "< top + 1"));
    const changed = await muchado(quick, { cwd });
    expect(changed.stdout).toContain(
      "gate certificate: the model has changed since it was certified (results/",
    );
    expect(changed.exitCode).toBe(3);

    writeFileSync(join(cwd, "small.ts"), small);
    writeFileSync(path, written.replace('"states": 16', '"states": 17'));
    const drifted = await muchado(quick, { cwd });
    expect(drifted.stdout).toContain(
      "the certificate has states 17, and there are 16, though the model is the same",
    );
    expect(drifted.exitCode).toBe(3);

    writeFileSync(path, written.replace('"top": 3', '"top": 4'));
    const missing = await muchado(quick, { cwd });
    expect(missing.stdout).toMatch(
      /gate certificate: there is no certificate in results\/certificates; .*--certify/,
    );
    expect(missing.stdout).toMatch(/gate certificate: results.* belongs to no run of the configuration/);
    expect(missing.exitCode).toBe(3);
  });

  test.runIf(isLong)(
    "are separate for a full and a reduced search, and neither replaces the other",
    async () => {
      const cwd = folder({ "small.ts": small });
      const ciOf = (reduce: string, ...words: string[]) => {
        const config = { runs: [run("small.ts", { reduce })], certificates: "kept" };
        writeFileSync(join(cwd, "muchado.config.json"), JSON.stringify(config));
        return muchado(["ci", "--workers", "1", ...words], { cwd });
      };
      expect((await ciOf("none", "--certify")).exitCode).toBe(0);
      const reduced = await ciOf("symmetry");
      expect(reduced.exitCode).toBe(3);
      expect(reduced.stdout).toContain("gate certificate: there is no certificate in kept; ");
      expect(reduced.stdout).toContain("gate certificate: kept/small.ts-top=3.json belongs to no run");
      await ciOf("symmetry", "--certify");
      const kept = readFileSync(join(cwd, "kept/small.ts-top=3-symmetry.json"), "utf8");
      expect(JSON.parse(kept)).toMatchObject({ states: 10, reductions: ["symmetry"] });
      expect((await ciOf("none")).stdout).toContain("top=3-symmetry.json belongs to no run");
    },
  );

  test("are never written for a run that is violated, cut off or vacuous", async () => {
    const cwd = folder({
      "wrong.ts": wrong,
      "idle.ts": idle,
      "small.ts": small,
      "muchado.config.json": JSON.stringify({
        runs: [run("wrong.ts"), run("idle.ts"), run("small.ts", { budget: { states: 3 } })],
      }),
    });
    const { exitCode } = await muchado(["ci", "--certify", "--workers", "1"], { cwd });
    expect(readdirSync(cwd)).not.toContain("results");
    expect(exitCode).toBe(1);
  });
});

describe.concurrent("the reports of ci", () => {
  test("in HTML are a folder with one page and a file for each trace", async () => {
    const cwd = folder({
      "wrong.ts": wrong,
      "muchado.config.json": JSON.stringify({ runs: [run("wrong.ts")] }),
    });
    const { exitCode } = await muchado(["ci", "--reporter", "html=deep/pages"], { cwd });
    expect(exitCode).toBe(1);
    expect(readdirSync(join(cwd, "deep/pages"))).toEqual(["index.html", "wrong.ts-top=3-small.trace"]);
    expect(readFileSync(join(cwd, "deep/pages/index.html"), "utf8")).toContain("wrong.ts: small");
    const shown = await muchado(["show", "deep/pages/wrong.ts-top=3-small.trace"], { cwd });
    expect(shown.stdout).toMatch(/^violated wrong\.ts /);
    await expectRefused(["ci", "--reporter", "html"], "--reporter: html= needs a folder", { cwd });
  });

  test("name files from the root of the repository, wherever in it Muchado runs", async () => {
    const root = folder();
    const cwd = join(root, "packages", "locks");
    mkdirSync(cwd, { recursive: true });
    mkdirSync(join(root, ".git"));
    writeFileSync(join(cwd, "wrong.ts"), wrong);
    writeFileSync(join(root, "packages", "other.ts"), wrong);
    const words = ["ci", "--reporter", "github", "--reporter", "sarif=a.sarif"];
    writeFileSync(
      join(cwd, "muchado.config.json"),
      JSON.stringify({
        runs: [run("wrong.ts"), run("../other.ts"), run("ado-r", { counts: { states: 1 } })],
      }),
    );
    const { stdout } = await muchado(words, { cwd });
    expect([...stdout.matchAll(/^::error file=([^,]*),/gm)].map(([, file]) => file)).toEqual([
      ...["packages/locks/wrong.ts", "packages/other.ts"],
    ]);
    const sarif = readFileSync(join(cwd, "a.sarif"), "utf8");
    expect(new Set([...sarif.matchAll(/"uri": "(.*)"/g)].map(([, uri]) => uri))).toEqual(
      new Set(["packages/locks/wrong.ts", "packages/other.ts", "packages/locks/muchado.config.json"]),
    );
  });

  test("go only to existing folders, and ci creates none", async () => {
    const cwd = folder({
      "muchado.config.json": JSON.stringify({ runs: [run("small.ts")] }),
      "small.ts": small,
    });
    const words = ["ci", "--reporter", "junit=nowhere/a.xml"];
    const { exitCode, stderr } = await muchado(words, { cwd });
    expect(stderr).toBe("muchado: --reporter: nowhere/a.xml: there is no folder nowhere\n");
    expect([exitCode, existsSync(join(cwd, "nowhere"))]).toEqual([64, false]);
  });
});

test("ci searches a certified run again only if something has changed or it is asked to", async () => {
  const cwd = folder({ "small.ts": small });
  const answerOf = async (config: object, ...words: string[]): Promise<string> => {
    const runs = [run("small.ts", config)];
    writeFileSync(join(cwd, "muchado.config.json"), JSON.stringify({ runs, certificates: "kept" }));
    return (await muchado(["ci", "--workers", "1", ...words], { cwd })).stdout;
  };
  const recalled = "16 states, as certified\n";
  expect(await answerOf({}, "--certify")).toContain("one certificate written");
  const again = await answerOf({});
  expect(again).toMatch(/^ {2}✓ small\.ts {2}top=3 {2}16 states/);
  expect(again).toContain(recalled);
  // Gates are held against what was found then.
  expect(await answerOf({ counts: { states: 17 } })).toContain("gate counts: states: 16, expected 17");
  expect(await answerOf({}, "--fresh")).not.toContain(recalled);
  expect(await answerOf({ bounds: { top: 2 } })).not.toContain(recalled);
  const file = join(cwd, "kept/small.ts-top=3.json");
  const written = readFileSync(file, "utf8");
  writeFileSync(file, written.replace('"states": 16', '"states": 17'));
  expect(await answerOf({})).toContain("the certificate has states 17, and there are 16");
  writeFileSync(file, written);
  writeFileSync(join(cwd, "small.ts"), small.replace("<= top", "< top + 1"));
  expect(await answerOf({})).toContain("the model has changed since it was certified");
});

describe.concurrent("logs in a configuration", () => {
  const mapping = `export default {
    event: ({ who, did }) => ({ action: did, with: who === "tm" ? {} : { at: Number(who[2]) - 1 } }),
  };`;
  const events = [
    ...["rm1", "rm2", "rm3"].map((who) => ({ who, did: "prepare" })),
    { who: "tm", did: "managerCommits" },
  ];
  const logOf = (...more: object[]): string =>
    [...events, ...more].map((one) => JSON.stringify(one)).join("\n");
  const log = (name: string, rest: object = {}): object => {
    return { log: name, target: "two-phase-commit", mapping: "mapping.js", ...rest };
  };

  test("are validated beside the model checks, and reports point at the first line that the model rejects", async () => {
    const cwd = folder({
      "mapping.js": mapping,
      "good.jsonl": logOf({ who: "rm1", did: "hearCommit" }),
      "bad.jsonl": logOf({ who: "rm1", did: "hearAbort" }),
      "cut.jsonl": logOf().slice(0, -5),
      "small.ts": small,
      "muchado.config.json": JSON.stringify({
        runs: [run("small.ts")],
        logs: [log("good.jsonl"), log("bad.jsonl"), log("good.jsonl", { fill: 0 }), log("cut.jsonl")],
        reporters: ["json=answer.json", "sarif=answer.sarif", "junit=answer.xml"],
      }),
    });
    const { exitCode } = await muchado(["ci"], { cwd });
    expect(exitCode).toBe(70);
    const answer = JSON.parse(readFileSync(join(cwd, "answer.json"), "utf8"));
    expect(schemaErrors("ci", answer)).toBeNull();
    expect(answer.runs.map((one: Run) => [one.target, one.verdict, one.log?.filled])).toEqual([
      ["small.ts", "holds", undefined],
      ["good.jsonl by two-phase-commit", "holds", 3],
      ["bad.jsonl by two-phase-commit", "violated", 3],
      ["good.jsonl by two-phase-commit", "violated", 0],
      ["cut.jsonl by two-phase-commit", "inconclusive", undefined],
    ]);
    expect(answer.runs[4].failure.message).toMatch(/^cut\.jsonl:4: the JSON is cut short/);
    const { results } = JSON.parse(readFileSync(join(cwd, "answer.sarif"), "utf8")).runs[0];
    const places = results
      .filter(({ ruleId }: { ruleId: string }) => ruleId === "violated")
      .map((result: { locations: { physicalLocation: object }[] }) => result.locations[0]!.physicalLocation);
    expect(places).toMatchObject([
      { artifactLocation: { uri: "bad.jsonl" }, region: { startLine: 5 } },
      { artifactLocation: { uri: "good.jsonl" }, region: { startLine: 4 } },
    ]);
    expect(readFileSync(join(cwd, "answer.xml"), "utf8")).toContain("bad.jsonl:5 cannot come next");
  });

  test("run alone if no runs are named, and a wrong file name is refused beforehand", async () => {
    const files = { "mapping.js": mapping, "good.jsonl": logOf() };
    const { exitCode, answer } = await ci({ logs: [log("good.jsonl")] }, files);
    expect([exitCode, answer.runs.length]).toEqual([0, 1]);
    const config = JSON.stringify({ logs: [log("godo.jsonl")] });
    await expectRefused(["ci"], /^muchado\.config\.json:1:10: logs\[0\]: .*godo\.jsonl/, {
      cwd: folder({ ...files, "muchado.config.json": config }),
    });
  });
});

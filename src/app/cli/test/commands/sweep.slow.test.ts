import { appendFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { sweep } from "../../../../index.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { muchado, project } from "../fixtures/command.ts";

/** A counter whose property is `test`. The default bounds reach the count 1, without a reset. */
const counter = (test: string): string => `
import { model, range, system } from "muchado";

export default model({
  name: "counter",
  about: "a counter that a fault resets",
  bounds: {
    top: { default: 1, min: 0, max: 4, about: "the highest count" },
    twice: { default: 0, min: 0, max: 1, about: "1 if a reset counts twice" },
  },
  system: ({ top, twice }) =>
    system({ count: range(0, top), resets: range(0, 600) }, ({ action, always, fault }) => ({
      actions: { count: action({}, (s) => { if (s.count === top) return false; s.count++; }) },
      faults: { reset: fault({}, (s) => { s.count = 0; s.resets += 1 + twice; }, { budget: 0 }) },
      properties: { fine: always((s) => ${test}) },
    })),
});
`;

const DEEP = "s.count < 3 || s.resets === 0";

async function swept(cwd: string, ...words: string[]): Promise<Run & { exitCode: number }> {
  const { stdout, exitCode } = await muchado(["sweep", "m.js", "--json", ...words], { cwd });
  return { ...JSON.parse(stdout).runs[0], exitCode };
}

const rowsOf = ({ sweep }: Run) => sweep!.held.map(({ bounds, faults }) => ({ ...bounds, ...faults }));

describe.concurrent("muchado sweep", () => {
  test("finds a defect beyond the default bounds, and its command and trace repeat it", async () => {
    const cwd = project({ "m.js": counter(DEEP) });
    const run = await swept(cwd, "--out", "out");
    expect([run.exitCode, run.verdict]).toEqual([1, "violated"]);
    expect((await muchado(run.repeat.split(" ").slice(1), { cwd })).stdout).toMatch(/^violated/);
    const trace = readdirSync(join(cwd, "out")).find((name) => !name.endsWith(".json"))!;
    expect((await muchado(["replay", join("out", trace)], { cwd })).exitCode).toBe(1);
  });

  test("prints the largest bounds completed for each variant of the model, and says `swept`, not `holds`", async () => {
    const cwd = project({ "m.js": counter(DEEP) });
    const words = ["sweep", "m.js", "--bound", "top=..2", "--faults", "reset=0..1"];
    const { stdout, exitCode } = await muchado([...words, "--verbose"], { cwd });
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/^swept m.js: \d+ choices of bounds searched/);
    expect(stdout.match(/\d+ states .*/g)?.sort()).toEqual([
      "6 states  top=2, twice=0; reset=1",
      "6 states  top=2, twice=1; reset=1",
    ]);
    expect(stdout).toContain(`repeat: muchado ${words.join(" ")}`);
  });

  test("exits with 2 as inconclusive if the only bounds that it may try give a vacuous check", async () => {
    const run = await swept(project({ "m.js": counter("true") }), "--bound", "top=0", "--faults", "reset=0");
    expect([run.exitCode, run.verdict, rowsOf(run)]).toEqual([2, "inconclusive", []]);
  });

  test("reports a model that fails at larger bounds", async () => {
    const cwd = project({ "m.js": counter("s.count < 3 || s.missing.field") });
    const run = await swept(cwd, "--bound", "twice=0,top=..3", "--faults", "reset=0");
    expect([run.exitCode, run.bounds.top, rowsOf(run)]).toEqual([70, 3, [{ top: 2, twice: 0, reset: 0 }]]);
  });

  test("exits with 70 if building the model throws a TypeError, and takes a RangeError for unsupported bounds", async () => {
    const throwing = (error: string): string =>
      counter("true").replace(
        "range(0, top)",
        `range(0, top < 3 ? top : (() => { throw new ${error}("too high"); })())`,
      );
    const words = ["--bound", "twice=0", "--faults", "reset=0"];
    expect((await swept(project({ "m.js": throwing("TypeError") }), ...words)).exitCode).toBe(70);
    const refused = await swept(project({ "m.js": throwing("RangeError") }), ...words);
    expect([refused.exitCode, refused.sweep!.refusal]).toEqual([0, expect.stringContaining("too high")]);
  });

  test("finds and later reproduces a violation at bounds where the model lacks one of its faults", async () => {
    const model = counter("s.count < 3").replace(/faults: (\{.*\}),/, "faults: top > 2 ? {} : $1,");
    const cwd = project({ "m.js": model.replace("budget: 0", "budget: 1") });
    expect((await swept(cwd)).verdict).toBe("violated");
    const { repeat } = await swept(cwd, "--results", "kept", "--bound", "top=4");
    expect(await swept(cwd, "--results", "kept")).toMatchObject({ repeat, sweep: { searched: 0 } });
  });

  test("goes on from kept results, unless the model has changed", async () => {
    const cwd = project({ "m.js": counter("true") });
    const words = ["--results", "kept", "--faults", "reset=..1"];
    const first = await swept(cwd, ...words);
    const kept = (): string => readFileSync(join(cwd, "kept", "m.js.sweep.jsonl"), "utf8");
    const keys = (): number => new Set(kept().match(/^\["\w+"/gm)).size;
    expect(keys()).toBe(first.sweep!.searched);
    const again = await swept(cwd, ...words);
    // Equal times show that no check was repeated.
    expect(new Set(again.sweep!.held)).toEqual(new Set(first.sweep!.held));
    expect([first.sweep!.recalled, again.sweep!.recalled > 0]).toEqual([0, true]);
    writeFileSync(join(cwd, "m.js"), counter(DEEP));
    expect((await swept(cwd, ...words)).verdict).toBe("violated");
  });

  test("ignores saved results that a concurrent sweep of an older version of the model has appended", async () => {
    const cwd = project({ "m.js": counter("true") });
    const words = ["--results", ".", "--faults", "reset=..1"];
    const file = join(cwd, "m.js.sweep.jsonl");
    await swept(cwd, ...words);
    const late = readFileSync(file, "utf8").replace(/^.*\n/, "");
    writeFileSync(join(cwd, "m.js"), counter(DEEP));
    await swept(cwd, ...words, "--bound", "top=0");
    appendFileSync(file, late);
    expect((await swept(cwd, ...words)).verdict).toBe("violated");
  });

  test("prints the repeat command of a saved result with a path relative to the current folder", async () => {
    const cwd = project({ "a/m.js": counter("true") });
    const words = ["--faults", "reset=0", "--bound", "top=1,twice=0"];
    await swept(join(cwd, "a"), "--results", "../kept", ...words);
    const { stdout } = await muchado(["sweep", "a/m.js", "--json", "--results", "kept", ...words], { cwd });
    expect(JSON.parse(stdout).runs[0].sweep).toMatchObject({
      recalled: 1,
      held: [{ repeat: expect.stringMatching(/^muchado check a\/m.js /) }],
    });
  });

  test("keeps a saved violation open if the model has gained a bound whose default hides the violation", async () => {
    const constant = counter(DEEP)
      .replace(/ *top: \{.*\n/, "")
      .replace("{ top, twice }", "{ twice }, _, top = 4");
    const cwd = project({ "m.js": constant });
    const { repeat } = await swept(cwd, "--results", "kept");
    writeFileSync(join(cwd, "m.js"), counter(DEEP));
    expect(
      (await swept(cwd, "--results", "kept", "--bound", "top=..1", "--faults", "reset=..1")).sweep!.unsettled,
    ).toEqual([repeat]);
  });

  test("repeats a kept violation first, until the model is mended", async () => {
    const cwd = project({ "m.js": counter(DEEP) });
    const words = ["--results", "kept", "--faults", "reset=..1"];
    const { repeat } = await swept(cwd, ...words);
    writeFileSync(join(cwd, "m.js"), counter(`${DEEP} || s.count > 9`));
    expect(await swept(cwd, ...words)).toMatchObject({ verdict: "violated", repeat, sweep: { searched: 0 } });
    writeFileSync(join(cwd, "m.js"), counter("true"));
    expect((await swept(cwd, ...words)).sweep!.unsettled).toBeUndefined();
    expect(readdirSync(join(cwd, "kept"))).toEqual(["m.js.sweep.jsonl"]);
  });

  test("warns of a saved violation that its bounds or time cannot recheck, until --forget removes it", async () => {
    const cwd = project({ "m.js": counter(DEEP) });
    const { repeat } = await swept(cwd, "--results", "kept");
    const smaller = ["--results", "kept", "--bound", "top=..2", "--faults", "reset=..1"];
    const run = await swept(cwd, ...smaller);
    expect([run.exitCode, run.sweep!.unsettled]).toEqual([0, [repeat]]);
    expect((await swept(cwd, "--results", "kept", "--max-seconds", "0.001")).sweep!.unsettled).toEqual([
      repeat,
    ]);
    const [, id] = /--forget (\S+);/.exec(run.warnings![0]!)!;
    expect((await swept(cwd, ...smaller, "--forget", id!)).warnings).toBeUndefined();
    expect(readdirSync(join(cwd, "kept"))).toEqual(["m.js.sweep.jsonl"]);
  });

  test("finds a model's saved violation from another folder, and does not confuse files of the same name", async () => {
    const cwd = project({ "a/m.js": counter(DEEP), "b/m.js": counter("true") });
    await swept(join(cwd, "a"), "--results", "../kept");
    await swept(join(cwd, "b"), "--results", "../kept", "--faults", "reset=0");
    writeFileSync(join(cwd, "a/m.js"), `${counter(DEEP)} export { default as other } from "../b/m.js";`);
    const words = ["sweep", `${join(cwd, "a/m.js")}:default`, "--results", "kept", "--json"];
    const [run] = JSON.parse((await muchado(words, { cwd })).stdout).runs;
    expect(run).toMatchObject({ verdict: "violated", sweep: { searched: 0 } });
  });

  test("keeps the violation of each property", async () => {
    const withSecond = (test: string): string =>
      counter(test).replace("properties: {", `properties: { second: always((s) => ${DEEP}),`);
    const cwd = project({ "m.js": withSecond(DEEP) });
    await swept(cwd, "--results", "kept");
    const kept: { property: string }[] = JSON.parse(
      readFileSync(join(cwd, "kept/m.js.violations.json"), "utf8"),
    );
    expect(kept.map(({ property }) => property)).toEqual(["second", "fine"]);
  });

  test("reproduces a saved violation that needs reductions and a fault that smaller bounds lack", async () => {
    const model = counter("s.resets < 2").replace(/faults: (\{.*\}),/, "faults: top < 4 ? {} : $1,");
    const cwd = project({ "m.js": model });
    const found = await swept(cwd, "--results", "kept", "--bound", "top=4,twice=0", "--reduce", "all");
    expect(found.repeat).toMatch(/reset=2 --reduce all/);
    expect((await swept(cwd, "--results", "kept")).repeat).toBe(found.repeat);
  });

  test("finds a saved violation by a search at its bounds if its random seed no longer reproduces it", async () => {
    const cwd = project({ "m.js": counter("s.count < 4 || s.resets !== 1") });
    const place = { target: "m.js", property: "gone", bounds: { top: 4 }, faults: { reset: 1 } };
    const kept = { ...place, states: 0, repeat: "", random: { seed: 1, number: 0 } };
    writeFileSync(join(cwd, "m.js.violations.json"), JSON.stringify([kept]));
    const run = await swept(cwd, "--results", ".");
    expect([run.verdict, run.sweep!.searched]).toEqual(["violated", 0]);
  });

  test("exits with 1 for a violation even if the --results folder is deleted during the sweep", async () => {
    const model = counter(DEEP).replace(
      "=>\n    system(",
      "=>\n    top === 3 && rmSync('kept', { recursive: true, force: true }) ||\n    system(",
    );
    const cwd = project({ "m.js": `import { rmSync } from "node:fs";${model}` });
    const { exitCode, stderr } = await muchado(["sweep", "m.js", "--results", "kept"], { cwd });
    expect([exitCode, stderr]).toEqual([1, expect.stringContaining("cannot be written")]);
  });

  test("treats a blank file of saved violations as an empty list", async () => {
    const cwd = project({ "m.js": counter("true"), "m.js.violations.json": "\n" });
    expect((await swept(cwd, "--results", ".", "--faults", "reset=0")).exitCode).toBe(0);
  });

  test.for(["m.js.sweep.jsonl", "m.js.violations.json"])("leaves a foreign file %s alone", async (name) => {
    const cwd = project({ "m.js": counter("true"), [name]: "my notes" });
    const { exitCode, stderr } = await muchado(["sweep", "m.js", "--results", "."], { cwd });
    expect([exitCode, stderr]).toEqual([64, expect.stringContaining("was not written by a sweep")]);
    expect(readFileSync(join(cwd, name), "utf8")).toBe("my notes");
  });

  test("does not trust saved results for a model that reads files, and finds a new violation", async () => {
    const reads = `import { createRequire } from "node:module";
      const most = createRequire(import.meta.url)("./most.json");`;
    const cwd = project({ "m.js": reads + counter("s.count <= most"), "most.json": "4" });
    const words = ["--results", "kept", "--bound", "twice=0", "--faults", "reset=0"];
    expect(rowsOf(await swept(cwd, ...words))).toHaveLength(1);
    writeFileSync(join(cwd, "most.json"), "3");
    expect((await swept(cwd, ...words)).verdict).toBe("violated");
  });

  test("does not trust saved results for a library, whose code may change without changing the digest", async () => {
    const cwd = project({
      "m.js": `import { nodeModel, program } from "muchado/nodes";
        const host = program({ command: [process.execPath, "node.cjs"] });
        export default nodeModel({ name: "m", about: "a node", host, without: ["refines-ado"] });`,
      "node.cjs": `require("node:readline").createInterface(process.stdin)
        .on("line", () => console.log(JSON.stringify(require("./library.cjs"))));`,
      "library.cjs": "module.exports = { effects: [], observed: {} };",
    });
    const words = ["--results", "kept", "--bound", "nodes=1", "--faults", "crash=0,duplicate=0"];
    expect(rowsOf(await swept(cwd, ...words))).toHaveLength(1);
    writeFileSync(join(cwd, "library.cjs"), 'module.exports = { failure: "a defect" };');
    expect((await swept(cwd, ...words)).verdict).toBe("violated");
  });

  test.for([
    [["m.js", "--bound", "top=3..2"], "top=3..2 leaves no value"],
    [["m.js", "--bound", "top=.."], "is not name=number or name=from..to"],
    [["m.js", "--bound", "tops=..2"], 'has no bound "tops"'],
    [["m.js", "--bound", "top=7.."], "top=7 is not an integer in 0..4"],
    [["m.js", "--faults", "top=1"], 'has no fault "top", but a bound of that name'],
    [["raft-js", "--faults", "duplicat=1"], "its faults: crash, duplicate, lose, resend"],
    [[], "sweep needs a target"],
  ] as const)("refuses %j", async ([words, message]) => {
    const { exitCode, stderr } = await muchado(["sweep", ...words], {
      cwd: project({ "m.js": counter("true") }),
    });
    expect([exitCode, stderr]).toEqual([64, expect.stringContaining(message)]);
  });

  test("can be an entry of ci, also in shards", async () => {
    const sweeps = [2, 3].map((max) => ({ target: "m.js", bounds: { top: { max } }, faults: { reset: 1 } }));
    const cwd = project({ "m.js": counter(DEEP), "muchado.config.json": JSON.stringify({ sweeps }) });
    expect((await muchado(["ci", "--shard", "1/2"], { cwd })).exitCode).toBe(0);
    expect((await muchado(["ci", "--shard", "2/2"], { cwd })).exitCode).toBe(1);
    const merge = ["ci", "--merge", "muchado-parts", "--reporter", "markdown=summary.md"];
    const { stdout, exitCode } = await muchado(merge, { cwd });
    expect(readFileSync(join(cwd, "summary.md"), "utf8")).toMatch(/bounds that hold:\n.* states +top=2/);
    expect([exitCode, stdout.match(/^ {2}[✓✗] .* (swept|violated)\b/gm)?.length]).toEqual([1, 2]);
  });

  test("can be called as a function from a test runner", async () => {
    const model = pathToFileURL(join(project({ "m.js": counter(DEEP) }), "m.js"));
    expect((await sweep(model, { bounds: { twice: 0 } })).counterexample?.name).toBe("fine");
    await expect(sweep(model, { bounds: { top: { to: 2 } as never } })).rejects.toThrow("{ min, max }");
  });

  test("searches the same choices in the same order, given one seed and one worker", async () => {
    const searchesWith = async (seed: string) => {
      const cwd = project({});
      const words = ["--seed", seed, "--workers", "1", "--results", ".", "--json"];
      const { stdout } = await muchado(["sweep", "raft-js/counts-itself-early", ...words], { cwd });
      const [{ repeat, sweep }] = JSON.parse(stdout).runs as [Run];
      const file = readdirSync(cwd).find((name) => name.endsWith(".jsonl"))!;
      // Checks have their times in the file.
      const lines = readFileSync(join(cwd, file), "utf8").match(/^.*"isChecked":false.*$/gm)!;
      return { lines, repeat, randomRuns: sweep!.randomRuns };
    };
    const [first, again] = await Promise.all(["1", "1"].map(searchesWith));
    expect(first!.lines.length).toBeGreaterThan(3);
    expect(again).toEqual(first);
  });

  test("says whether it has completed the default bounds", async () => {
    const cwd = project({ "m.js": counter("true") });
    const runs = await Promise.all(
      ["300", "0.001"].map((seconds) => swept(cwd, "--faults", "reset=0", "--max-seconds", seconds)),
    );
    expect(runs.map(({ sweep }) => sweep!.hasCompletedDefaults)).toEqual([true, false]);
    expect(runs[0]!.sweep!.movedDefaults).toEqual({ reset: 0 });
  });

  test("prints the seed that it has drawn in its repeat command, with --all", async () => {
    const cwd = project({ "m.js": counter("true") });
    const { repeat, sweep } = await swept(cwd, "--all", "--workers", "1", "--max-seconds", "0.001");
    expect(repeat).toMatch(new RegExp(`^muchado sweep .*--all.* --seed ${sweep!.seed} --workers 1$`));
  });

  test("turns on the slow disk and the crashes that a library's defect needs, and no unrelated feature", async () => {
    const words = [
      "sweep",
      "raft-js/counts-itself-early",
      "--bound",
      "nodes=1,election=1,request=0",
      "--json",
    ];
    const [run] = JSON.parse((await muchado(words, { cwd: project({}) })).stdout).runs as Run[];
    expect([run!.verdict, run!.bounds.slowDisk, run!.faults.crash! > 0]).toEqual(["violated", 1, true]);
    expect(run!.bounds.reads).toBeUndefined();
  });
});

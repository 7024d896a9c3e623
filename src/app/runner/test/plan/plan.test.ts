import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { CatalogEntry } from "../../../../modelling/model/catalog.ts";
import { model } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { flag, range } from "../../../../modelling/schema/schema.ts";
import { checkOptions } from "../../../cli/options/check-options.ts";
import { readCommandLine } from "../../../cli/options/command-line.ts";
import { type PlannedRun, planRuns } from "../../plan/plan.ts";

const lamp = model({
  name: "lamp",
  about: "a lamp that burns out",
  bounds: { uses: { default: 2, min: 1, max: 9, about: "how often it can be switched" } },
  system: ({ uses }) =>
    system({ isOn: flag(), used: range(0, uses) }, ({ action, always, fault }) => ({
      actions: {
        flip: action({}, (s) => {
          if (s.used === uses) return false;
          s.used++;
        }),
      },
      faults: { burnOut: fault({}, (s) => s.isOn) },
      properties: { worn: always((s) => s.used <= uses), lit: always(() => true) },
    })),
});

const entry: CatalogEntry = {
  kind: "protocol",
  model: lamp,
  reference: { module: "file:///lamp.js", export: "default" },
  pinned: [{}, { bounds: { uses: 5 }, faults: { burnOut: 0 } }],
};

const plan = (...words: string[]): Promise<PlannedRun[]> => planIn([entry], words);

async function planIn(catalog: readonly CatalogEntry[], words: readonly string[]): Promise<PlannedRun[]> {
  const invocation = readCommandLine(["check", ...words]);
  if (invocation.kind !== "check") throw new Error(`not a check: ${invocation.kind}`);
  return planRuns(checkOptions(invocation.typed), async () => catalog);
}

describe("a plan", () => {
  test("is refused with the errors of all its programs", async () => {
    const folder = mkdtempSync(join(tmpdir(), "plan-"));
    const files = ["first", "good", "last"].map((name) => join(folder, `${name}.ado`));
    const program = `ADO C { shared n : int := 0; method get() { return this.n; } }
theorem t: always C n == 0 given clients = 1, each get(), times = 1;\n`;
    writeFileSync(files[0]!, program.replace("int", "itn"));
    writeFileSync(files[1]!, program);
    writeFileSync(files[2]!, program.replace("given", "over hope given"));
    const refusal = await plan(...files).catch((error: Error) => error.message);
    rmSync(folder, { recursive: true });
    expect(refusal).toContain(`${files[0]}:1:20: there is no type called \`itn\``);
    expect(refusal).toContain(`${files[2]}:2:33: there is no protocol called \`hope\``);
  });

  test("allows symmetry for the runs that the catalog marks so, unless --reduce none is given", async () => {
    const catalog = [{ ...entry, pinned: [{ reduce: "symmetry" as const }, {}] }];
    const reduced = async (...words: string[]): Promise<boolean[]> =>
      (await planIn(catalog, words)).map(({ canReduce }) => canReduce);
    expect(await reduced()).toEqual([true, false]);
    expect(await reduced("--reduce", "none")).toEqual([false, false]);
  });

  test("drops a reduction for the models that do not support it, and is refused if no model does", async () => {
    const file = join(mkdtempSync(join(tmpdir(), "plan-")), "two.ado");
    const theorem = (name: string, calls: string) =>
      `theorem ${name}: always C n < 9 given clients = 2, ${calls}, times = 1;\n`;
    const same = theorem("same", "each add(1)");
    const other = theorem("other", "client 1 add(1), client 2 add(2)");
    writeFileSync(
      file,
      `ADO C { shared n : int := 0; method add(x) { this.n := this.n + x; } }\n${same}${other}`,
    );
    const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    onTestFinished(() => stderr.mockRestore());
    const runs = await plan(file, "--reduce", "symmetry");
    expect(stderr).toHaveBeenCalledWith(
      expect.stringContaining("different calls; it is searched without the reduction"),
    );
    expect(runs.map(({ groups }) => groups.length)).toEqual([1, 0]);
    expect(runs.map(({ repeat }) => repeat.includes("--reduce"))).toEqual([true, false]);
    await expect(plan(`${file}:other`, "--reduce", "symmetry")).rejects.toThrow(
      `${file}:other: --reduce symmetry is not possible: its clients make different calls; check it without the reduction`,
    );
    await expect(plan(file, "--bound", "clients=3")).rejects.toThrow(
      `${file}:other: with clients=3, client 3 has no calls`,
    );
    rmSync(dirname(file), { recursive: true });
  });

  test("is the pinned suite where there is no target", async () => {
    const runs = await plan();
    expect(runs.map(({ instance }) => [instance.bounds, instance.budgets])).toEqual([
      [{ uses: 2 }, { burnOut: 1 }],
      [{ uses: 5 }, { burnOut: 0 }],
    ]);
  });

  test("has repeat commands that spell everything out, in case the defaults change", async () => {
    const [run] = await plan("lamp", "--bound", "uses=3", "--property", "lit", "--max-states", "9");
    expect(run!.repeat).toBe(
      "muchado check lamp --bound uses=3 --faults burnOut=1 --property lit --max-states 9",
    );
    expect(run!.properties).toEqual(["lit"]);
  });

  test("has repeat commands that keep --inconclusive, and name each property once", async () => {
    const [run] = await plan("lamp", "--property", "lit", "--inconclusive=warn", "--property", "lit");
    expect(run!.repeat).toBe(
      "muchado check lamp --bound uses=2 --faults burnOut=1 --property lit --inconclusive=warn",
    );
  });

  test.for<[string[], RegExp]>([
    [["--bound", "uses=3"], /^--bound needs a target/],
    [["--property", "lit"], /^--property needs a target/],
    [["--reduce", "symmetry"], /^--reduce needs a target/],
    [
      ["lamp", "--reduce", "symmetry"],
      /^lamp: --reduce symmetry is not possible: its states have no two nodes.*; check it without/,
    ],
    [
      ["lamp", "--reduce", "size"],
      /^--reduce: "size" is no reduction; choose all, none, auto, or some of symmetry, roles, dead, order$/,
    ],
    [["lamp", "--property", "list"], /^lamp has no property "list"; did you mean `lit`\?$/],
    [["lamp", "--faults", "crash=1"], /^lamp has no fault "crash"; its faults: burnOut$/],
    [["lmap"], /^unknown target "lmap"; did you mean `lamp`\?$/],
    [["zebra"], /^unknown target "zebra"; `muchado list` shows the names/],
  ])("is refused for %j", async ([words, message]) => {
    await expect(plan(...words)).rejects.toThrow(message);
  });
});

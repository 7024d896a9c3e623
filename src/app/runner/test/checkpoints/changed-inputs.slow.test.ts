/** `--resume` after the environment, or a file that the model reads, has changed. */

import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { folder, muchado } from "../../../cli/test/fixtures/command.ts";

/** A model that loses something in its second step if it is buggy. A checkpoint at depth 5 lies beyond that. */
const switched = (first: string, isBuggy = "isBuggy"): string => `
import { model, range, system } from "muchado";

${first}
export default model({ name: "m", about: "a switch in the environment", bounds: {}, system() {
  return system({ k: range(0, 9), lost: range(0, 1) }, ({ action, always }) => ({
    actions: { inc: action({}, (s) => { if (s.k === 9) return false; s.k++; s.lost = ${isBuggy} && s.k === 2 ? 1 : 0; }) },
    properties: { kept: always((s) => s.lost === 0) },
  }));
} });`;

const SECRET = "a-secret-value";
const WARNING = expect.stringMatching(/^muchado: m\.ts may read files or the environment: .*\n$/);
const holds = (stderr: unknown) => ({ exitCode: 0, stdout: expect.stringContaining("10 states"), stderr });

/** Checks `m.ts` with `bug` in the variable BUG and in the file `bug.txt`. */
function check(cwd: string, bug: string, line: string, others = {}) {
  writeFileSync(join(cwd, "bug.txt"), bug);
  const words = `check m.ts --workers 1 --quiet ${line}`.split(" ");
  return muchado(words, { cwd, environment: { BUG: bug, ...others } });
}

/** A folder with the model, an installed package, and a checkpoint `ck` of the model without its bug. */
async function stopped(model: string): Promise<string> {
  const cwd = folder({ "m.ts": model });
  const installed = join(cwd, "node_modules/settings");
  mkdirSync(installed, { recursive: true });
  writeFileSync(join(installed, "package.json"), '{ "name": "settings", "version": "1.0.0" }');
  writeFileSync(
    join(installed, "index.js"),
    'module.exports = (file) => require("fs").readFileSync(file, "utf8");',
  );
  expect((await check(cwd, SECRET, "--max-depth 5 --checkpoint ck")).exitCode).toBe(2);
  return cwd;
}

const variable = "the environment variable BUG";
const file = "the file bug.txt";

test.each([
  ["a variable", switched('const isBuggy = process.env.BUG === "1";'), variable, ""],
  ["a variable in a body", switched("", 'process.env["BUG"] === "1"'), variable, ""],
  ["a variable by destructuring", switched("const { BUG } = process.env;", 'BUG === "1"'), variable, WARNING],
  [
    "a variable of `node:process`",
    switched('import { env } from "node:process"; const isBuggy = env.BUG === "1";'),
    variable,
    WARNING,
  ],
  [
    "a file beside it",
    switched(`import { readFileSync } from "node:fs";
      const isBuggy = String(readFileSync(new URL("./bug.txt", import.meta.url))) === "1";`),
    file,
    WARNING,
  ],
  [
    "a file that it awaits",
    switched(
      'import { readFile } from "fs/promises"; const isBuggy = (await readFile("bug.txt", "utf8")) === "1";',
    ),
    file,
    WARNING,
  ],
  [
    "a file through a package",
    switched('import read from "settings"; const isBuggy = read("bug.txt") === "1";'),
    file,
    WARNING,
  ],
])("a model that reads %s resumes only while that is the same", async (_, model, input, stderr) => {
  const cwd = await stopped(model);
  expect(readFileSync(join(cwd, "ck"), "latin1")).not.toContain(SECRET);
  expect(await check(cwd, "1", "--resume ck")).toEqual({
    exitCode: 64,
    stdout: "",
    stderr: `muchado: ck: this run cannot go on from there: the model reads ${input}, which has changed since\n`,
  });
  const moved = folder();
  cpSync(cwd, moved, { recursive: true });
  expect(await check(moved, SECRET, "--resume ck", { UNREAD: "1" })).toEqual(holds(stderr));
});

test.each([
  ["a file in a body", switched('import fs from "node:fs";', 'fs.readFileSync("bug.txt", "utf8") === "1"')],
  ["a copy of all variables", switched('const all = { ...process.env }; const isBuggy = all.BUG === "1";')],
])("a model that reads %s resumes with a warning", async (_, model) => {
  expect(await check(await stopped(model), "1", "--resume ck")).toEqual(holds(WARNING));
});

test("a model that only mentions processes resumes without a warning", async () => {
  const model = switched(
    "const all = [{ process: Number('1') }];",
    'all.some((one) => String(one.process) === "a process.env.BUG")',
  );
  expect(await check(await stopped(model), "1", "--resume ck")).toEqual(holds(""));
});

test("a checkpoint that records no external inputs resumes with a warning, as do checkpoints made from it", async () => {
  const cwd = folder();
  cpSync(new URL("../../../../../../results/released/25724b7/environment/", import.meta.url), cwd, {
    recursive: true,
  });
  expect((await check(cwd, "1", "--resume m.checkpoint --max-depth 7 --checkpoint later")).exitCode).toBe(2);
  for (const checkpoint of ["m.checkpoint", "later"])
    expect(await check(cwd, "1", `--resume ${checkpoint}`)).toEqual(holds(WARNING));
});

test.runIf(isLong)(
  "a library's checkpoint resumes in another folder, but not after a patch that keeps the version",
  async () => {
    const harness = `import { defineNode, javascript, nodeModel } from "muchado/nodes";
import next from "terms";
export const node = defineNode({
  start: () => ({ term: 0 }),
  timers: { tick: (own) => void (own.term = next(own.term)) },
  receive() {},
  observe: ({ term }) => ({ term }),
});
export default nodeModel({ name: "terms", about: "a counter", nodes: 1, host: javascript(import.meta.url), timers: { tick: 4 },
  properties: ({ always }) => ({ low: always((s) => s.nodes.get(0).term < 9) }) });`;
    const install = (cwd: string, step: number): string => {
      mkdirSync(join(cwd, "node_modules/terms"), { recursive: true });
      writeFileSync(join(cwd, "node_modules/terms/package.json"), '{ "name": "terms", "version": "1.0.0" }');
      writeFileSync(join(cwd, "node_modules/terms/index.js"), `module.exports = (term) => term + ${step};`);
      return cwd;
    };
    const low = (cwd: string, line: string) => check(cwd, "", `--no-types --property low ${line}`);
    const [cwd, moved] = [install(folder({ "m.ts": harness }), 1), install(folder({ "m.ts": harness }), 1)];
    expect((await low(cwd, "--max-depth 2 --checkpoint ck")).exitCode).toBe(2);
    cpSync(join(cwd, "ck"), join(moved, "ck"), { recursive: true });
    install(cwd, 2);
    expect(await low(cwd, "--resume ck")).toMatchObject({
      exitCode: 64,
      stderr: expect.stringContaining("the harness's executable has changed since"),
    });
    expect((await low(moved, "--resume ck")).stdout).toMatch(/^holds .*: 5 states/);
  },
);

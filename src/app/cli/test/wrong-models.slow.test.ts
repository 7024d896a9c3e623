/** No wrong model holds, by the command or by `check`, and a refusal names the line. */

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { flag } from "../../../modelling/schema/schema.ts";
import { exploreBriefly } from "../../../search/explore/explore-briefly.ts";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { check } from "../../embed/check.ts";
import { loadModuleExports } from "../../runner/targets/model-file.ts";
import { counting, folder, muchado, project } from "./fixtures/command.ts";
import { WRONG_MODELS } from "./fixtures/wrong-models.ts";

/** A process that has reserved much memory cannot start another one. */
const SMALL = { maxBytes: 2 ** 24 };

const cwd = project(WRONG_MODELS, ["muchado", "lodash"]);

/** The model as a test has it: loaded without probes. */
async function inHand(target: string): Promise<Model> {
  const [file, name = "default"] = target.split(":");
  return new Map((await loadModuleExports(join(cwd, file!))).exports).get(name) as Model;
}

/** What `check(model)` says of each target in another process, where stacks have the lines of the source. */
function tellInHand(targets: readonly string[]): ReadonlyMap<string, string> {
  const built = (module: string): string => JSON.stringify(new URL(module, import.meta.url).href);
  const script = `const { loadModuleExports } = await import(${built("../../runner/targets/model-file.js")});
    const { check } = await import(${built("../../embed/check.js")});
    const told = [];
    for (const target of ${JSON.stringify(targets)}) {
      const [file, name = "default"] = target.split(":");
      const model = new Map((await loadModuleExports(file)).exports).get(name);
      told.push([target, await check(model).then(({ failure }) => failure?.message, ({ stack }) => stack)]);
    }
    console.log(JSON.stringify(told));`;
  const words = ["--input-type=module", "-e", script];
  return new Map(JSON.parse(execFileSync(process.execPath, words, { cwd, encoding: "utf8" })));
}

test.each(["delete-answer.ts", "explain-why.ts", "field-order.ts", "forget-array.ts", "push-many.ts"])(
  "%s is violated",
  async (file) => {
    expect((await muchado(["check", file], { cwd })).exitCode).toBe(1);
    expect(await check(await inHand(file), SMALL)).toMatchObject({ verdict: "violated", failure: null });
  },
);

type Refusal = [target: string, line: number, advice: string];
const REFUSED_AT_ONCE: Refusal[] = [
  ["always-each-type.ts", 8, "write alwaysEach(3, …)"],
  ["extra-shadows.ts", 8, "rename one of them"],
  ["volatile-cells.ts", 5, "write votes: volatile(array(…))"],
];
const REFUSED_IN_SEARCH: Refusal[] = [
  ["caught-overflow.ts", 7, "log.length: 3 is not in 0..2"],
  ["check-call-skips-cache-test.mjs", 10, "it must depend on the state alone"],
  ["deep-mistakes.ts:misspelt", 15, "nn is not a field of the state; it has n, m, done"],
  ["deep-mistakes.ts:chance", 16, "make the choice a parameter"],
  ["deep-mistakes.ts:clock", 17, "keep the time in a field"],
  ["lodash-set.ts", 8, "assign a new one"],
  ["parameter-typo.ts", 6, "too is not a parameter of go; it has to"],
  ["part-vs-message.ts", 10, "compare them by equal(a, b)"],
  ["returns-state.ts", 6, "change the state itself"],
  ["stored-constant.ts", 7, "compare them by equal(a, b)"],
  ["unsampled-state.ts", 12, "write every(…) or some(…)"],
];

let toldInHand: ReadonlyMap<string, string>;
beforeAll(() => {
  toldInHand = tellInHand([...REFUSED_AT_ONCE, ...REFUSED_IN_SEARCH].map(([target]) => target));
});

test.each(REFUSED_AT_ONCE)("%s is refused before it is searched", async (file, line, advice) => {
  const { exitCode, stderr } = await muchado(["check", file], { cwd });
  expect([exitCode, stderr]).toEqual([64, expect.stringContaining(`muchado: ${file}:${line}:`)]);
  expect(stderr).toContain(advice);
  const told = toldInHand.get(file);
  expect(told).toContain(advice);
  expect(told).toContain(`${file}:${line}:`);
});

describe("in a search", () => {
  let document: ResultsDocument;
  beforeAll(async () => {
    const targets = REFUSED_IN_SEARCH.map(([target]) => target);
    const { exitCode, stdout } = await muchado(["check", ...targets, "--json"], { cwd });
    expect(exitCode).toBe(70);
    document = JSON.parse(stdout);
  });

  test.each(REFUSED_IN_SEARCH)("%s is refused with its line", (target, line, advice) => {
    const { failure } = document.runs.find((run) => run.target === target)!;
    for (const told of [failure?.message, toldInHand.get(target)]) {
      expect(told).toContain(advice);
      expect(told).toContain(`${target.split(":")[0]}:${line}:`);
    }
  });
});

test("A write that CommonJS code would lose is refused with its line", () => {
  const told = execFileSync(process.execPath, ["commonjs-lost-write.cjs"], { cwd, encoding: "utf8" });
  expect(told).toMatch(/^failed m.*\n.*\n.*age belongs to a value.*commonjs-lost-write\.cjs:8:/);
});

test("A body that counts outside of the state is refused in a late state", async () => {
  const late = "late: action({}, (s) => s.hands.get(0) === 190 && s.hands.get(1) === 180 && calls++ > 0),";
  const here = folder({ "model.ts": counting({ first: "let calls = 0;", top: 200, actions: late }) });
  const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd: here });
  expect([exitCode, stdout]).toEqual([
    70,
    expect.stringMatching(/action late did something else.*model\.ts:17:/),
  ]);
});

test("Random runs refuse a mistake in a late state", async () => {
  const late = "late: action({}, (s) => { if (s.hands.get(0) === 30) return { hands: [0, 0] }; }),";
  const here = folder({ "model.ts": counting({ top: 40, actions: late }) });
  const { exitCode, stdout } = await muchado(["simulate", "model.ts", "--runs", "20", "--seed", "1"], {
    cwd: here,
  });
  expect([exitCode, stdout]).toEqual([70, expect.stringContaining("the body returned a next state")]);
});

test("A check leaves the built-in functions of its caller as they were", async () => {
  const builtIns = (): unknown[] => [
    ...[Array.prototype, Set.prototype, Map.prototype, Math, performance, process.hrtime].flatMap((owner) =>
      Reflect.ownKeys(owner).map((name) => Object.getOwnPropertyDescriptor(owner, name)),
    ),
    ...[Date, Date.now, setTimeout, structuredClone, process.hrtime],
  ];
  const models = await Promise.all(
    ["deep-mistakes.ts:clock", "push-many.ts", "unsampled-state.ts"].map(inHand),
  );
  const before = builtIns();
  for (const model of models) await check(model, SMALL);
  const endless = () =>
    system({ on: flag() }, ({ action }) => ({
      actions: {
        spin: action({}, () => {
          for (;;);
        }),
      },
    }));
  expect(
    exploreBriefly(instantiate({ name: "endless", about: "", bounds: {}, system: endless }), {}),
  ).toBeUndefined();
  expect(builtIns()).toEqual(before);
});

test("Type errors are warnings where TypeScript is installed", async () => {
  const files = { "right.ts": counting(), "wrong.ts": counting({ first: 'const top: number = "3";' }) };
  const typed = project(files, ["typescript"]);
  const { exitCode, stdout } = await muchado(["check", "wrong.ts"], { cwd: typed });
  expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/\n {2}warning: wrong\.ts:1:7: TS2322: /)]);
  expect((await check(pathToFileURL(join(typed, "right.ts")))).warnings).toBeUndefined();
  expect((await muchado(["check", "wrong.ts", "--no-types"], { cwd: typed })).stdout).not.toContain(
    "warning",
  );
  expect((await muchado(["check", "wrong.ts"], { cwd: folder(files) })).stdout).not.toContain("warning");
});

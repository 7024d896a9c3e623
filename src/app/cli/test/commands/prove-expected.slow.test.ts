import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { prove } from "../../../../index.ts";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { toBeProved, toViolate } from "../../../embed/matchers.ts";
import { folder, muchado } from "../fixtures/command.ts";

/** A counter from 0 to `top`, by default 3, that expects a violation. */
const counter = (properties: string, invariant = "", top = 3): string => `
import { model, range, system } from "muchado";

export default model({
  name: "counter",
  about: "counts up",
  expected: "violated",
  bounds: { top: { default: ${top}, min: 1, max: 50000, about: "how far" } },
  system: ({ top }) =>
    system({ n: range(0, top) }, ({ action, always, atEnd }) => ({
      actions: {
        count: action({}, (s) => {
          if (s.n === top) return false;
          s.n++;
        }),
      },
      properties: { ${properties} },
      invariant: { ${invariant} },
    })),
});
`;

const TRUE = "low: always((s) => s.n <= top)";

const cwd = folder({
  "false.js": counter("low: always((s) => s.n < 3)"),
  "hidden.js": counter("low: always((s) => s.n < 3)", "lower: (s) => s.n < 1"),
  "larger.js": counter("low: always((s) => s.n < 4)"),
  "larger-hidden.js": counter("low: always((s) => top < 4 || s.n < 4)", "lower: (s) => top < 4 || s.n < 2"),
  "deep.js": counter("low: always((s) => s.n < 30100)", "", 30100),
  "ending.js": counter(`${TRUE}, ends: atEnd((s) => s.n === 0)`),
  "conjunct.js": counter(TRUE, "lower: (s) => s.n < 1"),
  "true.js": counter(TRUE),
  "weak.js": counter("low: always((s) => s.n !== 2)").replace("s.n === top", "s.n === 0 || s.n === top"),
  "unexpected.js": counter(TRUE).replace('expected: "violated",', ""),
});
const environment = { XDG_CACHE_HOME: folder() };
const run = (line: string) => muchado([...line.split(" "), "--quiet"], { cwd, environment });

async function documentOf(line: string) {
  const { stdout, exitCode } = await run(`${line} --json`);
  const document = JSON.parse(stdout);
  expect(schemaErrors(line.startsWith("ci") ? "ci" : "prove", document)).toBeNull();
  expect(document.exitCode).toBe(exitCode);
  return document;
}

/** Whether the trace that a proof saves is marked as the expected violation. */
async function isTraceExpected(file: string): Promise<boolean> {
  const out = folder();
  await run(`prove ${file} --out ${out} --trace-format json`);
  const trace = readdirSync(out).find((name) => name.endsWith(".trace.json"))!;
  return JSON.parse(readFileSync(join(out, trace), "utf8")).property.isExpected === true;
}

describe("the proof of a model that expects a violation", () => {
  test("is refuted in the same words as a check", async () => {
    const [checked, proved] = [await run("check false.js"), await run("prove false.js")];
    const body = (text: string) => text.split("\n").slice(1, -2);
    expect(proved).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^refuted false.js \(top=3\)/),
    });
    expect(body(proved.stdout)).toEqual(body(checked.stdout));
    expect(await isTraceExpected("false.js")).toBe(true);
  });

  test.for([
    ["a conjunct breaks sooner", "hidden.js", "low", 3],
    ["it takes a larger size", "larger.js", "low", 4],
    ["a conjunct breaks sooner at a larger size", "larger-hidden.js", "low", 4],
    ["it takes more states than a proof usually searches", "deep.js", "low", 30100],
    ["a proof does not cover the property", "ending.js", "ends", 3],
  ] as const)("is refuted even if %s", async ([, file, name, top]) => {
    expect(await documentOf(`prove ${file}`)).toMatchObject({
      exitCode: 0,
      verdict: "refuted",
      proofs: [{ verdict: "violated", expected: "violated", violation: { name, bounds: { top } } }],
    });
  });

  test("reports a violation in a first state with the bounds at which it occurs", async () => {
    const source = counter("low: always(() => top < 4)").replace('expected: "violated",', "");
    const { stdout } = await muchado(["prove", "first.js"], {
      cwd: folder({ "first.js": source }),
      environment,
    });
    expect(stdout).toMatch(/^violated first.js \(top=4\): 0 conjuncts, /);
  });

  test("exits with 1 if only a conjunct is violated, which is not the expected violation", async () => {
    const { exitCode, verdict, proofs } = await documentOf("prove conjunct.js");
    expect([exitCode, verdict, proofs[0].violation.name]).toEqual([1, "violated", "lower"]);
    expect(proofs[0]).not.toHaveProperty("expected");
    expect(await isTraceExpected("conjunct.js")).toBe(false);
  });

  test("is not refuted by a counterexample to induction", async () => {
    expect(await documentOf("prove weak.js")).toMatchObject({ exitCode: 2, verdict: "not inductive" });
    expect(await isTraceExpected("weak.js")).toBe(false);
  });

  test("exits with 3 as vacuous if the property is true, as a check does", async () => {
    for (const command of ["check", "prove"]) {
      const { exitCode, stdout } = await run(`${command} true.js`);
      expect([exitCode, stdout.split(" ")[0]]).toEqual([3, "vacuous"]);
      expect(stdout).toContain("  vacuous: a counterexample is expected, and there is none\n");
    }
  });

  test("keeps the JSON document from saying that all is proved", async () => {
    expect(await documentOf("prove unexpected.js false.js")).toMatchObject({
      exitCode: 0,
      verdict: "refuted",
    });
  });
});

test.runIf(isLong)(
  "ci passes a proof that ends as its model or the configuration expects, and fails other proofs",
  async () => {
    const ci = (...proofs: readonly object[]) => {
      const absolute = proofs.map((one) => ({ ...one, target: join(cwd, Object(one).target) }));
      const config = folder({ "muchado.config.json": JSON.stringify({ proofs: absolute }) });
      return documentOf(`ci --config ${join(config, "muchado.config.json")}`);
    };
    expect(
      await ci({ target: "hidden.js" }, { target: "deep.js" }, { target: "true.js", expected: "holds" }),
    ).toMatchObject({
      exitCode: 0,
      runs: [{ verdict: "violated", expected: "violated" }, { verdict: "violated" }, { verdict: "holds" }],
    });
    expect(await ci({ target: "conjunct.js" })).toMatchObject({ exitCode: 1, verdict: "violated" });
    expect(await ci({ target: "unexpected.js", expected: "violated" })).toMatchObject({
      exitCode: 3,
      gates: [{ gate: "vacuity", message: "a counterexample is expected, and there is none" }],
    });
  },
);

test.runIf(isLong)(
  "toViolate passes for a refuted proof, and no matcher passes if an expected violation is missing",
  async () => {
    const proofOf = (file: string) => prove(pathToFileURL(join(cwd, file)));
    const refuted = await proofOf("hidden.js");
    const broken = await proofOf("conjunct.js");
    const vacuous = await proofOf("true.js");
    const proved = await proofOf("unexpected.js");
    const all = [refuted, broken, vacuous, proved];
    const not = { isNot: true };
    expect(String(refuted)).toMatch(/^refuted /);
    expect(all.map((one) => toViolate.call({}, one).pass)).toEqual([true, false, false, false]);
    expect(all.map((one) => !toViolate.call(not, one, "low").pass)).toEqual([false, false, false, true]);
    expect(all.map((one) => toBeProved.call({}, one).pass)).toEqual([false, false, false, true]);
    expect(all.map((one) => !toBeProved.call(not, one).pass)).toEqual([true, true, false, false]);
    expect(toViolate.call({}, broken, "lower").pass).toBe(true);
    expect(() => toViolate.call({}, refuted, "high")).toThrow(
      '"high" was not checked; checked were low, lower',
    );
  },
);

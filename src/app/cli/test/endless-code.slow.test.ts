import { describe, expect, test, vi } from "vitest";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { folder, interruptAt, knowingThreads, muchado, PATIENCE } from "./fixtures/command.ts";
import { good, registerInTypeScript } from "./fixtures/histories.ts";

const SPIN = "for (;;);";
const NAP = "for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);";
const SLEEP = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";

/** Every file has its loop in line 1. It says so first, also from a thread that never gets to flush its streams. */
const looping = (loop: string): string =>
  `${knowingThreads} import { writeSync } from "node:fs"; function loop() { writeSync(2, "looping\\n"); ${loop} }`;

/** A counter whose last step violates its specification. `body` runs in each step, and `print` for the trace. */
function counter({ body = "", print = "", top = 3, loop = SPIN }): string {
  return `${looping(loop)}
import { model, range, system } from "muchado";
let calls = 0;
export default model({
  name: "counter",
  about: "counts",
  bounds: { top: { default: ${top}, min: 1, max: 2000000000, about: "how far" } },
  system: ({ top }) => system({ n: range(0, top) }, ({ action, refines }) => ({
    actions: { count: action({}, (s) => { ${body}; if (s.n === top) return false; s.n++; }) },
    properties: { fits: refines({
      initial: () => undefined,
      explain: (_, n) => (n === top ? { why: "too far" } : { events: ["Up"] }),
      events: ["Up"],
      print(n) { ${print}; return [String(n)]; },
    }, (s) => s.n) },
  })),
});`;
}

/** No other thread repeats this: the first steps of the same state end. */
const late = { body: "if (!isCommandThread && ++calls === 50) loop()", top: 5000 };

function filesOf(model: string, loop = SPIN): { [name: string]: string } {
  return {
    "model.ts": model,
    "muchado.config.json": JSON.stringify({ runs: [{ target: "model.ts" }] }),
    "a.log": "{}",
    "mapping.ts": `${looping(loop)} export default { event: () => loop() };`,
    "good.jsonl": good,
    "register.ts": `${looping(loop)} ${registerInTypeScript} register.object.apply = () => loop();`,
  };
}

const printing = { print: "loop()" };
const CASES: [string, Parameters<typeof counter>[0], string][] = [
  ["check model.ts", printing, "model.ts"],
  ["check model.ts", late, "model.ts"],
  ["simulate model.ts --seed 1 --workers 1", late, "model.ts"],
  ["simulate model.ts --keep all --out runs", { body: "loop()" }, "model.ts"],
  ["estimate model.ts", late, "model.ts"],
  ["ci", printing, "model.ts"],
  ["validate a.log --target model.ts --mapping mapping.ts", {}, "mapping.ts"],
  ["linearize good.jsonl --spec register.ts:register", {}, "register.ts"],
];

/** The cases whose loop keeps a core busy. The loops of the others nap, so that more tests can wait at the same time. */
const SPINNING = sampleOf(
  CASES.map(([command]) => command),
  2,
);
if (SPINNING.length < CASES.length) vi.setConfig({ maxConcurrency: 10 });

describe.concurrent("endless model code", () => {
  test.each(CASES)("is stopped and named by `%s`: %j", async (command, parts, file) => {
    const words = [...command.split(" "), "--step-seconds", PATIENCE];
    const loop = SPINNING.includes(command) ? SPIN : NAP;
    const cwd = folder(filesOf(counter({ ...parts, loop }), loop));
    const { exitCode, stdout, stderr } = await muchado(words, { cwd });
    expect(stdout + stderr).toMatch(new RegExp(`${file}:1:\\d+: .* did not end within ${PATIENCE} s`));
    expect(exitCode).toBe(70);
  });

  test.each(CASES)("does not keep one interrupt from ending `%s`: %j", async (command, parts) => {
    const cwd = folder(filesOf(counter({ ...parts, loop: SLEEP }), SLEEP));
    const words = [...command.split(" "), "--step-seconds", "100000"];
    const { exitCode } = await muchado(words, { cwd, meanwhile: interruptAt("looping") });
    expect(exitCode).toBe(130);
  });

  test("is reported with its line in the output of replay --json, which exits with 70", async () => {
    const cwd = folder({ "model.ts": counter({}), "endless.ts": counter({ body: "loop()" }) });
    const { stdout: found } = await muchado(["check", "model.ts", "--out", "."], { cwd });
    const trace = /trace: (.*)/.exec(found)![1]!;
    const words = ["replay", trace, "--target", "endless.ts", "--json", "--step-seconds", PATIENCE];
    const { exitCode, stdout } = await muchado(words, { cwd });
    expect(JSON.parse(stdout).error.message).toMatch(/^endless\.ts:1:\d+: .* did not end/);
    expect(exitCode).toBe(70);
  });

  test.each([printing, late])("is stopped before it fills the heap: %j", async (parts) => {
    const loop = "for (const kept = []; ; ) kept.push(new Array(10000).fill(0));";
    const cwd = folder({ "model.ts": counter({ ...parts, loop }) });
    const { exitCode, stdout, stderr } = await muchado(["check", "model.ts"], { cwd });
    expect(stdout + stderr).toMatch(/takes ever more memory|out of memory|memory limit/);
    expect(exitCode).toBe(70);
  });

  test("is not reported if many short calls exceed --step-seconds only in total", async () => {
    const mapping = `let slept = 0;
export default { event() {
  if (slept++ < 200 * ${PATIENCE}) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  return null;
} };`;
    const log = "{}\n".repeat(200 * Number(PATIENCE));
    const cwd = folder({ "model.ts": counter({}), "mapping.ts": mapping, "a.log": log });
    const words = ["validate", "a.log", "--target", "model.ts", "--mapping", "mapping.ts", "--quiet"];
    const { exitCode, stderr } = await muchado([...words, "--step-seconds", PATIENCE], { cwd });
    // The mapping ignores every event.
    expect([exitCode, stderr]).toEqual([3, ""]);
  });
});

import { describe, expect, test } from "vitest";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { counting, folder, muchado, PATIENCE } from "./fixtures/command.ts";

/** What is said of a model that is at fault, without the first line. */
async function fault(parts: Parameters<typeof counting>[0], ...options: string[]): Promise<string> {
  const cwd = folder({ "model.ts": counting(parts) });
  const { exitCode, stdout } = await muchado(["check", "model.ts", ...options], { cwd });
  expect(stdout).toMatch(/^failed /);
  expect(exitCode).toBe(70);
  return stdout.split("\n").slice(2, -2).join("\n");
}

/** Endless code may be stopped anywhere in its loop. */
const withoutColumn = (report: string) => report.replace(/(model\.ts:\d+):\d+/, "$1");

describe.concurrent("a check", () => {
  test("names the action that does not end, with its state", async () => {
    const actions =
      "loop: action({ hand }, (s, { hand }) => { while (hand === 1 && s.hands.get(0) === 2); return false; })";
    expect(withoutColumn(await fault({ actions }, "--step-seconds", PATIENCE))).toBe(
      [
        `  loop(hand: h2) did not end within ${PATIENCE} s (model.ts:17)`,
        "  at the step: loop(hand: h2)",
        "  in the state:",
        "    hands: [h1: 2, h2: 0]",
      ].join("\n"),
    );
  });

  test("names the property that does not end, even in a first state", async () => {
    const properties = "ends: always((s) => { while (s.hands.get(1) === 0); return true; })";
    expect(withoutColumn(await fault({ properties }, "--step-seconds", PATIENCE))).toBe(
      [
        `  property ends did not end within ${PATIENCE} s (model.ts:19)`,
        "  in the state:",
        "    hands: [h1: 0, h2: 0]",
      ].join("\n"),
    );
  });

  test("does not report an endless step if a state's many choices exceed --step-seconds only in total", async () => {
    // Each choice sleeps when a thread first tries it. Together they take over twice as long as a step may.
    const actions = `slow: action({ a: range(1, 250 * ${PATIENCE}) }, (s, { a }) => {
      if (!tried.has(a)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
      tried.add(a);
      if (s.hands.get(0) === 0) return false;
    })`;
    const cwd = folder({ "model.ts": counting({ actions, top: 1, first: "const tried = new Set();" }) });
    const command = ["check", "model.ts", "--step-seconds", PATIENCE, "--workers", "1", "--json"];
    const { stdout } = await muchado(command, { cwd });
    const { runs } = JSON.parse(stdout) as ResultsDocument;
    expect(runs[0]).toMatchObject({ verdict: "holds", failure: null, states: 4 });
    expect(runs[0]!.seconds).toBeGreaterThan(2 * Number(PATIENCE));
  });

  test("keeps its time limit within a state with very many choices", async () => {
    const actions = `slow: action({ a: range(1, 1000), b: range(1, 1000), c: range(1, 1000) }, () => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
      return false;
    })`;
    const cwd = folder({ "model.ts": counting({ actions }) });
    const command = ["check", "model.ts", "--step-seconds", PATIENCE, "--max-seconds", PATIENCE, "--json"];
    const { exitCode, stdout } = await muchado(command, { cwd });
    const { runs } = JSON.parse(stdout) as ResultsDocument;
    expect([exitCode, runs[0]]).toMatchObject([2, { verdict: "inconclusive", limit: "time", failure: null }]);
  });

  test("gives no verdict if the time limit ends the audit after a whole search", async () => {
    const properties = `fine: always((s) => {
      if (last.isSeen) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
      last.isSeen ||= s.hands.get(0) + s.hands.get(1) === 2 * top;
      return true;
    })`;
    const cwd = folder({
      "model.ts": counting({ properties, top: 20, first: "const last = { isSeen: false };" }),
    });
    const limits = ["--step-seconds", PATIENCE, "--max-seconds", PATIENCE];
    const { exitCode, stdout } = await muchado(["check", "model.ts", ...limits, "--workers", "1", "--json"], {
      cwd,
    });
    const { runs } = JSON.parse(stdout) as ResultsDocument;
    expect([exitCode, runs[0]]).toMatchObject([2, { verdict: "inconclusive", limit: "time", failure: null }]);
  });

  test("reports a property's exception with the state and trace, even if an action throws there too", async () => {
    const actions =
      "leap: action({ hand }, (s, { hand }) => { if (s.hands.get(hand) === 3) throw new Error('far'); return false; })";
    const properties =
      "fine: always((s) => { if (s.hands.get(0) + s.hands.get(1) === 3) throw new Error('odd'); return true; })";
    expect(await fault({ actions, properties })).toMatch(
      /^ {2}property fine threw Error: odd \(model\.ts:\d+:\d+\)\n {2}in the state:\n {4}hands: \[h1: (0, h2: 3|1, h2: 2|2, h2: 1|3, h2: 0)\]\n {2}reached by 3 steps:\n {4}1 {2}count/,
    );
  });

  test("says that the body of an action cannot be async", async () => {
    expect(await fault({ actions: "later: action({}, async () => {})" })).toMatch(
      /^ {2}action later answered a promise: a body cannot be async \(model\.ts:17:\d+\)\n/,
    );
  });

  test.each([
    ["async () => {}", "answered a promise: a body cannot be async"],
    ["function* () {}", "answered a generator, which nobody runs"],
    [
      "(s) => { s.hands.set(0, 1); return false; }",
      "wrote to the state and then returned false (hands[h1]: 0 → 1)",
    ],
    ["(s) => { s.hands.set(0, ++calls); }", "did something else when it was run again"],
  ])("exits with 70 and names the mistake in a faulty init action: %s", async (body, what) => {
    const model = counting({ top: 40, first: "let calls = 0;" });
    const cwd = folder({ "model.ts": model.replace("actions:", `init: action({}, ${body}), actions:`) });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect([exitCode, stdout]).toEqual([70, expect.stringContaining(`\n  action init ${what}`)]);
  });

  test.each([
    ["always(async () => true)", "a promise"],
    ["always(() => {})", "nothing"],
    ["always(() => null)", "null"],
    ["step(() => ({}))", "an object"],
    ["atEnd(() => 1)", "a number"],
  ])("reports a property that returns neither a boolean nor a string: %s", async (property, what) => {
    expect(await fault({ properties: `odd: ${property}` })).toContain(
      `property odd threw TypeError: the test answered ${what}: a test answers true, false, or what is wrong`,
    );
  });

  test.each([
    ["({ seen: new Set([s.hands.get(0)]) })", ".seen is a Set"],
    ["[1 / s.hands.get(0)]", "[0] is Infinity"],
    ["void s", "undefined"],
  ])("says that views are compared as JSON: %s", async (view, what) => {
    const specification =
      "{ initial: () => undefined, explain: () => ({ why: 'no' }), events: [], print: () => [] }";
    const said = await fault({ properties: `fits: refines(${specification}, (s) => ${view})` });
    expect(said).toContain("property fits threw TypeError: the view");
    expect(said).toContain(what);
  });

  test.each([
    ["Promise.resolve(false)", "a promise"],
    ["undefined", "nothing"],
  ])("says that a witness must be true or false, not %s", async (answer, what) => {
    expect(await fault({ properties: `seen: sometimes(() => (${answer}))` })).toContain(
      `property seen threw TypeError: the test answered ${what}: the test of a witness answers true or false`,
    );
  });

  test("reports a specification whose `explain` returns neither events nor a reason", async () => {
    const specification =
      "{ initial: () => undefined, explain: () => ({ event: 'Up' }), events: [], print: () => [] }";
    expect(await fault({ properties: `fits: refines(${specification}, (s) => s.hands.get(0))` })).toContain(
      "property fits threw TypeError: explain answered neither events nor why",
    );
  });

  test("names the step about which a property throws", async () => {
    const properties =
      "calm: step((was, is) => { if (was.hands.get(0) === 1 && is.hands.get(0) === 2) throw new Error('up'); return true; })";
    expect(await fault({ properties })).toMatch(
      /^ {2}property calm threw Error: up \(model\.ts:\d+:\d+\)\n {2}at the step: count\(hand: h1\)\n {2}in the state:\n {4}hands: \[h1: 1, h2: \d\]\n {2}reached by (one|\d) steps?:\n {4}1 {2}count/,
    );
  });

  /** Two lamps in a row: one is lit only while the next one, where there is one, is `next`. */
  const lamps = (next: string): string => `import { array, model, range, record, system } from "muchado";
export default model({
  name: "lamps",
  about: "two lamps",
  theorem: "they are never both lit",
  bounds: {},
  system() {
    const at = range(1, 2);
    return system({ lamps: array(at, record({ isLit: range(0, 1) })) }, ({ action, always }) => ({
      actions: { light: action({ at }, (s, { at }) => {
        if (s.lamps[at].isLit === 1 || s.lamps[at + 1]${next} === 1) return false;
        s.lamps[at].isLit = 1;
      }) },
      properties: { dark: always((s) => s.lamps[1].isLit + s.lamps[2].isLit < 2) },
    }));
  },
});`;

  test("lets a model look up a missing row with ?.", async () => {
    const cwd = folder({ "model.ts": lamps("?.isLit") });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect([exitCode, stdout]).toEqual([1, expect.stringContaining("2  light(at: 2)")]);
  });

  test("names the missing row if a model reads a field of it", async () => {
    const cwd = folder({ "model.ts": lamps(".isLit") });
    const { exitCode, stdout } = await muchado(["check", "model.ts"], { cwd });
    expect([exitCode, stdout]).toEqual([
      70,
      expect.stringContaining("light(at: 2) threw OutOfRange: lamps.index: 3 is not in 1..2"),
    ]);
  });

  const spin = "function spin() { for (;;); }";
  test.each([
    ["was not loaded", "model.ts:1:", counting({ first: `${spin} spin();` })],
    [
      "system was not built",
      "model.ts:1:",
      counting({ first: spin }).replace("const hand =", "spin(); const hand ="),
    ],
  ])("names the line at which a model file loops: the model %s", async (what, place, text) => {
    const cwd = folder({ "model.ts": text });
    const words = ["check", "model.ts", "--step-seconds", PATIENCE];
    const { exitCode, stdout, stderr } = await muchado(words, { cwd });
    expect(stderr).toMatch(/^muchado: .*\n$/);
    expect(stderr).toContain(`muchado: ${place}`);
    expect(stderr).toContain(`${what} within ${PATIENCE} s; does it loop for ever?`);
    expect([exitCode, stdout]).toEqual([70, ""]);
  });

  test("can be interrupted while a model file loops", async () => {
    const cwd = folder({ "model.ts": counting({ first: 'console.log("loaded"); for (;;);' }) });
    let signal: NodeJS.Signals | null = null;
    const { stdout } = await muchado(["check", "model.ts"], {
      cwd,
      meanwhile(child) {
        child.stderr!.once("data", () => child.kill("SIGTERM"));
        child.once("exit", (_, by) => {
          signal = by;
        });
      },
    });
    expect([signal, stdout]).toEqual(["SIGTERM", ""]);
  });

  test.each([
    ["ends the process", "process.exit(0);", /^muchado: model\.ts:1:9: the process ended with exit code 0 /m],
    [
      "fails when nobody listens",
      'Promise.reject(new Error("late"));',
      /^muchado: the process ended with exit code 1 before there was an answer; does a model file end it\?$/m,
    ],
  ])("does not pass a model whose file %s", async (_, first, says) => {
    const cwd = folder({ "model.ts": counting({ first, top: 2000 }) });
    const { exitCode, stdout, stderr } = await muchado(["check", "model.ts"], { cwd });
    expect(stdout).toBe("");
    expect(stderr).toMatch(says);
    expect(exitCode).toBe(70);
  });

  test("refuses a model file that waits while it is loaded", async () => {
    const cwd = folder({ "model.ts": `await new Promise(() => {});\n${counting()}` });
    const { exitCode, stderr } = await muchado(["check", "model.ts", "--step-seconds", PATIENCE], { cwd });
    expect([exitCode, stderr]).toEqual([
      64,
      expect.stringContaining(`model.ts: it was not loaded within ${PATIENCE} s; does it wait`),
    ]);
  });
});

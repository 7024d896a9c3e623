import { expect, test } from "vitest";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { folder, knowingThreads, muchado } from "./fixtures/command.ts";

/** Only if `init`, the action and the view all see plain records does the view leap, in the third step. */
const spreading = `
import { model, range, record, system } from "muchado";

const byOnes = {
  initial: () => undefined,
  explain: (before, after) => (after.n === before.n + 1 ? { events: ["up"] } : { why: "a leap to " + after.n }),
  events: ["up"],
  print: (view) => [JSON.stringify(view)],
};
const cell = record({ n: range(0, 9) });

export default model({
  name: "spreading",
  about: "copies records in ordinary ways",
  bounds: {},
  system: () => system({ a: cell, b: cell }, ({ action, refines }) => ({
    init: action({}, (s) => { s.b.n = 1; Object.assign(s.a, s.b); }),
    actions: {
      up: action({}, (s) => {
        const [n] = Object.values(structuredClone(s.a));
        if (n > 3) return false;
        s.a.n = n === 3 ? 5 : n + 1;
      }),
    },
    properties: { steady: refines(byOnes, (s) => ({ ...s.a })) },
  })),
});`;

test.each(["check", "simulate"])("%s shows plain records to init, actions and views", async (command) => {
  const { stdout } = await muchado([command, "model.ts", "--seed", "1", "--json"], {
    cwd: folder({ "model.ts": spreading }),
  });
  const { why, trace } = (JSON.parse(stdout) as ResultsDocument).runs[0]!.properties[0]!;
  expect([why, trace?.steps.length]).toEqual(["a leap to 5", 3]);
});

/** The main thread makes the trace. There each step takes 50 ms, so that all would take minutes. */
const slowToTrace = `
${knowingThreads}
import { model, range, system } from "muchado";

export default model({
  name: "long",
  about: "is wrong after 10,000 steps",
  bounds: {},
  system: () => system({ n: range(0, 10000) }, ({ action, always }) => ({
    actions: {
      up: action({}, (s) => {
        if (s.n === 10000) return false;
        if (isCommandThread && s.n > 5000) {
          console.error("tracing");
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
        }
        s.n++;
      }),
    },
    properties: { short: always((s) => s.n < 10000) },
  })),
});`;

test("Ctrl-C stops the building of a long trace, and the violation is still reported", async () => {
  const { stdout } = await muchado(["check", "model.ts", "--json", "--quiet", "--workers", "1"], {
    cwd: folder({ "model.ts": slowToTrace }),
    meanwhile: (child) => child.stderr!.once("data", () => child.kill("SIGINT")),
  });
  expect((JSON.parse(stdout) as ResultsDocument).runs[0]!.properties).toMatchObject([
    { verdict: "violated", trace: null, missingSteps: 10_000 },
  ]);
});

test("a program of 6,500 objects, some 480 KB, is checked", async () => {
  const objects = Array.from(
    { length: 6500 },
    (_, i) => `ADO A${i} { shared n : int := 0; method inc() { this.n := this.n + 1; } }`,
  );
  const theorem = "theorem t: always A1 n >= 0 given clients = 1, each inc(), times = 1;";
  const { stdout } = await muchado(["check", "large.ado"], {
    cwd: folder({ "large.ado": [...objects, theorem].join("\n") }),
  });
  expect(stdout).toMatch(/^holds large\.ado/);
});

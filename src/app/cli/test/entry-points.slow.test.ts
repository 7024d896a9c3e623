/** The command, `check(model)`, `check(file)` and the MCP server give the same answers. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { sampleOfEach } from "../../../test/fixtures/tiers.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import type { CheckOptions } from "../../embed/check.ts";
import { muchado, project } from "./fixtures/command.ts";
import { connect, type McpClient } from "./fixtures/mcp-client.ts";

interface Case {
  readonly exitCode: number;
  readonly options?: Pick<CheckOptions, "bounds" | "faults" | "properties" | "reduce" | "all">;
  readonly actions?: string;
  readonly properties?: string;
  readonly fair?: string;
}

const LOW = "low: always((s) => s.hands.get(0) < 2 || 'it is too high')";
const ENDS = "ends: eventually((s) => s.hands.get(0) === top)";
const IS_HIGH = "if (s.hands.get(0) < 2) return false;";

const CASES: { readonly [name: string]: Case } = {
  holds: { exitCode: 0 },
  threads: { exitCode: 0, options: { bounds: { top: 60 } } },
  noFaults: { exitCode: 0, options: { faults: { drop: 0 } } },
  symmetry: { exitCode: 0, options: { reduce: "symmetry" } },
  order: { exitCode: 0, options: { reduce: "order", faults: { drop: 0 } } },
  chosen: { exitCode: 0, properties: LOW, options: { properties: ["fine"] } },
  witness: { exitCode: 0, properties: "both: sometimes((s) => s.hands.get(0) + s.hands.get(1) === 5)" },
  fair: { exitCode: 0, properties: ENDS, fair: ", { fair: 'weak' }" },
  unfair: { exitCode: 1, properties: ENDS },
  invariant: { exitCode: 1, properties: LOW },
  step: { exitCode: 1, properties: "up: step((s, t) => t.hands.get(0) >= s.hands.get(0))" },
  all: {
    exitCode: 1,
    properties: `${ENDS}, ${LOW}, no: always((s) => s.hands.get(1) < 3)`,
    options: { all: true },
  },
  vacuous: { exitCode: 3, properties: "never: sometimes((s) => s.hands.get(0) > top)" },
  deadAction: { exitCode: 3, actions: "dead: action({}, () => false)" },
  throws: { exitCode: 70, actions: `boom: action({}, (s) => { ${IS_HIGH} throw new Error('boom'); })` },
  overflow: { exitCode: 70, actions: "jump: action({}, (s) => { s.hands.set(0, s.hands.get(0) + 2); })" },
  misspelt: { exitCode: 70, properties: "odd: always((s) => s.hands.get(0) < 2 || s.hand !== 1)" },
  leaks: {
    exitCode: 70,
    actions: `leak: action({}, (s) => { ${IS_HIGH} s.hands.set(1, 1); return false; })`,
  },
  random: {
    exitCode: 70,
    actions: "toss: action({}, (s) => { s.hands.set(0, Math.random() < 2 ? 1 : 0); })",
  },
  unknownBound: { exitCode: 64, options: { bounds: { tops: 1 } } },
  unknownProperty: { exitCode: 64, options: { properties: ["fin"] } },
  noSymmetry: { exitCode: 64, properties: LOW, options: { reduce: "symmetry" } },
};

/** A model that is named as its file is, so that messages are the same whichever of the two they name. */
function source(name: string, { actions = "", properties = "", fair = "" }: Case): string {
  return `import { array, model, node, range, system } from "muchado";
export default model({
  name: "${name}.mjs",
  about: "two hands that count",
  theorem: "no hand goes too far",
  bounds: { top: { default: 3, min: 1, max: 99, about: "how far" } },
  system({ top }) {
    const hand = node(2, "h");
    return system({ hands: array(hand, range(0, top)) }, ({ action, always, eventually, fault, sometimes, step }) => ({
      actions: {
        count: action({ hand }, (s, { hand }) => {
          if (s.hands.get(hand) === top) return false;
          s.hands.set(hand, s.hands.get(hand) + 1);
        }${fair}),
        ${actions}
      },
      faults: { drop: fault({ hand }, (s, { hand }) => { s.hands.set(hand, 0); }) },
      properties: { fine: always(() => true), ${properties} },
    }));
  },
});`;
}

/** A user's program. It prints what both forms of `check` say about each case. */
const PROGRAM = `import { check } from "muchado";
const answer = (promise) => promise.then((run) => ({ run, text: String(run) }), ({ message }) => ({ message }));
const answers = {};
for (const [name, { options }] of Object.entries(${JSON.stringify(CASES)})) {
  const file = answer(check(new URL(name + ".mjs", import.meta.url), options));
  const { default: model } = await import("./" + name + ".mjs");
  answers[name] = { model: await answer(check(model, { maxBytes: 2 ** 24, ...options })), file: await file };
}
console.log(JSON.stringify(answers));`;

interface Answer {
  readonly run?: Run;
  readonly text?: string;
  readonly message?: string;
}

const files = Object.entries(CASES).map(([name, one]) => [`${name}.mjs`, source(name, one)]);
const cwd = project({ ...Object.fromEntries(files), "program.mjs": PROGRAM });
let calls: { readonly [name: string]: { readonly model: Answer; readonly file: Answer } };
let assistant: McpClient;

beforeAll(async () => {
  assistant = await connect(cwd);
  calls = JSON.parse((await promisify(execFile)(process.execPath, ["program.mjs"], { cwd })).stdout);
});
afterAll(() => assistant.close());

function flags({ bounds = {}, faults = {}, properties = [], reduce, all }: Case["options"] = {}): string[] {
  return [
    ...Object.entries(bounds).map(([name, value]) => `--bound=${name}=${value}`),
    ...Object.entries(faults).map(([name, value]) => `--faults=${name}=${value}`),
    ...properties.map((name) => `--property=${name}`),
    ...(reduce === undefined ? [] : [`--reduce=${reduce}`]),
    ...(all ? ["--all"] : []),
  ];
}

/** Leaves out how a run was made, and how far its threads had come when a mistake of the model stopped them. */
function essence({ run, message }: Answer): object {
  if (run === undefined) return { message };
  const { seconds: _, workers: __, bytes: ___, repeat, violations, ...others } = run;
  // Each entry point words the repetition in its own way, but words it alike for a run and its violations.
  const rest = {
    ...others,
    violations: violations?.map((one) => ({ ...one, repeat: one.repeat === repeat })),
  };
  return run.failure === null ? rest : { ...rest, states: 0, transitions: 0, depth: 0, coverage: null };
}

/** A report without its time, its memory, and the lines that differ by design. */
const plain = (text: string): string =>
  text
    .replace(/, [\d.]+ s\b/, "")
    .replace(/^(refused: failed .*): .*/, "$1")
    .replace(/ --max-seconds 45/, "")
    .replace(/ steps: .*\.trace\)/, " steps)")
    .replaceAll(/^ *(trace|show|replay): .*\n/gm, "");

test.each(sampleOfEach(Object.entries(CASES), ([, { exitCode }]) => exitCode, 2))(
  "all entry points give the same answer for %s",
  async (name, { exitCode, options }) => {
    const target = `${name}.mjs`;
    const [command, reply] = await Promise.all([
      muchado(["check", target, "--json", ...flags(options)], { cwd }),
      assistant.call("check", { target, ...options }),
    ]);
    expect(command.exitCode).toBe(exitCode);
    const { runs, error } = JSON.parse(command.stdout);
    const expected = essence({ run: runs?.[0], message: error?.message });
    const { model, file } = calls[name]!;
    expect(essence(file)).toEqual(expected);
    expect(essence(model)).toEqual(expected);
    const text = file.text ?? `muchado: ${file.message}\n`;
    expect(plain(reply)).toBe(plain(`${exitCode >= 64 ? "refused" : "answered"}: ${text}`));
  },
);

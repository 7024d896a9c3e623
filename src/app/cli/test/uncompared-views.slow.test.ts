import { describe, expect, test } from "vitest";
import { isLong } from "../../../test/fixtures/tiers.ts";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { folder, muchado } from "./fixtures/command.ts";

interface Parts {
  readonly options?: string;
  readonly answers?: string;
  readonly properties?: string;
}

/** A leader appends one entry and commits it. Nobody reads its notes, which make the search too long for one thread alone. */
const leader = ({ options = "", answers = "[]", properties = "" }: Parts = {}): string => `
import { adoSpecification, array, matchesBranch, model, node, range, system } from "muchado";

export default model({
  name: "leader",
  about: "one leader commits one entry",
  bounds: { most: { default: 1, min: 1, max: 40, about: "the greatest note" } },
  system({ most }) {
    const id = node(3);
    const rounds = (s) => s.phase === 0 ? [] : [
      { round: 1, owner: 0, parent: { round: 0, index: 0 }, methods: s.phase > 1 ? ["a"] : [], committed: s.phase > 2 ? 1 : -1 },
    ];
    const holdsEntry = (s) =>
      matchesBranch(rounds(s), { where: "the leader", at: { round: 1, index: 1 }, content: ["a"] }, (all) => all) === true;
    return system({ phase: range(0, 4), notes: array(id, range(0, most)) }, ({ action, always, refines, sometimes }) => ({
      actions: {
        advance: action({}, (s) => {
          if (s.phase === 4) return false;
          s.phase++;
        }),
        note: action({ at: id }, (s, { at }) => {
          if (s.phase < 4 || s.notes.get(at) === most) return false;
          s.notes.set(at, s.notes.get(at) + 1);
        }),
      },
      properties: {
        "refines-ado": refines(adoSpecification({ ${options} }), (s) => ({ rounds: rounds(s), answers: ${answers} })),
        ${properties}
      },
    }));
  },
});
`;

// The answer and the log are each compared in one early state only.
const cwd = folder({
  "weak.js": leader(),
  "answers.js": leader({ answers: "s.phase === 3 ? [{ at: { round: 1, index: 1 } }] : []" }),
  "logs.js": leader({ properties: '"log-match": always((s) => s.phase !== 2 || holdsEntry(s))' }),
  "unreached.js": leader({ properties: '"log-match": always((s) => s.phase <= 4 || holdsEntry(s))' }),
  "witness.js": leader({ properties: "held: sometimes(holdsEntry)" }),
  "abstract.js": leader({ options: "isAbstract: true" }),
  "violated.js": leader({ properties: "early: always((s) => s.phase < 4)" }),
});

const WARNED = [
  expect.stringMatching(/^no node's log and no answer was compared with the view of refines-ado/),
];

async function runOf(line: string, exitCode = 0): Promise<Run> {
  const outcome = await muchado([...line.split(" "), "--json"], { cwd });
  expect(outcome.exitCode, outcome.stdout + outcome.stderr).toBe(exitCode);
  return (JSON.parse(outcome.stdout) as ResultsDocument).runs[0]!;
}

describe("a refinement of the ADO", () => {
  test.each(["check", "prove"])(
    "that compares no logs and no replies passes %s with a warning",
    async (command) => {
      const { exitCode, stdout } = await muchado([command, "weak.js"], { cwd });
      expect(stdout).toMatch(/warning: no node's log and no answer .*`answers`.*`matchesBranch`/);
      expect(exitCode).toBe(0);
    },
  );

  test.each([
    ["the property that compares logs is left out", "logs.js --property refines-ado"],
    ["no reachable state comes to the comparison", "unreached.js"],
    ["only a witness compares", "witness.js"],
  ])("warns if %s", async (_, words) => {
    expect((await runOf(`check ${words}`)).warnings).toEqual(WARNED);
  });

  test.each([
    ["its view has an answer", "answers.js", 0],
    ["a property compares a log, through a function of the model", "logs.js", 0],
    ["the model says that it is abstract", "abstract.js", 0],
    ["it is not checked", "unreached.js --property log-match", 0],
    ["the run is violated", "violated.js", 1],
    ["the search is cut short", "weak.js --max-depth 2", 2],
  ])("does not warn if %s", async (_, words, exitCode) => {
    expect((await runOf(`check ${words}`, exitCode)).warnings).toBeUndefined();
  });

  test("does not count its comparisons of logs among the events in the coverage", async () => {
    expect((await runOf("check logs.js")).coverage.events).toEqual({ PullOk: 1, InvokeOk: 1, PushOk: 1 });
  });
});

describe.each([
  ["weak.js", WARNED],
  ["answers.js", undefined],
  ["logs.js", undefined],
])("the warnings of %s are the same", (file, warnings) => {
  test.each(["--bound most=40 --workers 2", "--reduce symmetry,dead", "--reduce order"])(
    "with %s",
    async (words) => {
      expect((await runOf(`check ${file} ${words}`)).warnings).toEqual(warnings);
    },
  );

  test("after a checkpoint that follows all comparisons", async () => {
    const check = `check ${file} --bound most=3 --workers 1`;
    await runOf(`${check} --max-depth 6 --checkpoint ${file}.kept`, 2);
    expect((await runOf(`${check} --resume ${file}.kept`)).warnings).toEqual(warnings);
  });

  test.runIf(isLong)("in a proof", async () => {
    const { exitCode, stdout } = await muchado(["prove", file, "--workers", "1", "--json"], { cwd });
    expect([exitCode, JSON.parse(stdout).proofs[0].warnings]).toEqual([0, warnings]);
  });
});

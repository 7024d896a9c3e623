import { describe, expect, test } from "vitest";
import { isLong } from "../../../test/fixtures/tiers.ts";
import type { Run } from "../../../verdicts/judge/run.ts";
import { expectRefused, folder, muchado } from "./fixtures/command.ts";

/** A note is dead until a clock has gone further than the sampled walks. Then one step reads it. */
const late = (dead = "") => `
import { array, model, node, range, system } from "muchado";

export default model({
  name: "late",
  about: "notes that are read late",
  bounds: {},
  system() {
    const id = node(2);
    return system({ clock: range(0, 1000), notes: array(id, range(0, 40)), sum: range(0, 80) }, ({ action, always }) => ({
      actions: {
        write: action({ at: id, note: range(1, 3) }, (s, { at, note }) => {
          if (s.clock > 0) return false;
          s.notes.set(at, note);
        }),
        tick: action({}, (s) => {
          if (s.clock === 1000) return false;
          s.clock++;
        }),
        add: action({}, (s) => {
          if (s.clock < 1000) return false;
          s.sum = s.notes.get(0) + s.notes.get(1);
        }),
      },
      properties: { small: always((s) => s.sum < 6) },
      ${dead}
    }));
  },
});
`;

/** Counters that have nothing to do with each other. */
const apart = `
import { array, model, range, record, system } from "muchado";

export default model({
  name: "apart",
  about: "independent counters",
  bounds: {},
  system: () =>
    system({ counters: array(8, record({ count: range(0, 9) })) }, ({ action, always }) => ({
      actions: {
        count: action({ at: range(0, 7) }, (s, { at }) => {
          if (s.counters[at].count === 9) return false;
          s.counters[at].count++;
        }),
      },
      properties: { small: always((s) => s.counters[0].count < 10) },
    })),
});
`;

const cwd = folder({
  "apart.ts": apart,
  "late.ts": late(),
  "wrong.ts": late('dead: { "notes[*]": (s) => s.clock > 0 },'),
  "misspelt.ts": late('dead: { "note[*]": (s) => s.clock > 0 },'),
  "muchado.config.json": JSON.stringify({
    certificates: "certificates",
    runs: [{ target: "multi-paxos", reduce: "all" }],
  }),
});
const run = (line: string) => muchado(line.split(" "), { cwd });
const resultOf = async (line: string): Promise<Run> =>
  JSON.parse((await run(`check ${line} --json`)).stdout).runs[0];
const figuresOf = ({ verdict, states, transitions, depth, reductions }: Run) => ({
  verdict,
  states,
  transitions,
  depth,
  reductions,
});

describe("--reduce all", () => {
  test.runIf(isLong)(
    "says what it has applied, and gives the same figures with any workers, from a checkpoint and on disk",
    async () => {
      const target = "multi-paxos --bound ballots=3 --reduce all";
      const alone = await resultOf(`${target} --workers 1 --checkpoint whole`);
      expect(alone).toMatchObject({ verdict: "holds", vacuous: [], reductions: ["roles", "dead"] });
      expect(alone.dead).toContain("sent.promise");
      expect(alone.states).toBeLessThan(565_837 / 30);
      const stopped = await run(`check ${target} --max-depth 12 --checkpoint early --verbose`);
      expect(stopped.stdout).toContain("assumed: n1, n2, n3 are interchangeable in nodes[*].promised");
      expect(stopped.stdout).toContain("reduced by dead values: sent.promise");
      expect(figuresOf(await resultOf(`${target} --workers 2 --resume early --disk states`))).toEqual(
        figuresOf(alone),
      );
      const other = [
        "check",
        "multi-paxos",
        "--bound",
        "ballots=3",
        "--reduce",
        "roles",
        "--resume",
        "early",
      ];
      await expectRefused(other, /dead values are reset .* there and kept here/, { cwd });
    },
  );

  test.runIf(isLong)("applies partial-order reduction only to a model whose search it shrinks", async () => {
    // The limit ends the plain search, which a fast machine might finish within its head start.
    const options = "--reduce all --max-states 100000";
    expect((await resultOf(`two-phase-commit --bound participants=9 ${options}`)).reductions).toEqual([
      "symmetry",
      "dead",
    ]);
    expect(await resultOf(`apart.ts ${options}`)).toMatchObject({
      verdict: "holds",
      reductions: ["order"],
    });
  });

  test("searches without reductions if none applies to the model, and says so", async () => {
    const { stdout, exitCode } = await run("check peterson --reduce all --checkpoint unused");
    expect([exitCode, stdout]).toEqual([
      0,
      expect.stringContaining("not reduced: no reduction suits this run"),
    ]);
  });

  test("leaves a small search unreduced, unless a limit cuts that off", async () => {
    expect(await resultOf("multi-paxos --reduce all")).toMatchObject({
      states: 7733,
      reductions: [],
      reductionAdvice: "not reduced: that would take longer than this search",
    });
    expect(
      await resultOf("two-phase-commit --bound participants=5 --reduce all --max-states 500"),
    ).toMatchObject({
      verdict: "holds",
      reductions: ["symmetry", "dead"],
    });
  });

  test.runIf(isLong)("reduces a search that would not end otherwise", async () => {
    expect(await resultOf("two-phase-commit --bound participants=14 --reduce all")).toMatchObject({
      verdict: "holds",
      reductions: ["symmetry", "dead"],
    });
  });

  test.each(["", " --disk states"])("keeps the time limit%s", async (more) => {
    const { stdout, exitCode } = await run(
      `check multi-paxos --bound ballots=4 --bound entries=2 --reduce all --max-seconds 2${more}`,
    );
    expect([exitCode, stdout]).toEqual([2, expect.stringContaining("stopped at the limit of time")]);
  });

  test("is suggested by a run that was cut off", async () => {
    expect((await run("check multi-paxos --max-depth 3")).stdout).toContain(
      "--reduce all may make this search",
    );
    expect((await run("check multi-paxos --max-depth 3 --reduce all")).stdout).not.toContain("may make");
  });

  test.runIf(isLong)("can be certified", async () => {
    expect((await run("ci --certify --quiet")).exitCode).toBe(0);
    expect((await run("ci --fresh --quiet")).exitCode).toBe(0);
    const { stdout } = await run("ci --quiet");
    expect(stdout).toContain("as certified");
    expect(stdout).toMatch(/(assumes|muchado explain) roles/);
  });
});

describe("--reduce dead", () => {
  test("restarts on all workers, and after a checkpoint, when a value turns out not to be dead", async () => {
    const steps = ({ properties }: Run): number | undefined => properties[0]!.trace?.steps.length;
    expect(steps(await resultOf("late.ts --reduce dead --workers 2"))).toBe(1003);
    const stopped = await resultOf("late.ts --reduce dead --max-depth 500 --checkpoint half");
    expect(stopped).toMatchObject({ verdict: "inconclusive", dead: ["notes[*]"] });
    expect(steps(await resultOf("late.ts --reduce dead --resume half"))).toBe(1003);
  });

  test.each(["dead", "all"])(
    "fails with a trace where a declaration is wrong, under --reduce %s",
    async (how) => {
      const { stdout, exitCode } = await run(`check wrong.ts --reduce ${how}`);
      expect(stdout).toMatch(/add(\(\))? reads notes\[n1\], so it is not dead here/);
      expect(stdout).toContain("tick");
      expect(exitCode).toBe(70);
    },
  );

  test.each([
    ["misspelt.ts --reduce all", /did you mean `notes\[\*\]`/],
    ["peterson --reduce dead", /--reduce dead is not possible with .*, a liveness property/],
    ["mutex --reduce dead", /a program forgets its dead variables/],
    ["paxos --reduce dead,order", /cannot be combined/],
  ])("refuses %s", (line, message) => expectRefused(["check", ...line.split(" ")], message, { cwd }));
});

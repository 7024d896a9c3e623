import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import type { MutationTestResult } from "../../../../verdicts/gate/generated-mutants.ts";
import { expectRefused, folder, muchado } from "../fixtures/command.ts";

/** With three times, no read can follow a write. */
const store = `
ADO Cell { shared v : int := 0; method write(x) { this.v := x; } method read() { return this.v; } }
ADO Lock {
  shared isHeld : bool := false;
  method take() { was := this.isHeld; this.isHeld := true; return !was; }
  method free() { this.isHeld := false; }
}
DApp Store(lock: Lock, cell: Cell) {
  proc write(x) {
    if (!lock.take()!) { return; }
    cell.write(x)!;
    lock.free()!;
  }
  proc read() { if (!lock.take()!) { return; } v := cell.read()!; lock.free()!; return v; }
}
theorem atomic: Store implements Cell given clients = 2, each write(1) | read(), times = 3, fails = 0;
`;

/** The action and the property share `isQuorum`. */
const votes = `
import { array, flag, model, node, range, system } from "muchado";

export default model({
  name: "votes",
  about: "a decision needs a majority",
  bounds: { nodes: { default: 3, min: 1, max: 3, about: "nodes" } },
  system({ nodes }) {
    const isQuorum = (count: number) => 2 * count > nodes;
    const state = { voted: array(node(nodes), flag()), tally: range(0, nodes), isDecided: flag() };
    return system(state, ({ action, always }) => ({
      actions: {
        vote: action({ by: node(nodes) }, (s, { by }) => {
          if (s.voted.get(by)) return false;
          s.voted.set(by, true);
          let left = s.tally;
          while (left) left--;
          s.tally++;
        }),
        decide: action({}, (s) => {
          if (!isQuorum(s.tally)) return false;
          s.isDecided = true;
        }),
      },
      properties: { agreed: always((s) => !s.isDecided || isQuorum(s.tally)) },
    }));
  },
});
`;

/** The bodies reach `action` through a function. The fault is switched off, and the observer is no part of the system. */
const passed = `
import { model, node, range, system, withObserver } from "muchado";

const rules = {
  add(s) { if (s.count < 2) s.count++; },
  jump(s) { s.count = 3; },
  unused(s) { s.count--; },
};
const observe = (s) => ({ term: s.count > 5 ? 1 : 0 });

export default model({
  name: "passed",
  about: "bodies that are passed through a function",
  bounds: {},
  system: () => withObserver(system({ count: range(0, 3) }, ({ action, always, fault }) => {
    const on = (body) => action({}, (s) => body(s));
    const failing = (body) => fault({}, (s) => body(s), { budget: 0 });
    return {
      actions: { add: on(rules["add"]) },
      faults: { jump: failing(rules["jump"]) },
      properties: { small: always((s) => s.count <= 2) },
    };
  }), { nodes: node(1), observe }),
});
`;

/** Without the right side of `&&`, a step breaks the property, but only at size=2 and after 100 states. */
const deep = `
import { flag, model, range, system } from "muchado";

export default model({
  name: "deep",
  about: "a mistake that shows late",
  bounds: { size: { default: 1, min: 1, max: 2, about: "size" } },
  system({ size }) {
    return system({ count: range(0, 100), isBroken: flag() }, ({ action, always }) => ({
      actions: {
        add: action({}, (s) => {
          if (s.count === [0, 5, 100][size]) return false;
          s.isBroken = s.count > 98 && s.isBroken;
          s.count++;
        }),
      },
      properties: { whole: always((s) => !s.isBroken) },
    }));
  },
});
`;

/** Joins a hundred texts. */
const hundred = (text: (i: number) => string, separator = "\n"): string =>
  Array.from({ length: 100 }, (_, i) => text(i)).join(separator);
const large = `ADO Cell {
  shared n : int := 0;
  ${hundred((i) => `method add${i}(k) { if (this.n + k < 0) { return false; } this.n := this.n + k; return true; }`)}
}
theorem positive: always Cell n >= 0 given clients = 1, each ${hundred((i) => `add${i}(1)`, " | ")};`;

const cwd = folder({
  "passed.js": passed,
  "deep.js": deep,
  "broken.js": deep.replace("!s.isBroken)", "s.count < 50)"),
  "large.ado": large,
  "store.ado": store,
  "votes.ts": votes,
  "wrong.ado": store.replace("cell.write(x)!;", "").replace(" times = 3,", ""),
  "muchado.config.json": JSON.stringify({ mutants: [{ target: "store.ado", generate: true }] }),
});
const run = (line: string) => muchado(line.split(" "), { cwd });

async function generated(line: string): Promise<MutationTestResult & { exitCode: number | null }> {
  const { stdout, exitCode } = await run(`mutants ${line} --generate --json`);
  return { ...JSON.parse(stdout).targets[0], exitCode };
}

describe("mutants --generate", () => {
  test("prints a mutant that only larger bounds catch, exits with 1, and does not edit the source file", async () => {
    const { stdout, exitCode } = await run("mutants store.ado --generate");
    expect(stdout).toContain(
      "  store.ado:11:5: statement dropped\n    - cell.write(x)!;\n    survives at times=3, caught at times=4 by linearizable\n",
    );
    expect(exitCode).toBe(1);
    expect(readFileSync(join(cwd, "store.ado"), "utf8")).toBe(store);
  });

  test.runIf(isLong)(
    "exits with 0 at bounds large enough to catch the mutants, and does not mutate the specification",
    async () => {
      const { exitCode, mutants } = await generated("store.ado --bound times=6 --workers 1");
      expect(exitCode).toBe(0);
      expect(mutants[0]).toMatchObject({
        line: 2,
        fate: "caught",
        caught: { by: "linearizable", raised: null },
      });
      expect(mutants.map(({ fate }) => fate)).toContain("survives");
    },
  );

  test("mutates a shared function for actions but not properties, and catches mutants that loop or throw", async () => {
    const { exitCode, mutants } = await generated("votes.ts --step-seconds 2");
    const caughtBy = (text: string) => mutants.find(({ after }) => after.includes(text))!.caught?.by;
    expect([caughtBy("2 * count <= nodes"), caughtBy("while (left) {}")]).toEqual(["agreed", "endless"]);
    expect(mutants.find(({ line }) => line === 14)!.caught?.by).toBe("error");
    expect(mutants.filter(({ before }) => before.includes("agreed"))).toEqual([]);
    expect(exitCode).toBe(0);
  });

  test("mutates functions that actions call indirectly, and lists the functions that never run", async () => {
    const { mutants, unchanged } = await generated("passed.js --property small");
    const fatesAt = (line: number) => mutants.filter((one) => one.line === line).map(({ fate }) => fate);
    expect(new Set(mutants.map(({ line }) => line))).toEqual(new Set([5, 6]));
    expect(fatesAt(5)).toContain("caught");
    expect(new Set(fatesAt(6))).toEqual(new Set(["not called"]));
    expect(unchanged).toEqual([{ file: "passed.js", line: 7, column: 9, why: "not run" }]);
  });

  test("calls a mutant undecided if a search at larger bounds is cut off", async () => {
    const { stdout } = await run("mutants deep.js --generate --max-states 20");
    expect(stdout).toMatch(
      /\+ s.isBroken = s.count > 98 && true;\n {4}passes at the target's bounds; cut off at size=2 after \d+ states\n/,
    );
    const { mutants } = await generated("deep.js");
    expect(mutants.find(({ after }) => after.endsWith("&& true;"))!.fate).toBe("caught beyond");
  });

  test("names the larger bounds at which the target itself fails", async () => {
    const { stdout, exitCode } = await run("mutants broken.js --generate --workers 1");
    expect(stdout).toContain("so no mutant was tried there.\n  broken.js at size=2: whole\n");
    expect(exitCode).toBe(0);
  });

  test("ends a program with hundreds of mutants at its time limit", async () => {
    const { exitCode, limit } = await generated("large.ado --max-seconds 2 --workers 1");
    expect([exitCode, limit]).toEqual([2, "time"]);
  });

  test("tries nothing if the target itself fails", async () => {
    expect(await generated("wrong.ado")).toMatchObject({
      exitCode: 1,
      mutants: [],
      runs: [{ verdict: "violated" }],
    });
  });

  test("finds the source of a bundled target, and is inconclusive at its time limit", async () => {
    const { exitCode, limit, runs } = await generated("single-paxos --max-seconds 0.5");
    expect([exitCode, limit, runs[0]!.target]).toEqual([2, "time", "single-paxos"]);
  });

  test.each([
    ["mutants --generate", /needs a target/],
    ["mutants KV_preempted --generate", /expected to be violated/],
    ["mutants single-paxos/amnesia --generate", /has no source of its own/],
    ["mutants single-paxos --bound nodes=2", /--bound needs --generate/],
    ["mutants store.ado", /add --generate/],
  ])("refuses `%s`", (line, message) => expectRefused(line.split(" "), message, { cwd }));
});

test("a suite fails where only larger bounds catch a generated mutant", async () => {
  const { stdout, exitCode } = await run("ci --json --reporter junit=report.xml");
  const { runs, gates, generated } = JSON.parse(stdout);
  const message = expect.stringMatching(
    /^store.ado:11:5: statement dropped: survives at times=3, caught at times=4/,
  );
  expect([exitCode, runs, generated.length]).toEqual([1, [], 1]);
  expect(gates).toContainEqual({ gate: "mutants", run: null, message });
  expect(readFileSync(join(cwd, "report.xml"), "utf8")).toContain("caught at times=4");
});

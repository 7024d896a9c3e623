import { chmodSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { freshConstant } from "../logic/term.ts";
import { SolverQueryRunner } from "../solver/queries.ts";
import { findSolver, type Solver } from "../solver/solver.ts";

const STEPS = 1000;
const NO_MODEL = '(error "line 5 column 36: model is not available")\n';

/** What Z3 prints for a script that it has read. */
const printed = (outcome: string, reason = "", steps = 3): string =>
  `${outcome}\n(:reason-unknown "${reason}")\n(:rlimit ${steps})\n`;

const printing = (text: string): Solver => ({ name: "z3 0", run: async () => text, close: async () => {} });

async function ask(solver: Solver, memory = new Map<string, string>()) {
  const queries = new SolverQueryRunner(solver, { threads: 1, memory, signal: new AbortController().signal });
  const unknown = freshConstant("unknown", "Bool");
  const { outcome, values } = await queries.ask([unknown], { steps: STEPS }, [unknown]);
  return { outcome, values, remembered: [...memory.values()], hasLackedMemory: queries.hasLackedMemory };
}

describe("an answer that depends on the script alone is remembered:", () => {
  test.for([
    ["a refutation", printed("unsat") + NO_MODEL, "unsat"],
    ["the end of its steps", printed("unknown", "canceled", STEPS + 7) + NO_MODEL, "unknown"],
    ["a theory that it cannot decide", printed("unknown", "(incomplete quantifiers)"), "unknown"],
    [
      "the end of its steps while it reads",
      `(error "line 9 column 2: canceled")\n${printed("unsat", "", STEPS)}`,
      "unknown",
    ],
  ] as const)("%s", async ([, text, outcome]) => {
    expect(await ask(printing(text))).toMatchObject({ outcome, remembered: [outcome] });
  });
});

describe("any other answer of the solver is unknown, and is not remembered:", () => {
  test.for([
    ["no memory to read the script", '(error "out of memory")\n', true],
    ["no memory for one command", `(error "line 2 column 8: out of memory")\n${printed("unsat")}`, true],
    ["no memory for the search", printed("unknown", "out of memory", STEPS), true],
    ["no memory for the values", `${printed("sat")}(error "max. memory exceeded")\n`, true],
    ["a search that was cut off with steps left", printed("unknown", "canceled"), false],
    ["no reason", "unknown\n", false],
  ] as const)("%s", async ([, text, hasLackedMemory]) => {
    expect(await ask(printing(text))).toMatchObject({ outcome: "unknown", remembered: [], hasLackedMemory });
  });
});

describe("the solver has given no answer after", () => {
  test.for([
    [
      "an error before it",
      `(error "line 2 column 8: unknown constant x")\n${printed("unsat")}`,
      "constant x",
    ],
    [
      "an error behind it",
      `${printed("unsat")}(error "line 2 column 8: unknown constant x")\n`,
      "constant x",
    ],
    ["a command that is not supported", `unsupported\n${printed("unsat")}`, "answered unsupported"],
    ["a model without values", printed("sat") + NO_MODEL, "model is not available"],
    ["an interrupt", printed("unknown", "interrupted from keyboard"), "was interrupted"],
    ["silence", "", "answered nothing"],
  ] as const)("%s", async ([, text, message]) => {
    const memory = new Map<string, string>();
    await expect(ask(printing(text), memory)).rejects.toThrow(message);
    expect(memory.size).toBe(0);
  });
});

test("values are read whichever line ends the solver writes", async () => {
  const text = `${printed("sat")}((unknown$1 true))\n`.replaceAll("\n", "\r\n");
  expect(await ask(printing(text))).toMatchObject({ outcome: "sat", values: [true], remembered: [] });
});

describe("a solver program", () => {
  function running(commands: string): Solver {
    const script = `#!/bin/sh\n[ "$1" = --version ] && echo "Z3 version 0" && exit\ncat >/dev/null\n${commands}\n`;
    const path = join(folder({ z3: script }), "z3");
    chmodSync(path, 0o755);
    return findSolver(path)(1);
  }

  test("that is killed has not answered, whatever it has printed", async () => {
    await expect(ask(running("echo unsat; kill -KILL $$"))).rejects.toThrow(
      "the solver was killed by SIGKILL",
    );
  });

  test("that reports an error on stderr has not answered", async () => {
    await expect(ask(running(`echo '(error "no such sort")' >&2; echo unsat`))).rejects.toThrow(
      "no such sort",
    );
  });

  test("that exits for lack of memory leaves the query open", async () => {
    const reply = await ask(running(`echo '(error "out of memory")' >&2; exit 101`));
    expect(reply).toMatchObject({ outcome: "unknown", remembered: [], hasLackedMemory: true });
  });
});

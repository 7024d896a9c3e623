import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../reports/test/fixtures/schemas.ts";
import type { ResultsDocument } from "../../../verdicts/judge/document.ts";
import { counting, folder, muchado, PATIENCE, telling } from "./fixtures/command.ts";
import { expectNoAnswer } from "./fixtures/no-answer.ts";

test.concurrent("the JSON of list and of mutants keeps to its schema", async () => {
  const cwd = folder();
  const { stdout } = await muchado(["list", "--json"], { cwd });
  const listing = JSON.parse(stdout) as { targets: { name: string; of: string | null }[] };
  expect(schemaErrors("list", listing)).toBeNull();
  const mutant = listing.targets.find(({ of }) => of !== null)!;
  expect(listing.targets.map(({ name }) => name)).toContain(mutant.of);
  const matrix = await muchado(["mutants", mutant.name, "--json"], { cwd });
  const { mutants } = JSON.parse(matrix.stdout);
  expect(schemaErrors("mutants", { mutants })).toBeNull();
  expect(mutants.length).toBeGreaterThan(0);
  for (const { expected, verdict } of mutants) expect(verdict).toBe(expected);
  const answer = await muchado(["check", mutant.name, "--json"], { cwd });
  expect(schemaErrors("check", JSON.parse(answer.stdout))).toBeNull();
});

describe.concurrent("JSON keeps to its schema", () => {
  test.each([
    ["an unknown option", ["check", "--bonud"], 64, /^unknown option --bonud/, {}],
    ["a file that is missing", ["check", "no.ts"], 64, /no such file/, { file: "no.ts" }],
    [
      "an error in a program",
      ["estimate", "bad.ado"],
      64,
      /\n1 \| ADO/,
      { file: "bad.ado", line: 1, column: 20 },
    ],
    ["a configuration of nothing", ["ci", "--config", "no.json"], 64, /no\.json/, {}],
    ["a trace that is missing", ["replay", "no.trace"], 64, /no such file/, { file: "no.trace" }],
    [
      "a history that is broken",
      ["linearize", "h.jsonl", "--spec", "kv"],
      64,
      /bracket/,
      { file: "h.jsonl", line: 1, column: 13 },
    ],
    [
      "a model file that loops",
      ["check", "loop.ts", "--step-seconds", PATIENCE],
      70,
      /for ever/,
      { file: "loop.ts", line: 1 },
    ],
  ])("if there is no answer: for %s", async (_, words, code, message, place) => {
    const cwd = folder({
      "bad.ado": "ADO A { shared a : ; }",
      "h.jsonl": '{"process":0',
      "loop.ts": "for (;;);",
    });
    await expectNoAnswer(words, { code, message, place }, cwd);
  });

  test("if the command is interrupted before there is an answer", async () => {
    const { exitCode, stdout } = await muchado(["linearize", "-", "--spec", "register", "--json"], {
      cwd: folder(),
      // No pipe holds so much: when all is written, the command has begun to read.
      meanwhile: (child) => child.stdin!.write(" ".repeat(2 ** 23), () => child.kill("SIGINT")),
    });
    const document = JSON.parse(stdout);
    expect(schemaErrors("linearize", document)).toBeNull();
    expect([exitCode, document.exitCode]).toEqual([130, 130]);
  });

  test("for runs that an interrupt kept from beginning, which the text counts", async () => {
    const cwd = folder({ "a.ts": counting({ top: 50_000, properties: telling }), "b.ts": counting() });
    const { exitCode, stdout } = await muchado(["check", "a.ts", "b.ts", "--json", "--workers", "1"], {
      cwd,
      meanwhile: (child) => child.stderr!.once("data", () => child.kill("SIGINT")),
    });
    const document = JSON.parse(stdout) as ResultsDocument;
    expect(schemaErrors("check", document)).toBeNull();
    expect(document.runs).toMatchObject([
      { target: "a.ts", verdict: "inconclusive", limit: "interrupted" },
      { target: "b.ts", verdict: "inconclusive", limit: "interrupted", states: 0, seconds: 0 },
    ]);
    expect([document.verdict, document.exitCode, exitCode]).toEqual(["inconclusive", 130, 130]);
  });

  test("for a theorem composed of two runs, which needs a true refinement of the ADO", async () => {
    const cwd = folder({
      "called.ts": counting({
        properties: `"refines-ado": refines({
          initial: () => undefined, explain: () => ({ events: [] }), events: [], print: () => [],
        }, () => 0)`,
      }).replace("name:", 'composes: "protocol", name:'),
      "program.ado": `ADO R { shared v : int := 0; method set(n) { this.v := n; } method get() { return this.v; } }
        DApp A(x: R) { proc set(n) { x.set(n)!!; } proc get() { return x.get()!!; } }
        theorem t: A implements R given clients = 1, each set(1) then get(), times = 2;`,
    });
    const { stdout } = await muchado(["check", "program.ado", "called.ts", "vertical-paxos", "--json"], {
      cwd,
    });
    const document = JSON.parse(stdout) as ResultsDocument;
    expect(schemaErrors("check", document)).toBeNull();
    expect(document.composed).toEqual([
      {
        program: "program.ado",
        assumesNoLateRequests: true,
        protocol: "vertical-paxos",
        theorem: "A implements R given each set(1) then get(), over vertical-paxos",
        bounds: { clients: 1, calls: 2, times: 2, crash: 0, lost: 0 },
        clusterBounds: { variant: 1, configurations: 2, ballots: 2, entries: 1, crash: 1 },
      },
    ]);
  });
});

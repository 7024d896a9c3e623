import { describe, expect, test } from "vitest";
import { folder, interruptAt, knowingThreads, muchado } from "../fixtures/command.ts";
import { box, events, good, hard, registerInTypeScript } from "../fixtures/histories.ts";

describe("muchado linearize", () => {
  test.each([
    ["--spec=register", events("0 invoke write 1", "0 fail write 1")],
    ["--spec=register", events("0 invoke write 1", "0 info write 1")],
    ["--spec=register", '{"process": "nemesis", "type": "info", "f": "start"}'],
    ["--consistency=serializable", "{:process 0, :type :invoke, :f :txn, :value [[:w :a 1]]}"],
  ])(
    "exits with 2 for a history in which no call returns, and with 0 under --inconclusive warn: %s",
    async (option, text) => {
      const cwd = folder({ history: text });
      const { exitCode, stdout } = await muchado(["linearize", "history", option], { cwd });
      expect([exitCode, stdout]).toEqual([
        2,
        expect.stringMatching(/^unknown .*\n {2}there was nothing to decide: .*\n {2}repeat/),
      ]);
      const warned = await muchado(["linearize", "history", option, "--inconclusive", "warn", "--json"], {
        cwd,
      });
      expect(JSON.parse(warned.stdout)).toMatchObject({ verdict: "unknown", isVacuous: true, exitCode: 0 });
    },
  );

  test("takes extensions in capitals", async () => {
    const cwd = folder({ "A.JSONL": good, "BOX.ADO": box, "REGISTER.TS": registerInTypeScript });
    for (const spec of ["BOX.ADO:Box", "REGISTER.TS"])
      expect((await muchado(["linearize", ".", "--spec", spec], { cwd })).stdout).toMatch(
        /^linearizable A\.JSONL/,
      );
  });

  test("compares many histories with an ADO that a program imports", async () => {
    const cwd = folder({ "a.jsonl": good, "b.jsonl": good, "box.ado": box, "all.ado": 'import "box.ado";' });
    const words = ["linearize", "a.jsonl", "b.jsonl", "--spec", "all.ado:Box", "--quiet"];
    const { exitCode, stdout } = await muchado(words, { cwd });
    expect(stdout).toContain("\n2 histories: 2 linearizable\n");
    expect(exitCode).toBe(0);
  });

  test("starts the object from the given first value", async () => {
    const cwd = folder({
      "zero.jsonl": events("0 invoke read", "0 ok read 0"),
      "empty.jsonl": events("0 invoke get", '0 ok get ""').replaceAll('"value"', '"key": 1, "value"'),
    });
    const zero = await muchado(["linearize", "zero.jsonl", "--spec", "register", "--initial", "0"], { cwd });
    expect(zero.stdout).toMatch(/^linearizable .*\n {2}repeat: .* --initial 0\n$/);
    const empty = await muchado(["linearize", "empty.jsonl", "--spec", "kv", "--initial", ""], { cwd });
    expect(empty.stdout).toMatch(/^linearizable /);
  });

  test("answers unknown within its time limit", async () => {
    const cwd = folder({ "hard.jsonl": hard });
    const words = ["linearize", "hard.jsonl", "--spec", "register", "--max-seconds", "0.3", "--json"];
    const { exitCode, stdout } = await muchado(words, { cwd });
    const { verdict, limit, repeat } = JSON.parse(stdout);
    expect([verdict, limit, exitCode]).toEqual(["unknown", "time", 2]);
    expect(repeat).toBe("muchado linearize hard.jsonl --spec register --max-seconds 0.3");
  });

  test("answers unknown and exits with 130 on Ctrl-C while it judges by a module's exported specification", async () => {
    const register = `${knowingThreads} ${registerInTypeScript} if (!isCommandThread) console.log("judging");`;
    const cwd = folder({ "hard.jsonl": hard, "register.ts": register });
    const words = [
      "linearize",
      "hard.jsonl",
      "--spec",
      "register.ts:register",
      "--max-seconds",
      "500",
      "--json",
    ];
    const { exitCode, stdout } = await muchado(words, { cwd, meanwhile: interruptAt("judging") });
    const { verdict, limit, exitCode: told } = JSON.parse(stdout);
    expect([verdict, limit, told, exitCode]).toEqual(["unknown", "interrupted", 130, 130]);
  });
});

describe("linearize exits with 64 for wrong arguments or files:", () => {
  const cases: [string, string[], string][] = [
    ["no history", [], "say which history is meant: a file, a folder, or - for standard input"],
    ["a missing history", ["none.jsonl", "--spec", "kv"], "none.jsonl: there is no such file"],
    [
      "a result of the wrong type",
      ["result.jsonl", "--spec", "box.ado", "--quiet"],
      "result.jsonl:2:52: null is not what read returns; write a whole number as the value",
    ],
  ];
  test.for(cases)("%s", async ([, words, message]) => {
    const cwd = folder({
      "result.jsonl": events("0 invoke read", "0 ok read"),
      "box.ado": box,
    });
    const { exitCode, stdout, stderr } = await muchado(["linearize", ...words], { cwd });
    expect(stderr).toBe(`muchado: ${message}\n`);
    expect([exitCode, stdout]).toEqual([64, ""]);
  });

  test("a program with errors, each of which is reported with its line", async () => {
    const cwd = folder({ "h.jsonl": good, "bad.ado": "ADO Box {\n  shared v : int := true;\n}" });
    const { exitCode, stderr } = await muchado(["linearize", "h.jsonl", "--spec", "bad.ado"], { cwd });
    expect(stderr).toMatch(/^muchado: bad\.ado:2:21: .*\n2 \| {3}shared v : int := true;\n/);
    expect(exitCode).toBe(64);
  });
});

test("linearize blames a specification that ends its thread", async () => {
  const cwd = folder({
    "good.jsonl": good,
    "leaves.ts": `${registerInTypeScript}
register.object.apply = () => process.exit(5);`,
  });
  const words = ["linearize", "good.jsonl", "--spec", "leaves.ts:register", "--quiet"];
  const { exitCode, stderr } = await muchado(words, { cwd });
  expect([exitCode, stderr]).toEqual([70, expect.stringContaining("the thread ended with exit code 5")]);
});

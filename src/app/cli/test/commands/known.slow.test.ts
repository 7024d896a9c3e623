import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { check, exitCodeOf } from "../../../../index.ts";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import type { Run } from "../../../../verdicts/judge/run.ts";
import { templateFiles } from "../../../runner/init.ts";
import { muchado, project } from "../fixtures/command.ts";

/** Clients take turns. `early` goes wrong at once, and `late` only after `top` reaches 3. */
const turns = (...bugs: ("early" | "late")[]): string => `
import { array, flag, model, node, range, system } from "muchado";

export default model({
  name: "turns",
  about: "counts the turns of two clients",
  bounds: { top: { default: 3, min: 1, max: 4, about: "the most turns of a client", runsOut: true } },
  system: ({ top }) => {
    const client = node(2);
    return system({ turns: array(client, range(0, top)), isBroken: flag() }, ({ action, always }) => ({
      actions: {
        turn: action({ at: client }, (s, { at }) => s.turns.get(at) < top && void s.turns.set(at, s.turns.get(at) + 1)),
        early: action({ at: client }, (s, { at }) => s.turns.get(at) === 1 && void (s.isBroken ||= ${bugs.includes("early")})),
        late: action({ at: client }, (s, { at }) => s.turns.get(at) === top && void (s.isBroken ||= top > 2 && ${bugs.includes("late")})),
      },
      properties: { whole: always((s) => !s.isBroken), bounded: always((s) => s.turns.get(0) + s.turns.get(1) < 99) },
    }));
  },
});
`;

/** One node, whose timers `a` and `b` run this code. */
const throwing = (a: string, b: string, nodes = "1"): string => `
import { defineNode, javascript, nodeModel } from "muchado/nodes";
class Library {
  calls = 0;
  a() { ${a} }
  b() { ${b} }
}
export const node = defineNode({
  start: () => new Library(), receive() {}, observe: () => ({}), timers: { a: (n) => n.a(), b: (n) => n.b() },
});
export default nodeModel({
  name: "throwing", about: "throws", host: javascript(import.meta.url), nodes: ${nodes}, timers: { a: 1, b: 2 }, without: ["refines-ado"],
});
`;

/** A counter from 0 to 3 with these properties. It has the action `up`, unless that is replaced. */
const counter = (properties: string, actions = "up: action({}, (s) => s.n < 3 && void s.n++)"): string => `
import { model, range, system } from "muchado";
export default model({
  name: "counter", about: "counts", bounds: {},
  system: () => system({ n: range(0, 3) }, ({ action, always, eventually }) => ({ actions: { ${actions} }, properties: { ${properties} } })),
});
`;

const run = (cwd: string, command: string) => muchado(command.split(" "), { cwd });

async function resultOf(cwd: string, command: string): Promise<Run & { exitCode: number | null }> {
  const { stdout, exitCode } = await run(cwd, `${command} --json`);
  expect(schemaErrors(command.startsWith("ci") ? "ci" : "check", JSON.parse(stdout))).toBeNull();
  return { ...JSON.parse(stdout).runs[0], exitCode };
}

const endsOfNew = ({ violations }: Run) =>
  violations!.flatMap(({ isKnown, signature }) => (isKnown ? [] : signature.at));

/** A project that has accepted `early`, and then has these bugs. */
async function knowingEarly(...bugs: ("early" | "late")[]): Promise<string> {
  const cwd = project({ "m.js": turns("early") });
  expect((await run(cwd, "check m.js --accept --bound top=2")).exitCode).toBe(0);
  writeFileSync(join(cwd, "m.js"), turns(...bugs));
  return cwd;
}

describe.concurrent("known violations", () => {
  test("pass a check without counting as holding, and leave a search that hits a limit inconclusive", async () => {
    const cwd = await knowingEarly("early");
    expect(await run(cwd, "check m.js")).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^known .*1 known\n$/s),
    });
    expect(await run(cwd, "check m.js --max-depth 3")).toMatchObject({
      exitCode: 2,
      stdout: expect.stringMatching(/^inconclusive.*limit of depth.*nothing new is violated/s),
    });
    expect((await run(cwd, "check m.js --ignore-known")).exitCode).toBe(1);
    const result = await check(pathToFileURL(join(cwd, "m.js")), { known: join(cwd, "muchado.known.json") });
    expect([exitCodeOf([result]), result.holds, result.counterexample]).toEqual([0, false, undefined]);
  });

  test("hide no new violation of their property, with workers, reductions or a checkpoint", async () => {
    const cwd = await knowingEarly("early", "late");
    expect((await run(cwd, "check m.js --max-depth 3 --checkpoint saved")).exitCode).toBe(2);
    for (const options of ["--workers 2", "--reduce symmetry", "--reduce all", "--resume saved"]) {
      const result = await resultOf(cwd, `check m.js ${options}`);
      expect([result.exitCode, endsOfNew(result)]).toEqual([1, ["late"]]);
    }
    expect((await run(cwd, "show")).stdout).toContain("late(at:");
  });

  test("are reported as fixed only by a check that covers their bounds, and --accept then removes them", async () => {
    const cwd = await knowingEarly();
    expect((await resultOf(cwd, "check m.js --bound top=1")).known).toMatchObject({
      gone: [],
      unmet: [expect.any(String)],
    });
    expect((await run(cwd, "check m.js --bound top=1 --accept")).stdout).toMatch(
      /ruled out: whole-\w+; .*--forget ID/,
    );
    expect((await resultOf(cwd, "check m.js --skip whole")).known!.gone).toEqual([]);
    expect((await run(cwd, "check m.js")).stdout).toMatch(/^holds .*1 gone; --accept updates it/s);
    await run(cwd, "sweep m.js --accept");
    expect(JSON.parse(readFileSync(join(cwd, "muchado.known.json"), "utf8")).violations).toEqual([]);
  });

  test("are not gone while another violation may hide them", async () => {
    const low = "low: always((s) => s.n < 2)";
    const up = "up: action({}, (s) => s.n < 3 && void s.n++)";
    const leap = "leap: action({}, (s) => s.n === 0 && void (s.n = 2))";
    const lands = "lands: eventually((s) => s.n === 3)";
    const goneAfter = async (before: string, options: string, after: string) => {
      const cwd = project({ "m.js": before });
      await run(cwd, `check m.js --accept${options}`);
      writeFileSync(join(cwd, "m.js"), after);
      return (await resultOf(cwd, "check m.js")).known!.gone.length;
    };
    const both = counter(`${low}, even: always((s) => s.n !== 1)`, `${up}, ${leap}`);
    const gone = await Promise.all([
      goneAfter(counter(low), "", counter(`${low}, zero: always((s) => s.n === 0)`)),
      goneAfter(both, " --skip even", both),
      goneAfter(
        counter(lands, leap),
        "",
        counter(lands, `${leap}, hop: action({}, (s) => s.n === 2 && void s.n--)`),
      ),
      goneAfter(counter(low, `${up}, ${leap}`), "", counter(low, leap)),
    ]);
    expect(gone).toEqual([0, 0, 0, 1]);
  });

  test.for(["runs", "sweeps"])("are all accepted by the first ci --accept of %s", async (list) => {
    const config = JSON.stringify({ [list]: [{ target: "m.js" }] });
    const cwd = project({ "m.js": turns("early", "late"), "muchado.config.json": config });
    expect((await resultOf(cwd, "ci --accept")).known!.accepted).toHaveLength(2);
    expect((await run(cwd, "ci")).exitCode).toBe(0);
  });

  test("cannot be accepted if the model throws after them, and the report says so", async () => {
    const cwd = project({
      "m.js": counter("low: always((s) => s.n < 2)", "up: action({}, (s) => void s.n++)"),
    });
    expect(await run(cwd, "check m.js --accept")).toMatchObject({
      exitCode: 70,
      stdout: expect.stringMatching(/goes on behind it.*repeat: muchado check m.js --all/s),
    });
  });

  test("do not pass for a renamed model, and the report says why", async () => {
    const cwd = await knowingEarly("early");
    renameSync(join(cwd, "m.js"), join(cwd, "n.js"));
    expect(await run(cwd, "check n.js")).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining("m.js, which does not exist"),
    });
  });

  test("let a sweep go on to a new violation, and the sweep passes once that is accepted", async () => {
    const cwd = await knowingEarly("early", "late");
    const found = await resultOf(cwd, "sweep m.js --results kept");
    expect([found.exitCode, endsOfNew(found)]).toEqual([1, ["late"]]);
    expect(endsOfNew(await resultOf(cwd, found.repeat.replace("muchado ", "")))).toEqual(["late"]);
    await run(cwd, "check m.js --accept");
    const { exitCode, stdout } = await run(cwd, "sweep m.js --results kept");
    expect([exitCode, stdout]).toEqual([
      0,
      expect.stringMatching(/^swept .*top=4 \(2 known\).*json: 2 known\n$/s),
    ]);
    expect(existsSync(join(cwd, "kept/m.js.violations.json"))).toBe(false);
  });

  test.runIf(isLong)(
    "of a library pass ci, but a new defect that violates the same property fails ci",
    async () => {
      const files = templateFiles("javascript") as { readonly [name: string]: string };
      const localRead = '    if (command[0] === "read") return this.io.reply(client, this.register);\n';
      const withReadBefore = (line: string): string =>
        files["replica.ts"]!.replace(line, `${localRead}${line}`);
      const runs = [
        { target: "model.ts", bounds: { request: 2, prepared: 1 }, properties: ["linearizable"] },
      ];
      const cwd = project({
        ...files,
        "muchado.config.ts": `export default ${JSON.stringify({ runs })};`,
        "replica.ts": withReadBefore("    this.log = [...this.log, {"),
      });
      expect((await run(cwd, "ci --accept")).exitCode).toBe(0);
      expect((await run(cwd, "ci")).stdout).toMatch(/✓ model.ts .* one known violation/);
      // Followers now answer reads too. The kinds of step are the same, but it takes one election less.
      const planted = files["replica.ts"]!.replace(/ {2}submit\(.*\n/, (line) => line + localRead);
      writeFileSync(join(cwd, "replica.ts"), planted);
      const failed = await resultOf(cwd, "ci --reporter junit=report.xml");
      expect([failed.exitCode, endsOfNew(failed)]).toEqual([1, ["request read"]]);
      expect(readFileSync(join(cwd, "report.xml"), "utf8")).toContain('type="violated"');
    },
  );
});

describe.concurrent("distinct violations", () => {
  test("of a sweep each have a trace at their own bounds", async () => {
    const cwd = project({ "m.js": turns("early", "late") });
    const found = await resultOf(cwd, "sweep m.js --all");
    expect(found.violations!.map(({ signature, bounds }) => [signature.at, bounds.top! > 2])).toContainEqual([
      "late",
      true,
    ]);
    const { stdout } = await run(cwd, "sweep m.js --all --out out");
    const traces = [...stdout.matchAll(/trace: (.*)/g)].map(([, file]) => file);
    expect(new Set(traces).size).toBe(2);
    for (const trace of traces) expect((await run(cwd, `replay ${trace}`)).exitCode).toBe(1);
  });

  test("include each exception, which stays known when its line moves", async () => {
    const known = 'throw new Error("known bug");';
    const cwd = project({
      "m.js": throwing(known, 'if (++this.calls === 2) throw new Error("second bug");'),
    });
    const { violations } = await resultOf(cwd, "check m.js --accept");
    expect(violations!.map(({ signature }) => signature.exception)).toEqual([
      "Error: known bug at m.js",
      "Error: second bug at m.js",
    ]);
    // The same text from a further line is a further bug.
    writeFileSync(join(cwd, "m.js"), `\n\n${throwing(known, `if (++this.calls === 2) ${known}`)}`);
    const moved = await resultOf(cwd, "check m.js");
    expect(moved.violations!.map(({ isKnown }) => isKnown)).toEqual([true, false]);
    expect([moved.exitCode, moved.known!.gone]).toEqual([1, [violations![1]!.id]]);
  });
});

describe.concurrent("an entry of ci that names its expected violation", () => {
  const ciWith = (model: string, violation: unknown) => {
    const runs = [{ target: "m.js", expected: "violated", violation }];
    return run(project({ "m.js": model, "muchado.config.json": JSON.stringify({ runs }) }), "ci");
  };

  test("passes with that violation, and fails with any other or with none", async () => {
    const [{ id }] = (await resultOf(project({ "m.js": turns("early") }), "check m.js --all")).violations as [
      { id: string },
    ] &
      Run["violations"];
    const outcomes = await Promise.all([
      ciWith(turns("early"), id),
      ciWith(turns("early", "late"), id),
      ciWith(turns("early", "late"), "whole"),
      ciWith(turns("early"), "bounded"),
      ciWith(turns("early"), ["whole", "bounded"]),
      ciWith(turns("early"), "hole"),
    ]);
    expect(outcomes.map(({ exitCode }) => exitCode)).toEqual([0, 1, 0, 1, 3, 64]);
  });

  test("fails if the model throws an exception", async () => {
    const { exitCode, stdout } = await ciWith(throwing("this.tpyo();", "this.calls++;"), "one-leader");
    expect([exitCode, stdout]).toEqual([1, expect.stringContaining("tpyo is not a function")]);
  });
});

test.concurrent("--skip leaves a property out, and the verdict says so", async () => {
  const config = JSON.stringify({ runs: [{ target: "m.js", skip: ["whole"] }] });
  const cwd = project({ "m.js": turns("early"), "muchado.config.json": config });
  expect((await run(cwd, "ci --reporter junit")).stdout).toMatch(/name="whole".*\s*<skipped>not checked/);
  expect((await run(cwd, "check m.js --skip whole")).stdout).toMatch(
    /^holds .*skipped, so not checked: whole/s,
  );
  expect(await resultOf(cwd, "sweep m.js --skip whole")).toMatchObject({ exitCode: 0, skipped: ["whole"] });
  expect(await run(cwd, "check m.js --skip hole")).toMatchObject({
    exitCode: 64,
    stderr: expect.stringContaining("whole"),
  });
});

test.concurrent("a sweep never goes below the least number of nodes that a harness allows", async () => {
  const harness = throwing("this.calls++;", "this.calls++;", "{ default: 2, min: 2 }").replace(
    "start: () => new Library()",
    'start(env) { if (env.peers.length === 0) throw new Error("needs two nodes"); return new Library(); }',
  );
  const words =
    "sweep m.js --bound nodes=..2,a=1,b=0,deviations=0,inputs=0,prepared=0 --faults crash=0,duplicate=0";
  const { verdict, sweep } = await resultOf(project({ "m.js": harness }), words);
  expect([verdict, sweep!.searched]).toEqual(["inconclusive", 1]);
});

/** What a run of a theorem says of its calls beside the verdict. */

import { describe, expect, it } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { judge } from "../../../../verdicts/judge/judge.ts";
import { theoremsOf } from "../../load.ts";

function run(source: string) {
  const read = theoremsOf("test.ado", source);
  if ("errors" in read) throw new Error(JSON.stringify(read.errors));
  const { model } = read.entries[0]!;
  const instance = instantiate(model);
  const properties = instance.defaultProperties;
  const told = { target: model.name, workers: 1, seconds: 0, repeat: "", properties };
  return judge(instance, explore(instance), told);
}

const counter = "ADO C { shared n : int := 0; method inc() { this.n := this.n + 1; return this.n; } }";

describe("a theorem is vacuous", () => {
  it("if all invocations fail because nobody pulls", () => {
    const app = `${counter} DApp D(o: C) { var n : int := 0; proc go() { this.n := o.inc(); } }`;
    const claim = (body: string) => `theorem t: ${body} given clients = 1, each go(), times = 1;`;
    expect(run(`${app} ${claim("never D o.n == 1")}`).vacuous).toEqual([
      "no invocation of inc ever succeeded: its client has to pull first, as inc(…)! does",
    ]);
    expect(run(`${app} ${claim("sometimes D exists c: c.idle")}`).vacuous).toEqual([]);
  });

  it("where all calls of a procedure give up", () => {
    const app = `${counter} DApp D(o: C) {
      proc inc() { s := o.inc()?; if (s != 5) { return; } return s; }
      proc never() { s := o.inc()?; return; }
    }`;
    const { vacuous } = run(
      `${app} theorem t: D implements C given clients = 1, each inc() then never(), times = 2;`,
    );
    expect(vacuous).toEqual(["no call of inc ever succeeded"]);
  });
});

it("a theorem is vacuous if every call returns FAIL, even after its write took effect", () => {
  const cell = "ADO Cell { shared n : int := 0; method set() { this.n := 1; } }";
  const app = `${cell} DApp D(o: Cell) { proc set() { o.set()!; return; } }`;
  const { vacuous } = run(`${app} theorem t: D implements Cell given clients = 1, each set(), times = 1;`);
  expect(vacuous).toEqual(["no call of set ever succeeded: each ends at `return;`, which answers FAIL"]);
});

describe("a theorem that holds says", () => {
  it("which methods return a value only sometimes", () => {
    const lock = (no: string) => `ADO Lock {
      shared isHeld : bool := false;
      method take() { if (this.isHeld) { ${no} } this.isHeld := true; return true; }
    }`;
    const theorem = "theorem t: never Lock false given clients = 1, each take(), calls = 2, times = 2;";
    expect(run(`${lock("return;")} ${theorem}`).remarks).toContain(
      "take answers a value, and nothing where it says `return;`: `return false;` says no",
    );
    expect(run(`${lock("return false;")} ${theorem}`).remarks).toHaveLength(1);
  });

  it("which fields its claim reads although no step changes them", () => {
    const of = (body: string, claim: string) =>
      run(`${counter} DApp D(o_1: C, ..., o_n: C) { var seen : int := 0; var isIn : bool := false; proc go() { ${body} } }
        theorem t: ${claim} given clients = 2, each go(), times = 2, n = 2;`).unchanged;
    const alone = "never D exists c, d: c != d && c.isIn && d.isIn";
    expect(of("seen := o_1.inc()?;", alone)).toEqual(["isIn"]);
    expect(of("if (o_1.inc()? == 1) { isIn := true; }", alone)).toBeUndefined();
    // Nobody sees what is taken back before the next operation.
    expect(of("if (o_1.inc()? == 1) { isIn := true; isIn := false; }", alone)).toEqual(["isIn"]);
    const fields = "always D o_1.n + o_2.n <= 2";
    expect(of("o_1.inc()?;", fields)).toEqual(["o_2.n"]);
    expect(of("o_1.pull(); o_1.inc();", fields)).toEqual(["o_1.n", "o_2.n"]);
    const family = "always D forall o in [o_1, ..., o_n]: o.n <= 2";
    expect(of("o_2.inc()?;", family)).toBeUndefined();
    expect(of("o_2.pull(); o_2.inc();", family)).toEqual(["o.n"]);
  });

  const told = (given: string) =>
    run(
      `${counter} DApp D(o: C) { proc inc() { return o.inc()?; } } theorem t: D implements C given ${given};`,
    );
  const remarks = (given: string) => told(given).remarks;

  it("how its calls end", () => {
    expect(remarks("clients = 1, each inc(), times = 1, fails = 0")).toEqual([
      "steps that end a call: inc 1 with an answer and 0 with FAIL",
    ]);
    expect(remarks("clients = 1, each inc(), times = 1")).toEqual([
      "steps that end a call: inc 1 with an answer and 2 with FAIL",
    ]);
  });

  it("which bounds the search has exhausted", () => {
    expect(told("clients = 1, each inc(), times = 1, fails = 0").usedUp).toBeUndefined();
    expect(told("clients = 1, each inc(), calls = 2, times = 1, fails = 0").usedUp).toEqual(["times"]);
  });

  it("that logical times ran out, and suggests a larger `--bound times`", () => {
    expect(remarks("clients = 1, each inc(), calls = 2, times = 1, fails = 0")?.slice(1)).toEqual([
      "steps that find no time left: 1; with more times there may be more to see (--bound times=2)",
    ]);
  });
});

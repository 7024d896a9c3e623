import { describe, expect, test } from "vitest";
import { overOf } from "../../../../../models/catalog.ts";
import type { Assignments } from "../../../../modelling/model/assignments.ts";
import { type Instance, instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { judge } from "../../../../verdicts/judge/judge.ts";
import { theoremsOf } from "../../load.ts";

const OBJECTS = `
ADO Counter { shared n : int := 0; method add() { this.n := this.n + 1; } method get() { return this.n; } }
ADO Cell {
  shared x : int := 0; shared y : int := 0; shared served : [bool] := [];
  method write(v) { this.x := v; }
  method read() { return this.x; }
  method bid(b) { if (b > this.x) { this.x := b; } return this.x == b; }
  method left() { this.x := this.y + 1; }
  method right() { this.y := this.x + 1; }
  method once() { if (!this.served[request]) { this.served[request] := true; this.x := this.x + 1; } }
}
ADO Lock {
  shared holder : int := 0;
  method take() { if (this.holder == 0) { this.holder := me; } return this.holder == me; }
  method free() { this.holder := 0; }
}`;

function instanceOf(
  procedures: string,
  theorem: string,
  bounds: Assignments = {},
  faults: Assignments = {},
): Instance {
  const source = `${OBJECTS} DApp App(counter: Counter, cell: Cell, lock: Lock) { ${procedures} } theorem t: ${theorem};`;
  const read = theoremsOf("app.ado", source, overOf);
  if ("errors" in read) throw new Error(read.errors[0]!.message);
  return instantiate(read.entries[0]!.model, bounds, faults);
}

function runOf(instance: Instance, maxStates = 500_000) {
  const circumstances = {
    target: "t",
    workers: 1,
    seconds: 0,
    repeat: "",
    properties: instance.defaultProperties,
  };
  return judge(instance, explore(instance, { maxStates }), circumstances);
}

const TWO = "always App true given clients = 2, each p()";
const BARRIER = "proc p() { counter.add()!; while (counter.get()! < 2) {} }";
const LOCKED = "proc p() { if (!lock.take()+) { return; } cell.write(cell.read()+ + 1)+; lock.free()!; }";

describe("a theorem without a bound on times", () => {
  test.each([
    ["calls that are made once", "proc p() { counter.add()!; counter.add()?; }"],
    ["retries of writes", "proc p() { cell.write(me)+; }"],
    ["a value that is read and raised", "proc p() { cell.write(cell.read()+ + 1)+; }"],
    ["requests that are remembered", "proc p() { cell.once()!!; }"],
    ["a lock that is waited for", "proc p() { while (!lock.take()+) {} lock.free()+; }"],
  ])("holds for any number of times with %s", (_, procedures) => {
    const run = runOf(instanceOf(procedures, `${TWO}, lost = 1`));
    expect(run).toMatchObject({ verdict: "holds", unbounded: ["times"], vacuous: [] });
    expect([run.bounds.times, run.usedUp, run.warnings]).toEqual([undefined, undefined, undefined]);
  });

  test.each([
    ["retries that add again", "proc p() { counter.add()+; }", TWO, 3],
    ["retries as fresh requests", "proc p() { cell.once()+; }", TWO, 3],
    ["lost answers", "proc p() { counter.add()+; }", `${TWO}, lost = 2`, 5],
    [
      "retries that only grow in turn",
      "proc p() { if (me == 1) { cell.left()+; } else { cell.right()+; } }",
      TWO,
      3,
    ],
    [
      "retries that only grow in turn, late in a call",
      "proc p() { lock.take()+; counter.get()+; if (me == 1) { cell.left()+; } else { lock.free()+; cell.right()+; } }",
      TWO,
      4,
    ],
    [
      "a loop that reads, and retries its write",
      "proc p() { while (true) { x := cell.read()+; if (cell.write(x + 1)? != FAIL) { break; } } }",
      TWO,
      5,
    ],
    [
      "rivals that outbid each other",
      "proc p() { b := me; while (!(cell.bid(b)! && cell.read()! == b)) { b := b + 2; } }",
      TWO,
      6,
    ],
    ["calls that wait for each other", BARRIER, `${TWO}, fails = 1`, 5],
    [
      "a wait that is counted",
      "proc p() { while (!lock.take()!) { counter.add()!; } lock.free()!; }",
      TWO,
      5,
    ],
    ["counted failures, which may skip times", "proc p() { cell.write(me)!; }", `${TWO}, fails = 1`, 3],
    [
      "a claim that calls can return",
      "proc p() { cell.write(me)+; }",
      "App returns given clients = 2, each p()",
      3,
    ],
  ])("chooses enough times for %s", (_, procedures, theorem, times) => {
    const run = runOf(instanceOf(procedures, theorem));
    expect(run).toMatchObject({ verdict: "holds", bounds: { times }, vacuous: [] });
    expect([run.unbounded, run.warnings]).toEqual([undefined, undefined]);
  });

  test("recomputes the number of logical times when bounds or fault budgets are overridden", () => {
    const timesAt = (bounds: Assignments, faults: Assignments) =>
      instanceOf("proc p() { cell.write(me)+; }", TWO, bounds, faults).bounds.times;
    expect([
      timesAt({}, { fails: 0 }),
      timesAt({}, { fails: 1 }),
      timesAt({ clients: 3, calls: 2 }, { fails: 1 }),
    ]).toEqual([undefined, 3, 7]);
    expect(timesAt({ times: 2 }, {})).toBe(2);
  });

  test("finds a violation that needs consecutive calls, which `times = 3` misses", () => {
    const claim = "never App cell.x == 2 && lock.holder == 0 given clients = 2, each p(), fails = 0";
    expect(runOf(instanceOf(LOCKED, claim, { times: 3 })).verdict).toBe("holds");
    expect(runOf(instanceOf(LOCKED, claim)).verdict).toBe("violated");
  });
});

describe("a warning about too few logical times", () => {
  const warningsOf = (...given: Parameters<typeof instanceOf>) => runOf(instanceOf(...given)).warnings;

  test("says how many calls succeed within the stated times", () => {
    expect(warningsOf(LOCKED, `${TWO}, times = 3, fails = 0`)).toEqual([
      "no run has more than 1 of the 2 calls succeed one after another, since times=3 is too few. For 2, they need times=4. Leave `times` out of the theorem.",
    ]);
    expect(warningsOf(LOCKED, `${TWO}, times = 4, fails = 0`)).toBeUndefined();
  });

  test("names the sequence of calls that cannot succeed, if shorter calls can", () => {
    expect(
      warningsOf(`${LOCKED} proc q() { counter.get()?; }`, `${TWO} | q(), times = 3, fails = 0`),
    ).toEqual([
      expect.stringMatching(/^no run has c1's p\(\) and then c2's p\(\) succeed, since times=3 is too few/),
    ]);
  });

  test("suggests enough times for calls that wait for each other", () => {
    expect(warningsOf(BARRIER, `${TWO}, times = 3`)).toEqual([expect.stringContaining("they need times=4")]);
    expect(warningsOf(BARRIER, `${TWO}, times = 4`)).toBeUndefined();
  });

  test("says that a `returns` claim is not judged if no time is left over", () => {
    const warnings = (times: number) =>
      warningsOf("proc p() { cell.write(1)+; }", `App returns given clients = 1, each p(), times = ${times}`);
    expect([warnings(1), warnings(2)]).toEqual([[expect.stringContaining("is not judged")], undefined]);
  });

  test("names the order of two different calls that is impossible with too few ballots", () => {
    const theorem =
      "always App true over multi-paxos(nodes = 2, ballots = 2) given clients = 2, client 1 r(), client 2 w(), fails = 0";
    expect(warningsOf("proc r() { cell.read()!; } proc w() { cell.write(1)!; }", theorem)).toEqual([
      expect.stringMatching(/^no run has c2's w\(\) and then c1's r\(\) succeed.* ballots=3\.$/),
    ]);
  });

  test("is not given for calls that fail because a lock is taken", () => {
    expect(warningsOf("proc p() { if (!lock.take()!) { return; } }", `${TWO}, times = 2`)).toBeUndefined();
  });

  test("suggests `--bound times` if a search with unbounded times hits a limit", () => {
    const { warnings } = runOf(instanceOf("proc p() { cell.write(me)+; }", TWO), 5);
    expect(warnings).toEqual([expect.stringContaining("--bound times=N")]);
  });

  test("is not given with a witness or a violation", () => {
    expect(
      warningsOf(LOCKED, "sometimes App cell.x == 1 given clients = 2, each p(), times = 2"),
    ).toBeUndefined();
    expect(
      warningsOf(LOCKED, "never App cell.x == 1 given clients = 2, each p(), times = 2"),
    ).toBeUndefined();
  });

  test("suggests more ballots if the theorem runs over a protocol", () => {
    const over = (ballots: number) =>
      `always App true over multi-paxos(nodes = 2, ballots = ${ballots}) given clients = 2, client 1 p() then p(), client 2 q(), fails = 0`;
    const procedures = "proc p() { cell.write(1)+; } proc q() {}";
    expect(warningsOf(procedures, over(2))).toEqual([
      expect.stringMatching(/2 of the 3 calls .* Try --bound ballots=3\.$/),
    ]);
    expect(warningsOf(procedures, over(3))).toBeUndefined();
  });
});

describe("overriding the numbers of a theorem", () => {
  const procedures = "proc p() { for i in 0..TRIES { counter.add()?; } }";
  const stated = "always App counter.n <= 2 given clients = 1, each p(), TRIES = 2, times = 4";
  const figures = ({ verdict, states, transitions }: ReturnType<typeof runOf>) => [
    verdict,
    states,
    transitions,
  ];

  test.each([
    [{ clients: 2 }, {}, stated.replace("clients = 1", "clients = 2")],
    [{ calls: 2 }, {}, `${stated}, calls = 2`],
    [{ TRIES: 3 }, {}, stated.replace("TRIES = 2", "TRIES = 3")],
    [{ methods: 1 }, {}, `${stated}, methods = 1`],
    [{}, { fails: 1 }, `${stated}, fails = 1`],
  ])("the bounds %o and faults %o act as if they were written in the theorem", (bounds, faults, written) => {
    const changed = instanceOf(procedures, stated, bounds, faults);
    expect(changed).toMatchObject({ bounds, budgets: faults });
    expect(figures(runOf(changed))).toEqual(figures(runOf(instanceOf(procedures, written))));
  });

  test("the report states the changed theorem", () => {
    expect(runOf(instanceOf(procedures, stated, { TRIES: 1 })).theorem).toMatch(/TRIES = 1$/);
  });

  test.each([
    [{ clients: 2 }, "t: with clients=2, client 2 has no calls"],
    [{ clients: 0 }, "`clients` must be a number of at least 1"],
    [{ calls: 2 }, "calls=2 changes nothing"],
    [{ client: 2 }, 't has no bound "client"; its bounds: clients, calls, times, methods, TRIES'],
  ])("the override %o is refused", (bounds, message) => {
    expect(() => instanceOf(procedures, stated.replace("each", "client 1"), bounds)).toThrow(message);
  });
});

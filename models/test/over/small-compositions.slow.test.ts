import { describe, expect, test } from "vitest";
import { explore, instantiate, judge } from "../../../src/index.ts";
import { adoObjectLines } from "../../../src/reports/traces/tree-text.ts";
import { theoremsOf } from "../../../src/systems/language/load.ts";
import { documentsOf } from "../../../src/verdicts/trace/test/fixtures/documents.ts";
import { loadCatalog, overOf } from "../../catalog.ts";
import { type Composition, theoremOf } from "../../over/compositions.ts";
import { paxosRules } from "../../protocols/paxos-rules.ts";
import { account, expectViolatedOver, find, run, small } from "../fixtures/compositions.ts";

describe("a program over a protocol", () => {
  test("has the same violation as on the ADO", () => {
    for (const over of [undefined, small])
      expect(run(find("lock-taken-over"), over).violations).toHaveLength(1);
  });

  test.each([
    ["return;", "complete"],
    ["abort;", "violation"],
  ])("may give up a call that timed out, but not abort it: %s", (statement, ending) => {
    const source = `ADO Cell { shared v : int := 0; method set() { this.v := 1; } method get() { return this.v; } }
      DApp A(c: Cell) { proc set() { if (c.set()? == FAIL) { ${statement} } } proc get() { return c.get()?; } }
      theorem t: A implements Cell over multi-paxos(nodes = 2, ballots = 2, entries = 1)
        given clients = 1, each set() then get();`;
    const read = theoremsOf("a.ado", source, overOf);
    if ("errors" in read) throw new Error(read.errors[0]!.message);
    expect(explore(instantiate(read.entries[0]!.model)).ending).toBe(ending);
  });

  test("has a trace that tells what the client asks and what the nodes do", () => {
    const { model } = theoremOf(find("lock-taken-over"), small);
    const instance = instantiate(model);
    const properties = instance.defaultProperties;
    const told = { target: "", workers: 1, seconds: 0, repeat: "", properties };
    const [found] = judge(instance, explore(instance), told).properties;
    expect(found!.trace!.steps.map(({ label }) => label).slice(0, 12)).toEqual([
      "call(move: c1: enter())",
      "pull(move: c1: lk.pull() begins with round 1)",
      "lk.promise(message: prepare{ballot: 1}, at: n2)",
      "lk.promise(message: prepare{ballot: 1}, at: n1)",
      "lk.becomeLeader(ballot: 1, quorum: {n1, n2})",
      "invoke(move: c1: lk.tryAcquire() = true)",
      "push(move: c1: lk.push() begins)",
      "lk.accept(message: accept{ballot: 1, index: 1, data: [m1.1]}, at: n2)",
      "lk.accept(message: accept{ballot: 1, index: 1, data: [m1.1]}, at: n1)",
      "answer(move: c1: lk.push() = true, returns)",
      "call(move: c2: enter())",
      "pull(move: c2: lk.pull() begins with round 2)",
    ]);
  });

  test.each([
    [small, [1, 2]],
    ["raft(servers = 2, terms = 2, entries = 1)", [2, 1]],
  ])("shows its objects as on the ADO, over %s", (over, clients) => {
    const { trace, nodes } = documentsOf(theoremOf(find("lock-taken-over"), over).model).get("never")!;
    const seen = [trace.first, ...trace.steps].map(({ objects }) => objects!.flatMap(adoObjectLines));
    const changes = seen.filter((lines, i) => `${lines}` !== `${seen[i - 1]}`);
    const turn = (before: string, me: number): string[][] => [
      [`lk: owner = ${before}, owned by c${me}`, `└ pulled by c${me}`],
      [`lk: owner = ${before}, owned by c${me}`, `└ pulled by c${me}`, `  └ owner = Some(${me})`],
      // It is committed before the client knows.
      [`lk: owner = Some(${me}), owned by c${me}`],
      [`lk: owner = Some(${me})`],
    ];
    const [one, other] = clients as [number, number];
    expect(changes).toEqual([["lk: owner = None"], ...turn("None", one), ...turn(`Some(${one})`, other)]);
    expect(nodes).toEqual(["n1", "n2", "c1", "c2", "lk"]);
    const pull = trace.steps.find(({ action }) => action === "pull");
    expect(pull!.nodes[0]).toBe(`c${one}`);
    // The client asks, and the node beside it sends.
    const asked = trace.steps.filter(({ nodes: [actor] }) => actor!.startsWith("c"));
    for (const { node } of asked.flatMap(({ transfers }) => transfers)) expect(node).toMatch(/^n/);
  });
});

describe("the report on the calls of a theorem over a protocol", () => {
  const one = "multi-paxos(nodes = 1, ballots = 1, entries = 1)";

  test("says how many calls end with an answer and how many with FAIL", () => {
    const { vacuous, remarks } = account("return o.inc()?;", one, "clients = 1, each inc(), fails = 0");
    expect(vacuous).toEqual([]);
    expect(remarks).toEqual([
      "steps that end a call: inc 1 with an answer and 0 with FAIL",
      expect.stringMatching(/^no request arrives late/),
    ]);
  });

  test.each([
    ["multi-paxos(nodes = 1, ballots = 2, entries = 1)", "ballot", "ballots"],
    ["raft(servers = 2, terms = 2, entries = 1)", "term", "terms"],
  ])("says that no call succeeds because the rounds run out, over %s", (over, round, bound) => {
    const { vacuous, remarks } = account(
      "if (o.get()? == FAIL || o.get()? == FAIL) { return; } return o.inc()?;",
      over,
    );
    expect(vacuous).toContain("no call of inc ever succeeded");
    expect(remarks?.[0]).toMatch(/^steps that end a call: inc 0 with an answer and [1-9]\d* with FAIL$/);
    expect(remarks?.[1]).toMatch(
      RegExp(
        `^steps that find no ${round} left: [1-9]\\d*; with more ${bound} there .* \\(--bound ${bound}=3\\)$`,
      ),
    );
  });

  test("counts a call that ends in the step that wins its election", () => {
    const { vacuous, remarks } = account("if (o.pull() == FAIL) { return; } return 1;", one);
    expect(vacuous).toEqual(["action o.accept never happened"]);
    expect(remarks?.[0]).toMatch(/^steps that end a call: inc 1 with an answer/);
  });

  test("says that a leader has no room for a method", () => {
    expect(account("o.pull(); o.inc(); o.get(); return o.push();", one).vacuous).toEqual([
      "no invocation of get ever succeeded: its client may invoke no more methods from one pull to the next",
    ]);
  });
});

/** Of two theorems, the one on the ADO holds and is no part of a composed theorem; the other one is violated. */
function expectToShowOnTheNetworkOnly(source: string): void {
  const read = theoremsOf("test.ado", source, overOf);
  if ("errors" in read) throw new Error("the program has errors");
  const [onAdo, onNetwork] = read.entries.map(({ model }) => explore(instantiate(model)).violations);
  expect(onAdo).toEqual([]);
  expect(onNetwork).toHaveLength(1);
  expect(read.entries[0]!.model.composes).toBeUndefined();
}

test("a read at a leader without a push can be stale over a protocol, but not on the ADO", () => {
  const source = `
    ADO R { shared v : int := 0; method set(n) { this.v := n; } method get() { return this.v; } }
    DApp Local(x: R) {
      proc lead() { x.pull(); }
      proc get() { r := x.get(); if (r == FAIL) { return; } return r; }
      proc set(n) { if (x.set(n)? == FAIL) { return; } }
    }
    theorem ado: Local implements R
      given clients = 2, client 1 lead() then get(), client 2 set(1), times = 2, methods = 1, lost = 2;
    counterexample network: Local implements R over ${small}
      given clients = 2, client 1 lead() then get(), client 2 set(1);`;
  expectToShowOnTheNetworkOnly(source);
});

test("a client can learn late that its call took effect over a protocol, but not on the ADO", () => {
  const claim = "always Telling x.v == 1 ==> (exists c: c.done || c.failed)";
  const source = `
    ADO R { shared v : int := 0; method set(n) { this.v := n; } }
    DApp Telling(x: R) {
      var done : bool := false;
      var failed : bool := false;
      proc set(n) { if (x.set(n)? == FAIL) { this.failed := true; } else { this.done := true; } }
    }
    theorem ado: ${claim} given clients = 2, each set(1), times = 2, methods = 1, lost = 2;
    counterexample network: ${claim} over ${small} given clients = 2, each set(1);`;
  expectToShowOnTheNetworkOnly(source);
});

test("a protocol that commits with one acceptor breaks the program that runs over it", () => {
  expectViolatedOver((_, bounds) => paxosRules(bounds, { commit: 1 }));
});

/** What is said when the theorem is run over something. */
function refusal(over: string, { claim = "KVDirect implements KV", bounds = "" } = {}): string {
  const one: Composition = {
    ...find("KV_direct"),
    claim,
    given: `clients = 2, each get("a")${bounds}`,
    over: [over],
  };
  try {
    instantiate(theoremOf(one, over).model);
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error(`nothing is wrong with ${over}`);
}

describe("a theorem over a protocol", () => {
  test("is refused if the protocol serves no clients or does not exist", () => {
    expect(refusal("single-paxos")).toContain("it decides one value once");
    expect(refusal("chain-replication")).toContain("cannot become its owner by pulling");
    expect(refusal("paxos")).toContain("there is no protocol called paxos that programs can run over");
    expect(refusal("hope")).toContain("there is no protocol called hope");
  });

  test("is refused with bounds that the protocol does not have or cannot take", () => {
    expect(refusal("multi-paxos(rounds = 2)")).toBe(
      'composed: over multi-paxos: there is no bound "rounds"; its bounds: nodes, ballots, entries',
    );
    expect(refusal("multi-paxos(ballots = 9)")).toContain("ballots = 9 is not in 1..6");
    expect(refusal("multi-paxos(nodes = 1)")).toContain("2 clients are more than 1 nodes");
    expect(refusal("multi-paxos", { bounds: ", times = 2" })).toContain("`times` bounds the ADO");
  });

  test("is refused if it claims that calls return", () => {
    expect(refusal("multi-paxos", { claim: "KVDirect returns" })).toContain("a question about the ADO");
  });

  test("can ask every protocol of the catalog whether it serves clients", async () => {
    const protocols = (await loadCatalog("multi-paxos")).filter(({ kind }) => kind === "protocol");
    for (const { model, over } of protocols)
      expect([model.name, over?.kind]).toEqual([model.name, expect.any(String)]);
  });
});

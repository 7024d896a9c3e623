import { expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { muchado } from "../fixtures/command.ts";
import { project, proof } from "../fixtures/prove-command.ts";

const counter = (invariant = "") => `
ADO Counter { shared n := 0; method add(x) { if (x > 0) { this.n := this.n + x; } } }
DApp App(counter: Counter) { ${invariant} proc add(x) { counter.add(x)!; } }
theorem natural: always App counter.n >= 0 given clients = 2, each add(1);
theorem grows: sometimes App counter.n > 0 given clients = 1, each add(1);
`;

test("prove takes the safety theorems of a file, and leaves the others to check", async () => {
  const here = project("", { "counter.ado": counter() });
  const { stdout, stderr, exitCode } = await muchado(["prove", "counter.ado", "--infer"], here);
  expect(exitCode).toBe(0);
  expect(stdout).toContain(
    "at all these sizes: always App counter.n >= 0\n  each client may call add(x) in any order",
  );
  expect(stdout).toContain("it needs no guessed invariant");
  expect(stderr).toContain("left to muchado check: grows");
  const json = await muchado(["prove", "counter.ado:natural", "--json", "--bound", "clients=3"], here);
  expect(schemaErrors("prove", JSON.parse(json.stdout))).toBeNull();
  expect(JSON.parse(json.stdout).proofs[0]).toMatchObject({
    verdict: "proved",
    free: [],
    fixed: { clients: 3 },
  });
  expect((await muchado(["prove", "counter.ado:grows"], here)).stderr).toContain(
    "cannot be proved: a proof covers implements, always and never",
  );
});

test("a false invariant fails both a check and a proof", async () => {
  const here = project("", { "counter.ado": counter("invariant small: counter.n < 2;") });
  const checked = await muchado(["check", "counter.ado:natural"], here);
  expect(checked.exitCode).not.toBe(0);
  expect(checked.stdout).toMatch(/small is false[\s\S]*reached by 4 steps/);
  expect(await proof(here, "counter.ado:natural")).toMatchObject({ exitCode: 2, verdict: "not inductive" });
});

test("a proof is an entry of ci, with a certificate", async () => {
  const config = { proofs: [{ target: "counter.ado:natural" }], certificates: "certificates" };
  const here = project("", { "counter.ado": counter(), "muchado.config.json": JSON.stringify(config) });
  expect(await muchado(["ci", "--certify"], here)).toMatchObject({ exitCode: 0 });
  expect(await muchado(["ci"], here)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining("proved"),
  });
});

test.runIf(isLong)("proofs of a program and of a protocol give a conclusion for all sizes", async () => {
  const { stdout, exitCode } = await muchado(["prove", "mutex", "cas-paxos"], project(""));
  expect(exitCode).toBe(0);
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(
    /at all these sizes: never Critical .*, over cas-paxos \(clients=any.*; each cluster: nodes=any.* This rests on/,
  );
});

const family = (claim: string, given = "", body = "") => `
const QUORUM = 2;
ADO R { shared v := 0; method set() { this.v := 1; } }
DApp W(r_1: R, ..., r_n: R) { proc go() { r_1.set()!; ${body} } }
theorem t: ${claim} given clients = 1, each go(), n = 3${given};`;

test.for([
  [
    family("always W QUORUM >= 2", ", QUORUM = n / 2 + 1"),
    /\(clients=any; [\s\S]*given n = 3, QUORUM = n \/ 2 \+ 1/,
  ],
  [family("always W r_2.v == 0"), /\(clients=any, n=any; [\s\S]*r_2.v == 0, for n >= 2/],
  [family("always W r_1.v < 2", "", "invariant false;"), /warning: .* this invariant says nothing/],
] as const)("the proof of a program says what it leaves out, case %#", async ([source, said]) => {
  const { stdout } = await muchado(["prove", "family.ado"], project("", { "family.ado": source }));
  expect(stdout).toMatch(/^proved /);
  expect(stdout).toMatch(said);
});

test.for([[], ["--max-states", "1"]])(
  "a procedure that always gives up makes a proof vacuous, with %j",
  async (flags) => {
    const source = `
    ADO C { shared v := 0; method set(n) { this.v := n; } }
    DApp A(c: C) { proc set(n) { c.set(n + 1)!; return; } }
    theorem t: A implements C given clients = 2, each set(1);`;
    expect(await muchado(["prove", "a.ado", ...flags], project("", { "a.ado": source }))).toMatchObject({
      exitCode: 3,
    });
  },
);

import { expect, test } from "vitest";
import { folder, muchado } from "../fixtures/command.ts";

function check(body: string, claim: string) {
  const cwd = folder({
    "a.ado": `ADO R { shared v : int := 0; method set(x) { this.v := x; } }
      DApp A(a: R, b: R) { var n : int := 0; proc p() { ${body} } }
      theorem t: ${claim}, clients = 1, each p();`,
  });
  return muchado(["check", "a.ado", "--workers", "1"], { cwd });
}

const returns = "every A returns given times = 2";

test("under fairness, a loop that retries calls on two objects until both succeed terminates", async () => {
  expect((await check("while (a.set(1)? == FAIL || b.set(1)? == FAIL) {}", returns)).exitCode).toBe(0);
});

test("checking a liveness theorem reports a division by zero after a pull, and exits with 70", async () => {
  const { exitCode, stdout } = await check("a.pull(); n := 1 / n;", returns);
  expect(stdout).toContain("this is divided by 0");
  expect(exitCode).toBe(70);
});

test("a single client over Raft is not vacuous, though no leader steps down", async () => {
  const claim = "never A a.v == 2 over raft(servers = 3, terms = 2, entries = 1) given crashes = 0";
  expect((await check("a.set(1)?;", claim)).exitCode).toBe(0);
});

import { expect, test } from "vitest";
import { folder, muchado } from "../test-command.ts";

test("In a fair run, one object does not fail for ever while another one answers", async () => {
  const cwd = folder({
    "both.ado": `ADO R { shared v : int := 0; method set(x) { this.v := x; } }
      DApp A(a: R, b: R) { proc p() { while (a.set(1)? == FAIL || b.set(1)? == FAIL) {} } }
      theorem t: every A returns given clients = 1, each p(), times = 2;`,
  });
  expect((await muchado(["check", "both.ado", "--workers", "1"], { cwd })).exitCode).toBe(0);
});

import { expect, it } from "vitest";
import { stuck } from "../fixtures/returning.ts";

it("a call that retries for ever on a growing counter is reported as out of logical times", () => {
  const counter = "ADO C { shared n : int := 0; method add() { this.n := this.n + 1; return this.n; } }";
  const app = "DApp D(o: C) { proc go() { while (o.add()? != 0) { } } }";
  const given = "clients = 1, each go(), times = 2, fails = 0";
  expect(stuck(`${counter} ${app} theorem t: D returns given ${given};`)).toBe(
    "c1's go cannot return from here in the times left",
  );
});

it("a call that fills a map for ever is reported as out of logical times", () => {
  const log = "ADO L { shared seen : [bool] := []; method note() { seen[request] := true; return false; } }";
  const app = "DApp D(o: L) { proc go() { while (!o.note()!!) { } } }";
  const given = "clients = 1, each go(), times = 2, fails = 0";
  expect(stuck(`${log} ${app} theorem t: D returns given ${given};`)).toMatch(/in the times left$/);
});

it.each([
  [0, null],
  [1, "c2's go can never return from here"],
])("with %i crashes, a call that waits for a lock gets the result: %s", (crashes, why) => {
  const lock = `ADO L {
    shared holder : int := 0;
    method acquire() { if (this.holder == 0) { this.holder := me; } return this.holder == me; }
    method release() { if (this.holder == me) { this.holder := 0; } }
  }`;
  const app = "DApp D(l: L) { proc go() { while (!l.acquire()!!) { } l.release()!!; } }";
  const given = `clients = 2, crashes = ${crashes}, each go(), times = 3`;
  expect(stuck(`${lock} ${app} theorem t: D returns given ${given};`)).toBe(why);
});

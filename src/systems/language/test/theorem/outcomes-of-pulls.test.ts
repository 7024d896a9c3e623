/** What pulls may come to, by the published rules, in programs that tell the outcomes apart. */

import { describe, expect, it } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { compileTheorem } from "../../compile/compile-theorem.ts";
import { theoremModel } from "../../theorem/theorem-model.ts";
import { typedProgram } from "../fixtures/typed-program.ts";

/** Whether the only theorem of a program is true. */
function isTrue(text: string, faults: { readonly [name: string]: number } = {}): boolean {
  const typed = typedProgram(text);
  const compiled = compileTheorem(typed, [...typed.names.theorems.values()][0]!);
  const { ending, violations, witnesses } = explore(instantiate(theoremModel(compiled), {}, faults));
  expect(["complete", "violation"]).toContain(ending);
  return compiled.claim.kind === "sometimes" ? witnesses.length > 0 : violations.length === 0;
}

const register = "ADO R { shared v : int := 0; method set(n) { this.v := n; return n; } }\n";

describe("a pull", () => {
  /** Client 1 claims and commits; the specification allows so many claims of others in between. */
  const fence = (between: number) => `${register}
    ADO Fence {
      shared later : int := 0;
      method claim() { if (me == 1) { this.later := 0; } else { this.later := this.later + 1; } return 1; }
      method commit() { if (this.later <= ${between}) { return 1; } return 0; }
    }
    DApp A(o: R) {
      proc claim() { s := o.pull(); if (s == FAIL) { return; } v := o.set(1); return 1; }
      proc commit() { return o.push(); }
    }`;
  const claims = (given: string) =>
    `theorem t: A implements Fence given client 1 claim() then commit(), ${given};`;

  it("may skip a time, at which another pull then succeeds without pre-empting the owner", () => {
    const two = "clients = 2, client 2 claim()";
    expect(isTrue(`${fence(0)} ${claims(`${two}, times = 4`)}`)).toBe(false);
    expect(isTrue(`${fence(1)} ${claims(`${two}, times = 4`)}`)).toBe(true);
    expect(isTrue(`${fence(0)} ${claims(`${two}, times = 1`)}`)).toBe(true);
  });

  it("may skip several times, as one of the failures that are counted", () => {
    const three = "clients = 3, client 2 claim(), client 3 claim()";
    expect(isTrue(`${fence(1)} ${claims(`${three}, times = 3`)}`)).toBe(false);
    expect(isTrue(`${fence(1)} ${claims(`${three}, times = 3, fails = 1`)}`)).toBe(false);
    expect(isTrue(`${fence(1)} ${claims(`${three}, times = 3, fails = 0`)}`)).toBe(true);
  });

  it("may fail and use up the latest time, which the next pull wins and can push at", () => {
    const app = `${register}DApp A(o: R) { var r : int := 0; proc go() {
      a := o.pull(); if (a != FAIL) { return; }
      b := o.pull(); if (b == FAIL) { return; }
      d := o.set(1); e := o.push(); if (e != FAIL) { this.r := 1; }
    } }`;
    const given = "given clients = 1, each go(), times = 1, fails";
    expect(isTrue(`${app} theorem t: never A exists c: c.r == 1 ${given} = 1;`)).toBe(false);
    expect(isTrue(`${app} theorem t: never A exists c: c.r == 1 ${given} = 0;`)).toBe(true);
  });

  it("keeps its client the owner if it gets an earlier time and that client owns the latest time", () => {
    const app = `${register}DApp A(o: R) { var r : int := 0; proc go() {
      a := o.pull(); if (a != FAIL) { return; }
      b := o.pull(); if (b == FAIL) { return; }
      c := o.pull(); if (c == FAIL) { return; }
      d := o.set(1); if (d == FAIL) { return; }
      e := o.push(); if (e != FAIL) { this.r := 1; }
    } }`;
    const theorem =
      "theorem t: never A exists c: c.r == 1 given clients = 1, each go(), times = 2, fails = 1;";
    expect(isTrue(`${app} ${theorem}`)).toBe(false);
  });
});

describe("a `returns` claim holds for a call that can only end", () => {
  const app = `${register}DApp A(o: R) { var r : int := 0;
    proc insist() { a := o.pull(); b := o.set(1); c := o.push(); while (c != FAIL) { b := o.set(1); c := o.push(); } }
  }`;
  const theorem = (given: string) =>
    `${app} theorem t: A returns given clients = 1, each insist(), times = 2, ${given};`;

  it("by a failure, unless `fails = 0` forbids failures", () => {
    expect(isTrue(theorem("lost = 0"))).toBe(true);
    expect(isTrue(theorem("fails = 1"))).toBe(true);
    expect(isTrue(theorem("fails = 0"))).toBe(false);
  });

  it("by a lost answer", () => {
    expect(isTrue(theorem("fails = 0, lost = 1"))).toBe(true);
  });

  it("by a failure, if the check overrides the theorem's `fails = 0`", () => {
    expect(isTrue(theorem("fails = 0"), { fails: 1 })).toBe(true);
  });
});

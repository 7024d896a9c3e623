/** The fault `late` on small programs. `late-requests.slow.test.ts` compares it with a network that is written out. */

import { describe, expect, test } from "vitest";
import { overOf } from "../../../../../models/catalog.ts";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { enabledSteps, initialStates } from "../../../../modelling/model/plain.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { judge } from "../../../../verdicts/judge/judge.ts";
import { theoremsOf } from "../../load.ts";

function run(source: string, faults = {}) {
  const read = theoremsOf("test.ado", source, overOf);
  if ("errors" in read) throw new Error(JSON.stringify(read.errors));
  const instance = instantiate(read.entries[0]!.model, {}, faults);
  const circumstances = { target: "t", workers: 1, seconds: 0, repeat: "" };
  return judge(instance, explore(instance), { ...circumstances, properties: instance.defaultProperties });
}

/** A client sets a register to 1 by `form` and then to 2. Only a late request can bring the 1 back. */
const overwriting = (form: string, given = "", over = ""): string => `
  ADO Register { shared v : int := 0; method set(n) { this.v := n; } }
  DApp Writer(x: Register) {
    var isDone : bool := false;
    proc write() { x.set(1)${form}; x.set(2)!; this.isDone := true; }
  }
  theorem t: always Writer forall c: c.isDone ==> x.v == 2 ${over} given clients = 1, each write()${given};`;

describe("a late request", () => {
  test.each(["?", "+", "!!"])("can overwrite a later write if its call has the form %s", (form) => {
    expect(run(overwriting(form, ", lost = 1")).verdict).toBe("holds");
    expect(run(overwriting(form, ", late = 1")).verdict).toBe("violated");
    expect(run(overwriting(form), { late: 1 }).verdict).toBe("violated");
    expect(run(overwriting(form, ", late = 1"), { late: 0 }).verdict).toBe("holds");
  });

  test("is never sent by a call with !, so a theorem that asks for one is vacuous", () => {
    const { verdict, vacuous, warnings } = run(overwriting("!", ", late = 1"));
    expect({ verdict, vacuous }).toEqual({ verdict: "holds", vacuous: [expect.stringContaining("late")] });
    expect(warnings).toEqual([expect.stringContaining("only calls with `?`, `+` or `!!`")]);
  });

  test("arrives although the bounded times are used up", () => {
    expect(run(overwriting("?", ", times = 1, late = 1")).verdict).toBe("violated");
  });

  const counter = (form: string, claim: string, given: string): string => `
    ADO Counter {
      shared n : int := 0;
      shared by : int := 0;
      shared served : [bool] := [];
      method add() { if (!this.served[request]) { this.served[request] := true; this.n := this.n + 1; this.by := me; } }
    }
    DApp Adder(o: Counter) { proc add() { o.add()${form}; } proc rest() {} }
    theorem t: ${claim} given clients = 2, client 1 rest(), client 2 add(), fails = 0, ${given};`;

  test("keeps the request id and the client id of the original call", () => {
    expect(run(counter("!!", "always Adder o.n <= 1 && o.by != 1 && o.by <= 2", "late = 2")).verdict).toBe(
      "holds",
    );
    expect(run(counter("+", "always Adder o.n <= 1", "late = 1")).verdict).toBe("violated");
  });

  test("is carried out at most once", () => {
    const forgetful = (form: string) =>
      counter(form, "always Adder o.n <= 1", "late = 2, times = 2").replace("!this.served[request]", "true");
    expect(run(forgetful("?")).verdict).toBe("holds");
    expect(run(forgetful("!!")).verdict).toBe("violated");
  });

  test("can arrive after its client has crashed", () => {
    const source = `
      ADO Flag { shared isSet : bool := false; shared wasSeenUnset : bool := false;
        method set() { this.isSet := true; } method look() { this.wasSeenUnset := !this.isSet; } }
      DApp A(f: Flag) { proc set() { f.set()!!; } proc look() { f.look()!; } }
      theorem t: sometimes A f.isSet && f.wasSeenUnset && exists c: c.crashed
        given clients = 2, client 1 set(), client 2 look(), crashes = 1, late = 1;`;
    const read = theoremsOf("test.ado", source);
    const instance = instantiate(("entries" in read ? read.entries : [])[0]!.model);
    const take = (state: object, text: RegExp): object =>
      [...enabledSteps(instance, state)].find(({ label }) => text.test(label.text))!.after;
    const crashed = [/c1: set/, /on its way/, /c1 crashes/].reduce(take, initialStates(instance)[0]!);
    expect(take(crashed, /c1's f.set\(\) arrives late/)).toMatchObject({
      objects: { f: { committed: [true, false] } },
    });
  });

  test("can leave a lock to a client that has gone, so that calls never return", () => {
    const lock = (claim: string, given: string): string => `
      ADO Lock {
        shared holder : int := 0;
        method acquire() { if (this.holder == 0) { this.holder := me; } return this.holder == me; }
        method release() { if (this.holder == me) { this.holder := 0; } }
      }
      DApp A(l: Lock) { proc go() { while (!l.acquire()!!) {} l.release()!!; } }
      theorem t: ${claim} given clients = 2, each go(), ${given};`;
    expect(run(lock("A returns", "lost = 1")).verdict).toBe("holds");
    expect(run(lock("A returns", "late = 1")).properties[0]!.why).toMatch(/can never return/);
    expect(run(lock("unopposed A returns", "lost = 1")).verdict).toBe("holds");
    expect(run(lock("unopposed A returns", "late = 1")).verdict).toBe("violated");
  });

  test("is refused over a protocol, with the reason", () => {
    expect(() => run(overwriting("?", ", late = 1", "over raft"))).toThrow(/each client is its own leader/);
    expect(() => run(overwriting("?", "", "over raft"), { late: 1 })).toThrow(/without `over`/);
  });
});

describe("a theorem that does not mention late requests", () => {
  test("has no `late` budget, and lists that fault only if the program can have late requests", () => {
    expect(run(overwriting("?"))).toMatchObject({ otherFaults: ["late"] });
    expect(run(overwriting("?")).faults).toEqual({ crash: 0, lost: 0 });
    expect(run(overwriting("!")).otherFaults).toBeUndefined();
  });

  test("remarks that no request arrives late, if it runs over a protocol", () => {
    const { remarks } = run(overwriting("?", "", "over multi-paxos(nodes = 1, ballots = 2, entries = 1)"));
    expect(remarks).toContainEqual(expect.stringContaining("no request arrives late"));
  });
});

test("`given late` still sets a program's own constant of that name", () => {
  const source = `const late = 0; ${overwriting("?", ", late = 2").replace("x.set(2)", "x.set(late)")}`;
  expect(run(source)).toMatchObject({ verdict: "holds", otherFaults: ["late"] });
  expect(run(source, { late: 1 }).verdict).toBe("violated");
});

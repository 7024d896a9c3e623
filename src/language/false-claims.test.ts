/** Small programs with a false claim that only a careful compiler refutes. */

import { describe, expect, test } from "vitest";
import { explore } from "../explore/explore.ts";
import { instantiate } from "../model/instance.ts";
import type { Model } from "../model/model.ts";
import { formatError, theoremsOf } from "./load.ts";

const register = `ADO R {
  shared v : int := 0;
  method set(x) { this.v := x; }
  method get() { return this.v; }
  method match(xs, x) { if (xs[3] == x) { this.v := 1; } }
}`;

/** The model of the first theorem.  @throws Error if the program has errors */
function modelOf(source: string): Model {
  const read = theoremsOf("a.ado", `${register} ${source}`);
  if ("errors" in read) throw new Error(read.errors.map(formatError).join("\n"));
  return read.entries[0]!.model;
}

const endingOf = (source: string): string => explore(instantiate(modelOf(source))).ending;

/** The claim that the register never holds 1. */
const neverOne = (body: string, given = "clients = 1, each p(), times = 1"): string =>
  `DApp A(r: R, s: R) { ${body} } theorem t: never A r.v == 1 given ${given};`;

test("a later owner can commit what a pre-empted client invokes after its push has failed", () => {
  const body = `proc p() { if (r.pull() == FAIL) { return; } r.set(2); if (r.push() == FAIL) { r.set(1); } }
      proc q() { return r.get()?; }`;
  const given = "clients = 2, each p() | q(), calls = 2, times = 3, fails = 0";
  expect(endingOf(neverOne(body, given))).toBe("violation");
});

describe("a procedure inside an expression", () => {
  const next = "var i : int := 0; proc next() { i := i + 1; return i; }";

  test.each([
    ["does not move the key of an assignment", "m := []; m[i] := next() + 0; r.set(m[0])!;"],
    ["does not move an earlier key", "m := [[0]]; m[i][next()] := 1; r.set(m[0][1])!;"],
    ["leaves a variable before it the callee's parameter", "x := 0; add(x, next()); r.set(x)!;"],
  ])("%s", (_, body) => {
    const add = "proc add(sum, n) { sum := sum + n; }";
    expect(endingOf(neverOne(`${next} ${add} proc p() { ${body} }`))).toBe("violation");
  });
});

describe("an unwritten entry reads as the default of the type that the caller gives", () => {
  test("to a method", () => {
    expect(endingOf(neverOne("proc p() { r.match([5], 0)!; }"))).toBe("violation");
  });

  test("to a procedure", () => {
    const body = "proc p(xs, x) { if (xs[3] == x) { r.set(1)!; } }";
    expect(endingOf(neverOne(body, "clients = 1, each p([5], 0), times = 1"))).toBe("violation");
  });
});

describe("a part has one type, even if only a later call tells the type of the whole", () => {
  test.each([
    ["x[0]", "(1, 2)"],
    ["x[0]", "[1]"],
    ["x.id", "Put { id: 1 }"],
  ])("%s of %s", (part, whole) => {
    const body = `proc look(x) { if (${part} == "1") { r.set(1)!; } } proc p() { look(${whole}); }`;
    const records = "record Put { id : int; } record Get { id : int; }";
    expect(() => modelOf(records + neverOne(body))).toThrow("is int, not string");
  });
});

test("clients are not interchangeable where a number in a record names one of them", () => {
  const source = `record Lease { holder : int; }
    ADO L { shared lease : option Lease := None; method grant(c) { this.lease := Some(Lease { holder: c }); } }
    DApp A(l: L) { proc p() { l.grant(1)!; } }
    theorem t: never A exists c: c.idle && l.lease == Some(Lease { holder: c }) given clients = 3, each p(), times = 1;`;
  expect(modelOf(source).asymmetry).toContain("clients are numbers to the program");
});

describe("a constant", () => {
  const using = (given = ""): string =>
    neverOne("proc p() { r.set(HALF)!; }", `clients = 1, each p(), times = 1${given}`);

  test("may use one that is declared later", () => {
    expect(endingOf(`const HALF = N / 2; const N = 4; ${using(", N = 2")}`)).toBe("violation");
  });

  test("may not depend on itself", () => {
    expect(() => modelOf(`const HALF = N / 2; const N = 2 * HALF; ${using()}`)).toThrow("depends on itself");
  });

  test.each(["N / 2", "TWICE / 4"])("may not be given as %s where N is given too", (value) => {
    const source = `const N = 4; const TWICE = 2 * N; const HALF = 2; ${using(`, N = 2, HALF = ${value}`)}`;
    expect(() => modelOf(source)).toThrow("depends on `N`, which this theorem changes");
  });
});

test("an ADO that is called directly has the defaults of the types that its theorem gives", () => {
  const source = `ADO Store[T] {
      shared kv : [T] := [];
      method cas(k, old, new) { if (this.kv[k] == old) { this.kv[k] := new; } }
    }
    theorem t: always Store kv["a"] == 0 given clients = 1, each cas("a", 0, 1), times = 1;`;
  expect(endingOf(source)).toBe("violation");
});

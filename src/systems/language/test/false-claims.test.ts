/** Small programs with a false claim that only a careful compiler refutes. */

import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { explore } from "../../../search/explore/explore.ts";
import { formatError, theoremsOf } from "../load.ts";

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

describe("an unwritten entry of a map reads as the default of the type that the caller gives", () => {
  test("when the map is passed to a method", () => {
    expect(endingOf(neverOne("proc p() { r.match([5], 0)!; }"))).toBe("violation");
  });

  test("when the map is passed to a procedure", () => {
    const body = "proc p(xs, x) { if (xs[3] == x) { r.set(1)!; } }";
    expect(endingOf(neverOne(body, "clients = 1, each p([5], 0), times = 1"))).toBe("violation");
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

  test.each([
    "N = 2, HALF = N / 2",
    "HALF = TWICE / 4, N = 2",
    "HALF = HALF - 1",
    "HALF = HALF - N, N = 1",
    "HALF = N - 3, N = HALF",
    "N = TWICE, HALF = N - 7",
  ])("is computed as 1 if the theorem gives %s", (given) => {
    const source = `const N = 4; const TWICE = 2 * N; const HALF = 2; ${using(`, ${given}`)}`;
    expect(endingOf(source)).toBe("violation");
  });

  test("is recomputed if it depends on a constant that the theorem sets to None", () => {
    const claim = neverOne(
      "proc p() { if (OPEN) { r.set(1)!; } }",
      "clients = 1, each p(), times = 1, LIMIT = None",
    );
    expect(endingOf(`const LIMIT = Some(3); const OPEN = LIMIT == None; ${claim}`)).toBe("violation");
  });
});

test("a generic ADO takes its map's default value from the argument types in the theorem", () => {
  const source = `ADO Store[T] {
      shared kv : [T] := [];
      method cas(k, old, new) { if (this.kv[k] == old) { this.kv[k] := new; } }
    }
    theorem t: always Store kv["a"] == 0 given clients = 1, each cas("a", 0, 1), times = 1;`;
  expect(endingOf(source)).toBe("violation");
});

describe("a method or procedure that is called with maps of different types", () => {
  test("reads and writes their entries", () => {
    const body = "proc p(xs, x) { xs[3] := xs[0]; r.match(xs, x)!; }";
    const given = 'clients = 1, client 1 p([5], 0) then p([None], Some(1)) then p(["a"], "a"), times = 3';
    expect(endingOf(neverOne(body, given))).toBe("violation");
  });

  test("reads an unwritten entry as the default of the type that the checked theorem passes", () => {
    const claim = neverOne("proc p(xs, x) { r.match(xs, x)!; }", "clients = 1, each p([5], 0), times = 1");
    const other = 'theorem u: never A r.v == 1 given clients = 1, each p(["a"], ""), times = 1;';
    expect(endingOf(claim + other)).toBe("violation");
  });

  test("can read an unwritten entry if all the types have the same default", () => {
    const body = 'proc p() { s.match([Some(5)], None)!; r.match([Some("a")], None)!; }';
    expect(endingOf(neverOne(body))).toBe("violation");
  });

  test("cannot read an unwritten entry where the defaults differ", () => {
    const body = 'proc p() { r.match([5], 0)!; r.match(["a"], "")!; }';
    expect(endingOf(neverOne(body))).toBe("fault");
  });
});

test("two objects may use different key types for the same map field of a record", () => {
  const source = `record Bag { counts : [int]; }
    ADO B { shared bag : Bag := Bag { counts: [] }; method add(k) { this.bag.counts[k] := 1; } }
    DApp A(a: B, b: B) { proc p() { a.add(1)!; b.add("x")!; } }
    theorem t: never A len(b.bag.counts) == 1 given clients = 2, each p(), times = 1;`;
  expect(endingOf(source)).toBe("violation");
  expect(modelOf(source).asymmetry).toBeUndefined();
});

test.each(["-9007199254740991 % 3 == 2", "9007199254740991 % -3 == -2", "-6 % 3 == 0"])(
  "the remainder has the sign of the divisor: %s",
  (fact) => {
    expect(endingOf(neverOne(`proc p() { if (${fact}) { r.set(1)!; } }`))).toBe("violation");
  },
);

test("taking the value of None is an error, even as a statement", () => {
  expect(endingOf(neverOne("proc p() { the(None); r.set(2)!; }"))).toBe("fault");
});

describe("the answer of a push has the type of what was invoked", () => {
  const pushing = (invoked: string, condition: string): string => `ADO M[T] {
      shared kept : [T] := [];
      method size() { return 1; }
      method numbers() { return [0]; }
      method words() { return [""]; }
      method nested() { return Some([[false]]); }
      method pair() { return ("a", [0]); }
      method keep(x) { kept[0] := x; return kept; }
    }
    ADO E { method echo(xs) { xs[1] := xs[0]; return xs; } }
    DApp A(r: R, m: M[int], other: M[string], e: E) {
      proc p(given) {
        ${invoked[0]}.pull(); ${invoked}; x := ${invoked[0]}.push();
        if (x != FAIL && ${condition}) { r.set(1)!; }
      }
    }
    theorem t: never A r.v == 1 given clients = 1, each p([0]), times = 1, fails = 0;`;

  test.each([
    ["m.numbers()", "x[3] == x[0]"],
    ["m.words()", "x[3] == x[0]"],
    ["m.nested()", "the(x)[3][3] == the(x)[0][0]"],
    ['m.keep(0); other.keep("")', "x[3] == x[0]"],
    ["e.echo(given)", "x[3] == x[0]"],
    ["m.pair()", 'x[0] == "a" && x[1][3] == x[1][0]'],
  ])("after %s", (invoked, condition) => {
    expect(endingOf(pushing(invoked, condition))).toBe("violation");
  });

  test("but reading an unwritten entry is an error if the invoked methods return different types", () => {
    expect(endingOf(pushing("m.numbers(); m.words()", "x[3] == x[0]"))).toBe("fault");
  });
});

test.each(["idle", "crashed"])("a variable called %s hides the built-in one", (name) => {
  const source = `DApp A(r: R) { var ${name} : int := 0; proc p() { ${name} := 1; } }
    theorem t: never A exists c: c.${name} == 1 given clients = 1, each p(), times = 1;`;
  expect(endingOf(source)).toBe("violation");
});

test("a constant may have the name of a bound if it also has the bound's value", () => {
  expect(endingOf(`const clients = 1; ${neverOne("proc p() { r.set(clients)!; }")}`)).toBe("violation");
});

test("a record may contain itself only in an option or a map", () => {
  const using = neverOne("var all : [Link] := []; proc p() { x := all[0]; r.set(1)!; }");
  expect(endingOf(`record Link { next : option Link; rest : [Link]; } ${using}`)).toBe("violation");
  expect(() => modelOf(`record Link { to : int * End; } record End { of : Link; } ${using}`)).toThrow(
    "`Link` contains itself",
  );
});

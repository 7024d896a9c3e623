import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { theoremsOf } from "../load.ts";
import { parseAndCheckProgram } from "../read-program.ts";
import { formatError } from "../syntax/errors.ts";

const objects = `
enum Side { LEFT, RIGHT }
ADO R { shared v : int := 0; method add(n) { this.v := this.v + n; return this.v; } method get() { return this.v; } }
ADO Box[T] { shared held : [T] := []; method put(x) { this.held[0] := x; } }
`;

const appWith = (procedures: string): string =>
  `${objects}DApp A(a: R, b: R, c_1: R, ..., c_n: R, box: Box[Side]) { var seen : int := 0; ${procedures} }`;

/** What a search of the program comes to. */
function searched(procedures: string) {
  const theorem =
    "theorem t: always A a.v + b.v + c_1.v < 9 given clients = 2, each p(), times = 2, lost = 1, n = 2;";
  const read = theoremsOf("a.ado", appWith(procedures) + theorem);
  if ("errors" in read) throw new Error(read.errors.map(formatError).join("\n"));
  const { ending, states, transitions } = explore(instantiate(read.entries[0]!.model));
  return { ending, states, transitions };
}

describe("a procedure that takes objects", () => {
  test.each([
    [
      "with those that it is handed",
      "proc both(x : R, y : R, n) { x.add(n)?; if (y.add(n)? == FAIL) { return; } } proc p() { both(a, b, 1); both(c_2, a, 2); }",
      "proc p() { a.add(1)?; b.add(1)?; c_2.add(2)?; a.add(2)?; }",
    ],
    [
      "handed on to others",
      "proc one(x : R) { return x.add(1)?; } proc two(y : R) { r := one(y); return r; } proc p() { two(b); }",
      "proc p() { b.add(1)?; }",
    ],
    [
      "under names that the caller has for others",
      "proc one(a : R, b : R) { a.add(1)?; b.add(2)?; } proc p() { one(b, a); a.add(3)?; }",
      "proc p() { b.add(1)?; a.add(2)?; a.add(3)?; }",
    ],
    [
      "of a kind that takes a type",
      "proc put(x : Box[Side]) { x.put(RIGHT)?; } proc p() { put(box); }",
      "proc p() { box.put(RIGHT)?; }",
    ],
  ])("behaves, %s, like the same code written out", (_, procedures, writtenOut) => {
    const found = searched(procedures);
    expect(found).toEqual(searched(writtenOut));
    expect(found.states).toBeGreaterThan(20);
  });

  test("can get them from a loop, and may loop over other objects itself", () => {
    const one = "proc one(x : R) { x.add(1)?; }";
    const { ending } = searched(`${one} proc p() { for x in [a, b] { one(x); } }`);
    expect(ending).toBe("complete");
    const through = "proc all(x : R) { x.add(1)?; for x in [a, b] { x.add(5)?; } }";
    expect(searched(`${through} proc p() { all(c_1); }`).ending).toBe("violation");
  });

  test.each([
    ["proc q(x : R) { x.add(1)!; } proc p() { q(box); }", "argument 1 of `q` is Box"],
    ["proc q(x : R) { x.add(1)!; } proc p() { q(1); }", "argument 1 of `q` is int"],
    ["proc q(x : R) { x := 1; } proc p() { q(a); }", "an object is not a value"],
    ["proc q(x : R) { return x; }", "an object is not a value"],
    ["proc q(x : R) { this.seen := x; }", "an object is not a value"],
    ["proc q(x) { x.add(1)!; }", "hint: a parameter that is an object says of what kind: `x : Counter`"],
    ["proc q(x : Box) { x.put(LEFT)!; }", "`Box` has 1 type parameter, not 0"],
    [
      "proc q(x : R) { x.add(1)!; } } theorem t: always A a.v < 9 given clients = 1, each q(1), times = 1, n = 1; const C = 1; DApp B() {",
      "`q` takes an object, which only procedures have",
    ],
  ])("gets an error that says what is wrong with %s", (procedures, message) => {
    const { errors } = parseAndCheckProgram(appWith(procedures), "a.ado");
    expect(errors.map(formatError).join("\n")).toContain(message);
    expect(errors).toHaveLength(1);
  });
});

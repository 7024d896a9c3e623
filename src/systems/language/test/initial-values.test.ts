import { describe, expect, test } from "vitest";
import { overOf } from "../../../../models/catalog.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { theoremsOf } from "../load.ts";
import { parseAndCheckProgram } from "../read-program.ts";
import { formatError } from "../syntax/errors.ts";

const source = `
enum Side { LEFT, RIGHT }
record Tag { side : Side; size : int; }
const FIVE = 5;
ADO Account { shared balance : int := 1; shared open : bool := any; method get() { return this.balance; } }
ADO Box[T] { shared held : [T] := []; method put(x) { this.held[0] := x; } }
`;

/** How a search for a state that the claim speaks of ends, in a program with these objects. */
function endingOf(objects: string, claim: string, more = "given clients = 1, each p(), times = 1"): string {
  const app = `DApp A(${objects}) { proc p() { a.get()?; } }`;
  const read = theoremsOf("a.ado", `${source}${app}theorem t: never A ${claim} ${more};`, overOf);
  if ("errors" in read) throw new Error(read.errors.map(formatError).join("\n"));
  return explore(instantiate(read.entries[0]!.model)).ending;
}

describe("an object whose initial values an application gives", () => {
  test.each([
    ["a: Account(balance := 5), b: Account", "a.balance != 5 || b.balance != 1", "complete"],
    ["a: Account(balance := FIVE + 1)", "a.balance != FIVE + 1", "complete"],
    ["a: Account, b: Account(open := true)", "!b.open", "complete"],
    ["a: Account, b: Account(open := true)", "!a.open", "violation"],
    [
      "a: Account, b_1: Account(balance := 2), ..., b_2: Account(balance := 2)",
      "b_1.balance + b_2.balance != 4",
      "complete",
    ],
    [
      "a: Account, b: Box[Tag](held := [Tag { side: RIGHT, size: 2 }])",
      "b.held[0].side != RIGHT",
      "complete",
    ],
    [
      "a: Account, b: Box[Tag](held := [Tag { side: RIGHT, size: 2 }])",
      "b.held[1].side != RIGHT",
      "violation",
    ],
  ])("starts with those values, given %s and the claim never %s", (objects, claim, ending) => {
    expect(endingOf(objects, claim)).toBe(ending);
  });

  test("starts with those values over a protocol too", () => {
    const over = "over multi-paxos(nodes = 2, ballots = 1, entries = 1) given clients = 1, each p()";
    expect(endingOf("a: Account(balance := 5, open := true)", "a.balance != 5", over)).toBe("complete");
  });

  test("uses the theorem's value for a constant in an initial value", () => {
    const given = "given clients = 1, each p(), times = 1, FIVE = 6";
    expect(endingOf("a: Account(balance := FIVE)", "a.balance != 6", given)).toBe("complete");
  });

  test.each([
    ["a: Account(balance := true)", "7:30: the first value is bool, not int"],
    ["a: Account(balanc := 2)", "7:19: there is no field called `balanc`"],
    ["a: Account(balance := 1, balance := 2)", "7:33: two fields are called `balance`"],
    ["a: Account(balance := any)", "7:30: `any` must be a bool"],
    ["a: Account(balance = 1)", "7:27: expected `:=` but found `=`"],
    ["a: Account(balance := b)", "7:30: there is no name called `b`"],
    ["a: Account()", "7:19: expected a name but found `)`"],
    ["a: Box[Side](held := [1])", "7:29: the first value is"],
    ["a_1: Account(balance := 1), ..., a_2: Account", "7:36: `...` stands between"],
  ])("is refused if they are wrong: %s", (objects, message) => {
    const { errors } = parseAndCheckProgram(`${source}DApp A(${objects}) {}`, "a.ado");
    expect(errors.map(formatError).join("\n")).toContain(`a.ado:${message}`);
    expect(errors).toHaveLength(1);
  });
});

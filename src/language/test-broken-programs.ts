/** For tests: programs whose local computation goes wrong. */

import { expect } from "vitest";
import { overOf } from "../../models/catalog.ts";
import { explore } from "../explore/explore.ts";
import { type Instance, instantiate } from "../model/instance.ts";
import { theoremsOf } from "./load.ts";

/** What goes wrong in local computation if x is 1, and what is said of it. */
export const mistakes = {
  "a loop that does not end": ["if (x == 1) { while (true) {} }", "this loop does not end"],
  "a division by zero": ["y := 10 / (x - 1);", "divided by 0"],
  "a value that is not there": ["o := None; if (x == 2) { o := Some(1); } y := the(o);", "None has no value"],
  "a local without a value": ["if (x == 2) { y := 1; } y := y + 1;", "`y` has no value yet"],
  "FAIL in a sum": ["f := 0; if (x == 1) { f := FAIL; } y := f + 1;", "this is FAIL, not a number"],
} as const;
export const claims = [
  "L implements C",
  "always L c.n < 100",
  "never L c.n > 100",
  "sometimes L c.n == 5",
  "L returns",
] as const;

/** Procedures that go wrong before their first operation, behind it, and in the arguments of the second. */
const places = (mistake: string) => [
  `${mistake} return c.add(x)!;`,
  `r := c.add(x)!; ${mistake} return r;`,
  `r := c.add(x)!; if (x == 1) { c.add(z); } z := 1; return r;`,
];

export function instanceOf(body: string, claim: string, bounds: string): Instance {
  const source = `
ADO C { shared n : int := 0; method add(x) { this.n := this.n + x; return this.n; } }
DApp L(c: C) { proc add(x) { ${body} } }
theorem t: ${claim}${bounds};`;
  const read = theoremsOf("wrong.ado", source, overOf);
  if ("errors" in read) throw new Error(JSON.stringify(read.errors));
  return instantiate(read.entries[0]!.model);
}

export const onAdo = " given clients = 1, each add(5) | add(1), times = 3, fails = 0";
export const onProtocol =
  " over multi-paxos(nodes = 2, ballots = 2, entries = 1) given clients = 1, each add(5) | add(1)";

/** Expects a mistake to end the run of a claim, wherever it stands. */
export function expectToEnd(mistake: keyof typeof mistakes, claim: string, bounds: string): void {
  const [text, message] = mistakes[mistake];
  const said = [message, message, "`z` has no value yet"];
  for (const [i, body] of places(text).entries()) {
    const { ending, fault: found } = explore(instanceOf(body, claim, bounds));
    expect(ending).toBe("fault");
    expect(found!.message).toContain(said[i]);
    expect(found!.step).toContain("c1");
  }
}

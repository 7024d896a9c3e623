/** For tests: programs that run over protocols. */

import { expect } from "vitest";
import { type Exploration, explore, instantiate, judge, type Run } from "../../src/index.ts";
import { type FindProtocol, theoremsOf } from "../../src/language/load.ts";
import { overOf } from "../catalog.ts";
import { multiPaxos } from "../protocols/multi-paxos.ts";
import type { PaxosBounds, PaxosRules } from "../protocols/paxos-rules.ts";
import { type Composition, mutants, theoremOf, theorems } from "./compositions.ts";
import { overMultiPaxos, paxosImplementation } from "./paxos-family.ts";

const all = [...theorems, ...mutants];
export const find = (name: string): Composition => all.find((one) => one.name === name)!;
export const run = (one: Composition, over?: string): Exploration =>
  explore(instantiate(theoremOf(one, over).model));
export const small = "multi-paxos(nodes = 2, ballots = 2, entries = 1)";

const counter =
  "ADO C { shared n : int := 0; method inc() { this.n := this.n + 1; return this.n; } method get() { return this.n; } }";

/** What is said of the calls of a program with one procedure. */
export const account = (body: string, over: string, given = "clients = 1, each inc()"): Run => {
  const app = `${counter} DApp D(o: C) { proc inc() { ${body} } }`;
  const read = theoremsOf(
    "test.ado",
    `${app} theorem t: D implements C over ${over} given ${given};`,
    overOf,
  );
  if ("errors" in read) throw new Error(JSON.stringify(read.errors));
  const instance = instantiate(read.entries[0]!.model);
  const properties = instance.defaultProperties;
  const told = { target: "", workers: 1, seconds: 0, repeat: "", properties };
  return judge(instance, explore(instance), told);
};

type Vary = (rules: PaxosRules, bounds: PaxosBounds) => PaxosRules;

const broken = (vary: Vary): FindProtocol => {
  const implementation = paxosImplementation(
    "broken",
    (dealt) => multiPaxos("broken", "", (rules, bounds) => dealt(vary(rules, bounds))),
    { bounds: overMultiPaxos.bounds, fixed: { inherited: 0 } },
  );
  return () => ({ kind: "implementation", implementation, reference: { module: "", export: "" } });
};

/** Expects mutual exclusion to be violated over Multi-Paxos with other rules. */
export function expectViolatedOver(vary: Vary): void {
  const { model } = theoremOf(find("mutex"), "broken(nodes = 3, ballots = 2)", broken(vary));
  expect(explore(instantiate(model)).violations).toHaveLength(1);
}

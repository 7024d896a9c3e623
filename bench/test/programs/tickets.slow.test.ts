import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type Instance, instantiate } from "../../../src/index.ts";
import { enabledSteps, initialStates } from "../../../src/modelling/model/plain.ts";
import { theoremsOf } from "../../../src/systems/language/load.ts";
import { root } from "../../contenders.ts";
import tickets from "../../programs/tickets.ts";

function reachable<S>(instance: Instance, view: (state: S) => readonly unknown[]): Set<string> {
  const states = new Map(initialStates(instance).map((state) => [JSON.stringify(state), state]));
  for (const state of states.values())
    for (const { after } of enabledSteps(instance, state)) states.set(JSON.stringify(after), after);
  return new Set([...states.values()].map((state) => view(state as S).join()));
}

test("the tickets program and its hand-written model reach the same counters and tickets", () => {
  const source = readFileSync(`${root}bench/programs/tickets.ado`, "utf8");
  const read = theoremsOf("tickets.ado", source.replaceAll("= 3,", "= 2,"));
  if ("errors" in read) throw new Error(read.errors[0]!.message);
  const ofProgram = reachable<{ objects: { counter: { committed: number[] } }; clients: object }>(
    instantiate(read.entries[0]!.model, { times: 3 }),
    ({ objects, clients }) => [
      objects.counter.committed,
      ...Object.values(clients).map(({ frame, variables }) => (frame ?? variables)[0]),
    ],
  );
  const byHand = reachable<{ committed: number; clients: { ticket: number }[] }>(
    instantiate(tickets, { clients: 2, calls: 2, times: 3 }),
    ({ committed, clients }) => [committed, ...clients.map(({ ticket }) => ticket)],
  );
  expect(byHand).toContain("3,1,3");
  expect(ofProgram).toEqual(byHand);
});

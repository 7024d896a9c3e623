/** Writes what it takes to search compiled code into README.md beside this file: Multi-Paxos in C, and the same protocol in TypeScript. */

import { loadCatalog } from "../models/catalog.ts";
import { explore, instantiate } from "../src/index.ts";
import { CompiledNodeRunner } from "../src/systems/compiled/node-runner.ts";
import { MemoizedNodeSteps } from "../src/systems/compiled/node-steps.ts";
import { startCpuClock } from "./measure.ts";
import { table, whole, writeFigures } from "./report.ts";

/** How often the search asked what a handler makes of a state, and how often the code was run for that. */
const calls = { asked: 0, made: 0 };
const { take } = MemoizedNodeSteps.prototype;
MemoizedNodeSteps.prototype.take = function (...words) {
  calls.asked++;
  return take.apply(this, words);
};
const { call } = CompiledNodeRunner.prototype;
CompiledNodeRunner.prototype.call = function (...words) {
  calls.made++;
  return call.apply(this, words);
};

/** A complete search with one worker, with all properties of the model or without any. */
async function row(name: string, isChecked: boolean): Promise<string[]> {
  const { model } = (await loadCatalog(name)).find(({ model }) => model.name === name)!;
  const instance = instantiate(model);
  Object.assign(calls, { asked: 0, made: 0 });
  const secondsSoFar = startCpuClock();
  const properties = isChecked ? instance.defaultProperties : [];
  const { states, transitions, ending } = explore(instance, { properties });
  if (ending !== "complete") throw new Error(`${name}: ${ending}`);
  const seconds = secondsSoFar();
  const asked = calls.asked === 0 ? ["", ""] : [whole(calls.asked / seconds), whole(calls.made)];
  const cells = [name, isChecked ? "all" : "none", whole(states), whole(transitions), seconds.toFixed(1)];
  return [...cells, ...asked];
}

const head = ["model", "properties", "states", "steps", "CPU s", "calls a second", "calls that ran code"];
const rows: string[][] = [];
for (const isChecked of [false, true])
  for (const name of ["multi-paxos-c", "multi-paxos"]) rows.push(await row(name, isChecked));
writeFigures("implementations", 1, table(head, rows, 2));

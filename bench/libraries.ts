/** Writes into README.md beside this file how fast black-box nodes are searched, beside an ordinary model. It needs Go. */

import { once } from "node:events";
import { parentPort, Worker } from "node:worker_threads";
import etcdRaft from "../models/libraries/etcd-raft/etcd-raft.ts";
import twoPhaseCommit from "../models/protocols/two-phase-commit.ts";
import { explore, type Instance, instantiate } from "../src/index.ts";
import { blackBoxOf } from "../src/modelling/model/generated-parts.ts";
import { runToCompletion } from "../src/search/explore/paths/interruptible.ts";
import { startCpuClock } from "./measure.ts";
import { table, whole, writeFigures } from "./report.ts";
import { median } from "./rounds.ts";

const ROUNDS = 9;

/** A complete search with one worker and all properties. */
function search(instance: Instance): { states: number; steps: number; rate: number } {
  const secondsSoFar = startCpuClock();
  const { states, transitions, ending } = explore(instance, { maxBytes: 2 ** 29 });
  if (ending !== "complete") throw new Error(`${instance.model.name}: ${ending}`);
  return { states, steps: transitions, rate: transitions / secondsSoFar() };
}

/** An instance whose calls are all remembered, and whose drops are verified. */
function remembered(instance: Instance): Instance {
  const nodes = blackBoxOf(instance)!;
  nodes.dropIgnored();
  do search(instance);
  while (!runToCompletion(nodes.verify()));
  return instance;
}

// On a new thread, as `check` runs it: V8 slows down action bodies that have seen a second instance.
if (parentPort !== null) {
  parentPort.postMessage(search(instantiate(twoPhaseCommit, { participants: 8 })));
  process.exit();
}

async function reference(): Promise<ReturnType<typeof search>> {
  const thread = new Worker(new URL(import.meta.url));
  const [[found]] = await Promise.all([once(thread, "message"), once(thread, "exit")]);
  return found;
}

const library = remembered(instantiate(etcdRaft));
const rounds: ReturnType<typeof search>[][] = [];
while (rounds.length < ROUNDS) rounds.push([await reference(), search(library)]);
const rows = ["two-phase-commit, 8 participants", "etcd-raft, calls remembered"].map((name, i) => {
  const { states, steps } = rounds[0]![i]!;
  const rate = median(rounds.map((round) => round[i]!.rate));
  const ratio = median(rounds.map((round) => round[i]!.rate / round[0]!.rate));
  return [name, whole(states), whole(steps), (rate / 1e6).toFixed(1), ratio.toFixed(2)];
});
const head = ["model", "states", "steps", "million steps a CPU second", "ratio"];
writeFigures("libraries", ROUNDS, table(head, rows, 1));

/** Writes how soon random runs find the mutants of Raft into README.md beside this file. */

import { catalog } from "../models/catalog.ts";
import { instantiate, type Mutant, simulate } from "../src/index.ts";
import { startCpuClock } from "./measure.ts";
import { table, writeFigures } from "./report.ts";
import { median } from "./rounds.ts";

const SEEDS = 10;
const MAX_SECONDS = 60;
/** As many as there are unless more are asked for, and how many between two looks at the clock. */
const MAX_RUNS = 10_000;
const RUNS = 1000;

/** What a seed took; `run` is the number of the run that found something, if one did in time. */
interface Attempt {
  readonly run: number | undefined;
  readonly seconds: number;
}

/** Goes through the runs of a seed as `muchado simulate` does without options, and shrinks nothing. */
async function attempt({ model, at }: Mutant, seed: number): Promise<Attempt> {
  const simulated = Object.entries(model.bounds).map(([name, bound]) => [
    name,
    bound.simulated ?? bound.default,
  ]);
  const instance = instantiate(model, Object.fromEntries(simulated), at.faults);
  const options = {
    properties: instance.defaultProperties,
    strategy: "mixed",
    steps: 100,
    seed,
    isRaw: true,
  } as const;
  const secondsSoFar = startCpuClock();
  let seconds = 0;
  for (let from = 0; from < MAX_RUNS && seconds <= MAX_SECONDS; from += RUNS) {
    const { violation } = await simulate(instance, { ...options, from, to: from + RUNS });
    seconds = secondsSoFar();
    if (violation !== undefined && seconds <= MAX_SECONDS) return { run: violation.run + 1, seconds };
  }
  return { run: undefined, seconds };
}

const rows: string[][] = [];
for (const { mutant } of catalog) {
  if (!mutant?.of.startsWith("raft")) continue;
  const attempts: Attempt[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { run, seconds } = await attempt(mutant, seed);
    attempts.push({ run, seconds });
    process.stderr.write(`${mutant.model.name}, seed ${seed}: run ${run}, ${seconds.toFixed(1)} s\n`);
  }
  const found = attempts.flatMap(({ run }) => run ?? []);
  const seconds = attempts.map(({ seconds }) => seconds);
  rows.push([
    mutant.model.name,
    `${found.length} of ${SEEDS}`,
    found.length === 0 ? "" : Math.round(median(found)).toLocaleString("en"),
    median(seconds).toFixed(1),
    Math.max(...seconds).toFixed(1),
  ]);
}
const head = ["mutant", "seeds that find it", "runs, median", "CPU s, median", "CPU s, most"];
writeFigures("simulations", 1, table(head, rows, 1));

/** Writes into README.md beside this file what `--reduce all` costs or saves for the models in `ordinary`, at several sizes. */

import { root } from "./contenders.ts";
import { measure } from "./measure.ts";
import { table, whole, writeFigures } from "./report.ts";

/** `all` loses most once the plain search outlasts its head start. The larger sizes do so on a fast processor too. */
const targets = [
  "raft",
  "raft entries=2",
  "filter-lock",
  "termination",
  "termination nodes=9",
  "termination nodes=10",
  "transfers",
  "transfers accounts=5",
  "sliding-window packets=55 capacity=6",
  "sliding-window packets=55 capacity=7",
  "cache-coherence",
];

/** The states and CPU seconds of the whole command, with one worker. */
async function run(target: string, reduce: string): Promise<{ states: number; seconds: number }> {
  const [name, ...bounds] = target.split(" ");
  const { output, cpuSeconds } = await measure([
    ...[process.execPath, `${root}bin/muchado.js`, "check", `${root}bench/ordinary/${name}.ts`],
    ...bounds.flatMap((bound) => ["--bound", bound]),
    ...["--reduce", reduce, "--workers", "1", "--json", "--quiet"],
  ]);
  const { runs } = JSON.parse(output) as { runs: { states: number }[] };
  return { states: runs[0]!.states, seconds: cpuSeconds };
}

const rows: string[][] = [];
for (const target of targets) {
  const none = await run(target, "none");
  const all = await run(target, "all");
  const cells = [none, all].map(({ states, seconds }) => `${whole(states)} in ${seconds.toFixed(1)} s`);
  const row = [target, ...cells, (all.seconds / none.seconds).toFixed(2)];
  process.stderr.write(`${row.join("; ")}\n`);
  rows.push(row);
}
writeFigures("race", 1, table(["model", "no reduction", "all", "all ÷ none"], rows, 1));

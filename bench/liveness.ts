/** Writes what properties of runs cost into README.md beside this file: the same search without one, and with one. */

import { root } from "./contenders.ts";
import { type Measurement, measure } from "./measure.ts";
import { table, writeFigures } from "./report.ts";
import { median } from "./rounds.ts";

/** How often each search is made, by turns; the median counts. */
const ROUNDS = 1;
/** Numbers of participants: `liveness 8` measures one. */
const SIZES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [8, 9];

const command = (participants: number, workers: number, properties: readonly string[]): string[] => [
  process.execPath,
  `${root}bin/muchado.js`,
  ...`check two-phase-commit --bound participants=${participants} --workers ${workers} --json --quiet`.split(
    " ",
  ),
  ...properties.flatMap((name) => ["--property", name]),
];

async function row(participants: number, workers: number): Promise<string[]> {
  const [without, within]: [Measurement[], Measurement[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    without.push(await measure(command(participants, workers, ["consistent"])));
    within.push(await measure(command(participants, workers, ["consistent", "settles"])));
  }
  const [found] = (JSON.parse(within[0]!.output) as { runs: { states: number; verdict: string }[] }).runs;
  if (found?.verdict !== "holds") throw new Error(`two-phase commit does not settle: ${found?.verdict}`);
  const [before, after] = [without, within].map((all) => median(all.map(({ wallSeconds }) => wallSeconds)));
  const [less, more] = [without, within].map((all) => median(all.map(({ cpuSeconds }) => cpuSeconds)));
  const [least, most] = [without, within].map((all) => median(all.map(({ peakBytes }) => peakBytes ?? 0)));
  const cells = [
    `${participants} participants, ${workers} worker${workers > 1 ? "s" : ""}`,
    found.states.toLocaleString("en"),
    `${before!.toFixed(1)} (${less!.toFixed(1)})`,
    `${after!.toFixed(1)} (${more!.toFixed(1)})`,
    `${(after! / before!).toFixed(1)} (${(more! / less!).toFixed(1)})`,
    ((most! - least!) / found.states).toFixed(1),
  ];
  process.stderr.write(`${cells.join(", ")}\n`);
  return cells;
}

const rows: string[][] = [];
for (const size of SIZES) for (const workers of [1, 2]) rows.push(await row(size, workers));
const head = ["two-phase commit", "states", "without, wall s (CPU s)", "with", "ratio", "bytes a state more"];
writeFigures("liveness", ROUNDS, table(head, rows, 1));

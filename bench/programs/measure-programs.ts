/** Writes what programs cost into the benchmark's README. */

import { formatCount } from "../../src/reports/text/figures.ts";
import { root } from "../contenders.ts";
import { type Measurement, measure } from "../measure.ts";
import { table, writeFigures } from "../report.ts";
import { median } from "../rounds.ts";

const ROUNDS = 3;

/** What follows `muchado check`. */
const ROWS: readonly string[] = [
  "KV_correct",
  "KV_free_correct",
  "KV_retry",
  "",
  "counter.ado:three_clients",
  "counter.ado:four_clients",
  "tickets.ado --reduce none --workers 1",
  "tickets.ts --workers 1",
];

const say = (line: string): void => void process.stderr.write(`${line}\n`);
process.chdir(`${root}bench/programs`);

const check = (words: string): Promise<Measurement> =>
  measure([process.execPath, `${root}bin/muchado.js`, ...`check --json --quiet ${words}`.trim().split(" ")]);

async function row(words: string): Promise<string[]> {
  const ours: Measurement[] = [];
  for (let round = 0; round < ROUNDS; round++) ours.push(await check(words));
  const { runs } = JSON.parse(ours[0]!.output) as { runs: { states: number }[] };
  const cells = [
    words === "" ? "the tour" : `\`${words}\``,
    formatCount(runs.reduce((sum, { states }) => sum + states, 0)),
    median(ours.map(({ wallSeconds }) => wallSeconds)).toFixed(2),
    median(ours.map(({ cpuSeconds }) => cpuSeconds)).toFixed(2),
  ];
  say(cells.join(", "));
  return cells;
}

const rows: string[][] = [];
for (const words of ROWS) rows.push(await row(words));
writeFigures("programs", ROUNDS, table(["check", "states", "wall s", "CPU s"], rows, 1));

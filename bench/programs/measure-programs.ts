/** Writes what programs cost into the benchmark's README: `npm run programs`, by turns with the release. */

import { readFileSync, writeFileSync } from "node:fs";
import { count } from "../../src/report/text/figures.ts";
import { buildOf, RELEASE } from "../against.ts";
import { root } from "../contenders.ts";
import { type Measurement, measure } from "../measure.ts";
import { insert, machine } from "../report.ts";
import { median } from "../rounds.ts";

const ROUNDS = 3;

/** What follows `muchado check`, and whether the release runs it too: some rows would take it many minutes. */
const ROWS: readonly (readonly [words: string, isCompared: boolean])[] = [
  ["KV_correct", true],
  ["KV_free_correct", true],
  ["KV_retry", true],
  ["", true],
  ["counter.ado:three_clients", false],
  ["counter.ado:four_clients", false],
  ["tickets.ado --reduce none --workers 1", false],
  ["tickets.ts --workers 1", false],
];

const say = (line: string): void => void process.stderr.write(`${line}\n`);
const release = buildOf(RELEASE, say);
process.chdir(`${root}bench/programs`);

const check = (folder: string, words: string): Promise<Measurement> =>
  measure([
    process.execPath,
    `${folder}bin/muchado.js`,
    ...`check --json --quiet ${words}`.trim().split(" "),
  ]);

async function row(words: string, isCompared: boolean): Promise<string> {
  const ours: Measurement[] = [];
  const ratios: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    ours.push(await check(root, words));
    if (isCompared) ratios.push(ours[round]!.cpuSeconds / (await check(release, words)).cpuSeconds);
  }
  const { runs } = JSON.parse(ours[0]!.output) as { runs: { states: number }[] };
  const cells = [
    words === "" ? "the pinned suite" : `\`${words}\``,
    count(runs.reduce((sum, { states }) => sum + states, 0)),
    median(ours.map(({ wallSeconds }) => wallSeconds)).toFixed(2),
    median(ours.map(({ cpuSeconds }) => cpuSeconds)).toFixed(2),
    isCompared ? median(ratios).toFixed(2) : "",
  ];
  say(cells.join(", "));
  return `| ${cells.join(" | ")} |`;
}

const lines = [
  `| check | states | wall s | CPU s | of the CPU time of ${RELEASE} |`,
  "| --- | ---: | ---: | ---: | ---: |",
];
for (const [words, isCompared] of ROWS) lines.push(await row(words, isCompared));
const file = `${root}bench/README.md`;
writeFileSync(
  file,
  insert(readFileSync(file, "utf8"), `${machine(ROUNDS)}\n\n${lines.join("\n")}`, "programs"),
);

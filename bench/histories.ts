/** Writes into README.md beside this file how long Muchado takes for a recorded history, and Porcupine for the same one. */

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "./contenders.ts";
import { type Measurement, measure } from "./measure.ts";
import { recordedHistory } from "./recorded-history.ts";
import { table, writeFigures } from "./report.ts";
import { median } from "./rounds.ts";

const OPERATIONS = 100_000;
const ROUNDS = 7;
const MEBIBYTE = 2 ** 20;

const folder = mkdtempSync(join(tmpdir(), "muchado-bench-"));
try {
  const history = join(folder, "history.txt");
  writeFileSync(history, recordedHistory(OPERATIONS, 1));
  const porcupine = join(folder, "porcupine");
  const build = spawnSync("go", ["build", "-o", porcupine, "."], {
    cwd: `${root}bench/porcupine`,
    stdio: ["ignore", "inherit", "inherit"],
  });
  if (build.status !== 0) throw new Error("bench/porcupine cannot be built; it takes Go 1.27 or later");

  const contenders = [
    {
      name: "Muchado",
      command: [
        process.execPath,
        `${root}bin/muchado.js`,
        "linearize",
        history,
        "--spec",
        "kv",
        "--initial",
        '""',
        "--quiet",
      ],
      answer: /^linearizable /,
      runs: [] as Measurement[],
    },
    { name: "Porcupine", command: [porcupine, history], answer: /^true/, runs: [] as Measurement[] },
  ];
  for (let round = 1; round <= ROUNDS; round++) {
    for (const { name, command, answer, runs } of contenders) {
      const run = await measure(command);
      if (!answer.test(run.output)) throw new Error(`${name} does not find it linearizable: ${run.output}`);
      process.stderr.write(`round ${round}, ${name}: ${run.cpuSeconds.toFixed(2)} s of CPU\n`);
      runs.push(run);
    }
  }
  const rows = contenders.map(({ name, runs }) => {
    const middle = (of: (run: Measurement) => number): number => median(runs.map(of));
    return [
      name,
      middle(({ cpuSeconds }) => cpuSeconds).toFixed(2),
      middle(({ wallSeconds }) => wallSeconds).toFixed(2),
      (middle(({ peakBytes }) => peakBytes ?? Number.NaN) / MEBIBYTE).toFixed(0),
    ];
  });
  const [ours, theirs] = contenders.map(({ runs }) => runs.map(({ cpuSeconds }) => cpuSeconds));
  const ratio = median(ours!.map((seconds, round) => seconds / theirs![round]!));
  const figures = [
    table(["", "CPU s", "wall s", "peak MiB"], rows, 1),
    `Ratio of CPU time, round by round, median: ${ratio.toFixed(2)}.`,
  ].join("\n\n");
  writeFigures("histories", ROUNDS, figures);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

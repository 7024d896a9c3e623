/** Writes how fast two processes search through Redis, beside two threads, into the benchmark's README: `machines URL`. */

import { spawn } from "node:child_process";
import { formatCount } from "../src/reports/text/figures.ts";
import type { ResultsDocument } from "../src/verdicts/judge/document.ts";
import { root } from "./contenders.ts";
import { measure } from "./measure.ts";
import { table, writeFigures } from "./report.ts";
import { median } from "./rounds.ts";

const ROUNDS = 2;
const TARGETS = ["two-phase-commit --bound participants=10", "multi-paxos --bound nodes=5"];

const [url] = process.argv.slice(2);
if (url === undefined) {
  process.stderr.write("say which Redis server to use: npm run bench -- machines redis://HOST:PORT\n");
  process.exit(64);
}
const launcher = `${root}bin/muchado.js`;
const oneOfTwo = ["--workers", "1", "--queue", url];

async function check(target: string, words: readonly string[]) {
  const command = [process.execPath, launcher, "check", ...target.split(" "), ...words, "--json", "--quiet"];
  const { output, wallSeconds } = await measure(command);
  return { ...(JSON.parse(output) as ResultsDocument).runs[0]!, wallSeconds };
}

async function row(target: string): Promise<string[]> {
  const rounds = [];
  for (let round = 0; round < ROUNDS; round++) {
    const threads = await check(target, ["--workers", "2"]);
    const processes = await check(target, oneOfTwo);
    if (threads.states !== processes.states || threads.transitions !== processes.transitions)
      throw new Error(`threads and processes count differently for ${target}`);
    rounds.push({ threads, processes });
  }
  const { threads, processes } = rounds[0]!;
  return [
    `\`${target}\``,
    formatCount(threads.states),
    median(rounds.map(({ threads }) => threads.wallSeconds)).toFixed(1),
    median(rounds.map(({ processes }) => processes.wallSeconds)).toFixed(1),
    median(rounds.map(({ threads, processes }) => threads.wallSeconds / processes.wallSeconds)).toFixed(2),
    (processes.bytes / 2 / threads.bytes).toFixed(2),
  ];
}

const worker = spawn(process.execPath, [launcher, "worker", "--quiet", ...oneOfTwo], { stdio: "inherit" });
const rows: string[][] = [];
try {
  for (const target of TARGETS) rows.push(await row(target));
} finally {
  worker.kill();
}
const head = ["check", "states", "two threads, wall s", "two processes", "their speed", "memory of each"];
writeFigures("machines", ROUNDS, table(head, rows, 1));

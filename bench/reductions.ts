/** Writes what the reductions save into README.md beside this file: states and seconds without, with each, with all that pay. */

import { root } from "./contenders.ts";
import { measure } from "./measure.ts";
import { table, writeFigures } from "./report.ts";

const targets = [
  "two-phase-commit --bound participants=9",
  "paxos --bound ballots=3",
  "paxos --bound ballots=4",
  "single-paxos",
  "multi-paxos",
  "multi-paxos --bound nodes=5",
  "cas-paxos",
  "vertical-paxos",
  "chain-replication",
  "ado",
  "ado-r",
  "models/applications/kv-lock.ado:KV_correct",
  "models/applications/lock.ado:mutex",
];

/** States and CPU seconds of a command with one worker; `undefined` if the model refuses the reduction. */
async function run(target: string, reduce: string): Promise<{ states: number; seconds: number } | undefined> {
  const command = [
    process.execPath,
    `${root}bin/muchado.js`,
    "check",
    ...target.replace(/^models/, `${root}models`).split(" "),
  ];
  const options = ["--reduce", reduce, "--workers", "1", "--json", "--quiet"];
  const { output, cpuSeconds } = await measure([...command, ...options], [0, 64]);
  process.stderr.write(`${target} --reduce ${reduce}: ${cpuSeconds.toFixed(1)} s\n`);
  const [found] = (JSON.parse(output.trim() || "{}") as { runs?: { states: number }[] }).runs ?? [];
  return found && { states: found.states, seconds: cpuSeconds };
}

const rows: string[][] = [];
for (const target of targets) {
  const runs = [];
  for (const reduce of ["none", "symmetry", "roles", "dead", "order", "all"])
    runs.push(await run(target, reduce));
  const cells = runs.map((one) =>
    one ? `${one.states.toLocaleString("en")} in ${one.seconds.toFixed(1)} s` : "refused",
  );
  const times = runs.flatMap((one) => one?.seconds ?? []);
  const ratios = [times[0]!, Math.min(...times)].map((seconds) => (times.at(-1)! / seconds).toFixed(2));
  rows.push([target.replace(/^models.applications./, "").replaceAll("--bound ", ""), ...cells, ...ratios]);
}
const head = [
  "model",
  "no reduction",
  "symmetry",
  "roles",
  "dead",
  "order",
  "all",
  "all ÷ none",
  "all ÷ best",
];
writeFigures("reductions", 1, table(head, rows, 1));
